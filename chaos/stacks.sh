#!/usr/bin/env bash
# Runs Althing with real servers and real clients, on loopback. Ends with 0 if all held, and with 77 if a program cannot be installed.
# Usage: chaos/stacks.sh models [FIRST_PORT]     four ports in a row, from 7770 by default
#        chaos/stacks.sh envoy|haproxy [FIRST_PORT [rollbacks|weights|probation]]     ten ports; see chaos/stacks/behind-proxy.sh
#        chaos/stacks.sh argo-flagger [FIRST_PORT]     seven ports
#        chaos/stacks.sh kubernetes     in namespaces of its own; see chaos/stacks/kubernetes.sh
#        chaos/stacks.sh install     only installs the programs of all stacks
# The programs are installed once, into ALTHING_STACKS or else target/stacks. Needs curl, jq, micromamba and python3.
set -euo pipefail
home=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
case ${1:-} in
  models | envoy | haproxy | argo-flagger | kubernetes | install) ;;
  *) echo "usage: chaos/stacks.sh models|envoy|haproxy|argo-flagger|kubernetes|install [FIRST_PORT]" >&2; exit 2 ;;
esac
port=${2:-7770}
cache=$(mkdir -p "${ALTHING_STACKS:=$home/target/stacks}" && CDPATH='' cd "$ALTHING_STACKS" && pwd)
dir=$(mktemp -d)
machine=$dir/town/machines/eu-1
gateway=127.0.0.1:$((port + 2))
export ALTHING_TARGET=$dir/town/endpoints.json PYTHONDONTWRITEBYTECODE=1 PATH=$home:$PATH:/usr/sbin:/sbin
cd "$home"

finish() {
  local code=$?
  kill $(jobs -p) 2>/dev/null || true
  wait
  if ((code == 0 || code == 77)); then rm -rf "$dir"; else tail -n 15 "$dir"/{agent*,callers}.log >&2 2>/dev/null || true; echo "FAILED; the logs are in $dir" >&2; fi
}
trap finish EXIT
trap 'exit 1' INT TERM

holds() { "${@:2}" >/dev/null || { echo "not true: $1" >&2; exit 1; }; printf '%4d s  %s\n' $SECONDS "$1"; }
soon() {
  local end=$((SECONDS + 180))
  until "$@" 2>/dev/null; do ((SECONDS < end)) || return 1; sleep 0.5; done
}
listens() { : <>"/dev/tcp/127.0.0.1/$1"; }
# The node's certificate names the node, not this address.
api() { curl -fsSk -m 60 -H "Authorization: Bearer $operator" -H 'Content-Type: application/json' "https://127.0.0.1:$((port + 1))/v1/$1" "${@:2}"; }
shows() { api "$1" | jq -en "input | $2"; }
status() { curl -fsS -m 20 -H "Authorization: Bearer $(<"$machine/operations.token")" "http://127.0.0.1:$((port + 3))/status" | jq -en "input | $1"; }
roll_out() { api rollouts -H "Idempotency-Key: $1-$2-$SECONDS" -d "{\"model\": \"$1\", \"version\": \"$2\"}" | jq -er .id; }
# ends MODEL VERSION STATE: waits until its rollout has that state
ends() { soon shows "rollouts?model=$1" "any(.items[]; .version == \"$2\" and (.state | sub(\"recovered\"; \"rolled-back\")) == \"$3\")" >/dev/null; }
configure() { jq "$@" "$machine/agent.json" >"$dir/agent.json" && mv "$dir/agent.json" "$machine/agent.json"; }
# add_entries MACHINE: gives its agent the `backends` in YAML on the standard input
add_entries() { { jq -r 'to_entries[] | "\(.key): \(.value | tojson)"' "$1/agent.json" && cat; } >"$1/agent.next" && mv "$1/agent.next" "$1/agent.json"; }

# block GUIDE N: the guide's Nth block of code
block() { awk -v n="$2" '/^```/ { fences++; next } fences == 2 * n - 1' "$home/docs/guides/$1.md"; }
# follow [FOLDER]: runs the commands on the standard input as a user's shell does
follow() { local commands && commands=$(cat) && (cd "${1:-$dir}" && bash -eo pipefail -c "${commands:?}" </dev/null); }

source chaos/stacks/programs.sh

# serve node|agent CONFIG, in the background. In so short a life the optimizing compiler only costs, unless times are measured.
[[ ${3:-} == rollbacks ]] || brief=-XX:TieredStopAtLevel=1
serve() { ALTHING_JVM_OPTS="${brief:-} ${ALTHING_JVM_OPTS:-}" exec althing "$1" --config "$2"; }
start_agent() {
  serve agent "$machine/agent.json" >>"$dir/agent.log" 2>&1 &
  agent=$!
}

# start_region [GLOBAL]: one node and one agent, with the policy on the standard input, and these fields of the global one
start_region() {
  althing cluster init "$dir/town" --cluster-id stacks --seed "eu-1.eu-west@127.0.0.1:$port" >/dev/null </dev/null
  operator=$(jq -er '.. | .operator? // empty' "$dir/town/tokens.json")
  sed -i.all 's/0\.0\.0\.0/127.0.0.1/' "$machine/node.json" "$machine/agent.json"
  cat >"$machine/policy.yaml"
  [[ -z ${1:-} ]] || echo "{apiVersion: althing.io/v1, kind: GlobalPolicy, spec: {waves: [[eu-west]], $1}}" >"$dir/town/global.yaml"
  serve node "$machine/node.json" >"$dir/node.log" 2>&1 &
  start_agent
  soon status .link.up >/dev/null
  althing policy propose "$dir/town/global.yaml" >/dev/null
  holds "one node and one agent run" soon shows regions/eu-west/view '.policySet > 0'
}

if [[ $1 == install ]]; then
  for stack in envoy kubernetes models; do ("need_$stack") || missing=77; done
  exit "${missing:-0}"
fi
source "chaos/stacks/$1.sh"
