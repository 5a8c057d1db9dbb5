# shellcheck shell=bash disable=SC2154 # The script "try" sets $home.
# The user of this trial, who has a fresh checkout, Docker, bash and BusyBox, but neither root nor a JDK.
user_id=24870

prepare_user() {
  local tools=$PWD/target/tools/compose checkout="$home/my checkout" tool
  if [ ! -x /usr/bin/docker-compose ] || ! command -v busybox >/dev/null; then
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=300 docker-compose busybox >/dev/null
  fi
  [ -x "$tools/bin/docker-compose" ] || micromamba create -q -y -p "$tools" -c conda-forge docker-compose=5.5

  mkdir -p "$home"/{bin,docker-bin,.docker/cli-plugins} "$checkout"
  cp "$tools/bin/docker-compose" "$home/.docker/cli-plugins/"
  ln -s "$(command -v docker)" "$home/docker-bin/"
  ln -s "$(command -v bash)" "$home/bin/"
  # macOS has each of these tools.
  for tool in cp dirname echo env find grep id mkdir mktemp rm sed sh sleep uname; do ln -s "$(command -v busybox)" "$home/bin/$tool"; done

  git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$checkout"
  # This is the result of the strictest umask.
  chmod -R go= "$checkout"
  chown -hR $user_id:$user_id "$home"
}

# Runs a command in the user's checkout, with the variables of the compose files. The variable "groups" replaces the group docker.
as_user() { # [NAME=value…] command…
  local name variables=()
  for name in TEMURIN_IMAGE DEBIAN_IMAGE TRAINING_LOAD "${!PARLEY_@}"; do variables+=("$name=${!name}"); done
  setpriv --reuid $user_id --regid $user_id --groups "${groups:-docker}" \
    env -i -C "$home/my checkout" HOME="$home" PATH="$home/bin:$home/docker-bin" BASH_COMPAT=3.2 "${variables[@]}" "$@"
}
