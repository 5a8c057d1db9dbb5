# shellcheck shell=bash
# Puts the oldest supported Go on the PATH, and installs it from conda-forge if it is missing. Source this file.
go_tools=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/target/tools/go
[ -x "$go_tools/bin/go" ] || micromamba create -q -y -p "$go_tools" -c conda-forge go-nocgo=1.22 >&2
export PATH=$go_tools/bin:$PATH GOTOOLCHAIN=local GOPROXY=off GOFLAGS=-buildvcs=false
unset GOROOT
