"""A chat server for chaos/first-guides.sh. It needs LLM_KEY, says one sentence, and heeds `max_tokens`."""

import json
import os
import sys
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

WORDS = ["The", "capital", "of", "France", "is", "Paris."]
SECONDS_FOR_AN_ANSWER = 0.2


class Chat(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        self.answer({"object": "list", "data": [{"id": "stand-in", "object": "model"}]})

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        words = WORDS[: request.get("max_tokens")]
        time.sleep(SECONDS_FOR_AN_ANSWER)
        choice = {
            "index": 0,
            "message": {"role": "assistant", "content": " ".join(words)},
            "finish_reason": "stop" if words == WORDS else "length",
        }
        usage = {"prompt_tokens": 20, "completion_tokens": len(words)}
        self.answer({"id": uuid.uuid4().hex, "model": "stand-in", "choices": [choice], "usage": usage})

    def answer(self, body: dict[str, object]) -> None:
        admitted = self.headers["Authorization"] == "Bearer " + os.environ["LLM_KEY"]
        data = json.dumps(body if admitted else {"error": {"message": "wrong key"}}).encode()
        self.send_response_only(200 if admitted else 401)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Chat).serve_forever()
