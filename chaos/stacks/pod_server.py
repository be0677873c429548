"""A model's server for kubelet.py. Usage: pod_server.py [HOST]:PORT [FILE]

It speaks the Open Inference Protocol. It answers with the number in FILE, by default /mnt/models/model.json,
and fails once the file exists that it names as `harm`.
"""

import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

MODEL = json.loads(Path([*sys.argv, "/mnt/models/model.json"][2]).read_text())
TENSOR = {"datatype": "FP32", "shape": [1]}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1

    def do_GET(self) -> None:
        self.answer(200, {"name": "model", "platform": "test", "inputs": [{"name": "x", **TENSOR}], "outputs": [{"name": "y", **TENSOR}]})

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if MODEL["harm"] and Path(MODEL["harm"]).exists():
            self.answer(500, {"error": "failed"})
        else:
            self.answer(200, {"model_name": "model", "outputs": [{"name": "y", **TENSOR, "data": [MODEL["number"]]}]})

    def answer(self, status: int, body: object) -> None:
        text = json.dumps(body).encode()
        self.send_response_only(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.send_header("X-Version", f"v{MODEL['number']}")
        self.end_headers()
        self.wfile.write(text)


host, _, port = sys.argv[1].partition(":")
ThreadingHTTPServer((host, int(port)), Handler).serve_forever()
