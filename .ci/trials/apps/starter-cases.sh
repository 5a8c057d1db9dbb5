# shellcheck shell=bash disable=SC2154 # The script try sets the variables that all cases share.
# The cases of .ci/trials/apps/try for the Spring Boot starter. They build the examples of its guide outside the checkout, and run two
# instances, named boot-0 and boot-1, against nodes of their own with TLS and access control.

guide_block() { # language, number of the block in that language
  awk -v fence="\`\`\`$1" -v wanted="$2" '/^```/ { inside = ($0 == fence && ++seen == wanted); next } inside' docs/guides/spring-boot.md
}

java_header() { # packages…
  echo 'package shop;'
  printf 'import %s.*;\n' org.springframework.beans.factory.annotation "$@"
}

write_project() { # directory
  local main=$1/src/main/java/shop resources=$1/src/main/resources block
  mkdir -p "$main" "$resources" "$1/src/test/java/shop"
  guide_block xml 1 | sed "s|/opt/parley|$work|" >"$1/repository.xml"
  guide_block xml 2 >"$1/dependency.xml"
  sed -e "s/@BOOT@/$newest_boot/" -e "/<!-- repository -->/r $1/repository.xml" -e "/<!-- dependency -->/r $1/dependency.xml" \
    "$apps/starter/pom.xml" >"$1/pom.xml"
  guide_block properties 1 | sed 's|/var/lib/orders|cache|' >"$resources/application.properties"
  printf 'winner.%s=own file\n' base profile >"$resources/application-prod.properties"
  cp "$apps/starter/OrdersApplication.java" "$main"
  {
    java_header dev.parley.spring jakarta.validation.constraints org.springframework.{stereotype,boot.context.properties{,.bind}} \
      org.springframework.{scheduling,validation,web.bind}.annotation
    for block in 1 2 3; do guide_block java $block; done
  } >"$main/Orders.java"
  {
    java_header dev.parley.client java.util org.junit.jupiter.api 'static org.junit.jupiter.api.Assertions' \
      org.springframework.{boot.test.context,test.annotation}
    guide_block java 4
  } >"$1/src/test/java/shop/OrdersTest.java"
}

# The local repository shares the usual one's downloads, but has none of Parley's artifacts. The guide's test runs without a node.
build_project() {
  local group
  [ ! -f "$work/orders/target/orders-1.jar" ] || return 0
  ./mvnw -B -q -pl http/spring-boot-starter -am -Dmaven.test.skip package
  http/client/build "$work/libraries/java" http/client http/spring-boot-starter
  mkdir -p "$work/maven"
  for group in ~/.m2/repository/*; do
    [ "${group##*/}" = dev ] || ln -sf "$group" "$work/maven/"
  done
  write_project "$work/orders"
  PARLEY_ENDPOINT=127.0.0.1:$((port + 2)) MAVEN_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' ./mvnw -B -f "$work/orders/pom.xml" \
    -Dmaven.repo.local="$work/maven" -DargLine="${small_java[*]:1}" -DfailIfNoTests package >"$logs/maven.log" 2>&1
  rm "$logs/maven.log"
}

start_secure_nodes() { # dev or cluster
  "$parley" "$1" --secure --port $((port + 20)) --data "$logs/nodes" >"$logs/nodes.log" 2>&1 &
  secure_pid=$!
  await 1 grep -c 'export PARLEY_ENDPOINT' "$logs/nodes.log"
}

stop_process() { # process id
  kill "$1"
  wait "$1" || true
}

# Directs the shared functions to the secure nodes for the rest of the case.
use_secure_nodes() { # dev or cluster
  start_secure_nodes "$1"
  url=https://127.0.0.1:$((port + 20))
  export PARLEY_ENDPOINT=$url PARLEY_ACCESS_FILE=$logs/nodes/admin.access {PARLEY_CA_FILE,CURL_CA_BUNDLE}="$logs/nodes/pki/ca.pem"
}

prepare_orders() { # dev or cluster
  build_project
  use_secure_nodes "$1"
  "$parley" config apply docs/examples/orders/config --env prod >/dev/null 2>&1
  "$parley" service new orders --env prod --coordinate orders --out "$logs/orders.access" >/dev/null 2>&1
  put orders/_base/management '{"endpoints.web.exposure.include": "health,env,configprops",
    "endpoint.env.show-values": "always", "endpoint.configprops.show-values": "always"}'
  put orders/_base/winner '{"base": "layer"}'
  put orders/prod/winner '{"profile": "layer"}'
  put orders/prod/orders/report-cron '"*/2 * * * * *"'
  echo zq7x-first | "$parley" config set orders/prod/bank/key --secret >/dev/null
}

# With a single node, the first address is dead.
start_orders() { # index, arguments…
  mkdir -p "$logs/boot-$1"
  env -C "$logs/boot-$1" PARLEY_ENDPOINT="https://127.0.0.1:$((port + 21)),$url" PARLEY_ACCESS_FILE="$logs/orders.access" \
    PARLEY_CLIENT="boot-$1,canary=boot-$1" "${small_java[@]}" -jar "$work/orders/target/orders-1.jar" --spring.profiles.active=prod \
    --server.address=127.0.0.1 --server.port=$((port + 24 + $1)) "${@:2}" >>"$logs/boot-$1.log" 2>&1 &
  orders_pids[$1]=$!
}

ask_orders() { # index, path
  curl -fsS -m 60 "127.0.0.1:$((port + 24 + $1))/$2"
}

await_limits() { # index, pool, page size
  await "$2 connections, $3 per page" ask_orders "$1" limits
}

await_log() { # index, text
  await "$2" grep -Fom1 "$2" "$logs/boot-$1.log"
}

roll_out_to() { # index, path in the layer, JSON
  application=orders name=boot-$1 roll_out "$2" "$3"
}

expect_rejection() { # index, pattern of the reason
  await "stopped boot-$1 rejected" rollout_state "$id"
  expect_reason "$id" "boot-$1 rejected it: $2"
}

expect_stop_at() { # index, path in the layer, JSON, pattern of the reason
  roll_out_to "$1" "$2" "$3"
  expect_rejection "$1" "$4"
  expect 'limits after a rejection' '20 connections, 50 per page' "$(ask_orders "$1" limits)"
}

expect_failed_start() { # index, arguments…
  local code=0
  start_orders "$@"
  timeout 240 tail --pid "${orders_pids[$1]}" -f /dev/null
  wait "${orders_pids[$1]}" || code=$?
  expect 'exit code' 1 $code
}

sweeps() {
  sed -n 's/^swept .*"start":\([0-9]*\).*/\1/p' "$logs"/boot-?.log | sort
}

starter() {
  local index secret
  prepare_orders dev
  secret=\"$(echo 'zq7x second' | "$parley" config seal orders/prod/)\"
  for index in 0 1; do start_orders $index; done
  for index in 0 1; do await applied reported "boot-$index" orders/prod/; done
  for index in 0 1; do
    expect 'ranks, and a secret' 'own file,layer,******' \
      "$(for name in winner.base winner.profile bank.key; do ask_orders $index "actuator/env/$name"; done | jq -r .property.value | paste -sd,)"
    ask_orders $index actuator/configprops >>"$logs/boot-$index.actuator"
    expect_stop_at $index db/pool '"thirty"' 'db.pool: cannot be converted to int'
    expect_stop_at $index orders/page-size '"thirty"' 'orders.page-size: cannot be converted to int for @Value in Orders'
    expect_stop_at $index export/rows '"thirty"' 'export.rows: cannot be converted to int for @Value in Exporter'
    expect_stop_at $index bank/key "$secret" 'bank: *withheld*'
    expect_stop_at $index orders/sick true "Actuator's health is DOWN: stock"
  done

  id=$(api /v1/config-rollouts -d '{"changes": [{"path": "orders/prod/db/pool", "value": 30},
    {"path": "orders/prod/orders/page-size", "value": 60}], "stages": [{"labels": "canary=boot-1", "for": "1s"}]}' | jq -er .id)
  await finished state
  for index in 0 1; do
    await_limits $index 30 60
    await 1 grep -rhc page-size "$logs/boot-$index/cache"
  done

  grep -q 'sending the report' "$logs"/boot-?.log
  [ -n "$(sweeps)" ]
  expect 'periods that ran twice' '' "$(sweeps | uniq -d)"
  echo "$(sweeps | wc -l) periods ran once"

  for index in 0 1; do stop_process "${orders_pids[index]}"; done
  stop_process "$secure_pid"
  for index in 0 1; do start_orders $index; done
  for index in 0 1; do await_limits $index 30 60; done
  expect 'secrets and lazy beans in the logs' '' "$(grep -lE 'zq7x|created the lazy bean' "$logs"/boot-?.*)"
}

# Starts that meet a bad value, a wrong token, a missing permission or an outage, on three nodes.
starter_starts() {
  local index
  prepare_orders cluster
  echo wrong >"$logs/wrong.access"
  for index in 0 1; do
    expect_failed_start $index --parley.access-file="$logs/wrong.access"
    await_log $index 'Cannot start with the configuration from Parley'
    expect_failed_start $index --orders.job=nightly
    await_log $index 'A @RunOnce method could never run'

    roll_out_to $index orders/fatal true
    expect_failed_start $index
    expect_rejection $index 'the service failed to start: no such warehouse'
    [ ! -e "$logs/boot-$index/cache" ]

    roll_out_to $index db/pool '"thirty"'
    start_orders $index
    expect_rejection $index 'db.pool: cannot be converted to int'
    await_limits $index 20 50
    await applied reported "boot-$index" orders/prod/
  done

  kill -KILL "$(sed -n "s/.* pid=\([0-9]*\) url=.*:$((port + 21))\$/\1/p" "$logs/nodes.log")"
  await '' put orders/prod/db/pool 30
  for index in 0 1; do await_limits $index 30 50; done

  echo zq7x-third | "$parley" config set orders/prod/orders/page-size --secret >/dev/null
  for index in 0 1; do
    await rejected reported "boot-$index" orders/prod/
    stop_process "${orders_pids[index]}"
    start_orders $index
    await_limits $index 30 50
    await_log $index 'the current revision was rejected'
    stop_process "${orders_pids[index]}"
  done
  api /v1/config/orders/prod/orders/page-size -X DELETE

  stop_process "$secure_pid"
  for index in 0 1; do start_orders $index --parley.cache= --parley.timeout=2s --spring.config.import=optional:parley: \
    --spring.config.name=none --spring.application.name=orders; done
  for index in 0 1; do await_limits $index 5 50; done
  start_secure_nodes cluster
  for index in 0 1; do await_limits $index 30 50; done
  expect 'secrets in the logs' '' "$(grep -l zq7x "$logs"/boot-?.log)"
}
