# shellcheck shell=bash
# The cases of .ci/trials/apps/try in which a program reads its configuration from /spring.

# The starter needs Spring Boot 4. Spring Cloud Config's client may be older, because it only speaks a protocol.
older_boot=3.5.16 newest_boot=4.2.1
boots=("$older_boot" "$newest_boot")
declare -A cloud_of_boot=([$older_boot]=2025.0.0 [$newest_boot]=2026.0.1)
starter_classes=http/spring-boot-starter/target/classes:http/client/target/classes
jdk=$(./parley --print-build-jdk) || exit
small_java=("$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx256m)

# Prints the class path of some profiles of pom.xml, which Maven resolves only once.
libraries() { # profiles, Boot's version
  local file=$work/$1-$2.classpath
  [ -f "$file" ] || MAVEN_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' ./mvnw -B -q -f "$apps/pom.xml" -P"$1" -Dboot.version="$2" \
    -Dcloud.version="${cloud_of_boot[$2]}" dependency:build-classpath -Dmdep.outputFile="$file" >&2
  cat "$file"
}

# Prints the class path of a program, which is compiled only once. It must therefore use only what both Boots have.
class_path() { # class, profiles of pom.xml, Boot's version
  local jars
  jars=$(libraries "$2" "$3")
  [ -f "$work/classes/$1.class" ] \
    || "$jdk/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -d "$work/classes" -cp "$jars" "$apps/$1.java" >&2
  echo "$work/classes:$jars"
}

# Has one JVM load an environment for each line of standard input, and write its properties to $logs/<version>/<first word of the line>.
load_environments() { # Boot's version
  local path
  path=$(class_path Environments client "$1" </dev/null)
  timeout 600 "${small_java[@]}" -cp "$path" Environments "$logs/$1" >"$logs/boot-$1.log" 2>&1
}

# The arguments of the program in service/, whose application.yml imports its configuration.
service_arguments() { # URLs, token
  echo "--spring.config.location=file:$apps/service/ --spring.profiles.active=prod --PARLEY_URLS=$1 --PARLEY_TOKEN=$2"
}

expect_loaded() { # Boot's version, environment, pattern of names, expected lines…
  expect "Boot $1, $2" "$(printf '%s\n' "${@:4}")" "$(grep -E "^($3|failed)" "$logs/$1/$2")"
}

store_shop() {
  [ -f "$work/shop.revision" ] || "$parley" config apply "$apps/shop" --env prod >"$work/shop.revision"
}

# The store's own revision would not do here, because the node's bookkeeping raises it too.
last_change() {
  api '/v1/config-history?prefix=&limit=1' | jq -e '.items[0].revision'
}

applications_of_repository() {
  ls "$repository" | sed -nE 's/\.(ya?ml|properties)$//p' | sed -E "s/-(${profiles//,/|})\$//" | grep -vx application | sort -u
}

# Each application is loaded without a profile, with each profile, and with the first two profiles in both orders.
environments_of_repository() { # name of the server, its URL, token
  local application active selections=(default ${profiles//,/ })
  [ ${#selections[@]} -lt 3 ] || selections+=("${selections[1]},${selections[2]}" "${selections[2]},${selections[1]}")
  for application in $(applications_of_repository); do
    for active in "${selections[@]}"; do
      echo "$1/$application/$active --spring.application.name=$application --spring.profiles.active=$active" \
        "--spring.config.import=configserver: --spring.cloud.config.uri=$2 --spring.cloud.config.token=$3"
    done
  done
}

# Prints each property that only the reference server (<) or only Parley (>) has delivered, and with which profiles.
differences() { # Boot's version
  local environment
  for environment in $(cd "$logs/$1/reference" && printf '%s\n' */* | LC_ALL=C sort); do
    # Two failures must not count as the same properties.
    { diff <(sed 's/^failed/reference failed/' "$logs/$1/reference/$environment") "$logs/$1/parley/$environment" || [ $? = 1 ]; } \
      | sed -n "s|^[<>].*|${environment#*/} ${environment%/*} &|p"
  done | awk '{ line = substr($0, length($1) + 2); with[line] = with[line] " " $1 }
    END { for (line in with) print line "  with" with[line] }' | LC_ALL=C sort
}

# Both Boots see the same properties from Parley as from Spring Cloud Config Server, and a second apply changes nothing.
repository() {
  local reference=http://127.0.0.1:$((port + 1)) path before boot differing=0
  if grep -rE --include='*.y*ml' --include='*.properties' '(^|[ .{"'\''])import["'\'']? *[:=[]' "$repository"; then
    echo 'Spring would follow these imports to wherever they lead; remove them first'
    return 1
  fi
  path=$(class_path ReferenceServer server "$newest_boot")
  "${small_java[@]}" -cp "$path" ReferenceServer --spring.profiles.active=native \
    --server.address=127.0.0.1 --server.port=$((port + 1)) --spring.cloud.config.server.native.search-locations="file:$repository/" \
    --spring.cloud.config.server.encrypt.enabled=false >"$logs/reference.log" 2>&1 &

  # The comparison is to show what doubtful files become, too.
  "$parley" config apply "$repository" ${profiles:+--env "$profiles"} \
    --allow encrypted-value,misread-value,skipped-document,profile-group >"$logs/apply.log" 2>&1
  before=$(last_change)
  "$parley" config apply "$repository" ${profiles:+--env "$profiles"} >"$logs/second-apply.log" 2>&1
  expect 'last change after a second apply' "$before" "$(last_change)"

  await 200 curl -s -o /dev/null -w '%{http_code}' "$reference/unknown/default"
  for boot in "${boots[@]}"; do
    { environments_of_repository reference "$reference" unused; environments_of_repository parley "$url/spring" "$(token admin)"; } \
      | load_environments "$boot"
    echo "Boot $boot: $(find "$logs/$boot/reference" -type f | wc -l) environments, $(cat "$logs/$boot"/reference/*/* | wc -l) properties"
    differences "$boot" >"$logs/differences"
    diff <(grep -v '^#' "$known_differences") "$logs/differences" || differing=1
  done
  rm "$logs"/*.log # They say nothing about differences.
  [ $differing = 0 ]
}

# Both Boots bind the same values from Parley as from random files, unless apply has warned. SEEDS is the number of services.
binding() {
  local boot path status=0
  build_starter
  path=$(class_path RandomFiles client "$older_boot")
  "${small_java[@]}" -cp "$path" RandomFiles "$logs/files" "${SEEDS:-96}"
  "$parley" config apply "$logs/files" --env prod,extra --allow list-element,spelled-type,profile-group >"$logs/apply.log" 2>&1
  # A plan without changes warns of the groups that were allowed.
  "$parley" config plan "$logs/files" --env prod,extra 2>&1 | grep 'does not follow' >>"$logs/apply.log" || true
  for boot in "${boots[@]}"; do
    if [ "$boot" = "$older_boot" ]; then
      path=$(class_path BoundValues client "$boot")
    else
      path=$(class_path BoundValues client,starter "$boot"):$starter_classes
    fi
    timeout 900 "${small_java[@]}" -cp "$path" BoundValues "$logs/files" "$logs/downloads" "$logs/apply.log" "$url" "$(token admin)" \
      >"$logs/boot-$boot.log" 2>&1 || status=1
    sed -n "s/^result:/Boot $boot:/p" "$logs/boot-$boot.log"
  done
  [ $status = 0 ]
}

# Three clients read a list, a profile and a secret, with a token that can only read these layers.
secrets() {
  local boot token
  store_shop
  npm_libraries
  echo 'pa$$ wörd' | "$parley" config set shop/prod/db/password --secret >/dev/null
  token=$(token shop)
  for boot in "${boots[@]}"; do
    load_environments "$boot" <<<"token $(service_arguments "$url/spring" "$token")
other-profile $(service_arguments "$url/spring" "$token") --spring.cloud.config.profile=dev"
    expect_loaded "$boot" token 'db\.' 'db.hosts[0]=db-a' 'db.hosts[1]=db-b' 'db.password=pa$$ wörd' db.pool=20
    expect_loaded "$boot" other-profile 'db\.' 'failed: 403'
  done
  expect cloud-config-client '{"hosts":["db-a","db-b"],"password":"pa$$ wörd","pool":20}' \
    "$(node "$apps/cloud-config.js" "$url/spring" "$token" | jq -cS .db)"
}

# A dead address is skipped. A wrong token ends the start, unless the import is optional.
addresses() {
  local boot token dead=http://127.0.0.1:$((port + 2))/spring
  store_shop
  token=$(token shop)
  for boot in "${boots[@]}"; do
    load_environments "$boot" <<<"first-dead $(service_arguments "$dead,$url/spring" "$token")
wrong-token $(service_arguments "$url/spring" wrong)
optional --spring.application.name=shop --spring.config.import=optional:configserver:$url/spring --spring.cloud.config.token=wrong"
    expect_loaded "$boot" first-dead db.pool db.pool=20
    expect_loaded "$boot" wrong-token db.pool 'failed: 401'
    expect "Boot $boot, optional" '' "$(cat "$logs/$boot/optional" 2>&1)"
  done
}

# A profile's layer beats the program's own application-prod.yml. The base layer beats only its application.yml.
precedence() {
  local boot token
  store_shop
  token=$(token shop)
  for boot in "${boots[@]}"; do
    load_environments "$boot" <<<"ranked $(service_arguments "$url/spring" "$token")"
    expect_loaded "$boot" ranked 'winner\.' \
      'winner.of-base-and-own-base=base layer' 'winner.of-base-and-own-prod=own prod file' 'winner.of-prod-and-own-prod=prod layer'
  done
}
