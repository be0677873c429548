#!/usr/bin/env bash
# Follows docs/start/onnx-model.md and chat-model.md on one `althing up`: saves their Python files and runs their `sh` blocks.
# Then it runs the `sh` blocks of four everyday guides on what those two left.
# Usage: chaos/first-guides.sh [FIRST_PORT]     31 ports in a row, from 7700 by default. Ends with 77 if the guides' packages cannot be installed.
# A stand-in is the chat server, unless LLM_URL and LLM_MODEL name one. The packages go into ALTHING_STACKS or else target/stacks. Needs curl, jq and python3.
set -euo pipefail
home=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
port=${1:-7700}
cache=$(mkdir -p "${ALTHING_STACKS:=$home/target/stacks}" && CDPATH='' cd "$ALTHING_STACKS" && pwd)
dir=$(mktemp -d)
cd "$dir"
export ALTHING_TARGET=$dir/althing-data PATH=$cache/first-guides/bin:$PATH
unset ALTHING_TOKEN

finish() {
  local code=$?
  kill $(jobs -p) 2>/dev/null || true
  wait
  if ((code == 0 || code == 77)); then rm -rf "$dir"; else tail -n 15 up.log althing-data/*/agent.log >&2 || true; echo "FAILED; the logs are in $dir" >&2; fi
}
trap finish EXIT
trap 'exit 1' INT TERM

source "$home/chaos/stacks/programs.sh"
need_installed curl jq python3
need first-guides from_pypi first-guides $(grep -ohP '`pip install \K[^`]+' "$home"/docs/start/{onnx,chat}-model.md)

# As the reader does, put the newest rollout's id in place of ROLLOUT. The pages say that the watch of v2 ends with 1.
rollout='' version=''
althing() {
  echo "$SECONDS s: althing $*"
  local code=0 expected=0
  "$home/althing" "${@/#ROLLOUT/$rollout}" >output.txt || code=$?
  cat output.txt
  [[ "$1 $2" != 'rollout start' ]] || { rollout=$(grep -om1 -E '\b[0-9A-Z]{26}\b' output.txt | sed -n 1p); version=$4; }
  [[ "$1 $2 $version" != 'rollout watch v2' ]] || expected=1
  ((code == expected))
}

# follow PAGE [SED_EXPRESSION]
follow() {
  sed -e "s/:7701/:$((port + 1))/" -e "${2:-}" "$home/docs/$1.md" | awk '
    /^```python/ { getline; file = $2; printf "" >file; next }
    /^```sh/ { file = "commands.sh"; next }
    /^```/ { file = "" }
    file { print >file }'
  source commands.sh
  rm commands.sh
}

# soon PATH CONDITION: waits until the API's answer meets jq's condition, and asks at the console's port of the first region
soon() {
  local end=$((SECONDS + 180)) token
  token=$(jq -r .viewer althing-data/tokens.json)
  until curl -fsS -m 60 -H "Authorization: Bearer $token" "http://127.0.0.1:$((port + 8))/v1/$1" | jq -en "input | $2" >/dev/null; do
    ((SECONDS < end)) || { echo "not true in time of $1: $2" >&2; return 1; }
    sleep 0.5
  done
}

# A script types faster than the regions agree on their new policies.
chat_policies_agreed() { soon policy-sets/active 'all(.regions[]; any(..; . == "chat"))'; }

# rolled_back MODEL METRIC
rolled_back() {
  soon "models/$1/versions/v2" .quarantine
  soon "models/$1/serving" '[.items[] | select(.confirmed and .canary == null) | .stable] == ["v1", "v1", "v1"]'
  soon "rollouts/$rollout/postmortem" ".rollback | contains(\"found: $2\")"
  echo "$SECONDS s: $1 v2 is rolled back for $2"
}

"$home/althing" up --base-port "$port" >up.log 2>&1 &
up=$!
if [[ -z ${LLM_URL:-} ]]; then
  export LLM_URL=http://127.0.0.1:$((port + 30))/v1 LLM_MODEL=stand-in LLM_KEY=key-of-the-stand-in
  python3 "$home/chaos/stacks/chat_server.py" $((port + 30)) &
fi
until grep -qs 'Ctrl-C stops' up.log; do kill -0 $up; sleep 0.5; done
follow start/onnx-model
rolled_back iris accuracy
follow start/chat-model '/^python3 configure.py/a chat_policies_agreed'
rolled_back chat truncated

follow guides/history s/digits/iris/
follow guides/audit s/digits/iris/
cp v1.onnx churn.onnx
cp v1.onnx fraud.onnx
cp v1.json examples.json
althing model create churn
althing version register churn v6 --reference old
follow guides/models
althing model create fraud
althing model create fraud-cards
follow guides/rollouts
