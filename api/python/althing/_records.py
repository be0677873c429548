"""The cluster's answers. `raw` holds an answer as the HTTP API gave it."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

Json = dict[str, Any]


@dataclass(frozen=True)
class Model:
    """A model at one moment."""

    name: str
    owner: str
    description: str
    tags: dict[str, str]
    raw: Json = field(repr=False)


def model_of(raw: Json) -> Model:
    return Model(raw["name"], raw["owner"], raw["description"], raw.get("tags", {}), raw)


@dataclass(frozen=True)
class Version:
    """A registered version at one moment. It is `ready` to be rolled out once a majority of the regions has its files."""

    model: str
    version: str
    ready: bool
    verified_in: list[str]
    quarantine: str | None
    metrics: dict[str, str]
    lineage: Json
    schema: Json
    raw: Json = field(repr=False)


def version_of(raw: Json) -> Version:
    return Version(
        model=raw["model"],
        version=raw["version"],
        ready=raw["ready"],
        verified_in=raw.get("verifiedIn", []),
        quarantine=raw.get("quarantine"),
        metrics=raw.get("metrics", {}),
        lineage=raw["lineage"],
        schema=raw["ioSchema"],
        raw=raw,
    )


@dataclass(frozen=True)
class RegionPart:
    """A rollout in one region. `percent` is the step's weight; with `copies`, that of the copied requests in a mirror step.

    With `bandit`, it is only the most that a bandit may give the version.
    """

    phase: str
    percent: float
    why: str
    bandit: bool = False
    copies: bool = False

    def __str__(self) -> str:
        weight = f" {'with copies of' if self.copies else 'at'} {'up to ' * self.bandit}{self.percent:g} %" if self.phase in ("canary", "monitoring") else ""
        return self.phase + weight + (f" ({self.why})" if self.why else "")


@dataclass(frozen=True)
class Rollout:
    """A rollout at one moment. The answer to its start has no `regions` yet."""

    id: str
    model: str
    version: str
    state: str
    why: str
    regions: dict[str, RegionPart]
    raw: Json = field(repr=False)

    def __str__(self) -> str:
        return "\n".join(told(self, lambda rule: rule == "not-running"))


def told(rollout: Rollout, brief: Callable[[str], bool]) -> list[str]:
    """A line for the rollout and one for each region. `brief` says by a wait's rule whether its brief form stands there."""
    head = f"rollout {rollout.id}: {rollout.model} {rollout.version}: {rollout.state}" + (f" ({rollout.why})" if rollout.why else "")
    parts = (f"  {part['region']}: {_part(part, rollout.raw, brief)}" for part in rollout.raw.get("parts", []))
    return [printable(line) for line in (head, *parts)]


def printable(line: str) -> str:
    """Reasons are written by other people, and could command a terminal."""
    return re.sub(r"[\x00-\x1f\x7f-\x9f]", "?", line)


def rollout_of(raw: Json) -> Rollout:
    head = raw.get("rollout", raw)
    regions = {part["region"]: _part(part, raw) for part in raw.get("parts", [])}
    return Rollout(head["id"], head["model"], head["version"], head["state"], head["why"], regions, raw)


def _part(part: Json, whole: Json, brief: Callable[[str], bool] = lambda _: False) -> RegionPart:
    wait = whole["waits"].get(part["region"], {})
    why = wait["brief"] if "brief" in wait and brief(wait["rule"]) else wait.get("detail", "")
    if part["phase"] == "rolled-back":
        why = f"{why}; {part['why']}" if wait.get("rule") == "unconfirmed" else part["why"]
    elif part["phase"] == "promoted" and wait.get("rule") not in ("unconfirmed", "open-rollback-vote"):
        why = ""
    bandit, copies = (part["region"] in whole.get(field, []) for field in ("bandits", "mirrors"))
    return RegionPart(part["phase"], part["weightBasisPoints"] / 100, why, bandit, copies)


@dataclass(frozen=True)
class Rollback:
    """The `regions` that are not to serve `version`. The `remaining` ones keep it: they have served no other good one."""

    version: str | None
    regions: list[str]
    remaining: list[str]
    raw: Json = field(repr=False)

    @property
    def segments(self) -> list[str]:
        """The models of the segments that were rolled back with it."""
        return list(self.raw.get("segments", []))


@dataclass(frozen=True)
class Serving:
    """What a region is to serve of a model. `percent` of its users get the `canary`. Until it has `confirmed`, it may still serve something else."""

    stable: str | None
    canary: str | None
    percent: float
    confirmed: bool
    raw: Json = field(repr=False)


def serving_of(raw: Json) -> Serving:
    canary = raw.get("canary", {})
    live = 0 if canary.get("mirrored") else canary.get("weightBasisPoints", 0)
    return Serving(raw.get("stable"), canary.get("version"), live / 100, raw["confirmed"], raw)


@dataclass(frozen=True)
class Alarm:
    """A region's finding that its stable version has got worse than its own past in `metric`: errors, latency, accuracy or drift."""

    model: str
    version: str
    region: str
    metric: str
    why: str
    raw: Json = field(repr=False)


def alarm_of(raw: Json) -> Alarm:
    return Alarm(raw["model"], raw["version"], raw["region"], raw["metric"], raw["basis"], raw)
