# shellcheck shell=bash disable=SC2154 # run-cases sets the variables
# Releases that begin otherwise than with today's chart alone: with the chart of version 1.5, and as a dependency of another chart.

compaction_ages() {
  kubectl get pods --selector app=parley -o 'jsonpath={.items[*].spec.containers[0].env[?(@.name == "PARLEY_COMPACTION_AGE")].value}'
}

# With --reuse-values, Helm omits the defaults of all values that are newer than the installed chart.
upgrade_and_roll_back() {
  local secrets upgrade=(helm upgrade parley "$root/docker/chart" --reuse-values --wait --timeout 10m --hide-notes)
  git -C "$root" archive c8ef7c8a docker/chart | tar -x \
    && echo '{image: {tag: c8ef7c8a}, settings: {compaction.age: 2h}}' >values.yaml \
    && manual docker/README.md Install && manual docker/README.md Connect && manual docker/README.md 'Store a secret' \
    && secrets=$(secrets_digest parley-{key,admin,cluster,ca,tls}) && start_writes \
    && "${upgrade[@]}" --set "image.tag=${PARLEY_TAG:-latest}" \
    && "${upgrade[@]}" --set 'settings.compaction\.age=3h' && prints '3h 3h 3h' compaction_ages \
    && helm rollback parley --wait --timeout 10m && prints '2h 2h 2h' compaction_ages && stop_writes 3 \
    && prints '3 3 3' membership && prints hunter2 stored_secret && prints "$secrets" secrets_digest parley-{key,admin,cluster,ca,tls}
}

the_released_chart_is_upgraded_and_a_value_is_rolled_back() {
  in_own_namespace rollback upgrade_and_roll_back
}

# Prints the images of the nodes, and then the format levels that the nodes have registered.
images_and_levels() {
  echo "$(kubectl get pods --selector app=parley -o 'jsonpath={.items[*].spec.containers[0].image}')" \
    "$(as_admin '/v1/members?all=true' | jq -r '[.members[].format_level] | join(" ")')"
}

# These are the steps of "Holding the format level" in docs/operating/upgrade.md.
hold_the_level_and_go_back() {
  local old=parley:c8ef7c8a new=parley:${PARLEY_TAG:-latest} newest
  local upgrade=(helm upgrade parley "$root/docker/chart" --set "image.tag=${new#*:}" --wait --timeout 10m --hide-notes)
  newest=$(parley --version | sed -n 's/^format level //p')
  git -C "$root" archive c8ef7c8a docker/chart | tar -x && echo '{image: {tag: c8ef7c8a}}' >values.yaml \
    && manual docker/README.md Install && manual docker/README.md Connect && manual docker/README.md 'Store a secret' && start_writes \
    && "${upgrade[@]}" --set settings.cluster.format-level-max=23 && prints "$new $new $new 23 23 23" images_and_levels \
    && helm rollback parley 1 --wait --timeout 10m && prints "$old $old $old 23 23 23" images_and_levels \
    && "${upgrade[@]}" && prints "$new $new $new $newest $newest $newest" images_and_levels \
    && stop_writes 3 && prints '3 3 3' membership && prints hunter2 stored_secret
}

a_held_upgrade_is_reverted_and_then_made_final() {
  in_own_namespace held hold_the_level_and_go_back
}

# The values have no final line break, as those of a secret manager.
write_own_secrets() { # directory
  mkdir "$1" && printf %s "$(openssl rand -hex 24)" >"$1/secret" && printf %s "$(openssl rand -base64 32)" >"$1/config.key" \
    && printf %s "Authorization: Bearer parley_$(openssl rand -hex 6)_$(openssl rand -hex 32)" >"$1/admin.access"
}

install_as_dependency() {
  local install=(helm upgrade --install shop shop --set "parley.image.tag=${PARLEY_TAG:-latest}" --wait)
  local checking=(--set parley.skipExistenceChecks=false)
  export PARLEY_ENDPOINT=https://shop-parley.$namespace:7070 PARLEY_CA_FILE=ca.pem PARLEY_ACCESS_FILE=shop/secrets/admin.access
  cp -r "$trial/../chart/parent" shop && mkdir shop/charts && cp -r "$root/docker/chart" shop/charts && write_own_secrets shop/secrets \
    && manual_block docker/README.md 'As a dependency' 1 yaml >shop/values.yaml \
    && is_refused 'set skipExistenceChecks' "${install[@]}" "${checking[@]}" && "${install[@]}" \
    && kubectl get secret shop-parley-tls -o jsonpath='{.data.ca\.crt}' | base64 -d >ca.pem \
    && parley config set demo/prod/password --secret <<<hunter2 || return
  # The Secret exists now, so the checks pass. The backups make a Job use the administrator's token.
  "${install[@]}" "${checking[@]}" --set parley.backup.enabled=true && prints hunter2 stored_secret shop-parley-1 \
    && prints 'shop-parley-backup shop-parley-ca shop-parley-tls' \
      kubectl get secrets --selector app=shop-parley -o 'jsonpath={.items[*].metadata.name}'
}

the_chart_installs_as_a_dependency_with_existing_secrets() {
  in_own_namespace dependency install_as_dependency
}

extra_cases+=(the_released_chart_is_upgraded_and_a_value_is_rolled_back a_held_upgrade_is_reverted_and_then_made_final
  the_chart_installs_as_a_dependency_with_existing_secrets)
