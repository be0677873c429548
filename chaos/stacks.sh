#!/usr/bin/env bash
# Runs Althing with real servers and real clients, on loopback. Ends with 0 if all held, and with 77 if a program cannot be installed.
# Usage: chaos/stacks.sh models [FIRST_PORT]     four ports in a row, from 7770 by default
#        chaos/stacks.sh envoy|haproxy [FIRST_PORT [rollbacks|weights]]     ten ports; see chaos/stacks/behind-proxy.sh
#        chaos/stacks.sh kubernetes     in namespaces of its own; see chaos/stacks/kubernetes.sh
# The programs are installed once, into ALTHING_STACKS or else target/stacks. Needs curl, jq, micromamba and python3.
set -euo pipefail
home=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
stack=$home/chaos/stacks/${1:-}.sh
[[ -f $stack ]] || { echo "usage: chaos/stacks.sh models|envoy|haproxy|kubernetes [FIRST_PORT]" >&2; exit 2; }
port=${2:-7770}
cache=$(mkdir -p "${ALTHING_STACKS:=$home/target/stacks}" && CDPATH='' cd "$ALTHING_STACKS" && pwd)
dir=$(mktemp -d)
machine=$dir/town/machines/eu-1
gateway=127.0.0.1:$((port + 2))
export ALTHING_TARGET=$dir/town/endpoints.json PYTHONDONTWRITEBYTECODE=1
cd "$home"

finish() {
  local code=$?
  kill $(jobs -p) 2>/dev/null || true
  wait
  if ((code == 0)); then rm -rf "$dir"; else echo "FAILED; the logs are in $dir" >&2; fi
}
trap finish EXIT
trap 'exit 1' INT TERM

althing() { "$home/althing" "$@"; }
holds() { "${@:2}" >/dev/null || { echo "not true: $1" >&2; exit 1; }; printf '%4d s  %s\n' $SECONDS "$1"; }
soon() {
  local end=$((SECONDS + 180))
  until "$@" 2>/dev/null; do ((SECONDS < end)) || return 1; sleep 0.5; done
}
# The node's certificate names the node, not this address.
api() { curl -fsSk -m 20 -H "Authorization: Bearer $operator" -H 'Content-Type: application/json' "https://127.0.0.1:$((port + 1))/v1/$1" "${@:2}"; }
shows() { api "$1" | jq -en "input | $2"; }
status() { curl -fsS -m 20 -H "Authorization: Bearer $(<"$machine/operations.token")" "http://127.0.0.1:$((port + 3))/status" | jq -en "input | $1"; }
roll_out() { api rollouts -H "Idempotency-Key: $1-$2-$SECONDS" -d "{\"model\": \"$1\", \"version\": \"$2\"}" | jq -er .id; }
configure() { jq "$@" "$machine/agent.json" >"$dir/agent.json" && mv "$dir/agent.json" "$machine/agent.json"; }

# need NAME COMMAND...: runs the command unless it has succeeded before.
need() {
  [[ -e $cache/$1.ok ]] && return
  echo "installing $1 into $cache"
  rm -rf "${cache:?}/$1"
  "${@:2}" >"$dir/$1.log" 2>&1 || { tail -n 5 "$dir/$1.log" >&2; echo "$1 cannot be installed" >&2; exit 77; }
  touch "$cache/$1.ok"
}
from_conda() { micromamba create -q -y -p "$cache/$1" --override-channels -c conda-forge "${@:2}"; }
from_pypi() { { [[ -x $cache/$1/bin/python ]] || python3 -m venv "$cache/$1"; } && "$cache/$1/bin/python" -m pip install -q --no-compile "${@:2}"; }

start_agent() {
  "$home/althing" agent --config "$machine/agent.json" >>"$dir/agent.log" 2>&1 &
  agent=$!
}

# One node and one agent, with the policy on the standard input.
start_region() {
  althing cluster init "$dir/town" --cluster-id stacks --seed "eu-1.eu-west@127.0.0.1:$port" >/dev/null </dev/null
  operator=$(jq -er '.. | .operator? // empty' "$dir/town/tokens.json")
  sed -i.all 's/0\.0\.0\.0/127.0.0.1/' "$machine/node.json" "$machine/agent.json"
  cat >"$machine/policy.yaml"
  "$home/althing" node --config "$machine/node.json" >"$dir/node.log" 2>&1 &
  start_agent
  soon status .link.up >/dev/null
  althing policy propose "$dir/town/global.yaml" >/dev/null
  holds "one node and one agent run" soon shows regions/eu-west/view '.policySet > 0'
}

source "$stack"
