# Finds and signals the processes of one child. The class MarkedTree explains the search, and ProcessTree runs this script:
#
#   list [PID...]           prints the ids of the processes; each PID is a process that is known to be one of them
#   signal NAME [PID...]    also sends a signal to them
#   kill [PID...]           kills them, and prints the ids of those that are still there
#   watch                   kills them when standard input ends, or stays silent for too long
#
# TREE_VARIABLE is the NAME=value that marks the processes. TREE_LIMIT, if it is set, is the limit of file locks that marks them.
# Without TREE_VARIABLE, the script acts only on the ids that it is given, and needs neither /proc nor grep.
trap '' HUP INT QUIT TERM TSTP PIPE

# Sets ids to the process ids in paths such as /proc/12/stat.
ids_of() {
  ids=
  for path; do
    path=${path#/proc/}
    ids="$ids ${path%/*}"
  done
}

# Replaces members with the running processes that are members already, have a mark, or descend from such a process.
find_members() {
  [ -n "$TREE_VARIABLE" ] || return 0
  ids_of $(grep -lzxF "$TREE_VARIABLE" /proc/[0-9]*/environ) \
    ${TREE_LIMIT:+$(grep -l "^Max file locks  *$TREE_LIMIT " /proc/[0-9]*/limits)}
  ids="$members$ids" known=none
  # The depth is bounded, because a program that forks all the time has new processes in every search.
  for depth in 1 2 3 4 5 6 7 8; do
    searched=$known
    for id in $ids; do
      case "|$known|" in *"|$id|"*) ;; *) known="$known|$id" ;; esac
    done
    [ "$known" != "$searched" ] || break
    # A line is "id (name) state parent group session ...". Zombies do not count, because some containers never reap them.
    ids_of $(grep -lzE "^($known) .*\) [^ZX] [^)]*\$|\) [^ZX] ([0-9]+ ){0,2}($known) [^)]*\$" /proc/[0-9]*/stat)
  done
  # The watchdog of a nested command is spared, so that it can kill that command's own child.
  spared=${ids:+$(grep -lz '^TREE_VARIABLE=' /proc/[0-9]*/environ)}
  members=
  for id in $ids; do
    case "$spared" in *"/$id/"*) ;; *) members="$members $id" ;; esac
  done
}

# The processes are stopped first, so that none of them forks or reacts to the death of another.
kill_members() {
  for round in 1 2 3 4 5; do
    find_members
    [ -n "$members" ] || break
    kill -s STOP $members
    stopped=$members
    find_members
    kill -s KILL $stopped $members
  done
}

action=$1
shift
case $action in
list)
  members=$*
  find_members
  ;;
signal)
  name=$1
  shift
  members=$*
  find_members
  kill -s "$name" $members
  # A stopped process cannot handle a signal.
  kill -s CONT $members
  ;;
kill)
  members=$*
  kill_members
  ;;
watch)
  members= timeout=
  while read -r ${timeout:+-t $timeout} message value; do
    case $message in
    members) members=$value ;;
    timeout) timeout=$value ;;
    esac
  done
  if [ -z "$members" ]; then
    # The child may be starting at this moment, and has no mark until it has executed its program.
    kill_members
    sleep 1
  fi
  kill_members
  ;;
esac
echo $members
