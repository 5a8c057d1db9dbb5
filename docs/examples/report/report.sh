#!/bin/sh
# Writes the report of a day, unless a key records that it is done. Run it under a lock:
#   parley lock nightly-report -- ./report.sh 2026-03-01
set -eu
day=$1
marker=/v1/kv/reports/done/$day

# Sends a request for the marker to each node in PARLEY_ENDPOINT until one of them answers, and prints the status.
# Both requests of this script are safe to repeat.
request() {
  for node in $(echo "${PARLEY_ENDPOINT:-127.0.0.1:7070}" | tr , ' '); do
    status=$(curl -gsS --max-time 5 -o /dev/null -w '%{http_code}' \
      ${PARLEY_CA_FILE:+--cacert "$PARLEY_CA_FILE" --proto-default https} \
      ${PARLEY_ACCESS_FILE:+-H "@$PARLEY_ACCESS_FILE"} "$@" "${node%/}$marker") || continue
    [ "$status" -ge 500 ] || break
  done
  echo "$status"
}

status=$(request)
case $status in
  200) echo "the report for $day is already done"; exit ;;
  404) ;;
  *) echo "cannot read $marker: status $status" >&2; exit 1 ;;
esac

echo "writing the report for $day"

# The fence makes this write fail if the lock was lost in the meantime.
status=$(request -X PUT -H "Parley-Fence: $PARLEY_FENCE" -d done)
case $status in
  2??) ;;
  *) echo "cannot write $marker: status $status" >&2; exit 1 ;;
esac
