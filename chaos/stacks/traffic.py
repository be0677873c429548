"""Servers and callers for the runs behind a proxy; see chaos/stacks/behind-proxy.sh."""

import asyncio
import contextlib
import itertools
import json
import re
import socket
import sys
import time
from collections import Counter
from collections.abc import Awaitable, Callable
from datetime import datetime
from pathlib import Path

type Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]

BROKEN = (OSError, asyncio.IncompleteReadError)


async def message(reader: asyncio.StreamReader) -> tuple[str, str]:
    """The first line and the body of a request or an answer."""
    head = (await reader.readuntil(b"\r\n\r\n")).decode()
    length = re.search(r"(?im)^content-length: *(\d+)", head)
    return head.partition("\r\n")[0], (await reader.readexactly(int(length[1]) if length else 0)).decode()


def server(name: str, status: int, prediction: int) -> Callable[..., Awaitable[None]]:
    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(*BROKEN), contextlib.closing(writer):
            while True:
                line, _ = await message(reader)
                code = 200 if "/health/" in line else status
                head = f"HTTP/1.1 {code} X\r\nx-althing-prediction: {prediction}\r\ncontent-length: {len(name)}"
                writer.write(f"{head}\r\n\r\n{name}".encode())

    return answer


async def serve(first: int) -> None:
    kinds = [("good", 200, 1), ("wrong", 200, 0), ("failing", 500, 1)]
    servers = [await asyncio.start_server(server(*kind), "127.0.0.1", first + i) for i, kind in enumerate(kinds)]
    await asyncio.gather(*(each.serve_forever() for each in servers))


class Line:
    """A connection that is opened when it is needed."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.streams: Streams | None = None

    async def post(self, path: str, header: str, body: str) -> tuple[int, str]:
        reader, writer = self.streams or await asyncio.open_connection("127.0.0.1", self.port)
        self.streams = None
        head = f"POST {path} HTTP/1.1\r\nhost: models\r\n{header}\r\ncontent-type: application/json"
        writer.write(f"{head}\r\ncontent-length: {len(body)}\r\n\r\n{body}".encode())
        line, answer = await asyncio.wait_for(message(reader), 30)
        self.streams = reader, writer
        return int(line.split()[1]), answer


async def call(first: int, enough: Path, run: str, rest: float, operations: int, token: Path, *models: str) -> bool:
    """Asks two proxies in turn. As a balancer does, it asks the other one if a connection breaks, and only then."""
    counts: Counter[str] = Counter()
    users = itertools.count()
    labels: list[dict[str, object]] = []

    async def ask(model: str) -> None:
        lines = [Line(first), Line(first + 1)]
        while not enough.exists():
            user = f"user-{next(users)}"
            lines.reverse()
            status, answer = 0, ""
            for line in lines:
                try:
                    status, answer = await line.post(f"/v2/models/{model}/infer", f"x-althing-unit: {user}", "{}")
                    break
                except BROKEN:
                    counts["again"] += 1
            counts["requests"] += 1
            if answer == "failing":
                print("failing", model, time.time())
            elif status != 200:
                counts["failed"] += 1
                print("failed:", model, status, answer, time.time())
            if run == "labels":
                labels.append({"model": model, "unit": user, "label": 1})
            await asyncio.sleep(rest)

    async def label() -> None:
        line = Line(operations)
        header = f"authorization: Bearer {token.read_text().strip()}"
        while not enough.exists():
            await asyncio.sleep(0.3)
            body = json.dumps(labels)
            labels.clear()
            with contextlib.suppress(*BROKEN):
                await line.post("/v1/feedback", header, body)

    await asyncio.gather(label(), *(ask(model) for model in models))
    print(f"{counts['requests']} requests, {counts['failed'] or 'none'} failed; {counts['again']} met a dead proxy")
    return counts["requests"] > 0 and counts["failed"] == 0


def delays(agent: Path, callers: Path) -> None:
    """From the agent's line about each rollback to the last answer of that version that a caller received."""
    answers = re.findall(r"(?m)^failing (\S+) (\S+)", callers.read_text())
    events = re.findall(r"(?m)^(\S+).* model (\S+) is (rolled back|served as \S+ \S+ and canary)", agent.read_text())
    timed = [(datetime.fromisoformat(at).timestamp(), model, what) for at, model, what in events]
    found = []
    for at, model, what in timed:
        if what == "rolled back":
            # the agent logs a new canary after its first users may have come
            until = min((t - 0.2 for t, m, w in timed if m == model and t > at and w != what), default=time.time())
            last = max(float(t) for m, t in answers if m == model and float(t) < until)
            found.append(1000 * (last - at))
    found.sort()
    p50, p99 = found[len(found) // 2], found[(99 * len(found) - 1) // 100]
    print(f"{len(found)} rollbacks, to the last answer: p50 {p50:.0f} ms, p99 {p99:.0f} ms, worst {found[-1]:.0f} ms")


def main() -> None:
    match sys.argv[1:]:
        case ["serve", first]:
            asyncio.run(serve(int(first)))
        case ["call", first, enough, run, rest, operations, token, *models]:
            sys.exit(not asyncio.run(call(int(first), Path(enough), run, float(rest), int(operations), Path(token), *models)))
        case ["delays", agent, callers]:
            delays(Path(agent), Path(callers))
        case ["tell", path, command]:
            with socket.socket(socket.AF_UNIX) as api:
                api.connect(path)
                api.sendall(f"{command}\n".encode())
                api.recv(1024)
        case _:
            sys.exit("usage: traffic.py serve | call | delays | tell")


if __name__ == "__main__":
    main()
