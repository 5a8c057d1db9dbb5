# shellcheck shell=bash
# The cases of .ci/trials/apps/try in which a program gets variables or a file, or runs under 'parley run'.

# Starts 'parley run' in the background with the application's own token.
start_run() { # application, client, further arguments…
  local access
  access=$(access_file "$1")
  PARLEY_ACCESS_FILE=$access "$parley" run "$1" --env prod --instance "$2" --splay 0s --ready-timeout 5m "${@:3}" \
    >>"$logs/${2%%,*}.log" 2>&1 &
}

# Starts server.js as the client web-<number>, with a cache.
start_server() { # application, number, zone
  local address=127.0.0.1:$((port + 2 + $2))
  start_run "$1" "web-$2,zone=$3" --cache "$logs/cache-$2" --ready "curl -fs -o /dev/null $address" \
    -- node "$apps/server.js" $((port + 2 + $2)) "$logs/starts-$2"
}

served() { # offset of the port
  curl -fsS -m 60 "127.0.0.1:$((port + $1))"
}

put() { # path, JSON
  api "/v1/config/$1" -X PUT -d "$2" >/dev/null
}

# Starts a roll-out whose first stage outlasts the case, and prints its id.
start_rollout() { # path, JSON
  "$parley" config rollout start "$1" "$2" --stage zone=a:1h --stage 50%:1h
}

# Prints the state of a roll-out and what its clients have reported.
rollout_state() { # id
  api "/v1/config-rollouts/$1" | jq -r '[.state, (.reports[] | .client, .status)] | join(" ")'
}

expect_reason() { # id of a roll-out, pattern
  local reason
  reason=$(api "/v1/config-rollouts/$1" | jq -r .reason)
  [[ $reason == $2 ]] || expect "reason of roll-out $1" "$2" "$reason"
}

reported() { # client, layer
  api "/v1/config-acks?client=$1&prefix=$2" | jq -r '[.items[].status] | join(" ")'
}

# A shell, dotenv and 'node --env-file' read the stored values from as=env.
variables() {
  local file=$logs/values.env stored print='console.log(JSON.stringify(process.env))'
  local as_stored='with_entries(select(.key | startswith("VALUE_")) | .key |= (ltrimstr("VALUE_") | ascii_downcase))'
  npm_libraries
  stored=$(jq -S . "$apps/values.json")
  put values/_base/value "$stored"
  api '/v1/config-apps/values?as=env' >"$file"
  diff -u --label stored <(echo "$stored") --label sh <(sh -ac '. "$0"; exec node -e "$1"' "$file" "$print" | jq -S "$as_stored")
  diff -u --label stored <(echo "$stored") --label dotenv \
    <(node -p 'JSON.stringify(require("dotenv").parse(fs.readFileSync(0)))' <"$file" | jq -S "$as_stored")
  diff -u --label stored <(echo "$stored") --label 'node --env-file' <(node --env-file="$file" -e "$print" | jq -S "$as_stored")
}

# A fatal value stops its roll-out at the first program, which recovers. The other programs and the roll-outs of other layers go on.
rollout() {
  local number same_application other_profile fatal
  store_shop
  start_server shop 1 a
  start_server shop 2 b
  start_server shop 3 b
  for number in 1 2 3; do await applied reported "web-$number" shop/prod/; done

  other_profile=$(start_rollout shop/dev/db/pool 3)
  same_application=$(start_rollout shop/_base/greeting '"hi"')
  await 'running web-1 applied' rollout_state "$same_application"
  fatal=$(start_rollout shop/prod/db/pool 5000)
  await 'stopped web-1 rejected' rollout_state "$fatal"
  expect_reason "$fatal" 'web-1 rejected it: exit code 1 after *'

  await 'hi 20' served 3
  await applied reported web-1 shop/prod/
  expect 'starts of web-1' 'hello 20,hi 20,hi 5000,hi 20' "$(paste -sd, "$logs/starts-1")"
  for number in 2 3; do
    expect "answer of web-$number" 'hello 20' "$(served $((2 + number)))"
    expect "starts of web-$number" 'hello 20' "$(cat "$logs/starts-$number")"
  done
  await 'running web-1 applied' rollout_state "$same_application"
  expect 'roll-out of shop/dev/' running "$(rollout_state "$other_profile")"
  api "/v1/config-rollouts/$same_application:abort" -X POST >/dev/null
}

# nginx serves a good value without a restart. The check rejects a bad one, and nginx goes on.
nginx_reload() {
  local master bad
  sed "s|@PORT@|$((port + 6))|; s|@DIRECTORY@|$logs|" "$apps/nginx.conf" >"$logs/nginx.conf"
  put proxy/prod/nginx/return '[200, "first; {version}"]'
  start_run proxy proxy-1,zone=a --file "$logs/parley.conf" --signal HUP --ready "curl -fs -o /dev/null 127.0.0.1:$((port + 6))" \
    --check "sed \"s|$logs/parley.conf|\$PARLEY_FILE|\" $logs/nginx.conf >$logs/check.conf && nginx -t -e stderr -c $logs/check.conf" \
    -- nginx -e stderr -c "$logs/nginx.conf" -g 'daemon off;'
  await 'first; {version}' served 6
  master=$(cat "$logs/nginx.pid")

  put proxy/prod/nginx/return '[200, "second \"version\""]'
  await 'second "version"' served 6
  bad=$(start_rollout proxy/prod/nginx/gzip '"sometimes"')
  await 'stopped proxy-1 rejected' rollout_state "$bad"
  expect_reason "$bad" 'proxy-1 rejected it: --check: exit code 1 after *'
  await applied reported proxy-1 proxy/prod/
  expect 'lines with the bad value' 0 "$(grep -c sometimes "$logs/parley.conf")"
  expect 'answer after the rejection' 'second "version"' "$(served 6)"
  expect 'process of nginx' "$master" "$(cat "$logs/nginx.pid")"
}

# Spring Boot takes the value of its stage without a restart, and rejects one that does not bind.
spring_reload() {
  local boot application path token address=127.0.0.1:$((port + 7)) pid good bad
  for boot in "${boots[@]}"; do
    application=boot-${boot%%.*}
    path=$(class_path Service client,web "$boot")
    token=$(token "$application")
    put "$application/prod/db/pool" 20
    PARLEY_URLS=$url/spring PARLEY_TOKEN=$token start_run "$application" "$application,zone=a" \
      --reload "http://$address/actuator/refresh" --ready "http://$address/actuator/health" \
      -- "${small_java[@]}" -cp "$path:$apps/service" Service --spring.application.name="$application" --spring.profiles.active=prod \
      --server.address=127.0.0.1 --server.port=$((port + 7))
    await applied reported "$application" "$application/prod/"
    pid=$(served 7 | jq .pid)
    expect "Boot $boot at the start" "{\"pid\":$pid,\"pool\":20}" "$(served 7)"

    good=$(start_rollout "$application/prod/db/pool" 30)
    await "running $application applied" rollout_state "$good"
    expect "Boot $boot in the first stage" "{\"pid\":$pid,\"pool\":30}" "$(served 7)"
    api "/v1/config-rollouts/$good:finish" -X POST >/dev/null

    bad=$(start_rollout "$application/prod/db/pool" '"many"')
    await "stopped $application rejected" rollout_state "$bad"
    expect_reason "$bad" "$application rejected it: --reload: HTTP 500 after *"
    await applied reported "$application" "$application/prod/"
    await "{\"pid\":$pid,\"pool\":30}" served 7
    stop_jobs
  done
}

# Without a node, a program starts from the cache. It catches up when the node is back.
outage() {
  put kiosk/prod/greeting '"cached"'
  put kiosk/prod/db/pool 7
  start_server kiosk 1 a
  await applied reported web-1 kiosk/prod/
  stop_jobs
  put kiosk/prod/greeting '"missed"'
  kill "$node_pid"
  await ended sh -c "kill -0 $node_pid 2>/dev/null || echo ended"

  start_server kiosk 1 a
  await 'cached 7' served 3
  start_node
  await 'missed 7' served 3
}
