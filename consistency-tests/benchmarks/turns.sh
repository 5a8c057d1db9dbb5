# shellcheck shell=bash
# Compares servers on a shared machine, whose speed changes by more within seconds than the servers may differ. So they take turns ten
# times a second: all but one are stopped, with their load. So each also pays for its own work in the background. The load generator takes
# its share of the processors, and encrypts too, so beside each rate stands the processor time that nodes and generator took for a request.
work=$(mktemp -d)
names=() dialects=() urls=() headers=() servers=() loads=()

resume() { kill -CONT -- "${servers[@]/#/-}" "${loads[@]}"; }
stop_servers() {
  { resume; kill "${servers[@]}" "${loads[@]}"; wait; } 2>/dev/null || true
  names=() dialects=() urls=() headers=() servers=() loads=()
}
trap 'stop_servers; rm -rf "$work"' EXIT INT TERM

# Adds a server to the next comparison. What it prints is in $work/<name>.out.
serve() { # name, parley|etcd as in load.lua, address, command…
  local out=$work/$1.out
  names+=("$1") dialects+=("$2") urls+=("$3") headers+=("")
  shift 3
  : >"$out"
  setsid "$@" >"$out" 2>&1 &
  servers+=($!)
}

busy() { # processes; prints the microseconds of processor time that they have used
  local process
  for process; do cat "/proc/$process/stat"; done | awk -v hertz="$(getconf CLK_TCK)" '{ ticks += $14 + $15 } END { printf "%.0f\n", ticks * 1e6 / hertz }'
}
nodes_busy() { # number of the server
  local nodes
  mapfile -t nodes < <(pgrep -g "${servers[$1]}")
  busy "${nodes[@]}"
}
# The nodes first answer what was sent. One that is stopped with a request for a read index open takes its peers for silent, and then
# reads by way of the log for seconds.
pause() { # load generators, groups of nodes
  # shellcheck disable=SC2086 # lists of numbers
  { kill -STOP $1 && sleep 0.01 && kill -STOP -- $2; }
}

round() { # put|get, seconds
  local turn i began micros=() nodes=() generator=() count=${#servers[@]}
  for i in "${!servers[@]}"; do micros[i]=0 nodes[i]=$(nodes_busy "$i"); done
  for i in "${!servers[@]}"; do
    LOAD_HEADER=${headers[i]} wrk -t1 -c64 -d1h --timeout 9s -s consistency-tests/benchmarks/load.lua "${urls[i]}" -- "${dialects[i]}" "$1" >"$work/$i.load" &
    loads+=($!)
  done
  sleep 0.1
  pause "${loads[*]}" "${servers[*]/#/-}"
  for ((turn = 0; turn < 10 * count * $2; turn++)); do
    i=$((turn % count)) began=${EPOCHREALTIME/[.,]/}
    kill -CONT -- "-${servers[i]}" "${loads[i]}"
    sleep 0.1
    pause "${loads[i]}" "-${servers[i]}"
    micros[i]=$((micros[i] + ${EPOCHREALTIME/[.,]/} - began))
  done
  for i in "${!servers[@]}"; do nodes[i]=$(($(nodes_busy "$i") - nodes[i])) generator[i]=$(busy "${loads[i]}"); done
  resume
  sleep 0.05 # wrk ends only when its main thread gets the signal, and that must run for it
  kill -INT "${loads[@]}"
  wait "${loads[@]}"
  loads=()
  for i in "${!servers[@]}"; do
    grep -q ' errors=0 ' "$work/$i.load" || { cat "$work/$i.load" >&2; return 1; }
    awk -v line="$1 ${names[i]}" -v micros="${micros[i]}" -v nodes="${nodes[i]}" -v generator="${generator[i]}" '/requests in/ {
      printf "%s rate=%d nodes_us=%.1f generator_us=%.1f\n", line, $1 * 1e6 / micros, nodes / $1, generator / $1 }' "$work/$i.load"
  done
}

# Prints each round, then how each server differs from the first, and ends the servers.
compare() { # rounds, seconds of each rate, seconds of warm-up, put|get…
  local rounds=$1 seconds=$2 warmup=$3 what name
  shift 3
  for what; do round "$what" "$warmup" >/dev/null; done
  : >"$work/rates"
  for _ in $(seq "$rounds"); do
    for what; do
      round "$what" "$seconds" >>"$work/rates"
      tail -n "${#servers[@]}" "$work/rates"
    done
  done
  for name in "${names[@]:1}"; do
    for what; do
      awk -F '[ =]' -v what="$what" -v first="${names[0]}" -v name="$name" -v rounds="$rounds" '
        $1 == what { rate[$2] += $4 / rounds; nodes[$2] += $6 / rounds; generator[$2] += $8 / rounds }
        END {
          printf "%s %s fewer_percent=%.1f fewer_for_the_nodes_time_percent=%.1f nodes_us=%.1f%+.1f generator_us=%.1f%+.1f\n", what, name,
            100 - 100 * rate[name] / rate[first], 100 - 100 * nodes[first] / nodes[name],
            nodes[first], nodes[name] - nodes[first], generator[first], generator[name] - generator[first]
        }' "$work/rates"
    done
  done
  stop_servers
}
