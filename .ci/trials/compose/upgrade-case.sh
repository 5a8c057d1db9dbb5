# shellcheck shell=bash disable=SC2154,SC2034 # The script "try" sets $home, and reads $compose_program.
# The upgrade from the last release and the way back, by the steps of "Holding the format level" in docs/operating/upgrade.md.
release=c8ef7c8a release_level=23

# Writes through each node in turn while the file "writing" exists, and prints the number of each acknowledged write.
write_keys() {
  local number=0
  while [ -e "$home/writing" ]; do
    number=$((number + 1))
    if curl -sf -m 2 -o /dev/null -X PUT "http://127.0.0.1:2487$((number % 3 + 1))/v1/kv/upgrade/$number" -d "$number"; then echo $number; fi
    sleep 0.1
  done
}

every_node_has_the_acknowledged_writes() {
  local node urls
  for node in 1 2 3; do
    mapfile -t urls < <(sed "s|^|http://127.0.0.1:2487$node/v1/kv/upgrade/|" "$home/acknowledged")
    curl -s -m "$limit" -w '\n' "${urls[@]}" | diff "$home/acknowledged" - || { echo "  n$node has lost writes"; return 1; }
  done
  echo "  each node has all $(wc -l <"$home/acknowledged") acknowledged writes"
}

registered_levels() {
  curl -s -m 60 'http://127.0.0.1:24871/v1/members?all=true' | jq -r '[.members[].format_level] | join(" ")'
}

replace_nodes() { # project, file, tag of the image, level that the nodes then register
  local node before
  before=$(wc -l <"$home/acknowledged")
  for node in n1 n2 n3; do
    PARLEY_TAG=$3 quietly compose -p "$1" -f "$2" up --wait $node \
      && expect "image of $node" "parley:$3" docker inspect -f '{{.Config.Image}}' "$1-$node-1" || return
  done
  expect "format levels with parley:$3" "$4 $4 $4" registered_levels || return
  [ "$(wc -l <"$home/acknowledged")" -gt "$before" ] || { echo "  no write was acknowledged during the change to parley:$3"; return 1; }
}

hold_the_level_and_go_back() { # project, file
  local held=docker/compose.held.yaml newest writer status=0
  newest=$(docker run --rm "parley:$PARLEY_TAG" --version | sed -n 's/^format level //p')
  sed "/^x-environment/a\\  PARLEY_CLUSTER_FORMAT_LEVEL_MAX: $release_level" "$2" | install -m 644 /dev/stdin "$home/my checkout/$held"
  .ci/released-image "parley:$PARLEY_TAG" $release && PARLEY_TAG=$release quietly compose -p "$1" -f "$2" up --wait || return

  touch "$home/writing" "$home/acknowledged"
  write_keys >"$home/acknowledged" &
  writer=$!
  replace_nodes "$1" $held "$PARLEY_TAG" $release_level && replace_nodes "$1" "$2" $release $release_level \
    && replace_nodes "$1" "$2" "$PARLEY_TAG" "$newest" || status=1
  rm "$home/writing"
  wait $writer
  [ $status = 0 ] && every_node_has_the_acknowledged_writes
}

a_held_upgrade_is_reverted_and_then_made_final() {
  compose_program=(docker compose)
  with_cluster docker/compose.yaml hold_the_level_and_go_back
}
