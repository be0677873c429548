"""What a data scientist does with a cluster."""

import contextlib
import functools
import io
import math
import os
import sys
import time
import warnings
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import datetime
from enum import Enum
from pathlib import Path
from typing import Any
from urllib.parse import quote

from . import _download, _examples, _files, _labels, _values, _watch, _withdrawal
from ._api import LARGE_BYTES, Api, Key
from ._cluster import Cluster
from ._errors import (
    AlreadyExists,
    AlthingError,
    InvalidInput,
    NotFound,
    Refused,
    RolloutFailed,
    TimedOut,
    Unavailable,
    Unconfirmed,
    VersionKept,
    explained,
)
from ._records import Alarm, Json, Model, Rollback, Rollout, Serving, Version, alarm_of, model_of, printable, rollout_of, serving_of, version_of

_POLL_SECONDS = 0.5
_DOUBT_SECONDS = 10.0
_CONFIRMATION_SECONDS = 300
_OUTAGE_SECONDS = 120


def _print(line: str) -> None:
    encoding = getattr(sys.stdout, "encoding", None) or "utf-8"
    print(line.encode(encoding, "backslashreplace").decode(encoding), flush=True)


class Client:
    """A client of one cluster. It holds no connection, so there is nothing to close.

    `target` is the cluster's endpoints.json or its folder. Without it: ALTHING_TARGET, the command line's current
    context, or althing-data in the working directory. Without a `token`: ALTHING_TOKEN, the context's token file,
    or the operator's token in tokens.json. These files are read again for each call.

    Each request tries the regions in turn for `patience` seconds, and may overrun that by one turn. An upload's time
    counts towards it. Nodes are verified by the authorities in endpoints.json, and other servers by Python's trust store.
    The client follows no redirects and ignores HTTPS_PROXY.

    Each change takes a `key`. A token holder's changes with the same key take effect once, and get the same answer
    for a day or much longer, also a refusal: never use a key for a later change. Without one, each call has its own.
    """

    def __init__(
        self, target: str | os.PathLike[str] | None = None, *, token: str | None = None, patience: float = 30
    ) -> None:
        self._cluster = Cluster(target, token)
        self._api = Api(self._cluster, patience)

    def __repr__(self) -> str:
        return f"althing.Client({str(self._cluster.file)!r})"

    def create_model(
        self, model: str, *, owner: str = "", description: str = "", if_missing: bool = False, key: Key | None = None
    ) -> None:
        """Creates a model. With `if_missing`, one that exists stays as it is."""
        wanted = {"owner": _trimmed(owner), "description": description}
        wanted = {field: text for field, text in wanted.items() if not _values.is_missing(text) and text}
        try:
            self._api.post("/v1/models", {"model": _name(model), "description": "", **wanted}, key)
        except AlreadyExists:
            if not if_missing:
                raise
            try:
                kept = self._api.get(f"/v1/models/{_segment(model)}", patient=False)
            except NotFound as error:
                error.args = (f"{model} was there, and has been renamed or deleted since; try again, and not with the same key",)
                raise
            except AlthingError:
                kept = {}
            for field in (field for field, text in wanted.items() if kept.get(field) != text):
                value = f" {kept[field]!r}" if field in kept else ", which could not be read"
                warnings.warn(f"{model} exists, and keeps its {field}{value}", stacklevel=2)

    def register(
        self,
        model: str,
        version: str,
        file: str | os.PathLike[str] | bytes | io.BytesIO,
        *,
        examples: Mapping[str, Any] | None = None,
        metrics: Mapping[str, Any] | None = None,
        lineage: Mapping[str, Any] | None = None,
        description: str = "",
        format: str | None = None,
        schema: Json | None = None,
        wait: bool = True,
        timeout: float | None = 3600,
        key: Key | None = None,
    ) -> Version:
        """Uploads a model's file and registers it. With `wait`, returns once the version can be rolled out.

        `examples` is {"inputs": rows, "outputs": the training library's answers}, each an array for the first tensor
        or a dict of arrays by tensor name. Every region compares them before the version gets users. A quantized model
        also needs "tolerance" (default 0.001), and "batch" if the answers were computed in several batches.
        `lineage` may have dataset (a SHA-256), trainer, parent (a version), run, code, a dict of parameters,
        base (a version), and lists of datasets (SHA-256s), and of features and components ("NAME:VERSION").
        `schema` is {"inputs": [{"name", "datatype", "shape"}], "outputs": [...]}; by default what an ONNX file declares.
        `format` is by default gguf for `*.gguf`, json for chat.json, and else onnx; mlflow needs a `schema`.

        A path is streamed, with an ONNX file's external weights; for a directory use the command line. Metrics and
        parameters are stored as texts. A repeated call needs the same bytes, so keep the exported file.
        The client does not run the model: a faulty export fails in `watch`, and some faults only `althing version register` finds.
        If a canary is refused although its tensors are those of the stable version, pass that version's `schema`.
        """
        path = f"/v1/models/{_segment(model)}"
        seconds = math.inf if timeout is None or not wait else float(timeout)
        given = bool(schema)
        format = format or _files.format_of(file)
        files, schema = _files.of_model(file, format, schema)
        if examples is not None:
            own = None if format.lower() != "onnx" else _files.declared(file) if given else schema
            files.append(_examples.as_file(examples, schema, own))
        elif format.lower() == "onnx":
            warnings.warn("without examples, nothing checks that the export answers as the trained model", stacklevel=2)
        body = _given(
            version=_name(version),
            description=description,
            artifacts=[each.artifact() for each in sorted(files, key=lambda each: each.name)],
            ioSchema=schema,
            lineage=_lineage(model, {} if lineage is None else lineage),
            metrics=_values.metrics({} if metrics is None else metrics),
        )
        with self._api.before_change(key):
            # finds a region with a quorum: a partitioned one takes files that the others cannot fetch
            self._api.get(path)
            # the node refuses a name that is taken without its files
            taken = key is None and any(each.size >= LARGE_BYTES for each in files) and self._has(model, version)
            holders = {each: None if taken else self._upload(each) for each in files}
        try:
            registered = version_of(self._api.post(path + "/versions", body, key))
        except Refused as error:
            error.args = (explained(error, body, key),)
            raise
        supplied = {self._api.node} if self._gather(holders) else set()
        return self._ready(registered, holders, supplied, seconds) if wait else registered

    def register_reference(
        self,
        model: str,
        version: str,
        reference: str,
        *,
        metrics: Mapping[str, Any] | None = None,
        lineage: Mapping[str, Any] | None = None,
        description: str = "",
        schema: Json | None = None,
        key: Key | None = None,
    ) -> Version:
        """Registers a version without files, under the name that its server knows, such as a model name or an image. It is ready at once."""
        body = _given(
            version=_name(version),
            description=description,
            ioSchema=schema,
            lineage=_lineage(model, {} if lineage is None else lineage),
            metrics=_values.metrics({} if metrics is None else metrics),
        )
        return version_of(self._api.post(f"/v1/models/{_segment(model)}/versions", {**body, "reference": reference}, key))

    def _has(self, model: str, version: str) -> bool:
        with contextlib.suppress(NotFound):
            self.version(model, version)
            return True
        return False

    def _upload(self, file: _files.File) -> str | None:
        self._api.upload(file)
        return self._api.node

    def _gather(self, holders: dict[_files.File, str | None]) -> bool:
        """A region that was lost after an upload cannot pass the file on. Returns whether the one that answers has all."""
        for file, holder in holders.items():
            if holder != self._api.node:
                try:
                    self._api.upload(file, only=self._api.node)
                except AlthingError as error:
                    _warn_of_change(f"the version is registered, but only {holder} has {file.name}: {error}", stacklevel=3)
                    return False
        return True

    def _ready(self, version: Version, holders: dict[_files.File, str | None], supplied: set[str | None], timeout: float) -> Version:
        start = time.monotonic()
        end = start + timeout
        name = f"{version.model} {version.version}"
        path = f"/v1/models/{_segment(version.model)}/versions/{_segment(version.version)}"
        trouble = ""
        next_upload, pause = 0.0, 1.0
        doubt_after = _DOUBT_SECONDS
        # only an answer from after the time is up ends the wait: sending the files again may take long
        late = time.monotonic() >= end
        while not version.ready:
            if late:
                raise TimedOut(
                    f"{name} is registered, but not ready after {timeout:g} s: verified in {version.verified_in}{trouble}."
                    " The regions go on fetching its files; see `althing status`."
                    " If the region that has a file is lost: althing artifact put FILE"
                )
            _pause(start)
            try:
                version, trouble = _files.same_files(version, version_of(self._api.get(path, patient=time.monotonic() < end))), ""
            except Unavailable:
                trouble = ", when a region last answered"
            except NotFound as error:
                raise AlthingError(f"{name} was registered, but has been deleted or renamed since") from error
            except (Refused, InvalidInput) as error:
                raise AlthingError(f"{name} is registered, but whether it is ready cannot be read: {error}") from error
            late = time.monotonic() >= end
            if not version.verified_in and not trouble and time.monotonic() - start >= doubt_after:
                # behind a load balancer, the node that took the files may be gone although its address answers
                holders, supplied = dict.fromkeys(holders, "another node"), set()
                doubt_after = 3 * (time.monotonic() - start)
            if not (version.ready or late) and self._api.node not in supplied and time.monotonic() >= next_upload:
                if self._gather(holders):
                    supplied.add(self._api.node)
                else:
                    next_upload, pause = time.monotonic() + pause, min(2 * pause, 256)
        return version

    def version(self, model: str, version: Version | str) -> Version:
        """A registered version as it is now. A `Version` whose name has other files by now is refused."""
        now = version_of(self._api.get(f"/v1/models/{_segment(model)}/versions/{_segment(_version(model, version))}"))
        return _files.same_files(version, now) if isinstance(version, Version) else now

    def models(self) -> list[Model]:
        """All models, by name."""
        return [model_of(each) for each in self._api.items("/v1/models")]

    def versions(self, model: str) -> list[Version]:
        """A model's versions, the newest first."""
        found = self._items_of(model, "versions")
        return [version_of(each) for each in sorted(found, key=lambda each: (datetime.fromisoformat(each["createdAt"]), each.get("number", 0)), reverse=True)]

    def serving(self, model: str) -> dict[str, Serving]:
        """What each region serves of a model. A region that never had it is left out."""
        return {each["region"]: serving_of(each) for each in self._items_of(model, "serving")}

    def _items_of(self, model: str, what: str) -> list[Json]:
        """The lists of a model that does not exist are empty, which would hide a wrong name."""
        path = f"/v1/models/{_segment(model)}"
        found = self._api.items(f"{path}/{what}")
        if not found:
            self._api.get(path)
        return found

    def download(self, model: str, version: Version | str, to: str | os.PathLike[str]) -> Path:
        """Puts a version's files into the folder `to`, each checked against its digest, and returns that folder."""
        folder = Path(os.path.expanduser(to))
        _download.files(self._api, self.version(model, version), folder)
        return folder

    def start_rollout(
        self,
        model: str,
        version: Version | str,
        *,
        regions: Iterable[str] | None = None,
        reason: str = "",
        urgent: bool = False,
        despite_quarantine: bool = False,
        key: Key | None = None,
    ) -> Rollout:
        """Requests a rollout, by default to every region that takes part.

        Once it is approved, an `urgent` one gives all users the version at once. That and `despite_quarantine` need a `reason`.
        """
        body = _given(model=_name(model), version=_version(model, version), regions=_regions(regions), reason=reason)
        body |= _chosen(urgent=urgent, despiteQuarantine=despite_quarantine)
        if isinstance(version, Version):
            # under a key, only the request tells whether a missing version is a refusal or a repeat
            with self._api.before_change(key), contextlib.nullcontext() if key is None else contextlib.suppress(NotFound):
                self.version(model, version)
        started = self._api.post("/v1/rollouts", body, key)
        for words in self._doubts(started, everywhere=regions is None):
            _warn_of_change(words, stacklevel=2)
        return rollout_of(started)

    def _doubts(self, started: Json, *, everywhere: bool) -> Iterator[str]:
        """The rollout is requested, so these reads must not keep its id from the caller."""
        unread = []

        def read(path: str, what: str) -> Json:
            try:
                return self._api.get(path, patient=False)
            except AlthingError:
                unread.append(what)
                return {}

        if everywhere:
            for each in read("/v1/regions?models=", "leaves a region out").get("items", []):
                if (each.get("absent") or each.get("paused")) and each["region"] not in started["scope"]:
                    yield f"{each['region']} is absent or on hold, so rollout {started['id']} leaves it out"
        if started["state"] == "running":
            waits = read(f"/v1/rollouts/{started['id']}", "is frozen").get("waits", {}).values()
            yield from sorted({printable(wait["detail"]) for wait in waits if wait["rule"] == "frozen"})
        if unread:
            yield f"it could not be read whether the rollout {' or '.join(unread)}; to see that: althing rollout show {started['id']}"

    def rollout(self, rollout: Rollout | str) -> Rollout:
        """A rollout as it is now, with what each region waits for."""
        name = rollout.id if isinstance(rollout, Rollout) else rollout
        return rollout_of(self._api.get(f"/v1/rollouts/{_segment(name)}"))

    def rollouts(self, model: str | None = None, *, active: bool | None = None) -> list[Rollout]:
        """The rollouts of one or all models, the newest first and without their `regions`. With `active`, those that run or those that have ended."""
        query = _given(model=None if model is None else _name(model), active=None if active is None else str(active).lower())
        found = self._api.items("/v1/rollouts", **query)
        return [rollout_of(each) for each in sorted(found, key=lambda each: datetime.fromisoformat(each["requestedAt"]), reverse=True)]

    def approve(self, rollout: Rollout | str, *, comment: str = "", key: Key | None = None) -> Rollout:
        """Approves a rollout, or its full promotion. It needs the token of an approver who is not the requester."""
        return self._act(rollout, "approve", {"meaning": "approve", "comment": comment}, key)

    def reject(self, rollout: Rollout | str, *, comment: str, key: Key | None = None) -> Rollout:
        """Ends a rollout that waits for approval. If only its full promotion waits, it goes on in its steps."""
        return self._act(rollout, "approve", {"meaning": "reject", "comment": comment}, key)

    def _act(self, rollout: Rollout | str, verb: str, body: Json, key: Key | None) -> Rollout:
        with self._api.before_change(key):
            seen = self.rollout(rollout)
        return rollout_of(self._api.post(f"/v1/rollouts/{seen.id}/{verb}", body, key, revision=seen.raw["rollout"]["revision"]))

    def promote(
        self, rollout: Rollout | str, *, reason: str = "", full: bool = False, despite_quarantine: bool = False, key: Key | None = None
    ) -> Rollout:
        """Passes the pauses that wait for a person. With `full`, all users get the version at once, after the policies' approvals."""
        return self._act(rollout, "promote", {"reason": reason, **_chosen(full=full, despiteQuarantine=despite_quarantine)}, key)

    def watch(
        self,
        rollout: Rollout | str,
        *,
        timeout: float | None = None,
        until_monitored: bool = False,
        progress: Callable[[str], object] | None = _print,
    ) -> Rollout:
        """Returns once every region of the rollout serves the version, and raises `RolloutFailed` if it ends otherwise.

        It calls `progress` with each change; `None` is silent. With `until_monitored` it also waits for the monitoring.
        It outlasts a lost quorum, and two minutes in which no region answers. A region has five minutes to confirm.
        """
        start = answered = time.monotonic()
        told: list[str] = []
        unconfirmed: dict[str, float] = {}
        shown = [str(rollout)]
        confirm_by = math.inf
        while True:
            outage, asked = None, time.monotonic()
            try:
                rollout = self.rollout(rollout)
                lines = _watch.lines(rollout, unconfirmed, time.monotonic(), functools.partial(_watch.loads, self._api, rollout))
                shown, told = [line.text for line in lines], _watch.tell(progress, lines, told)
                behind: list[str] = []
                if _watch.has_succeeded(self._api, rollout, until_monitored, behind.append):
                    return rollout
                answered = time.monotonic()
                if behind and confirm_by == math.inf:
                    confirm_by = answered + _CONFIRMATION_SECONDS
                    _watch.tell(progress, _watch.note(f"waiting up to {_CONFIRMATION_SECONDS} s for the confirmation of {behind[0]}"), [])
                if behind and answered >= confirm_by:
                    raise RolloutFailed(f"the rollout succeeded, but its version is not confirmed by {behind[0]}; see `althing region list`", rollout)
            except Unavailable as error:
                outage = error
                if self._api.node is None or time.monotonic() - max(answered, self._api.no_quorum_at) >= _OUTAGE_SECONDS:
                    raise
                limited = self._api.limited_at >= asked > self._api.no_quorum_at
                confirm_by = confirm_by if limited else math.inf
                told = _watch.tell(progress, _watch.note(_watch.LIMITED if limited else _watch.NO_QUORUM), told)
            if timeout is not None and time.monotonic() - start >= timeout:
                raise _watch.timed_out(rollout, "\n".join(shown), timeout, outage) from outage
            _pause(start)

    def rollback(
        self,
        model: str,
        version: Version | str | None = None,
        *,
        reason: str | bytes | BaseException,
        to: Version | str | None = None,
        regions: Iterable[str] | None = None,
        timeout: float = 5,
        key: Key | None = None,
    ) -> Rollback:
        """Rolls a version back at once, without a vote; by default the newest that users got, in every region.

        Raises `VersionKept` if a region has no other version, and `Unconfirmed` if one has not confirmed after `timeout` seconds.
        `reason` may be an exception or a process's output. It must not be blank text; beyond 1,000 characters its middle is left out.
        """
        path = f"/v1/models/{_segment(model)}"
        names = {field: _version(model, name) for field, name in _given(version=version, to=to).items()}
        body = {**names, **_given(reason=_values.urgent_reason(reason), regions=_regions(regions))}
        with self._api.before_change(key):
            # a read passes a partitioned region sooner than a change does
            self._api.get(path)
        raw = self._api.post(path + "/rollback", body, key)
        done = Rollback(raw.get("version"), raw["regions"], raw.get("remaining", []), raw)
        for other in raw.get("displaced", []):
            _warn_of_change(
                f"this also ends rollout {other['rollout']} of {other['version']} in {', '.join(other['regions'])};"
                " if you still want that version there, it needs a new rollout",
                stacklevel=2,
            )
        if done.remaining:
            raise VersionKept(
                f"the rollback is decided, but {', '.join(done.remaining)} still serve {model} {done.version}, having served no other good"
                f" version; to serve nothing there: althing model stop {_name(model)} --regions {','.join(done.remaining)} --reason TEXT",
                done.remaining,
                done,
            )
        self._confirmed(
            [model, *done.segments],
            lambda target: target["region"] in done.regions or _withdrawal.leaves(target, done.version),
            timeout,
            done,
        )
        return done

    def abort(self, rollout: Rollout | str, *, reason: str = "", timeout: float = 5, key: Key | None = None) -> Rollout:
        """Ends a rollout, and rolls its version back. Raises like `rollback`, also if one of its regions had the version before."""
        with self._api.before_change(key):
            seen = self.rollout(rollout)
        done = rollout_of(self._api.post(f"/v1/rollouts/{seen.id}/abort", {"reason": reason}, key))
        begun = [part["region"] for part in seen.raw["parts"] if part["step"] >= 0]

        def concerned(target: Json) -> bool:
            return target["region"] in begun or _withdrawal.leaves(target, done.version)

        targets, _ = _withdrawal.awaited(self._api, f"/v1/models/{_segment(done.model)}", concerned, 0)
        if kept := [target["region"] for target in targets if target["region"] in seen.regions and target.get("stable") == done.version]:
            raise VersionKept(f"the rollout is aborted, but {', '.join(kept)} still serve {done.model} {done.version}: {printable(done.why)}", kept, done)
        self._confirmed([done.model], concerned, timeout, done)
        return done

    def stop(self, model: str, *, reason: str, regions: Iterable[str] | None = None, timeout: float = 5, key: Key | None = None) -> None:
        """Stops serving the model, by default in every region. Raises `Unconfirmed` like `rollback`."""
        asked = _regions(regions)
        raw = self._api.post(f"/v1/models/{_segment(model)}/stop", _given(reason=_values.urgent_reason(reason), regions=asked), key)
        self._confirmed([model, *raw.get("segments", [])], lambda target: asked is None or target["region"] in asked, timeout, None)

    def _confirmed(self, models: list[str], concerned: Callable[[Json], bool], timeout: float, result: Rollback | Rollout | None) -> None:
        end = time.monotonic() + timeout
        for model in models:
            _, late = _withdrawal.awaited(self._api, f"/v1/models/{_segment(model)}", concerned, end - time.monotonic())
            if late != []:
                why = "the regions' confirmations could not be read" if late is None else f"{', '.join(late)} did not confirm it in {timeout:g} s"
                raise Unconfirmed(
                    f"the change is decided, but {why}, so users may still get the version. To check: althing model show {_name(model)}",
                    late or [],
                    result,
                )

    def alarms(self, model: str | None = None) -> list[Alarm]:
        """The open alarms about the stable versions of one or all models."""
        return [alarm_of(each) for each in self._api.get("/v1/alarms")["items"] if model is None or each["model"] == _name(model)]

    def accept_alarms(
        self, model: str, *, reason: str, regions: Iterable[str] | None = None, metric: str | None = None, key: Key | None = None
    ) -> list[Alarm]:
        """Ends a model's alarms, by default in every region and metric, and accepts its present state as normal. Returns those that stay open."""
        body = _given(reason=reason, regions=_regions(regions), metric=metric)
        return [alarm_of(each) for each in self._api.post(f"/v1/models/{_segment(model)}/alarms/accept", body, key)["items"]]

    def send_labels(
        self, model: str, labels: Mapping[Any, Any] | Iterable[Any], *, to: str, token: str | None = None
    ) -> dict[str, int]:
        """Sends labels to the agent that answered the requests, and returns how many got each status.

        `labels` maps request ids to labels, as a dict or a pandas Series. It may also be one dict, a list of dicts
        or a pandas or Polars DataFrame, with requestId or unit, and label or values. `to` is a region, or the address
        of an agent's operations port. Without a `token`: ALTHING_OPERATIONS_TOKEN, or `operations-REGION` or `operations` in tokens.json.
        A Series whose index is named unit gives labels by user. Labels are sent only once, and the call takes no `key`.
        """
        return _labels.send(self._cluster, _name(model), labels, to, token)


def _warn_of_change(words: str, stacklevel: int) -> None:
    """The change is made, so a filter that turns warnings into errors must not make it look failed."""
    try:
        warnings.warn(words, stacklevel=stacklevel + 1)
    except UserWarning:
        print(f"warning: {words}", file=sys.stderr)


def _given(**fields: Any) -> Json:
    return {name: value for name, value in fields.items() if value is not None}


def _chosen(**options: bool) -> Json:
    """A text such as "false" from a job's settings must not pass for a yes."""
    if any(not isinstance(value, bool) for value in options.values()):
        raise InvalidInput("urgent, full and despite_quarantine take True or False")
    return {name: True for name, value in options.items() if value}


def _name(name: str) -> str:
    name = _values.plain_name(name)
    if _values.is_missing(name) or not str(name).strip("."):
        raise InvalidInput(f"'{name}' is no name; give that of a model, version or rollout")
    return str(name)


def _version(model: str, version: Version | str) -> str:
    if not isinstance(version, Version):
        return _name(version)
    if version.model != _name(model):
        raise InvalidInput(f"{version.model} {version.version} is no version of {_name(model)}")
    return version.version


def _segment(name: str) -> str:
    return quote(_name(name), safe="", errors="replace")


def _regions(regions: Iterable[str] | None) -> list[str] | None:
    if regions is None:
        return None
    names = [regions] if isinstance(regions, str) else list(regions)
    # a set has another order in each process, which would make a repeated key another request
    if isinstance(regions, (set, frozenset)):
        names.sort()
    if not names:
        raise InvalidInput("regions is empty; name regions, or leave it out to mean all")
    return names


def _pause(start: float) -> None:
    """A long wait asks less often."""
    time.sleep(min(4 * _POLL_SECONDS, max(_POLL_SECONDS, (time.monotonic() - start) / 10)))


def _trimmed(value: Any) -> Any:
    """subprocess.check_output gives bytes or text with a line end."""
    value = value.value if isinstance(value, Enum) else value
    value = value.decode(errors="replace") if isinstance(value, bytes) else value
    return value.strip() if isinstance(value, str) else value


def _lineage(model: str, lineage: Mapping[str, Any]) -> Json:
    fields: Json = {name: _values.plain_name(_trimmed(each)) for name, each in lineage.items() if not _values.is_missing(each)}
    fields.update({name: _version(model, fields[name]) for name in ("parent", "base") if isinstance(fields.get(name), Version)})
    parameters = fields.pop("parameters", {})
    lists: Json = {name: fields.pop(name) for name in ("datasets", "features", "components") if name in fields}
    lists = {name: [items] if isinstance(items, (str, Version)) else items for name, items in lists.items()}
    lists = {
        name: sorted((f"{each.model}:{each.version}" if isinstance(each, Version) else _trimmed(each) for each in items), key=str)
        for name, items in lists.items()
    }
    return {**_values.texts(fields), **lists, "parameters": _values.texts(parameters)}
