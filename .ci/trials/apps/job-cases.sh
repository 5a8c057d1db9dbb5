# shellcheck shell=bash disable=SC2154 # the script try sets the variables
# The alert ParleyJobFailing, with Prometheus, the chart's rules and jobs of the Python library.

# Starts an instance of a job that is due every two seconds. The job fails while the file NAME.fails exists, and hangs while NAME.hangs does.
start_job() { # name
  PYTHONPATH=http/client-python/src python3 -B - "$1" "$logs/$1" >>"$logs/$1.log" 2>&1 <<'EOF' &
import os, signal, sys, time
import parley

def run(start: object, term: parley.Term) -> None:
    while os.path.exists(sys.argv[2] + ".hangs"):
        time.sleep(0.2)
    if os.path.exists(sys.argv[2] + ".fails"):
        raise RuntimeError("the job fails on purpose")

with parley.Client(name="web-1") as client:
    client.once_per(sys.argv[1], 2, run)
    signal.pause()
EOF
}

job_health() {
  api /v1/jobs | jq -r '[.items[].health] | join(" ")'
}

# Prints the number of jobs for which the alert is firing.
alerted_jobs() {
  curl -fsS -m 60 "$prometheus_address/api/v1/alerts" |
    jq '[.data.alerts[] | select(.labels.alertname == "ParleyJobFailing" and .state == "firing") | .value | tonumber] | add + 0 | floor'
}

job_alert() {
  local abandoned
  # The jobs of earlier cases have no instance left.
  api '/v1/kv?prefix=once-per/' -X DELETE >/dev/null
  sed -e '1,/^spec:/d' -e 's/for: 5m/for: 2s/' docker/chart/alerts.yaml >"$logs/rules.yml"
  cat >"$logs/prometheus.yml" <<EOF
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [rules.yml]
scrape_configs:
  - job_name: parley-members
    authorization: {credentials: '$(awk '{ print $NF }' "$PARLEY_ACCESS_FILE")'}
    static_configs: [{targets: ['127.0.0.1:$port']}]
EOF
  prometheus --config.file="$logs/prometheus.yml" --storage.tsdb.path="$logs/tsdb" --web.listen-address="$prometheus_address" \
    --log.level=warn &
  start_job abandoned
  abandoned=$!
  start_job failing
  start_job hanging
  await 'ok ok ok' job_health
  await 0 alerted_jobs

  kill "$abandoned"
  touch "$logs/failing.fails" "$logs/hanging.hangs"
  await 'overdue failed hanging' job_health
  await 3 alerted_jobs
  expect 'jobs that doctor names' 3 "$("$parley" doctor | grep -c '^warning  *job ')"

  rm "$logs/failing.fails" "$logs/hanging.hangs"
  start_job abandoned
  await 'ok ok ok' job_health
  await 0 alerted_jobs
}
