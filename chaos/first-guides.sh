#!/usr/bin/env bash
# Follows docs/start/onnx-model.md and chat-model.md on one `althing up`: saves their Python files and runs their `sh` blocks.
# Then it runs the `sh` blocks of four everyday guides on what those two left.
# Usage: chaos/first-guides.sh [FIRST_PORT]     31 ports in a row, from 7700 by default. Ends with 77 if the guides' packages cannot be installed.
# A stand-in is the chat server, unless LLM_URL and LLM_MODEL name one. The packages go into ALTHING_STACKS or else target/stacks. Needs jq and python3.
set -euo pipefail
home=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)
port=${1:-7700}
packages=$(mkdir -p "${ALTHING_STACKS:=$home/target/stacks}" && CDPATH='' cd "$ALTHING_STACKS" && pwd)/first-guides
dir=$(mktemp -d)
cd "$dir"
export ALTHING_TARGET=$dir/althing-data PYTHONDONTWRITEBYTECODE=1 PATH=$packages/bin:$PATH
unset ALTHING_TOKEN

finish() {
  local code=$?
  kill $(jobs -p) 2>/dev/null || true
  wait
  if ((code == 0)); then rm -rf "$dir"; else echo "FAILED; the logs are in $dir" >&2; fi
}
trap finish EXIT
trap 'exit 1' INT TERM

if [[ ! -e $packages.ok ]]; then
  wanted=$(grep -ohP '`pip install \K[^`]+' "$home"/docs/start/{onnx,chat}-model.md)
  python3 -m venv "$packages" && "$packages/bin/python" -m pip install -q --no-compile $wanted || exit 77
  touch "$packages.ok"
fi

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

# rolled_back MODEL CAUSE
rolled_back() {
  "$home/althing" rollout postmortem "$rollout" | grep -F "$2" >/dev/null
  "$home/althing" version show "$1" v2 -o json | jq -e .quarantine >/dev/null
  "$home/althing" model show "$1" -o json | jq -e '[.serving[].stable] == ["v1", "v1", "v1"]' >/dev/null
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
follow start/chat-model
rolled_back chat truncated

follow guides/history s/digits/iris/
follow guides/audit s/digits/iris/
cp v1.onnx churn.onnx && cp v1.onnx fraud.onnx && cp v1.json examples.json
althing model create churn
althing version register churn v6 churn.onnx --no-wait
follow guides/models
althing model create fraud
follow guides/rollouts
