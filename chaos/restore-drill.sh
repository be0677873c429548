#!/usr/bin/env bash
# Runs the commands of docs/operate/backup.md, read from the page, on three real regions on 127.0.0.1: backup, restore on other ports and
# paths, then the loss of two regions. Only addresses and the names of nodes to start are replaced. Needs curl, jq and openssl.
#
#   chaos/restore-drill.sh [both|restore|recover [MIB_OF_MODELS [FIRST_PORT]]]
#
# With an rclone on the PATH that has `serve s3`, the backup also goes to an S3 server on 127.0.0.1.
set -euo pipefail
part=${1:-both} mib=${2:-20} base=${3:-25000}
case $part in
  both | restore) port=$base ;;
  recover) port=$((base + 100)) ;;
  *) sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 2 ;;
esac
project=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
declare -A pids
cd "$work"
printf '#!/bin/sh\nexec "%s/althing" "$@"\n' "$project" >althing && chmod +x althing
unset ALTHING_TARGET ALTHING_TOKEN AWS_PROFILE AWS_SESSION_TOKEN
export XDG_CONFIG_HOME=$work/config AWS_EC2_METADATA_DISABLED=true AWS_REGION=us-east-1 AWS_ACCESS_KEY_ID=drill AWS_SECRET_ACCESS_KEY=drill-secret

say() { echo "[${SECONDS}s] $*"; }
fail() { say "FAILED: $*"; exit 1; }
stop() { for name; do kill -9 "${pids[$name]}" || true; wait "${pids[$name]}" || true; unset "pids[$name]"; done 2>/dev/null; }
finish() {
  local code=$?
  stop "${!pids[@]}"
  [ $code = 0 ] || tail -n 8 ./*.log
  rm -rf "$work"
}
trap finish EXIT
trap 'exit 1' INT TERM
start() { ./althing "$1" --config "$2/machines/$3/$1.json" >>"$1-$3.log" 2>&1 & pids[$1-$3]=$!; }
await() {
  local end=$((SECONDS + 120 + mib / 20))
  until "$@" >/dev/null 2>&1; do [ $SECONDS -lt $end ] || fail "waited in vain for: $*"; sleep 0.5; done
}

# Runs the page's command that begins so. 10.A.B.1:7700 becomes the port FIRST_PORT + 100 A + 10 B.
page() {
  local line
  line=$(sed -e ':a' -e '/\\$/{N;s/\\\n *//;ba' -e '}' -e 's/^ *//' "$project/docs/operate/backup.md" | grep "^althing $1")
  while [[ $line =~ 10\.([0-9])\.([0-9])\.1:7700 ]]; do
    line=${line/"${BASH_REMATCH[0]}"/127.0.0.1:$((base + 100 * BASH_REMATCH[1] + 10 * BASH_REMATCH[2]))}
  done
  line=${line/https:\/\/s3.example.com/$s3}
  say "$line"
  eval "./$line"
}

s3=http://127.0.0.1:$((port + 90)) node=$((port + 1))
# a node's certificate names the node, not its host
api() { curl -fsSk -m 30 -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "https://127.0.0.1:$node$1" "${@:2}"; }
holds() { api "$1" | jq -e "$2"; }
request=$(jq -nc '{inputs: [{name: "input", datatype: "FP32", shape: [1, 64], data: [range(64) | 0]}]}')
infer() { curl -fsS -m 20 -D - -o /dev/null -H 'Content-Type: application/json' -d "$request" "http://127.0.0.1:$((port + 2))/v2/models/digits/infer"; }
serves() { infer | grep -i "^althing-version: $1"; }
users() { while sleep 0.2; do if infer >/dev/null; then echo ok; else echo failed; fi; done >>requests; }
writer() { for ((n = 0; ; n++)); do api "/v1/models/digits/tags/$1$n" -X PUT -d '{"value": "x"}' >/dev/null && echo "$1$n"; sleep 0.5; done >"written-$1"; }
all_there() {
  while read -r tag; do api "/v1/models/digits/tags/$tag" >/dev/null || fail "the acknowledged write $tag is lost"; done <acknowledged
  say "all $(wc -l <acknowledged) acknowledged writes are there"
}
roll_out() {
  local id
  await holds "/v1/models/digits/versions/$1" .ready
  id=$(api /v1/rollouts -d "{\"model\": \"digits\", \"version\": \"$1\", \"regions\": [\"us-east\"${2:-}], \"reason\": \"drill\"}" | jq -r .id)
  if holds "/v1/rollouts/$id" '.rollout.state == "awaiting-approval"' >/dev/null; then ./althing rollout approve "$id" >/dev/null; fi
  await holds "/v1/rollouts/$id" '.rollout.state == "succeeded"'
  await serves "$1"
  say "us-east serves $1"
}
one_root() { [ "$(for node; do api /audit/checkpoint | sed -n 3p; done | uniq -c | awk '{print $1}')" = 3 ]; }
same_log_and_files() {
  await one_root "${@:2}"
  ./althing audit watch --state monitor --once
  say "three nodes have one root, and the log continues the one that the monitor saw"
  for files in "$1"/machines/*/data/node/artifacts; do diff -rq -x incoming backups/artifacts "$files"; done
  say "each node has all $(du -sm backups/artifacts | cut -f1) MiB of files"
}

./althing cluster init town --cluster-id town --seed us-1.us-east@127.0.0.1:$port \
  --seed eu-1.eu-west@127.0.0.1:$((port + 10)) --seed ap-1.ap-south@127.0.0.1:$((port + 20)) >/dev/null
loopback() { sed -i.bak 's/0\.0\.0\.0/127.0.0.1/' "$1"/machines/*/{node,agent}.json; }
loopback town
token=$(jq -r '.. | .operator? // empty' town/tokens.json)
sed -i.bak 's/profile: standard/strategy: {allAtOnce: {}}/' town/machines/*/policy.yaml
for name in us-1 eu-1 ap-1; do start node town $name; start agent town $name; done
./althing context set town town/endpoints.json >/dev/null
await holds /v1/regions '.items | length == 3'
./althing policy propose town/global.yaml >/dev/null
await holds /v1/policy-sets 'any(.items[]; .state == "active")'
stop agent-ap-1
api /v1/models -d '{"model": "digits"}' >/dev/null
./althing version register digits v1 "$project/gateway/src/test/resources/io/althing/serving/digits-v1.onnx" >/dev/null
register() { api /v1/models/digits/versions -d "$(api /v1/models/digits/versions/v1 | jq "{version: \"$1\", artifacts, ioSchema} | ${2:-.}")" >/dev/null; }
for version in v2 v3 v4; do register $version; done
for ((left = mib; left > 0; left -= 512)); do
  size=$(((left < 512 ? left : 512) << 20))
  head -c $size /dev/urandom >large
  digest=$(openssl dgst -sha256 -r large | cut -c1-64)
  curl -fsSk -H "Authorization: Bearer $token" -H 'Content-Type: application/octet-stream' -T large "https://127.0.0.1:$node/v1/artifacts/$digest" >/dev/null
  register large-$left ".artifacts[0] += {digest: \"$digest\", size: $size}"
done
await holds /v1/models/digits/versions 'all(.items[]; .ready)'
writer a & pids[writer]=$!
roll_out v1 ', "eu-west"'
stop agent-eu-1
roll_out v2

users & pids[users]=$!
./althing audit watch --state monitor --once
cp written-a acknowledged
page 'backup backups'
stop writer
page 'backup list'
if [[ $(rclone serve s3 --help 2>&1) == *--auth-key* ]]; then
  mkdir -p s3/backups
  rclone serve s3 s3 --config '' --addr "${s3#http://}" --auth-key drill,drill-secret >s3.log 2>&1 & pids[s3]=$!
  await curl -s "$s3"
  page 'backup s3:'
  page 'backup s3:' | grep ': 0$'
  ./althing backup verify s3://backups/town --s3-endpoint "$s3" --policy town/trust
  stop s3
else
  say "S3 is left out: no rclone on the PATH that can serve it"
fi

restore() {
  say "v2 is rolled back after the backup; then every node is lost"
  api /v1/models/digits/rollback -d '{"version": "v2", "reason": "wrong answers"}' >/dev/null
  await serves v1
  stop node-us-1 node-eu-1 node-ap-1
  rm -r town/machines/*/data/node
  page 'backup verify'
  cp town/machines/us-1/data/agent/fences us-east.fences
  page restore
  loopback town-2
  for name in us-2 eu-2 ap-2; do start node town-2 $name; done
  node=$((base + 101))
  page 'context set'
  await api /v1/regions
  say "the agent of us-east restarts for its node's new port; its users pause"
  stop users agent-us-1
  sed -i.bak "s/127.0.0.1:$((port + 1))/127.0.0.1:$node/" town/machines/us-1/agent.json
  start agent town us-1
  start agent town-2 eu-2
  all_there
  same_log_and_files town-2 $node $((base + 111)) $((base + 121))
  page 'audit entries'
  await serves v1
  port=$((base + 110)) await serves v1
  holds /v1/models/digits/versions/v2 .quarantine
  users & pids[users]=$!
  roll_out v3
}

recover() {
  writer b & pids[writer]=$!
  ./althing audit watch --state monitor --once
  (page recover 2>&1 || true) | grep 'nothing to recover'

  say "two of three regions are deleted"
  stop ${pids[agent-eu-2]:+agent-eu-2} "node-eu-$1" "node-ap-$1" writer
  rm -r town-2/machines/{eu,ap}-"$1"
  cat written-b >>acknowledged
  page recover
  stop "node-us-$1"
  loopback town-3
  rm -r town-3/machines/ap-3/data/node/artifacts
  ./althing backup seed backups --config town-3/machines/ap-3/node.json
  for name in us-3 eu-3 ap-3; do start node town-3 $name; done
  ./althing context set town town-3/endpoints.json >/dev/null
  await api /v1/regions
  all_there
  same_log_and_files town-3 $node $((base + 211)) $((base + 221))
  roll_out v4
}

case $part in
  both) restore; recover 2 ;;
  restore) restore ;;
  recover) ln -s town town-2; recover 1 ;;
esac
page 'audit verify'
stop users
if grep -q failed requests; then fail "$(grep -c failed requests) user requests failed"; fi
say "PASSED: $(wc -l <requests) user requests, none failed"
