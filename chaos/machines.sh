#!/usr/bin/env bash
# Follows docs/operate/machines.md with real processes on 127.0.0.1 while users ask the models. Needs curl and python3.
#   machines.sh replace [PORT]   replaces all three machines, and damages a file
#   machines.sh regions [PORT]   loses a region in a rollout, replaces its machine, opens a fourth region
#   machines.sh retire  [PORT]   adds a node, drains a region and removes it
# It uses 70 ports from PORT (24100) on, and keeps its logs if it fails.
set -euo pipefail
drill=${1:-} port=${2:-24100}
[[ $drill =~ ^(replace|regions|retire)$ ]] || { sed -n '2,6s/^# //p' "$0"; exit 2; }
project=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
model=$project/gateway/src/test/resources/outside/models/sklearn-regressor/model.onnx
digest=$(sha256sum "$model" | cut -c-64)
work=$(mktemp -d) && cd "$work" && mkdir hosts users
export ALTHING_TARGET=$work/town/endpoints.json
declare -A pid at=([us-1]=0 [eu-1]=10 [ap-1]=20 [us-2]=30 [eu-2]=40 [ap-2]=50 [sa-1]=60)

finish() {
    local code=$?
    kill -9 $(jobs -p) 2>/dev/null || true
    wait 2>/dev/null
    if ((code == 0)); then rm -rf "$work"; else echo "FAILED; logs are in $work"; fi
}
trap finish EXIT
trap 'exit 1' INT TERM

althing() { echo "[$SECONDS s] althing $*" >&2; "$project/althing" "$@"; }
address() { echo "127.0.0.1:$((port + ${at[$1]} + ${2:-0}))"; }
await() {
    local end=$((SECONDS + 180))
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < end)) || { echo "gave up waiting for: $*"; exit 1; }
        sleep 1
    done
}
api() { curl -fsSk -H "Authorization: Bearer $token" "https://$(address "$1" 1)$2" "${@:3}"; }
answers() { [[ $(api "$1" "$2") =~ $3 ]]; }
post() { api us-1 "$1" --retry 5 -H "Idempotency-Key: drill-$SRANDOM" -H 'Content-Type: application/json' -d "$2"; }
id() { python3 -c 'import json, sys; print(json.load(sys.stdin)["id"])'; }

start() {
    [[ -d hosts/$1 ]] || cp -a "town/machines/$1" hosts/
    "$project/althing" "$2" --config "hosts/$1/$2.json" >>"$1.$2.log" 2>&1 &
    pid[$1.$2]=$!
}
erase() {
    { kill "-$2" "${pid[$1.agent]}" "${pid[$1.node]}"; wait "${pid[$1.agent]}" "${pid[$1.node]}" || true; } 2>/dev/null
    rm -rf "hosts/$1"
}

# A guided command runs beside the drill, which does what the command asks for.
guided() {
    echo "[$SECONDS s] althing $*"
    : >guide.log
    "$project/althing" "$@" --timeout 180 > >(tee -a guide.log) 2>&1 &
    guide=$!
}
said_or_ended() { grep -q "$1" guide.log || ! kill -0 "$guide"; }
asked() { await said_or_ended "$1"; grep -q "$1" guide.log; }
copy_trust() {
    asked "into trust/ on"
    for node; do cp town/trust/2.tlog-policy "hosts/$node/trust/"; done
}

# users/REGION names the gateway that a load balancer would choose.
users() {
    exec python3 -u - >requests.log <<'PY'
import pathlib, time, urllib.request
body = b'{"inputs": [{"name": "X", "datatype": "FP32", "shape": [1, 3], "data": [1, 2, 3]}]}'
direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
while True:
    routes = [line.split() for file in pathlib.Path("users").iterdir() for line in file.read_text().splitlines()]
    for gateway, model in routes:
        try:
            request = urllib.request.Request(f"http://{gateway}/v2/models/{model}/infer", body, {"Content-Type": "application/json"})
            direct.open(request, timeout=30).read()
            print("ok")
        except Exception as error:
            print("failed", time.strftime("%T"), gateway, model, error)
    print("round")
    time.sleep(0.4)
PY
}
rounds() { (($(grep -c round requests.log) >= $1)); }
route() {
    for name in ${2:+$models}; do echo "$(address "$2" 2) $name"; done >route && mv route "users/$1"
    await rounds $(($(grep -c round requests.log) + 2))
}

policy() {
    cat <<YAML
apiVersion: althing.io/v1
kind: RegionPolicy
metadata: {region: $1}
spec:
  strategy: {canary: {steps: [{setWeight: 50}, {pause: {duration: 5s}}, {setWeight: 100}]}}
  analysis:
    interval: 1s
    minSampleSize: 5
    metrics: [{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.1}, promoteWithin: {absolute: 0.8}}]
  gates: {approvals: {count: 0}}
YAML
}
register() {
    api us-1 "/v1/artifacts/$digest" -H 'Content-Type: application/octet-stream' -T "$model" >/dev/null
    post "/v1/models/$1/versions" '{"version": "'"$2"'",
        "artifacts": [{"name": "model.onnx", "format": "onnx", "digest": "'"$digest"'", "size": '"$(wc -c <"$model")"'}],
        "ioSchema": {"inputs": [{"name": "X", "datatype": "FP32", "shape": [-1, 3]}], "outputs": [{"name": "variable", "datatype": "FP32", "shape": [-1, 1]}]}}' >/dev/null
    await answers us-1 "/v1/models/$1/versions/$2" '"ready":true'
}
begin() { echo "[$SECONDS s] rollout of $1 $2"; rollout=$(post /v1/rollouts '{"model": "'"$1"'", "version": "'"$2"'"}' | id); }
follow() { rollout=$(althing rollout start price v2 --regions "$1" -o json | id); }
succeeds() { await answers us-1 "/v1/rollouts/$rollout" '"state":"succeeded[a-z-]*"'; echo "[$SECONDS s] ${BASH_REMATCH[0]}"; }

install() {
    althing cluster init town --cluster-id town --seed "us-1.us-east@$(address us-1)" \
        --seed "eu-1.eu-west@$(address eu-1)" --seed "ap-1.ap-south@$(address ap-1)" >/dev/null
    token=$(python3 -c 'import json; print(json.load(open("town/tokens.json"))["operator"])')
    sed -i 's/0\.0\.0\.0/127.0.0.1/; s/"listen"/"timing": "global", &/' town/machines/*/{node,agent}.json
    echo $'  regionLostAfter: 20s\n  bakeTime: 1s' >>town/global.yaml
    for region in us-east eu-west ap-south; do
        node=${region%-*}-1
        start "$node" node
        policy $region >"hosts/$node/policy.yaml"
        start "$node" agent
    done
    await answers us-1 /readyz ready
    althing policy propose town/global.yaml
    await answers us-1 /v1/policy-sets/1 '"state":"active"'
    for name in $models; do
        post /v1/models '{"model": "'"$name"'"}' >/dev/null
        register "$name" v1
        begin "$name" v1
        succeeds
    done
    touch requests.log
    users &
    for region in us eu ap; do route $region $region-1; done
}

replace_machine() {
    guided cluster replace "$1-1" --with "$1-2@$(address "$1-2")"
    asked "start the node"
    start "$1-2" node
    start "$1-2" agent
    asked "send the users"
    route "$1" "$1-2"
    if [[ -d hosts/$1-1 ]]; then
        asked "stop the agent"
        erase "$1-1" TERM
    fi
    wait "$guide"
}

# Each of the nodes holds the model's file, and its region cosigns.
whole() {
    for node; do
        await cmp "$model" "hosts/$node/data/node/artifacts/$digest"
        await answers "$1" /audit/checkpoint "town/${node%-*}-"
    done
    althing version list price
    althing audit verify
}

replace() {
    if althing cluster replace us-1 --with "us-2@$(address us-2)" --timeout 0; then exit 1; fi
    for region in us eu ap; do replace_machine $region; done
    echo damaged >"hosts/eu-2/data/node/artifacts/$digest"
    whole us-2 eu-2 ap-2
}

regions() {
    register price v2
    route ap
    begin price v2
    await answers us-1 /v1/regions/ap-south '"canary":"v2"'
    erase ap-1 KILL
    register rent v2
    succeeds
    begin rent v2
    succeeds
    replace_machine ap
    althing region release ap-south
    follow ap-south

    policy sa-east >sa-east.yaml
    guided region add sa-east --node "sa-1@$(address sa-1)" --policy sa-east.yaml --wave 2
    asked "start the node"
    start sa-1 node
    start sa-1 agent
    copy_trust us-1 eu-1 ap-2
    wait "$guide"
    succeeds
    follow sa-east
    succeeds
    models=price route sa sa-1
    whole us-1 eu-1 ap-2 sa-1
}

retire() {
    if althing region remove ap-south --reason closed; then exit 1; fi
    route ap
    guided cluster add "eu-2.eu-west@$(address eu-2)"
    asked "start the node"
    start eu-2 node
    wait "$guide"
    althing region drain ap-south --reason closed --timeout 180
    guided region remove ap-south --reason closed
    copy_trust us-1 eu-1 eu-2
    wait "$guide"
    erase ap-1 TERM
    if grep ap-south town/endpoints.json town/global.yaml; then exit 1; fi
    register price v2
    begin price v2
    succeeds
    whole us-1 eu-1 eu-2
}

models=price
[[ $drill != regions ]] || models="price rent"
install
"$drill"
echo "[$SECONDS s] $(grep -c ok requests.log) requests answered, $(grep -c failed requests.log) failed"
! grep failed requests.log
