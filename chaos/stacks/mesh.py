"""Counts requests as Istio does. Usage: mesh.py PORT FILE

Each line of FILE has a version, its share of the requests and the share of those that fail, in percent. Each scrape adds 400 requests.
"""

import sys
from collections import Counter
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

COUNTERS: Counter[str] = Counter()


def count(version: str, code: int, requests: int) -> None:
    labels = f'reporter="source",destination_service_name="rank",destination_version="{version}",response_code="{code}"'
    COUNTERS[f"istio_requests_total{{{labels}}}"] += requests
    for bound in ("5", "10", "+Inf"):
        COUNTERS[f'istio_request_duration_milliseconds_bucket{{{labels},le="{bound}"}}'] += requests


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        for version, weight, failing in map(str.split, Path(sys.argv[2]).read_text().splitlines()):
            requests = 4 * int(weight)
            failed = requests * int(failing) // 100
            count(version, 200, requests - failed)
            if failed:
                count(version, 500, failed)
        self.send_response_only(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write("".join(f"{series} {value}\n" for series, value in COUNTERS.items()).encode())


HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
