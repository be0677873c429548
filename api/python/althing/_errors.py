"""What can go wrong. Each message names the cause and the remedy."""

import re
from collections.abc import Mapping
from typing import Any

from ._records import Rollback, Rollout, printable


class AlthingError(Exception):
    """The base of this package's errors. Their messages name cause and remedy."""


class InvalidInput(AlthingError, ValueError):
    """An argument, or a file that it names, is wrong. Nothing was changed."""


class Refused(AlthingError):
    """The cluster refused, and nothing was changed. It has `status`, `type`, `field` and `rule` of the API's problem document."""

    def __init__(self, message: str, problem: Mapping[str, Any] | None = None) -> None:
        super().__init__(message)
        problem = problem or {}
        self.status: int = problem.get("status", 0)
        self.type: str = problem.get("type", "").rpartition("/")[2]
        self.field: str = problem.get("field", "")
        self.rule: str = problem.get("rule", "")


class AlreadyExists(Refused):
    """The model or version exists."""


class NotFound(Refused):
    """Something that the call names does not exist."""


class NotNow(Refused):
    """The cluster's present state does not allow the call; `rule` says why."""


class NotPermitted(Refused):
    """The token is missing or not valid, or lacks the role."""


class Unavailable(AlthingError):
    """No region answered, or none has a quorum. Nothing was changed."""


class OutcomeUnknown(AlthingError):
    """The change may have taken effect. Repeat the call within a day with `key=error.key`, and it takes effect once."""

    def __init__(self, message: str, key: str | None = None) -> None:
        super().__init__(message)
        self.key = key


class TimedOut(AlthingError, TimeoutError):
    """A wait has ended. The version stays registered, and the rollout goes on."""


class RolloutFailed(AlthingError):
    """The watched rollout did not bring its version to all of its regions. `rollout` has the details."""

    def __init__(self, message: str, rollout: Rollout) -> None:
        super().__init__(message)
        self.rollout = rollout

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (str(self), self.rollout)


class Incomplete(AlthingError):
    """A rollback, abort or stop is decided, but users in `regions` may still get the version. `result` is what the call would have returned."""

    def __init__(self, message: str, regions: list[str], result: Rollback | Rollout | None) -> None:
        super().__init__(message)
        self.regions = regions
        self.result = result

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (str(self), self.regions, self.result)


class VersionKept(Incomplete):
    """The regions keep the version, because they have no other."""


class Unconfirmed(Incomplete):
    """The regions have not confirmed the change. `regions` is empty if the confirmations could not be read."""


def refusal(problem: Mapping[str, Any]) -> Refused:
    """The error for a problem document, chosen by its type and rule, and never by its words."""
    kinds = {"already-exists": AlreadyExists, "not-found": NotFound, "not-now": NotNow}
    name = "not-found" if problem.get("rule") == "unknown-name" else problem["type"].rpartition("/")[2]
    kind = NotPermitted if problem["status"] in (401, 403) else kinds.get(name, Refused)
    remedy = ". Make a new Client with a valid token, as Client(token=...) or in ALTHING_TOKEN" if problem["status"] == 401 else ""
    detail = re.sub(r"add --regions (\S+)$", lambda option: f"add regions={option[1].split(',')}", str(problem["detail"]))
    detail = detail.replace("give --despite-quarantine", "give despite_quarantine=True")
    return kind("\n".join(map(printable, f"{detail}{remedy}".split("\n"))), problem)


def explained(refusal: Refused, registration: Mapping[str, Any], key: object) -> str:
    if refusal.type == "request-id-reused":
        return (
            f"the key {key!r} was used for another change, or with other files, examples, metrics or lineage. Two exports of"
            " one model can differ, so keep the file, and its name. Use the earlier version, or register this one under another name and key"
        )
    # the registry counts them in the order of their names
    place = re.fullmatch(r"(metrics|lineage\.parameters)\[(\d+)\]", refusal.field)
    if not place:
        return str(refusal)
    names = sorted(registration["metrics"] if place[1] == "metrics" else registration["lineage"]["parameters"])
    return str(refusal).replace(refusal.field, f"{place[1]}[{names[int(place[2])][:80]!r}]")
