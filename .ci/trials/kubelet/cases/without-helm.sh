# shellcheck shell=bash disable=SC2154,SC2030,SC2031 # run-cases sets the variables, and each case runs in one subshell
# The manifests in docker/kubernetes, each time in a namespace of their own. The image parley:c8ef7c8a comes from .ci/released-image.

# Runs in a subshell, because the manual's commands change variables that the other cases need.
in_own_namespace() ( # suffix of the namespace, command…
  stop_first_release || exit
  # The manual sets a variable "namespace" too.
  local own=$namespace-$1
  local namespace=$own
  mkdir -p "$namespace/parley" && cp kubeconfig "$namespace" && cd "$namespace" || exit
  export KUBECONFIG=$PWD/kubeconfig
  unset PARLEY_ENDPOINT PARLEY_CA_FILE PARLEY_ACCESS_FILE
  ln -s "$PARLEY" parley/parley && kubectl create namespace "$namespace" \
    && kubectl label namespace "$namespace" pod-security.kubernetes.io/enforce=restricted \
    && kubectl config set-context --current --namespace "$namespace" || exit
  "${@:2}" || { stop_observers; kubectl get pods; kubectl logs --selector app=parley --prefix --tail 12; exit 1; }
  kubectl delete namespace "$own"
)

write_kustomization() { # tag of the image
  printf 'resources: [parley/docker/kubernetes]\nimages: [{name: parley, newTag: "%s"}]\n' "$1" >kustomization.yaml
}

upgrade_released_manifests() {
  git -C "$root" archive c8ef7c8a docker/kubernetes | tar -x -C parley && write_kustomization c8ef7c8a \
    && manual docker/README.md 'Kubernetes without Helm' && manual docker/README.md 'Store a secret' \
    && cp -r "$root/docker/kubernetes" parley/docker && write_kustomization "${PARLEY_TAG:-latest}" \
    && start_writes && kubectl apply -k . && kubectl rollout status statefulset/parley --timeout 10m && stop_writes 3 \
    && prints hunter2 stored_secret && prints 401 status_without_token && prints '3 3 3' membership
}

the_released_manifests_are_upgraded() {
  in_own_namespace released upgrade_released_manifests
}

patch_volume_size() { # size
  cat >>kustomization.yaml <<END
patches:
  - target: {kind: StatefulSet}
    patch: '[{"op": "replace", "path": "/spec/volumeClaimTemplates/0/spec/resources/requests/storage", "value": "$1"}]'
END
}

install_and_restore_manifests() {
  mkdir parley/docker restore && cp -r "$root/docker/kubernetes" parley/docker && write_kustomization "${PARLEY_TAG:-latest}" \
    && { grep ^images kustomization.yaml && echo 'resources: [../parley/docker/kubernetes/restore]'; } >restore/kustomization.yaml \
    && patch_volume_size 7Gi \
    && manual docker/README.md 'Kubernetes without Helm' && manual docker/README.md 'Store a secret' && manual docker/README.md Components \
    && echo 'components: [parley/docker/kubernetes/backup, parley/docker/kubernetes/backups-claim]' >>kustomization.yaml \
    && kubectl apply -k . \
    && kubectl create job backup --from cronjob/parley-backup && kubectl wait --for condition=Complete job/backup --timeout 5m \
    && manual docker/README.md 'Restore without Helm' && eventually prints '3 3 3' membership && prints hunter2 stored_secret parley-2 \
    && prints '7Gi 7Gi 7Gi' kubectl get pvc --selector app=parley -o 'jsonpath={.items[*].spec.resources.requests.storage}'
}

the_manifests_install_and_restore() {
  in_own_namespace manifests install_and_restore_manifests
}

extra_cases+=(the_released_manifests_are_upgraded the_manifests_install_and_restore)
