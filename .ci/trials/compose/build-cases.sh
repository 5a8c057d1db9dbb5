# shellcheck shell=bash disable=SC2154 # The script "try" sets $home, and user.sh sets $user_id.
# The cases that start no cluster.

refuses() { # exit code, pattern of the only line, [NAME=value…] command…
  local output status=0
  output=$(as_user "${@:3}" 2>&1) || status=$?
  [[ $status == "$1" && $output =~ $2 && $output != *$'\n'* ]] || { echo "  wanted $1 and '$2', got $status and '$output'"; return 1; }
}

a_missing_prerequisite_gets_one_sentence() {
  local build=(docker/build --tag "$PARLEY_TAG") offline=PATH=$home/bin:$home/offline
  # This Docker has an engine, but no images and no registry.
  install -D /dev/stdin "$home/offline/docker" <<'END'
#!/bin/sh
[ "$1" = version ] || { echo 'no such host' >&2; exit 1; }
END
  refuses 69 'not installed; install Docker' PATH="$home/bin" "${build[@]}" \
    && refuses 69 'no Docker engine .*; start Docker' DOCKER_HOST="unix://$home/absent.sock" "${build[@]}" \
    && groups=$user_id refuses 69 'no permission .*usermod -aG docker' "${build[@]}" \
    && refuses 69 'eclipse-temurin:25.*no such host.*set TEMURIN_IMAGE' "$offline" TEMURIN_IMAGE= DEBIAN_IMAGE= "${build[@]}" \
    && refuses 66 'cannot read absent.jar' "${build[@]}" --jar absent.jar \
    && refuses 64 'needs a value' "${build[@]}" --load \
    && expect "images after the refusals" '' docker image ls -q "parley*:$PARLEY_TAG*"
}

# The script must find the stand-ins by itself. Docker still has the compilation of the earlier cases in its cache.
the_script_builds_every_image() {
  local version run=(docker run --rm --pull never)
  version=$(sed -n 's:^  <version>\(.*\)</version>$:\1:p' pom.xml)
  quietly as_user TEMURIN_IMAGE= DEBIAN_IMAGE= docker/build --tag "$PARLEY_TAG" --load "$TRAINING_LOAD" \
    && expect "users and versions" "$(printf "%s $version\n" parley parley 7070:7070 parley)" \
      docker inspect -f '{{.Config.User}} {{index .Config.Labels "org.opencontainers.image.version"}}' \
      parley{,-zookeeper,-client}:"$PARLEY_TAG" "parley:$PARLEY_TAG-test" \
    && quietly "${run[@]}" "parley-client:$PARLEY_TAG" --version \
    && quietly "${run[@]}" --entrypoint iptables "parley:$PARLEY_TAG-test" --version \
    && quietly "${run[@]}" -e PARLEY_JAVA_OPTIONS=-Xlog:class+load "parley:$PARLEY_TAG" node --help \
    && expect "main classes from the JVM's cache" 1 grep -c 'dev.parley.http.cli.Main source: shared objects file' "$home/output"
}

# Every other case names the stand-ins, and would miss a wrong default.
the_compose_files_have_the_defaults_of_the_dockerfile() {
  local file names='(TEMURIN_IMAGE|DEBIAN_IMAGE|TRAINING_LOAD)'
  for file in docker/compose*.yaml; do
    diff <(sed -nE "s/^ARG $names=/\1 /p" docker/Dockerfile | sort) \
      <(env -i PATH="$PATH" /usr/bin/docker-compose -f "$file" config | sed -nE "s/^ *$names: /\1 /p" | sort -u) || return
  done
}
