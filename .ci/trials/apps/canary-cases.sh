# shellcheck shell=bash
# The cases of .ci/trials/apps/try about what must stop a roll-out, and what must not. Their scenarios mostly wait, so they run side by
# side.
# A scenario has these variables:
#   application   whose configuration it changes
#   name          the client name of its canary, which alone has the label canary=<name>
#   offset        of the canary's port
#   id            its latest roll-out
# No scenario races against the end of a stage: each roll-out stays paused until the scenario continues it, or has a stage of an hour.

bad_values=(serves_errors spring_record spring_removed_key deadlock machine_hangs container_killed nginx_unready late_crash
  crash_after_reload no_start only_outsider)
false_alarms=(second_rollout jobs_and_outsiders deployment unwritable_file)
prometheus_address=127.0.0.1:$((port + 9))

# Four instances share the application with all canaries of bad values. Any value that reached them would restart them.
canaries() {
  local application=fleet offset=10 name scenario failures=0 spring_path poll_seconds=2
  local -A scenarios
  spring_path=$(class_path Service client,web "$newest_boot")
  mkdir "$logs/stable"
  echo stable >"$logs/stable/index.html"
  put fleet/prod/nginx/root "\"$logs/stable\""
  put fleet/prod/till/drawers 2
  for name in other-{1..4}; do
    start_run fleet "$name" --settle 0s -- node "$apps/canary.js" $((port + offset)) "$logs/$name"
    offset=$((offset + 1))
  done
  for name in other-{1..4}; do await stable seen; done

  for scenario in "${bad_values[@]}" "${false_alarms[@]}"; do
    name=${scenario//_/-}
    [[ " ${bad_values[*]} " == *" $scenario "* ]] || { application=$name && put "$application/prod/greeting" 1; }
    (trap stop_jobs EXIT; "$scenario") >"$logs/$scenario.out" 2>&1 &
    scenarios[$scenario]=$! offset=$((offset + 1))
    # Starting all programs at once would starve the node.
    sleep 2
  done
  for scenario in "${bad_values[@]}" "${false_alarms[@]}"; do
    if wait "${scenarios[$scenario]}"; then
      echo "$scenario: passed"
      rm -f "$logs/${scenario//_/-}.log"
    else
      echo "$scenario: FAILED"
      cat "$logs/$scenario.out"
      failures=$((failures + 1))
    fi
  done
  for name in other-{1..4}; do
    expect "values of $name" stable "$(seen)"
    await applied reported "$name" fleet/prod/
  done
  [ $failures = 0 ]
}

# Restarts 'parley run' whenever it ends, like systemd with Restart=always, and records its process id and its exit codes.
supervise() { # arguments of start_run…
  local code
  trap 'kill -CONT $! || true; stop_jobs; exit' TERM
  while :; do
    start_run "$@"
    echo $! >"$logs/$name.pid"
    wait $! && code=0 || code=$?
    echo "$code" >>"$logs/$name.exits"
    sleep 1
  done
}

start_supervised() { # options of 'parley run' and the program…
  supervise "$application" "$name,canary=$name" --ready "curl -fs -o /dev/null 127.0.0.1:$((port + offset))" "$@" &
  await applied reported "$name" "$application/prod/"
}

start_canary() { # options of 'parley run'…
  start_supervised "$@" -- node "$apps/canary.js" $((port + offset)) "$logs/$name"
}

seen() {
  paste -sd, "$logs/$name.seen"
}

roll_out() { # path in the layer, JSON, duration of the only stage, further fields of the request
  id=$(api /v1/config-rollouts -d "{\"changes\": [{\"path\": \"$application/prod/$1\", \"value\": $2}],
    \"stages\": [{\"labels\": \"canary=$name\", \"for\": \"${3:-1h}\"}]${4:+, $4}}" | jq -er .id)
}

steer() { # pause, continue or abort
  api "/v1/config-rollouts/$id:$1" -X POST >/dev/null
}

state() {
  api "/v1/config-rollouts/$id" | jq -r .state
}

# Waits until the canary has reported a fault of canary.js as applied, and only then lets the fault strike.
roll_out_fault() { # fault, further fields of the request
  roll_out "fault/$name" "\"$1\"" 1h "${2:-}"
  await "running $name applied" rollout_state "$id"
  touch "$logs/$name.load"
}

roll_out_paused() { # fault, further fields of the request
  roll_out "fault/$name" "\"$1\"" 15s "${2:-}"
  steer pause
}

expect_stop() { # pattern of the reason
  await stopped state
  expect_reason "$id" "$1"
  await stable served "$offset"
}

expect_finish() { # value
  steer continue
  await finished state
  await "$1" served "$offset"
}

no_start() {
  start_canary
  roll_out "fault/$name" '"fatal"'
  expect_stop "$name rejected it: exit code 2 after *"
}

late_crash() { # options of 'parley run'…
  start_canary "$@"
  roll_out_fault crash
  expect_stop "$name rejected it: exit code 3 after *"
  expect 'exit codes of run' 3 "$(cat "$logs/$name.exits")"
  expect values stable,crash,stable "$(seen)"
}

crash_after_reload() {
  late_crash --file "$logs/$name.env" --signal HUP
}

deadlock() {
  start_canary
  roll_out_fault deadlock
  expect_stop "$name rejected it: no longer ready; --ready: killed after *"
}

nginx_unready() {
  local master
  mkdir "$logs/volatile"
  echo volatile >"$logs/volatile/index.html"
  sed "s|@PORT@|$((port + offset))|; s|@DIRECTORY@|$logs|" "$apps/nginx.conf" >"$logs/nginx.conf"
  start_supervised --file "$logs/parley.conf" --signal HUP -- nginx -e stderr -c "$logs/nginx.conf" -g 'daemon off; user root;'
  master=$(cat "$logs/nginx.pid")
  roll_out nginx/root "\"$logs/volatile\""
  await "running $name applied" rollout_state "$id"
  rm -r "$logs/volatile"
  expect_stop "$name rejected it: no longer ready; --ready: exit code 22 after *"
  expect 'process of nginx' "$master" "$(cat "$logs/nginx.pid")"
}

# The container borrows its programs from the host, so that no image has to be built. It has no cache. Without the larger
# share, a busy host would give the whole container as much processor time as one of its own threads.
container_killed() {
  local launcher node
  launcher=$(realpath "$parley") node=$(realpath "$(command -v node)")
  docker/engine
  docker/base-image
  container=$(docker create --init --restart on-failure --network host \
    --volume=/usr/{bin:/usr/bin,lib:/usr/lib,share:/usr/share}:ro -v "$node:$node:ro" -v "$apps:/apps:ro" \
    -v "${launcher%/*}:${launcher%/*}:ro" -v "$work:$work" -e PARLEY_ENDPOINT -e "PARLEY_ACCESS_FILE=$(access_file fleet)" \
    --cpu-shares 8192 parley-base:bookworm "$launcher" run fleet --env prod --instance "$name,canary=$name" --splay 0s \
    --ready "curl -fs -o /dev/null 127.0.0.1:$((port + offset))" --ready-timeout 5m \
    -- "$node" /apps/canary.js $((port + offset)) "$logs/$name")
  trap 'docker logs "$container"; docker rm -f "$container"' EXIT
  docker start "$container"
  await applied reported "$name" fleet/prod/
  roll_out_fault kill
  expect_stop "$name rejected it: it ended unexpectedly*"
}

machine_hangs() {
  start_canary
  roll_out_paused harmless
  await "paused $name applied" rollout_state "$id"
  kill -STOP "$(cat "$logs/$name.pid")"
  steer continue
  await "paused $name vanished" rollout_state "$id"
  expect_reason "$id" "*$name*"
  steer abort
  kill -CONT "$(cat "$logs/$name.pid")"
  await stable served "$offset"
}

error_ratio() {
  curl -fsS -m 60 "$prometheus_address/api/v1/query?query=last_over_time(fleet_error_ratio%5B5m%5D)" | jq -r '.data.result[].value[1]'
}

# The canary stays ready, and only its metrics show the errors. A misspelled metric and a stopped Prometheus pass nothing either.
serves_errors() {
  local prometheus healthy='"healthy": "last_over_time(fleet_error_ratio[5m]) < bool 0.01"'
  start_canary
  echo "scrape_configs: [{job_name: fleet, scrape_interval: 2s, static_configs: [{targets: ['127.0.0.1:$((port + offset))']}]}]" \
    >"$logs/prometheus.yml"
  prometheus --config.file="$logs/prometheus.yml" --storage.tsdb.path="$logs/tsdb" --web.listen-address="$prometheus_address" \
    --log.level=warn &
  prometheus=$!
  await 0 error_ratio
  roll_out "fault/$name" '"errors"' 1h "${healthy/ratio/ration}" || true
  expect 'roll-out with a misspelled metric' null "$id"

  roll_out_fault errors "$healthy"
  expect_stop "*127.0.0.1:$((port + offset))*"

  await 0 error_ratio
  roll_out_paused harmless "$healthy"
  kill "$prometheus"
  wait "$prometheus"
  steer continue
  await paused state
  expect_reason "$id" 'the health query did not pass*'
  steer abort
}

# The main recipe of the Spring Boot guide. A refresh would not bind the record again.
spring_record() {
  start_supervised --file "$logs/$name.properties" -- "${small_java[@]}" -cp "$spring_path" Service --spring.cloud.config.enabled=false \
    --spring.config.additional-location="file:$logs/$name.properties" --server.address=127.0.0.1 --server.port=$((port + offset))
  roll_out till/drawers '"several"'
  await stopped state
  expect_reason "$id" "$name rejected it: exit code 1 after *"
  await '{"drawers":2}' curl -fsS -m 60 "127.0.0.1:$((port + offset))/till"
}

spring_pool() {
  served "$offset" | jq .pool
}

# A refresh would leave the value of the aborted key in the bean.
spring_removed_key() {
  local pid
  PARLEY_URLS=$url/spring PARLEY_TOKEN=$(token fleet) start_supervised --restart-on-removal \
    --reload "curl -fsS -X POST 127.0.0.1:$((port + offset))/actuator/refresh" \
    -- "${small_java[@]}" -cp "$spring_path:$apps/service" Service --spring.application.name=fleet --spring.profiles.active=prod \
    --server.address=127.0.0.1 --server.port=$((port + offset))
  pid=$(served "$offset" | jq .pid)
  roll_out db/pool 30
  await "{\"pid\":$pid,\"pool\":30}" served "$offset"
  steer abort
  await 0 spring_pool
}

# The instance starts, and therefore reports, while a stage is under way that selects nobody.
only_outsider() {
  roll_out_paused harmless
  name=outsider start_canary
  steer continue
  await paused rollout_state "$id"
  expect_reason "$id" 'no client read stage 1*'
  steer abort
}

deployment() {
  start_canary
  roll_out_paused harmless
  await "paused $name applied" rollout_state "$id"
  kill "$(cat "$logs/$name.pid")"
  await stable,harmless,harmless seen
  expect_finish harmless
}

# The canary crashes before the roll-out. During the roll-out, a job in the stage ends with 0 and an instance outside the stage fails.
jobs_and_outsiders() {
  local code=0
  start_canary
  curl -s "127.0.0.1:$((port + offset))/exit" || true
  await stable,stable seen
  roll_out_paused harmless
  start_run "$application" "job,canary=$name" --settle 0s -- sleep 3
  wait $!
  start_run "$application" broken -- false
  wait $! || code=$?
  expect 'exit code outside the stage' 1 $code
  expect_finish harmless
}

unwritable_file() {
  mkdir "$logs/disk"
  start_canary --file "$logs/disk/app.env"
  rm -r "$logs/disk"
  roll_out_paused harmless
  await 1 grep -c 'cannot be applied yet' "$logs/$name.log"
  mkdir "$logs/disk"
  expect_finish harmless
}

# The same process of 'parley run' tries a value again after the cause of its failure has been fixed.
second_rollout() {
  start_canary
  roll_out_fault unready
  expect_stop "$name rejected it: no longer ready; --ready: exit code 22 after *"
  rm "$logs/$name.load"
  roll_out_paused unready
  expect_finish unready
}

# The cluster hangs for longer than the stage lasts, and longer than an instance may stay silent.
canary_outage() {
  local application=patient name=patient offset=10
  put patient/prod/greeting 1
  start_canary
  roll_out_paused harmless
  await "paused $name applied" rollout_state "$id"
  steer continue
  kill -STOP "$node_pid"
  sleep 20
  kill -CONT "$node_pid"
  await finished state
  expect values stable,harmless "$(seen)"
}
