# shellcheck shell=bash
# The requests of make-fixture and make-cluster-fixture. They go to the node on $port, and keep their files in $work.
: "${port:?}" "${work:?}"
json='Content-Type: application/json'

await() { # what, command…
  local what=$1
  shift
  for _ in {1..3000}; do
    if "$@" >"$work/awaited" 2>&1; then return 0; fi
    sleep 0.2
  done
  echo "no $what within ten minutes" >&2
  exit 1
}

is_said() { # path, part of the answer
  send 200 GET "$1" | grep -qF -- "$2"
}

# Sends a request, checks its status and prints the body.
send() { # status, method, path, curl options…
  local expected=$1 method=$2 path=$3 status
  shift 3
  status=$(curl -sS -g --path-as-is -o "$work/body" -w '%{http_code}' -X "$method" "http://127.0.0.1:$port$path" "$@")
  [ "$status" = "$expected" ] || { echo "$method $path: $status instead of $expected: $(cat "$work/body")" >&2; exit 1; }
  cat "$work/body"
}
tell() { send "$@" >"$work/told"; }

# The first number or text of that name in the JSON on standard input.
field() { sed -E "s/.*\"$1\":\"?([^\",}]*).*/\1/"; }
newest_revision() { send 200 GET '/v1/kv?count_only=true' | field revision; }

# A question is a line: its status, method and path, then, each perhaps empty, the members of the answer that are left out of a
# comparison because they may differ each time (/revision: only the outermost one), headers, and a body. Tabs separate these fields, and
# the two characters \n separate the headers.
questions=$work/questions
problem=title,detail,request_id,node
ask() { # status, request, members left out, headers, body
  printf '%s\t%s\t%s\t%s\t%s\n' "$1" "$2" "${3:-}" "${4:-}" "${5:-}" >>"$questions"
}

# Has the running node answer all questions: a line of JSON for each.
record() { # file
  local status request without header body
  while IFS= read -r line; do
    # Tabs are white space to read, which would take two of them for one.
    IFS=$'\x1f' read -r status request without header body <<<"${line//$'\t'/$'\x1f'}"
    printf '{"request":"%s","without":"%s","header":"%s","body":"%s","status":%s,"answer":%s}\n' \
      "$request" "$without" "$header" "${body//\"/\\\"}" "$status" \
      "$(send "$status" "${request%% *}" "${request#* }" -H @<(echo "${header//\\n/$'\n'}") ${body:+-H "$json" --data-binary "$body"})"
  done <"$questions" >"$1"
}

# A write under an Idempotency-Key, and the question whether the same request still gets the same answer.
once() { # status, request, key, body, user
  tell "$1" "${2%% *}" "${2#* }" -H "Idempotency-Key: $3" -H "$json" --data-binary "$4" ${5:+-H "$(as "$5")"}
  ask "$1" "$2" "$([ "$1" -lt 400 ] || echo "$problem")" "Idempotency-Key: $3${5:+\\n$(as "$5")}" "$4"
}
