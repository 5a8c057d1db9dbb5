# shellcheck shell=bash
# Installs the oldest supported Python and the tools if they are missing, and puts them on the PATH. Sets $root.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
tools=$root/target/tools/python
packages=(python=3.10 pip flit-core=4 ruff=0.16 mypy=1.20 pytest=9 pytest-xdist=3 pydantic=2 flask=3 gunicorn=23)
mkdir -p "$root/target/tools"
(
  flock 9
  if [ "$(cat "$tools/packages" 2>/dev/null)" != "${packages[*]}" ]; then
    rm -rf "$tools"
    micromamba create -q -y -p "$tools" -c conda-forge "${packages[@]}" >&2
    echo "${packages[*]}" >"$tools/packages"
  fi
) 9>"$tools.lock"
export PATH=$tools/bin:$PATH PYTHONNOUSERSITE=1
