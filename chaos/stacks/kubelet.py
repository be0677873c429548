"""Plays scheduler, kubelet and kube-proxy for the pods that Althing's workloads get. Usage: kubelet.py API TOKEN AUTHORITY

Each pod gets network and mount namespaces of its own. Its init containers run as they are written, with BusyBox's programs and curl, until they succeed.
In place of its image runs pod_server.py. Run this in a network namespace whose bridge `pods` has 10.244.0.1/24.
"""

import itertools
import json
import shlex
import signal
import ssl
import subprocess
import sys
import time
import urllib.error
import urllib.request
from dataclasses import dataclass
from pathlib import Path
from typing import Any

API, TOKEN, AUTHORITY = sys.argv[1:]
TRUST = ssl.create_default_context(cafile=AUTHORITY)
TRUST.verify_flags &= ~ssl.VERIFY_X509_STRICT
NODE = "node-1"
WORKLOAD = "althing.io/workload"
NUMBERS = itertools.count(2)


@dataclass
class Running:
    process: subprocess.Popen[bytes]
    address: str
    told: bool = False


def ask(method: str, path: str, body: object = None) -> Any:
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    request = urllib.request.Request(
        f"{API}/api/v1/{path}",
        None if body is None else json.dumps(body).encode(),
        {"Authorization": f"Bearer {TOKEN}", "Content-Type": kind},
        method=method,
    )
    with urllib.request.urlopen(request, context=TRUST, timeout=30) as answer:
        return json.load(answer)


def ip(words: str) -> None:
    subprocess.run(["ip", *words.split()], check=True)


def start(pod: Any, path: str) -> Running:
    number = next(NUMBERS)
    address = f"10.244.0.{number}"
    service = ask("GET", f"namespaces/{pod['metadata']['namespace']}/services/{pod['metadata']['labels'][WORKLOAD]}")["spec"]["clusterIP"]
    if "nodeName" not in pod["spec"]:
        ask("POST", f"{path}/binding", {"metadata": {"name": pod["metadata"]["name"]}, "target": {"name": NODE}})
    container = pod["spec"]["containers"][0]
    lines = ["echo", "read -r _", "exec >&2", "ip link set eth0 up", f"ip address add {address}/24 dev eth0", f"ip address add {service} dev eth0"]
    lines += ["mount -t tmpfs none /mnt", "mkdir /mnt/models /mnt/bin", "busybox --install -s /mnt/bin", 'ln -s "$(command -v curl)" /mnt/bin']
    for first in pod["spec"].get("initContainers", []):
        env = [f"{one['name']}={one['value']}" for one in first["env"]]
        command = shlex.join(["env", "-i", "-C", first["workingDir"], "PATH=/mnt/bin", *env, *first["command"]])
        lines.append(f"until {command}; do sleep 1; done")
    port = str(container["ports"][0]["containerPort"])
    lines.append(shlex.join(["exec", sys.executable, str(Path(__file__).with_name("pod_server.py")), f":{port}"]))
    process = subprocess.Popen(["unshare", "--net", "--mount", "sh", "-ec", "\n".join(lines)], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    assert process.stdin and process.stdout
    process.stdout.readline()
    ip(f"link add pod{number} up master pods type veth peer name eth0 netns {process.pid}")
    ip(f"route replace {service} via {address}")
    process.stdin.write(b"\n")
    process.stdin.close()
    return Running(process, address)


def report(pod: Any, path: str, running: Running) -> None:
    container = pod["spec"]["containers"][0]
    status: dict[str, object]
    if running.process.poll() is None:
        probe = container["readinessProbe"]["httpGet"]
        urllib.request.urlopen(f"http://{running.address}:{probe['port']}{probe['path']}", timeout=5).close()
        status = {"phase": "Running", "podIP": running.address, "podIPs": [{"ip": running.address}], "conditions": [{"type": "Ready", "status": "True"}]}
    else:
        waiting = {"waiting": {"reason": "CrashLoopBackOff"}}
        status = {"containerStatuses": [{"name": container["name"], "image": container["image"], "ready": False, "state": waiting}]}
    ask("PATCH", f"{path}/status", {"status": status})
    running.told = True


def follow(pod: Any, pods: dict[str, Running]) -> None:
    uid = pod["metadata"]["uid"]
    path = f"namespaces/{pod['metadata']['namespace']}/pods/{pod['metadata']['name']}"
    if "deletionTimestamp" in pod["metadata"]:
        if uid in pods:
            pods[uid].process.kill()
            pods.pop(uid).process.wait()
        ask("DELETE", f"{path}?gracePeriodSeconds=0")
    elif uid not in pods:
        pods[uid] = start(pod, path)
    elif not pods[uid].told:
        report(pod, path, pods[uid])


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    ask("POST", "nodes", {"metadata": {"name": NODE}})
    pods: dict[str, Running] = {}
    try:
        while True:
            for pod in ask("GET", f"pods?labelSelector={WORKLOAD}")["items"]:
                try:
                    follow(pod, pods)
                except (urllib.error.URLError, OSError) as error:
                    print(pod["metadata"]["name"], error, flush=True)
            time.sleep(0.5)
    finally:
        for running in pods.values():
            running.process.kill()
            running.process.wait()


main()
