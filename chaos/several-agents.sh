#!/usr/bin/env bash
# Are three gateways behind a round-robin balancer one gateway? Does a leader that is stopped past its lease raise a weight?
# Agent a has the name $hostname, b advertises its address, and c speaks TLS.
# Does killing the leader cost a request or a verdict? One node and three agents on loopback, about two minutes. Needs curl, jq and openssl.
# Usage: chaos/several-agents.sh [FIRST_PORT]     eight ports in a row, from 7760 by default
set -euo pipefail
home=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
port=${1:-7760}
dir=$(mktemp -d)
machine=$dir/town/machines/eu-1
declare -A gateway=([a]=$((port + 2)) [b]=$((port + 4)) [c]=$((port + 6))) scheme=([a]=http [b]=http [c]=https) agent
export ALTHING_TARGET=$dir/town/endpoints.json ALTHING_JVM_OPTS=${ALTHING_JVM_OPTS:--XX:TieredStopAtLevel=1}

finish() {
  local code=$?
  kill -CONT $(jobs -p) 2>/dev/null || true
  kill $(jobs -p) 2>/dev/null || true
  wait
  if ((code == 0)); then rm -rf "$dir"; else echo "FAILED; the logs are in $dir" >&2; fi
}
trap finish EXIT
trap 'exit 1' INT TERM

althing() { "$home/althing" "$@"; }
holds() { "${@:2}" >/dev/null || { echo "not true: $1" >&2; exit 1; }; printf '%4d s  %s\n' $SECONDS "$1"; }
soon() {
  local end=$((SECONDS + 300))
  until "$@" 2>/dev/null; do ((SECONDS < end)) || return 1; sleep 0.5; done
}
# The node's certificate names the node, not this address.
api() { curl -fsSk -m 20 -H "Authorization: Bearer $operator" -H 'Content-Type: application/json' "https://127.0.0.1:$((port + 1))/v1/$1" "${@:2}"; }
operations() { curl -fsS -m 20 -H "Authorization: Bearer $(<"$machine/operations.token")" -H 'Content-Type: application/json' "http://127.0.0.1:$((gateway[$1] + 1))/$2" "${@:3}"; }
shows() { api "$1" | jq -en "input | $2"; }
status() { operations "$1" status | jq -en "input | $2"; }
start_agent() { HOSTNAME=$1.town "$home/althing" agent --config "$machine/$1.json" >"$dir/$1.log" 2>&1 & agent[$1]=$!; }
roll_out() { api rollouts -H "Idempotency-Key: $1-$SECONDS" -d "{\"model\": \"iris\", \"version\": \"$1\"}" | jq -er .id; }
ask() {
  curl -sk -m 20 "${scheme[$1]}://127.0.0.1:${gateway[$1]}/v2/models/iris/infer" -H 'Content-Type: application/json' "${@:3}" \
    -d "{\"id\": \"$2\", \"inputs\": [{\"name\": \"X\", \"datatype\": \"FP32\", \"shape\": [1, 4], \"data\": [0, 0, 0, 0]}]}"
}
balance() { echo "$*" >"$dir/next" && mv "$dir/next" "$dir/balancer"; }
# The Nth request, of a user, goes to the next gateway in turn, and its label to the one after. v3 is wrong once the file `harm` exists.
visit() {
  local turn code version label=$right
  read -ra turn <"$dir/balancer"
  read -r code version < <(ask "${turn[$1 % ${#turn[@]}]}" "request-$1" -H "x-althing-unit: $2" -H "x-althing-proxy: $(<"$machine/proxy.token")" \
    -o /dev/null -w '%{http_code} %header{althing-version}\n')
  if [[ $version == v3 && -e $dir/harm ]]; then label=$((right + 1)); fi
  echo "$code $(operations "${turn[($1 + 1) % ${#turn[@]}]}" v1/feedback -d "{\"model\": \"iris\", \"requestId\": \"request-$1\", \"label\": $label}")" >>"$dir/answers"
}
come() {
  local n=$1
  until [[ -e $dir/closed ]]; do visit $((n += 1)) "user-$((RANDOM % 20000))"; sleep 0.1; done
}
open_doors() { rm -f "$dir/closed"; come "$1" & users=$!; }
close_doors() { touch "$dir/closed"; wait "$users"; }
all_say() { status a "$1" && status b "$1" && status c "$1"; }
no_canary_since() { ! tail -n +"$1" "$dir/a.log" | grep -E 'and canary|stable v2|ReportStepPassed .* accepted'; }

althing cluster init "$dir/town" --cluster-id drill --seed "eu-1.eu-west@127.0.0.1:$port" >/dev/null
operator=$(jq -er '.. | .operator? // empty' "$dir/town/tokens.json")
sed -i.all 's/0\.0\.0\.0/127.0.0.1/' "$machine/node.json" "$machine/agent.json"
(umask 077 && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=balancer -keyout "$machine/c.key" -out "$machine/c.pem" 2>/dev/null)
declare -A own=([a]='.name = "$hostname"' [b]='.gateway.advertise = "http://localhost:\($port)"' [c]='.gateway += {certificate: "c.pem", key: "c.key"}')
for name in a b c; do
  jq --arg name $name --argjson port "${gateway[$name]}" \
    '.name = $name | .data = "data/" + $name | .gateway.port = $port | .operations.port = $port + 1 | '"${own[$name]}" "$machine/agent.json" >"$machine/$name.json"
done
cat >"$machine/policy.yaml" <<'POLICY'
apiVersion: althing.io/v1
kind: RegionPolicy
metadata: {region: eu-west}
spec:
  strategy:
    canary:
      steps: [{setWeight: 40}, {pause: {duration: 10s}}, {setWeight: 50}, {pause: {duration: 10m}}, {setWeight: 100}]
  analysis:
    interval: 1s
    minSampleSize: 10
    metrics:
      - {name: accuracy, kind: rate, bad: decrease, rollbackBeyond: {absolute: 0.01}, promoteWithin: {absolute: 0.1}, labelWindow: 3s, critical: true}
  gates: {approvals: {count: 0}}
  rollback: {recovery: {window: 4s}}
  partition: {onPartition: rollback, after: 10m}
POLICY

"$home/althing" node --config "$machine/node.json" >"$dir/node.log" 2>&1 &
start_agent a
holds "a leads" soon status a '.role == "leader"'
start_agent b
althing policy propose "$dir/town/global.yaml" >/dev/null
api models -H 'Idempotency-Key: iris' -d '{"model": "iris"}' >/dev/null
for version in v1 v2 v3; do
  althing version register iris $version "$home/gateway/src/test/resources/outside/models/sklearn-no-zipmap/model.onnx" >/dev/null
done
holds "b stands by" soon status b '.role == "standby"'
start_agent c
holds "c stands by" soon status c '.role == "standby"'
holds "the policy is active" soon shows regions/eu-west/view '.policySet > 0'
rollout=$(soon roll_out v1)
holds "all serve v1" soon shows "rollouts/$rollout" '.rollout.state == "succeeded"'
holds "the node shows all" soon shows agents '[.items[].name] == ["a", "b", "c"]'
right=$(ask a first | jq -e '.outputs[0].data[0]')

balance b c
open_doors 1000
rollout=$(soon roll_out v2)
holds "a gives v2 40 %" soon status a '.serving[0].canary.weightBasisPoints == 4000'
holds "SIGSTOP to a" kill -STOP "${agent[a]}"
holds "b leads" soon status b '.role == "leader"'
holds "b passes the step: v2 has 50 %" soon status b '.serving[0].canary.weightBasisPoints == 5000'
althing rollout abort "$rollout" --reason drill >/dev/null
holds "after an abort b serves v1 alone" soon status b '.serving[0].canary == null'
lines=$(wc -l <"$dir/a.log")
holds "SIGCONT to a" kill -CONT "${agent[a]}"
holds "a lowers v2 to 0 and stands by" soon status a '.role == "standby" and .serving[0].canary == null'
holds "a raised no weight and passed no step" no_canary_since $((lines + 1))

close_doors
balance a b c
rollout=$(soon roll_out v3)
holds "all give v3 40 %" soon all_say '.serving[0].canary.version == "v3" and .troubles == [] and any(.analyses[]; .rollout == "'"$rollout"'")'
# Fewer users than minSampleSize, so that the step lasts. Each reaches every gateway.
for n in {0..23}; do visit "$n" "regular-$((n % 8))"; done
holds "8 users sent 24 requests, and each label once: every agent counts 8" \
  soon all_say '.analyses[] | select(.rollout == "'"$rollout"'") | .metrics[0] | .canary.n + .stable.n == 8'
open_doors 100000
holds "the users pass the step: v3 has 50 %" soon all_say '.serving[0].canary.weightBasisPoints == 5000'
close_doors
leader=$(for name in a b c; do operations $name status; done | jq -ser '.[] | select(.role == "leader") | .name')
balance "$(tr -d "$leader" <<<'a b c')"
holds "SIGKILL to the leader, $leader" kill -KILL "${agent[$leader]}"
touch "$dir/harm"
open_doors 200000
holds "the others' analyses fail, v3 is rolled back, users recover" soon shows "rollouts/$rollout" '.rollout.state == "recovered"'
close_doors
holds "none of $(wc -l <"$dir/answers") requests to living gateways failed" test "$(grep -vc '^200' "$dir/answers")" = 0
echo "labels, each sent to another gateway than its request: $(cut -d' ' -f2- "$dir/answers" | jq -r .status | sort | uniq -c | xargs)"
althing region agents eu-west
althing region forget-agent eu-west "$leader"
