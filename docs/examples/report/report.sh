#!/bin/sh
# Writes the report of a day, unless a key records that it is done. Run it under a lock:
#   parley lock nightly-report -- ./report.sh 2026-03-01
set -eu
day=$1
marker=${PARLEY_ENDPOINT:-http://127.0.0.1:7070}/v1/kv/reports/done/$day

status=$(curl -sS -o /dev/null -w '%{http_code}' "$marker")
case $status in
  200) echo "the report for $day is already done"; exit ;;
  404) ;;
  *) echo "cannot read $marker: status $status" >&2; exit 1 ;;
esac

echo "writing the report for $day"

# The fence makes this write fail if the lock was lost in the meantime.
curl -fsS -o /dev/null -X PUT "$marker" -H "Parley-Fence: $PARLEY_FENCE" -d done
