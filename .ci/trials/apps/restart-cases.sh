# shellcheck shell=bash disable=SC2154 # The script try sets the variables that all cases share.
# The cases of .ci/trials/apps/try for values that the Spring Boot starter can use only at a start. They run a service with Hikari and H2 against
# nodes with TLS and access control. In a scenario, the variable 'pids' has the instances' process ids.

stock_path() {
  echo "$work/stock:$starter_classes:$(libraries web,database,starter "$newest_boot")"
}

build_starter() {
  local jars=(http/spring-boot-starter/target/parley-*.jar)
  if [ ! -f "${jars[0]}" ] || [ -n "$(find http/spring-boot-starter/src/main -newer "${jars[0]}")" ]; then
    ./mvnw -B -q -pl http/spring-boot-starter -am -Dmaven.test.skip package
  fi
}

build_stock() {
  [ ! -d "$work/stock" ] || return 0
  build_starter
  "$jdk/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -d "$work/stock" -cp "$(stock_path)" "$apps"/starter/Stock*.java
}

create_stock() {
  put "$application/prod/spring/datasource/url" '"jdbc:h2:mem:first"'
  "$parley" service new "$application" --env prod --coordinate "$application" --out "$logs/$application.access" >/dev/null 2>&1
}

start_stock() { # name, arguments…
  local path
  path=$(stock_path)
  : >"$logs/$application-$1.log"
  PARLEY_ACCESS_FILE=$logs/$application.access PARLEY_CLIENT=$1 "${small_java[@]}" -cp "$path" stock.StockApplication \
    --spring.application.name="$application" --spring.profiles.active=prod --spring.config.import=parley: \
    --parley.cache="$logs/$application-$1.cache" --server.address=127.0.0.1 --server.port=0 "${@:2}" >>"$logs/$application-$1.log" 2>&1 &
  pids[$1]=$!
}

await_serving() { # name
  await 1 grep -c 'is serving' "$logs/$application-$1.log"
}

restart_in_vain() { # name
  stop_process "${pids[$1]}"
  start_stock "$1"
  timeout 240 tail --pid "${pids[$1]}" -f /dev/null
  expect "successful starts of $1" 0 "$(grep -c 'is serving' "$logs/$application-$1.log")"
}

instance_state() { # name
  api "/v1/config-instances/$application" | jq -r --arg name "$1" '.items[] | select(.client == $name) | "\(.state) \(.reason)"'
}

# Sets the variable 'canary' to the instance that the paused roll-out wants restarted.
roll_out_until_pause() { # path in the layer, JSON
  id=$(api /v1/config-rollouts -d "{\"changes\": [{\"path\": \"$application/prod/$1\", \"value\": $2}],
    \"stages\": [{\"instances\": 1, \"for\": \"5s\"}, {\"percent\": 100, \"for\": \"1s\"}]}" | jq -er .id)
  await paused state
  canary=$(api "/v1/config-rollouts/$id" | jq -er '.reason | capture("restart (?<name>[^,]+)").name')
}

# A good URL finishes after one slow restart under a new name, a bad one stops at its restart, and no caller notices the restarts.
starter_restarts() {
  local application=stock canary name calls=$logs/stock.calls
  local -A pids
  # shellcheck disable=SC2034 # await reads it.
  local poll_seconds=2
  build_stock
  use_secure_nodes cluster
  create_stock
  for name in a b; do start_stock $name; done
  "${small_java[@]}" -cp "$(stock_path)" stock.StockCaller "$application" >"$calls" 2>&1 &
  for name in a b; do await_serving $name; done

  roll_out_until_pause spring/datasource/url '"jdbc:h2:mem:second"'
  stop_process "${pids[$canary]}"
  start_stock successor --stock.start-seconds=40
  await finished state
  grep -q jdbc:h2:mem:second "$logs/$application-successor.log"
  await 'behind needs a restart for spring.datasource.url' instance_state "$(tr ab ba <<<"$canary")"
  await 'current null' instance_state successor

  roll_out_until_pause spring/datasource/url '"jdbc:h3:mem:third"'
  restart_in_vain "$canary"
  await stopped state
  expect_reason "$id" "$canary rejected it: the service failed to start*"

  expect 'refused connections' '' "$(grep refused "$calls")"
  expect 'instances that were called' 3 "$(grep connected "$calls" | sort -u | wc -l)"
  echo "$(wc -l <"$calls") connections, none refused"
}

# A runner that throws rejects its roll-out, and the cache gets an instance past a stable value that breaks its start.
starter_cache() {
  local application=stock canary
  local -A pids
  build_stock
  use_secure_nodes dev
  create_stock
  start_stock a
  await_serving a

  put stock/prod/spring/datasource/url '"jdbc:h3:mem:second"'
  await 'behind needs a restart for spring.datasource.url' instance_state a
  restart_in_vain a
  start_stock a
  await_serving a
  await 'behind needs a restart for spring.datasource.url' instance_state a
  put stock/prod/spring/datasource/url '"jdbc:h2:mem:first"'
  await 'current null' instance_state a

  cp -r "$logs/stock-a.cache" "$logs/former.cache"
  roll_out_until_pause stock/page-size 0
  restart_in_vain a
  await stopped state
  expect_reason "$id" 'a rejected it: the service failed to start: the first page is empty'
  diff -r "$logs/former.cache" "$logs/stock-a.cache"
}
