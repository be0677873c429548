"""Asks proxies on loopback without end, each time as a new user. Usage: users.py PORT...   Prints PORT STATUS VERSION for each answer."""

import http.client
import itertools
import sys
import time

connections = {port: http.client.HTTPConnection("127.0.0.1", int(port), timeout=30) for port in sys.argv[1:]}
for user in itertools.count():
    for port, connection in connections.items():
        try:
            connection.request("POST", "/v2/models/rank/infer", b"{}", {"x-althing-unit": f"user-{user}"})
            answer = connection.getresponse()
            answer.read()
            print(port, answer.status, answer.getheader("X-Version"), flush=True)
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            print(port, "000", repr(error), flush=True)
    time.sleep(0.025)
