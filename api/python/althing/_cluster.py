"""Finds a cluster and a token as the command line does."""

import json
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from urllib.request import url2pathname

from ._errors import InvalidInput


class Cluster:
    """The content of an endpoints.json, and the tokens that go with it."""

    def __init__(self, target: str | os.PathLike[str] | None, token: str | None) -> None:
        if isinstance(target, str) and not target.strip():
            raise InvalidInput("the target is empty; name a cluster's endpoints.json, or leave the target out")
        self.file, self._token_file = _choose(target or os.environ.get("ALTHING_TARGET", "").strip())
        if not os.path.exists(self.file):
            raise InvalidInput(
                f"there is no {self.file}; start a cluster with `althing up`, or name its endpoints.json"
                " as Client(target) or in ALTHING_TARGET"
            )
        self._read()
        self._token = token if token is not None else os.environ.get("ALTHING_TOKEN", "").strip() or None
        self._last_token: str | None = None

    def _read(self) -> None:
        with _json(self.file, "a cluster's endpoints.json") as endpoints:
            regions = endpoints["regions"]
            apis: list[tuple[str, str]] = [(each["region"], each["api"].rstrip("/")) for each in regions]
            operations: dict[str, str | None] = {each["region"]: None for each in regions}
            operations.update((each["region"], each["operations"].rstrip("/")) for each in regions if each.get("operations"))
            gateways = {each["region"]: _place(each.get("gateway") or "") for each in regions}
            authorities = self.file.parent / endpoints["authorities"] if endpoints.get("authorities") is not None else None
        if not apis:
            raise InvalidInput(f"{self.file} names no regions; give a cluster's endpoints.json")
        self.apis, self.operations, self.authorities, self._gateways = apis, operations, authorities, gateways

    def follow(self) -> None:
        """Takes the addresses that the file has now, unless it is being rewritten or is a pipe."""
        if os.path.isfile(self.file):
            with suppress(InvalidInput):
                self._read()

    def token(self) -> str:
        """Files are read at each call, since a token may be replaced while a rollout is watched."""
        try:
            self._last_token = self._present_token()
        except InvalidInput:
            # the file is empty or missing while it is replaced
            if self._last_token is None:
                raise
        return self._last_token

    def _present_token(self) -> str:
        if self._token is not None:
            return _checked(self._token)
        if self._token_file is not None:
            lines = [line.strip() for line in read_text(self._token_file).splitlines() if line.strip()]
            tokens = [line for line in lines if line.split()[0] != "#"] or lines or [""]
            return _checked(tokens[0])
        return self._listed("operator", "Client(token=...) or in ALTHING_TOKEN")

    def operations_token(self, given: str | None, region: str | None) -> str:
        if given is None:
            given = os.environ.get("ALTHING_OPERATIONS_TOKEN", "").strip() or None
        if given is None:
            return self._listed("operations", "token=... or in ALTHING_OPERATIONS_TOKEN", region)
        return _checked(given)

    def region_at(self, url: str) -> str | None:
        """The region whose agent has its operations port there: as listed, or else beside its gateway."""
        place = _place(url)
        listed = [region for region, own in self.operations.items() if own and _place(own) == place]
        beside = [region for region, (host, port) in self._gateways.items() if (host, port + 1) == place]
        return next(iter(listed + beside), None)

    def _listed(self, principal: str, how: str, region: str | None = None) -> str:
        file = self.file.parent / "tokens.json"
        if os.path.exists(file):
            with _json(file, "an object of principals and tokens") as tokens:
                for name in ([f"{principal}-{region}"] if region else []) + [principal]:
                    if name in tokens:
                        return _checked(tokens[name])
        raise InvalidInput(f"{file} has no token of '{principal}'; give one as {how}")


def _place(url: str) -> tuple[str | None, int]:
    try:
        parts = urlsplit(url)
        return parts.hostname, parts.port or 0
    except ValueError:
        return None, 0


def _checked(token: str) -> str:
    if not re.fullmatch(r"[ -~]+", token.strip()):
        raise InvalidInput("the token is empty, or has characters that a header cannot carry; give the token alone")
    return token.strip()


def _choose(target: str | os.PathLike[str]) -> tuple[Path, Path | None]:
    """The endpoints.json, and the token file of the context that means it."""
    if not target:
        current, _ = _contexts()
        return current or (Path("althing-data", "endpoints.json").absolute(), None)
    if "://" in str(target):
        raise InvalidInput(f"{target} is an address; give the path of the cluster's endpoints.json")
    file = Path(os.path.expanduser(target)).absolute()
    if os.path.isdir(file):
        file /= "endpoints.json"
    try:
        current, contexts = _contexts()
    except InvalidInput:
        return file, None
    if current and current[0].resolve() == file.resolve():
        return file, current[1]
    tokens = {token for at, token in contexts if at.resolve() == file.resolve()}
    return file, tokens.pop() if len(tokens) == 1 else None


def _contexts() -> tuple[tuple[Path, Path | None] | None, list[tuple[Path, Path | None]]]:
    """The current one and all that `althing context set` has written."""
    home = os.environ.get("XDG_CONFIG_HOME", "").strip() or os.path.expanduser("~/.config")
    file = Path(home, "althing", "contexts.json")
    if not os.path.exists(file) or read_text(file).strip() in ("", "null"):
        return None, []
    with _json(file, "a file of `althing context set`") as saved:
        contexts = {
            name: (_path(each["target"]), _path(each["tokenFile"]) if each.get("tokenFile") else None)
            for name, each in saved.get("contexts", {}).items()
        }
        return contexts[saved["current"]] if saved.get("current") else None, list(contexts.values())


def _path(written: str) -> Path:
    return Path(url2pathname(urlsplit(written).path) if written.startswith("file:") else written)


def read_text(file: Path) -> str:
    try:
        saved = file.read_bytes()
        return saved.decode("utf-16" if saved[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig", errors="replace")
    except OSError as error:
        raise InvalidInput(f"{file} cannot be read: {error.strerror}") from None


@contextmanager
def _json(file: Path, what: str) -> Iterator[Any]:
    """The file's content. A wrong form that its reader meets becomes an error that names the file."""
    text = read_text(file)
    try:
        yield json.loads(text)
    except (json.JSONDecodeError, KeyError, TypeError, AttributeError):
        raise InvalidInput(f"{file} is not {what}; correct it") from None
