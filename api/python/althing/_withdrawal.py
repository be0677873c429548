"""Whether a rollback, an abort or a stop has taken a version from its users."""

import time
from collections.abc import Callable

from ._api import Api
from ._errors import AlthingError
from ._records import Json

_BETWEEN_SECONDS = 0.2


def awaited(api: Api, path: str, concerned: Callable[[Json], bool], timeout: float) -> tuple[list[Json], list[str] | None]:
    """A model's targets, once the regions have confirmed or the time is over, and the regions that have not; None if nobody says."""
    end = time.monotonic() + timeout
    targets: list[Json] = []
    late = None
    while True:
        try:
            targets = api.get(path + "/serving", patient=False)["items"]
            late = [target["region"] for target in targets if concerned(target) and not target["confirmed"]]
        except (AlthingError, KeyError):
            pass
        if late == [] or time.monotonic() >= end:
            return targets, late
        time.sleep(_BETWEEN_SECONDS)


def leaves(target: Json, version: str | None) -> bool:
    """Whether the region last confirmed the version, and is to serve it no more."""
    actual = target.get("actual", {})
    meant = (target.get("stable"), target.get("canary", {}).get("version"))
    return version is not None and version in (actual.get("stable"), actual.get("canary")) and version not in meant
