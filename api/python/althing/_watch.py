"""Tells how a rollout goes and what the registry says of its end, as `althing rollout watch` does, but waits for no recovery of users."""

from collections.abc import Callable
from dataclasses import replace
from typing import NamedTuple

from ._api import Api
from ._errors import RolloutFailed, TimedOut
from ._records import Json, Rollout, printable, told

LIMITED = "a rate limit or an overload refuses the reads now; still watching"
NO_QUORUM = "no region answers with a quorum now; still watching"
_ALL_USERS = 10_000
_LASTING_SECONDS = 15


class Line(NamedTuple):
    """A line is news if its `gist` is. That has no countdown."""

    text: str
    gist: str


def lines(rollout: Rollout, first_seen: dict[str, float], now: float, loads: Callable[[str], bool] = lambda _: False) -> list[Line]:
    """Only a wait for a confirmation that lasts advises taking the region out, unless that `loads` the version. Updates `first_seen`."""
    waits = rollout.raw.get("waits", {})
    steps = {
        region: printable(f"  {region}: {replace(part, why='')}")
        for region, part in rollout.regions.items()
        if part.why and waits.get(region, {}).get("rule") == "unconfirmed" and "brief" in waits[region]
    }
    since = {step: first_seen.get(step, now) for step in steps.values()}
    first_seen.clear()
    first_seen.update(since)
    shown = []
    for region, whole, brief in zip(["", *rollout.regions], str(rollout).split("\n"), told(rollout, lambda _: True), strict=True):
        if region not in steps:
            shown.append(Line(whole, brief))
        elif now - since[steps[region]] < _LASTING_SECONDS:
            shown.append(Line(brief, brief))
        elif loads(region):
            shown.append(Line(f"{steps[region]} (loading {rollout.version})", f"{region} loads"))
        else:
            shown.append(Line(whole, f"{brief} lasts"))
    return shown


def loads(api: Api, rollout: Rollout, region: str) -> bool:
    """Whether an agent of the region says that it loads the rollout's version."""
    agents = (agent for answer in api.of_region(region, "/v1/agents?models=") for agent in answer.get("items", []))
    return any((each["model"], each["version"]) == (rollout.model, rollout.version) for agent in agents for each in agent.get("loading", []))


def tell(progress: Callable[[str], object] | None, lines: list[Line], known: list[str]) -> list[str]:
    """Returns what to pass as `known` the next time."""
    for line in lines:
        if progress and line.gist not in known:
            progress(line.text)
    return [line.gist for line in lines]


def note(text: str) -> list[Line]:
    return [Line(text, text)]


def timed_out(rollout: Rollout | str, shown: str, seconds: float, outage: Exception | None) -> Exception:
    """A rollout cannot wholly succeed any more once a region has left it."""
    if isinstance(rollout, Rollout) and any(part.phase == "rolled-back" for part in rollout.regions.values()):
        return RolloutFailed(
            f"a region has rolled back or left the rollout, which has not ended after {seconds:g} s;"
            f" `althing rollout show {rollout.id}` shows whether others go on\n{shown}",
            rollout,
        )
    if outage is not None:
        return TimedOut(f"the rollout's result is unknown after {seconds:g} s; watch it again once a region answers: {outage}\n{shown}")
    return TimedOut(f"the rollout has no confirmed result after {seconds:g} s and goes on; watch it again\n{shown}")


def has_succeeded(api: Api, rollout: Rollout, until_monitored: bool, behind: Callable[[str], object]) -> bool:
    """False while it goes on; raises `RolloutFailed` if it has ended otherwise. `behind` is told who has yet to confirm a success."""
    outcome, awaiting = rollout.raw["outcome"], rollout.raw.get("awaiting", {})
    if outcome == "failed" and awaiting.get("kind") != "rollback":
        shown = "\n".join(line.text for line in lines(rollout, {}, 0))
        raise RolloutFailed(f"{shown}\n`althing rollout postmortem {rollout.id}` shows why it failed", rollout)
    if outcome != "succeeded":
        if rollout.state == "monitoring" and awaiting.get("kind") == "confirmation":
            _require_present(api, rollout, awaiting["regions"])
        return False
    if until_monitored and rollout.state == "monitoring":
        return False
    return _is_served(api, rollout, behind)


def _require_present(api: Api, rollout: Rollout, unconfirmed: list[str]) -> None:
    for region in unconfirmed:
        if api.get(f"/v1/regions/{region}?models=").get("absent"):
            raise RolloutFailed(
                f"{region} is absent and has not confirmed its latest target; `althing region list` shows what it may serve",
                rollout,
            )


def _is_served(api: Api, rollout: Rollout, behind: Callable[[str], object]) -> bool:
    """A rollout's outcome does not tell what was stopped, rolled back or rolled out after it."""
    serving = api.get(f"/v1/models/{rollout.model}/serving?pageSize=1000")["items"]
    targets = {target["region"]: target for target in serving if target["region"] in rollout.regions}
    unconfirmed = _unconfirmed(rollout, targets) if rollout.state == "succeeded" else []
    if unconfirmed:
        _require_present(api, rollout, unconfirmed)
        behind(", ".join(unconfirmed))
        return False
    others = [region for region in rollout.regions if not _serves(targets.get(region, {}), rollout)]
    canaries = [targets.get(region, {}).get("canary", {}) for region in others]
    if canaries and all(canary.get("version") == rollout.version for canary in canaries):
        raise RolloutFailed(
            f"the rollout succeeded, but {rollout.model} {rollout.version} is not the stable version in {', '.join(others)};"
            f" rollout {canaries[0]['rollout']} brings it back",
            rollout,
        )
    if others:
        raise RolloutFailed(
            f"the rollout succeeded, but {rollout.model} {rollout.version} is no longer served in {', '.join(others)};"
            f" `althing rollout postmortem {rollout.id}` shows a rollback or stop,"
            f" and `althing model history {rollout.model}` what served since",
            rollout,
        )
    return True


def _unconfirmed(rollout: Rollout, targets: dict[str, Json]) -> list[str]:
    return [
        region
        for region, target in targets.items()
        if target.get("stable") == rollout.version and not target["confirmed"] and _serves_another(target, rollout.version)
    ]


def _serves_another(target: Json, version: str) -> bool:
    """By the region's last report: as its stable version, or as a canary that it was told to drop."""
    actual = target.get("actual", {})
    dropped = actual.get("weightBasisPoints") and actual.get("canary") != target.get("canary", {}).get("version")
    return bool(actual.get("stable") != version or dropped)


def _serves(target: Json, rollout: Rollout) -> bool:
    """While the next version is monitored, the one before stays the stable one, even without users."""
    canary = target.get("canary", {})
    displaced = canary.get("weightBasisPoints") == _ALL_USERS and canary["version"] != rollout.version
    return canary.get("rollout") == rollout.id or (target.get("stable") == rollout.version and not displaced)
