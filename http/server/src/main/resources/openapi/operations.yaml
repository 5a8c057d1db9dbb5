# What the code cannot say of each request: what it does, its parameters and its bodies. ApiDescription adds the rest.
#
#   METHOD /path:        as in the routes, below the subject to which it belongs
#     id:                the name that generated clients give it
#     does:              a summary
#     needs:             permissions that the handler or the command checks, beyond those that the route declares
#     ask:               an example of the target, if it is not the path itself
#     query: [names]     parameters, or the names of lists of them, from schemas.yaml
#     required: [names]  of parameters without which a generated client goes wrong, although the node does not insist on them
#     types:             of parameters that have another type here than in schemas.yaml: {state: review state}
#     body:              a schema; of another media type than JSON: {"text/plain": text}
#     example:           of the body
#     headers: [names]   of the request, which the route does not imply
#     answer headers:    the same of the answer
#     has status:        true if the body changes without its ETag, so that the answer is never 304
#     200:               the body of this answer, in the same way, or none
#
# OpenApiTest sends the examples in this order, so what needs a thing stands behind what makes it.

keys:
  PUT /v1/kv/<key>:
    {id: putKey, does: Store a value, ask: "/v1/kv/greeting?ttl=1h&content_type=text/plain", query: [content_type, lease, ttl, timeout], required: [content_type], answer headers: [Parley-Lease], body: {application/octet-stream: bytes, "*/*": bytes}, example: hello, 200: Written, 201: Written}
  GET /v1/kv/<key>:
    {id: getKey, does: Read a value, ask: /v1/kv/greeting, query: [read, revision], headers: [Prefer], answer headers: [Parley-Create-Revision, Parley-Version, Parley-Lease, Preference-Applied], 200: {"*/*": bytes}}
  GET /v1/kv:
    {id: listKeys, does: List the keys of a range, ask: "/v1/kv?prefix=gr&limit=10", query: [range, page, reverse, keys_only, count_only, base64, contains, delimiter, revision, read], 200: KeyList}
  GET /v1/history/<key>:
    {id: getKeyHistory, does: List the versions of a key, ask: /v1/history/greeting, query: [limit, before, keys_only, base64, read], 200: History}
  POST /v1/txn:
    id: transact
    needs: "The transaction needs the permissions for its comparisons and for both branches."
    does: Compare and write several keys in one revision
    query: [base64, timeout]
    body: Transaction
    example: {compare: [{key: a, target: version, op: "=", version: 0}], success: [{put: {key: a, value: "1"}}, {get: {key: a}}], failure: [{range: {prefix: a, limit: 10}}]}
    200: TransactionDone
  POST /v1/bulk:
    {id: loadKeys, does: Load many keys, needs: "Each line needs `write key` on its key.", query: [timeout], body: {application/x-ndjson: text}, example: '{"put":{"key":"b","value":"1"}}', 200: {application/x-ndjson: text}}
  GET /v1/export:
    {id: exportKeys, does: Export a range in the format of a bulk load, ask: "/v1/export?prefix=gr", query: [range, base64, include_leased, revision, read], answer headers: [Parley-Left-Out], 200: {application/x-ndjson: text}}
  GET /v1/watch:
    {id: watchKeys, does: Watch a range, ask: "/v1/watch?prefix=gr&from=1", query: [key, range, from, initial, prev, keys_only, filter, base64, wait, read], required: [wait], answer headers: [Parley-Log], 200: KeyChanges}
  GET /v1/watch/ws:
    {id: openWatches, does: Watch many ranges over a WebSocket, needs: "Each watch needs `read key` on its range, or `read ledger` on its ledger.", 101: none}
  GET /v1/watches:
    {id: listWatches, does: List the open watches of this node, 200: WatchList}
  DELETE /v1/kv/<key>:
    {id: deleteKey, does: Delete a key, ask: /v1/kv/greeting, query: [timeout], answer headers: [Parley-Deleted], 204: none}
  DELETE /v1/kv:
    {id: deleteKeys, does: Delete a range, ask: "/v1/kv?prefix=a", query: [range, all, timeout], 200: KeysDeleted}

quotas:
  PUT /v1/quotas/<prefix>:
    {id: putQuota, does: Set a quota, ask: /v1/quotas/orders/*, query: [timeout], body: QuotaWish, example: {keys: 1000}, 200: QuotaStored, 201: QuotaStored}
  GET /v1/quotas/<prefix>:
    {id: getQuota, does: Show a quota, ask: /v1/quotas/orders/*, query: [read], has status: true, 200: Quota}
  GET /v1/quotas:
    {id: listQuotas, does: List the quotas, query: [read], 200: QuotaList}
  DELETE /v1/quotas/<prefix>:
    {id: deleteQuota, does: Delete a quota, ask: /v1/quotas/orders/*, query: [timeout], 204: none}

leases:
  POST /v1/leases:
    {id: grantLease, does: Grant a lease, query: [timeout], body: LeaseWish, example: {ttl: 30s}, 201: Lease}
  GET /v1/leases/<id>:
    {id: getLease, does: Show a lease, needs: "The owner of the lease needs no permission; other users need `manage key *`.", ask: /v1/leases/1, query: [read], 200: Lease}
  POST /v1/leases/<id>:keepalive:
    {id: renewLease, does: Renew a lease, needs: "The owner of the lease needs no permission; other users need `manage key *`.", ask: "/v1/leases/1:keepalive", query: [timeout], 200: Lease}
  GET /v1/leases:
    {id: listLeases, does: List the leases, needs: "Selecting another user as the owner needs `read access` on that user.", query: [page, owner, read], 200: LeasePage}
  DELETE /v1/leases/<id>:
    {id: endLease, does: Revoke a lease, needs: "The owner of the lease needs no permission; other users need `manage key *`.", ask: /v1/leases/1, query: [timeout], 204: none}

locks:
  POST /v1/locks/<name>:
    {id: acquireLock, does: Acquire a lock, ask: /v1/locks/printer, query: [timeout], headers: [Prefer], body: LockWish, example: {owner: me, ttl: 30s}, 200: Lock, 201: Lock, 202: StillQueued}
  GET /v1/locks/<name>:
    {id: getLock, does: Show the holders and waiters of a lock, ask: /v1/locks/printer, query: [read], 200: Holders}
  GET /v1/locks:
    {id: listLocks, does: List the locks in use, query: [page, read], 200: LockPage}
  PUT /v1/locks/<name>/guards/<id>:
    {id: putGuard, does: Restrict writes below a prefix to the holders of a lock, ask: /v1/locks/printer/guards/spool, query: [timeout], body: GuardWish, example: {prefix: spool/}, 200: GuardStored, 201: GuardStored}
  GET /v1/locks/<name>/guards:
    {id: listGuards, does: List the guards of a lock, ask: /v1/locks/printer/guards, query: [read], 200: GuardList}
  DELETE /v1/locks/<name>/guards/<id>:
    {id: deleteGuard, does: Delete a guard, ask: /v1/locks/printer/guards/spool, query: [timeout], 204: none}
  DELETE /v1/locks/<name>/holders/<token>:
    {id: releaseLock, does: Release a lock, ask: /v1/locks/printer/holders/1, query: [timeout], 204: none}
  POST /v1/semaphores/<name>:
    {id: acquirePermits, does: Acquire permits of a semaphore, ask: /v1/semaphores/pool, query: [timeout], headers: [Prefer], body: SemaphoreWish, example: {owner: me, ttl: 30s, limit: 3}, 200: Permits, 201: Permits, 202: StillQueued}
  GET /v1/semaphores/<name>:
    {id: getSemaphore, does: Show the holders and waiters of a semaphore, ask: /v1/semaphores/pool, query: [read], 200: Holders}
  GET /v1/semaphores:
    {id: listSemaphores, does: List the semaphores in use, query: [page, read], 200: LockPage}
  DELETE /v1/semaphores/<name>/holders/<token>:
    {id: releasePermits, does: Release permits of a semaphore, ask: /v1/semaphores/pool/holders/1, query: [timeout], 204: none}

elections:
  POST /v1/elections/<name>:
    {id: standForElection, does: Campaign to become the leader, ask: /v1/elections/scheduler, query: [timeout], headers: [Prefer], body: Candidacy, example: {candidate: a, ttl: 30s, value: "http://a:8080"}, 200: Elected, 201: Elected, 202: StillQueued}
  GET /v1/elections/<name>:
    {id: getElection, does: Show the leader and the waiting candidates, ask: /v1/elections/scheduler, query: [read], 200: Election}
  GET /v1/elections:
    {id: listElections, does: List the elections in use, query: [page, read], 200: ElectionPage}
  GET /v1/elections/<name>/watch:
    {id: watchElection, does: Stream leader changes, ask: /v1/elections/scheduler/watch, query: [read]}
  PUT /v1/elections/<name>/holders/<token>/value:
    {id: setLeaderValue, does: Change the value that the leader publishes, ask: /v1/elections/scheduler/holders/1/value, query: [timeout], body: {application/json: LeaderValue, "*/*": bytes}, example: {value: "http://b:8080"}, 200: Elected}
  PUT /v1/elections/<name>/holders/<token>/returned:
    {id: markReturned, does: Note that the leader's function has returned, ask: /v1/elections/scheduler/holders/1/returned, query: [timeout], 204: none}
  DELETE /v1/elections/<name>/holders/<token>:
    {id: resign, does: Resign as the leader, ask: /v1/elections/scheduler/holders/1, query: [timeout], 204: none}

configuration:
  PUT /v1/config/<path>:
    {id: putConfig, does: Set an entry, ask: /v1/config/db/pool, query: [change, comment], headers: [Parley-Source], body: json, example: 20, 200: ConfigChanged, 201: ConfigChanged, 202: ConfigChanged}
  GET /v1/config/<path>:
    {id: getConfig, does: Read an entry, ask: /v1/config/db/pool, query: [read, revision, client], headers: [Prefer, Parley-Client], answer headers: [Parley-Create-Revision, Parley-Version, Preference-Applied], 200: json}
  GET /v1/config:
    {id: listConfig, does: Read all entries with a prefix, ask: "/v1/config?prefix=db/", query: [prefix, as, relative, readable, client, revision, read], headers: [Parley-Client, Parley-Session, If-None-Match, Prefer], answer headers: [ETag, Parley-Filtered, Parley-Rollouts, Preference-Applied], 200: {application/json: ConfigValues, application/yaml: text, text/plain: text}, 304: none}
  GET /v1/config-apps:
    {id: listApplications, does: List the applications and their profiles, query: [read], 200: ApplicationList}
  GET /v1/config-apps/<application>:
    {id: getApplicationConfig, does: Read the merged layers of an application, needs: "Each layer with entries needs `read config`, and decrypting its secrets needs `read secret`.", ask: "/v1/config-apps/orders?profiles=prod", query: [profiles, as, secrets, client, revision, read], types: {as: application form}, headers: [Parley-Client, Parley-Session, Parley-Verdict, Parley-Running, Parley-Reason, Parley-Ending, Parley-Parent, Parley-Restart, Parley-Overrides, Parley-Uses, Parley-Snapshot, If-None-Match, Prefer], answer headers: [ETag, Parley-Stable, Parley-Missing, Parley-Rollouts, Preference-Applied], 200: {application/json: ConfigValues, application/yaml: text, text/plain: text}, 304: none}
  GET /spring/<file>:
    {id: getSpringFile, does: "Read an application's merged layers as one YAML, properties or JSON file", needs: "Each layer with entries needs `read config`, and decrypting its secrets needs `read secret`.", ask: /spring/orders-prod.yml, headers: [Parley-Client, X-Config-Token, If-None-Match, Prefer], answer headers: [ETag, Preference-Applied, Parley-Consistency, Age], 200: {application/json: ConfigValues, text/plain: text}, 304: none}
  GET /spring/<application>/<profiles>:
    {id: getSpringEnvironment, does: Read an application's layers as a Spring Cloud Config client does, needs: "Each layer with entries needs `read config`, and decrypting its secrets needs `read secret`.", ask: /spring/orders/prod, headers: [Parley-Client, X-Config-Token, If-None-Match, Prefer], answer headers: [ETag, Preference-Applied, Parley-Consistency, Age], 200: {application/json: SpringEnvironment, text/plain: text}, 304: none}
  GET /spring/<application>/<profiles>/<label>:
    {id: getLabelledSpringEnvironment, does: Read an application's layers with the label main or master, needs: "Each layer with entries needs `read config`, and decrypting its secrets needs `read secret`.", ask: /spring/orders/prod/main, headers: [Parley-Client, X-Config-Token, If-None-Match, Prefer], answer headers: [ETag, Preference-Applied, Parley-Consistency, Age], 200: SpringEnvironment, 304: none}
  POST /v1/config-seals:
    {id: sealSecret, does: Seal a secret for a layer without storing it, needs: "The request needs `write config` on the whole layer, and `read secret` on the layer in `from`.", query: [timeout], body: PlainSecret, example: {layer: orders/prod/, value: hunter2}, 200: SealedSecret}
  GET /v1/config-secrets:
    {id: listSecrets, does: List the stored secrets and the keys that they need, ask: "/v1/config-secrets?prefix=orders/", query: [prefix, readable, read], answer headers: [Parley-Filtered], 200: SecretList}
  GET /v1/config-secrets/<path>:
    {id: openSecret, does: Read an entry with its secrets decrypted, needs: "The request also needs `read secret` on the entry's layer.", ask: /v1/config-secrets/db/pool, query: [pointer, read, revision], 200: json}
  GET /v1/config-proposals/<id>:
    {id: getConfigProposal, does: Show a proposal and its votes, ask: /v1/config-proposals/1, query: [read], 200: Proposal}
  POST /v1/config-releases:
    {id: releaseConfig, does: Change several entries at once, needs: "The change needs `write config` on every path, or `read config` in a dry run.", query: [change, dry_run, effect, values], headers: [Parley-Source], body: Release, example: {changes: [{path: db/host, value: a}, {path: db/port, value: 5432}]}, 200: ConfigChanged, 202: ConfigChanged}
  POST /v1/config-rollbacks:
    {id: rollBackConfig, does: Revert entries to an earlier revision, needs: "The change needs `write config` on the path or prefix, or else `read config` there and `write config` on the paths that change.", query: [change], body: Rollback, example: {path: db/host, revision: 1}, 200: ConfigChanged, 202: ConfigChanged}
  POST /v1/config-plans:
    {id: planConfigChange, does: "Show what a change would do, and change nothing", needs: "The plan needs `read config` on the paths that it is about.", query: [timeout, allow, unseal, values], headers: [Parley-Source], body: PlanRequest, example: {rollback: {prefix: db/, revision: 1}}, 200: ChangePlan}
  GET /v1/config-history:
    {id: getConfigHistory, does: List the history of configuration changes, ask: "/v1/config-history?prefix=db/", query: [path, prefix, limit, before, readable, read], answer headers: [Parley-Filtered], 200: ConfigHistory}
  GET /v1/config-diff:
    {id: compareConfig, does: Compare two revisions, ask: "/v1/config-diff?prefix=db/&from=0", query: [prefix, from, to, readable, read], answer headers: [Parley-Filtered], 200: ConfigDifferences}
  GET /v1/config-watch:
    {id: watchConfig, does: Watch the configuration, ask: "/v1/config-watch?prefix=db/&from=1", query: [path, prefix, from, initial, prev, keys_only, filter, base64, wait, readable, client, read], required: [wait], headers: [Parley-Client], answer headers: [Parley-Filtered, Parley-Log], 200: ConfigChanges}
  PUT /v1/config-schemas/<prefix>:
    {id: putConfigSchema, does: Attach a JSON Schema, needs: "The user needs `manage config` on the prefix, or `write schema` and `read config`.", ask: /v1/config-schemas/db/port, query: [force, timeout, allow, emergency], headers: [Parley-Source], body: json, example: {type: integer}, 200: AtRevision, 201: AtRevision}
  GET /v1/config-schemas/<prefix>:
    {id: getConfigSchema, does: Show a schema, ask: /v1/config-schemas/db/port, query: [read], 200: json}
  GET /v1/config-schemas:
    {id: listConfigSchemas, does: List the schemas, query: [read], 200: ConfigSchemaList}
  DELETE /v1/config-schemas/<prefix>:
    {id: deleteConfigSchema, does: Delete a schema, needs: "The user needs `manage config` or `write schema` on the prefix.", ask: /v1/config-schemas/db/port, query: [timeout, emergency], 204: none}
  POST /v1/config-acks:
    {id: reportConfig, does: Report which revision a client runs, query: [timeout], body: Report, example: {client: web-1, prefix: db/, revision: 1, status: applied}, 200: Report, 201: Report}
  GET /v1/config-acks:
    {id: listConfigReports, does: List the last report of each client, query: [client, path, prefix, status, page, revision, read], 200: ReportPage}
  POST /v1/config-rollouts:
    {id: beginRollout, does: Start a roll-out, needs: "The change needs `write config` on every path, or `read config` in a dry run.", query: [quorum, timeout, dry_run, effect, allow, unseal, emergency], headers: [Parley-Source], body: RolloutPlan, example: {changes: [{path: db/pool, value: 50}], stages: [{percent: 50, for: 10m}]}, 200: Rollout or DryRun, 201: Rollout}
  GET /v1/config-overview:
    {id: listLayerStates, does: "List the layers with their protections, roll-outs and reviews", query: [application, read], 200: LayerStateList}
  GET /v1/config-overview/<application>:
    {id: getReadableValues, does: Show an application's values from the layers that the caller may read, needs: "The request needs `read config` on the application's layer of the first profile.", ask: "/v1/config-overview/orders?profiles=prod", query: [profiles, read], 200: ReadableValues}
  GET /v1/config-names:
    {id: findValueNames, does: Find values by name in the layers that the caller may read, ask: "/v1/config-names?find=DB_POOL", query: [find, limit, read], 200: ValueNameList}
  GET /v1/config-instances:
    {id: countInstances, does: Count the connected instances of each application by state, query: [read], 200: InstanceCountList}
  GET /v1/config-instances/<application>:
    {id: listInstances, does: List the instances of an application, needs: "The request needs `read config` on the application's layer of each profile that it names, or else on all of its layers.", ask: "/v1/config-instances/orders?profiles=prod", query: [profiles, page, read], 200: InstancePage}
  GET /v1/config-trials:
    {id: listTrials, does: List the roll-outs that have reached a client, needs: "The request needs `read config` on the path or the whole prefix.", ask: "/v1/config-trials?prefix=db/&client=web-1", query: [path, prefix, client, revision, read], headers: [Parley-Client], 200: TrialList}
  POST /v1/config-trials:
    {id: reportTrial, does: Report an instance's health during a roll-out, needs: "The report needs `read config` on a path of the roll-out.", query: [timeout], headers: [Parley-Client, Parley-Ending], body: TrialReport, example: {rollout: 1, client: "web-1,zone=a", session: 5f0c2a, status: healthy}, 200: TrialState}
  GET /v1/config-rollouts/<id>:
    {id: getRollout, does: Show a roll-out, ask: /v1/config-rollouts/1, query: [status, limit, read], types: {status: rollout report status}, 200: Rollout}
  GET /v1/config-rollouts:
    {id: listRollouts, does: List the roll-outs, query: [read], 200: RolloutList}
  POST /v1/config-rollouts/<id>:pause:
    {id: pauseRollout, does: Pause a roll-out, ask: "/v1/config-rollouts/1:pause", query: [comment, timeout], 200: Rollout}
  POST /v1/config-rollouts/<id>:continue:
    {id: continueRollout, does: Resume a paused roll-out, ask: "/v1/config-rollouts/1:continue", query: [comment, timeout, emergency, untried], 200: Rollout}
  POST /v1/config-rollouts/<id>:finish:
    {id: finishRollout, does: Finish a roll-out now and give all clients the new value, ask: "/v1/config-rollouts/1:finish", query: [comment, timeout, emergency], 200: Rollout}
  POST /v1/config-rollouts/<id>:abort:
    {id: abortRollout, does: Abort a roll-out and revert all clients to the previous value, ask: "/v1/config-rollouts/1:abort", query: [comment, timeout], 200: Rollout}
  DELETE /v1/config/<path>:
    {id: deleteConfig, does: Delete an entry, ask: /v1/config/db/host, query: [change, comment], answer headers: [Parley-Deleted, Parley-Warnings], 202: ConfigChanged, 204: none}

protections and reviews:
  PUT /v1/config-protections:
    {id: protectConfig, does: Protect profiles or a prefix, needs: "The request needs `manage config` on the prefix, or on all paths for a profile.", ask: "/v1/config-protections?profiles=prod", query: [profiles, prefix, timeout, allow], body: ProtectionPolicy, example: {approvals: 1}, 204: none}
  GET /v1/config-protections:
    {id: listProtections, does: List the protections, query: [read], 200: ProtectionList}
  POST /v1/config-reviews:
    {id: openReview, does: Submit a change for review, needs: "The change needs `write config` on every path, and `write schema` or `manage config` for every schema.", query: [quorum, timeout, allow, unseal], headers: [Parley-Source], body: ReviewRequest, example: {changes: [{path: orders/prod/pool, value: 50}]}, 201: Review}
  GET /v1/config-reviews:
    {id: listReviews, does: List the reviews, query: [state, approvable, read], types: {state: review state}, 200: ReviewList}
  GET /v1/config-reviews/<id>:
    {id: getReview, does: Show a review, ask: /v1/config-reviews/1, query: [read], 200: Review}
  POST /v1/config-reviews/<id>:approve:
    {id: approveReview, does: Approve a review, needs: "The approver needs `write config` on every path and a role that the protection names, and must not be the author.", ask: "/v1/config-reviews/1:approve", query: [timeout], 200: Review}
  POST /v1/config-reviews/<id>:reject:
    {id: rejectReview, does: Reject or withdraw a review, needs: "The user must be the author or an approver, or have `write config` and `manage config` on every path.", ask: "/v1/config-reviews/1:reject", query: [comment, timeout], 200: Review}
  DELETE /v1/config-protections:
    {id: unprotectConfig, does: Remove a protection, needs: "The request needs `manage config` on the prefix, or on all paths for a profile.", ask: "/v1/config-protections?profiles=prod", query: [profiles, prefix, timeout], 204: none}
  PUT /v1/config-freezes:
    {id: freezeConfig, does: Freeze profiles or a prefix, needs: "The request needs `manage config` on the prefix, or on all paths for a profile. `write incident` on the prefix or the profile suffices too.", ask: "/v1/config-freezes?profiles=prod&comment=sale", query: [profiles, prefix, comment, timeout, allow], 204: none}
  GET /v1/config-freezes:
    {id: listFreezes, does: List the freezes, query: [read], 200: FreezeList}
  DELETE /v1/config-freezes:
    {id: unfreezeConfig, does: End a freeze, needs: "The request needs `manage config` on the prefix, or on all paths for a profile. `write incident` on the prefix or the profile suffices too.", ask: "/v1/config-freezes?profiles=prod", query: [profiles, prefix, timeout], 204: none}

processes:
  PUT /v1/processes/<name>:
    {id: putProcess, does: Register a process, ask: /v1/processes/beat, query: [timeout], body: Specification, example: {kind: heartbeat, arguments: {key: beat}}, 200: Process, 201: Process}
  POST /v1/singletons:
    {id: startSingleton, does: Register a process and wait until it runs, needs: "The request needs `write process` on the name in the body.", query: [timeout], body: NamedSpecification, example: {name: pulse, kind: heartbeat, arguments: {key: pulse}, wait_for: registered}, answer headers: [ETag], 200: Process, 201: Process, 202: Process}
  POST /v1/processes:batch:
    {id: putProcesses, does: Register many processes, needs: "Each item needs `write process` on its name.", query: [timeout], body: ProcessBatch, example: {items: [{name: beat, kind: heartbeat, arguments: {key: beat}}]}, 200: BatchResults}
  GET /v1/processes:
    {id: listProcesses, does: List the processes, query: [tag, node, state, page, read], 200: ProcessPage}
  GET /v1/jobs:
    {id: listLibraryJobs, does: List the jobs that client libraries schedule, needs: "The list shows a job to those who have `read key` on `once-per/<name>`.", query: [page, read], 200: LibraryJobPage}
  GET /v1/calendar:
    {id: getCalendar, does: Compute the due times of a schedule, ask: "/v1/calendar?schedule=@daily&zone=Europe/Berlin&from=1700000000", query: [schedule, zone, from, timeout], 200: Calendar}
  GET /v1/processes/<name>:
    {id: getProcess, does: Show a process, ask: /v1/processes/beat, query: [read], has status: true, 200: Process}
  GET /v1/singletons:
    {id: listSingletons, does: List the supervised singletons and those of the libraries, needs: "The list has the processes that the user may read with `read process`, and the elections with `read lock`.", query: [page, read], 200: SingletonPage}
  GET /v1/singletons/<name>:
    {id: getSingleton, does: Show a supervised singleton or that of a library, needs: "A process needs `read process` on the name, and the singleton of a library needs `read lock`.", ask: /v1/singletons/beat, query: [read], answer headers: [ETag], 200: Singleton}
  GET /v1/processes/<name>/logs:
    {id: followProcessLogs, does: Stream the output of a process, ask: /v1/processes/beat/logs, query: [lines, follow, node, read]}
  POST /v1/processes/<name>:update:
    {id: updateProcess, does: Replace the specification of a process, ask: "/v1/processes/beat:update", query: [timeout], body: Specification, example: {kind: heartbeat, arguments: {key: beat, interval_ms: 1000}}, answer headers: [ETag], 200: Process}
  POST /v1/processes/<name>:run:
    {id: runJob, does: Run a cron job now, ask: "/v1/processes/nightly:run", query: [timeout], 202: AtRevision}
  POST /v1/processes/<name>:stop:
    {id: stopProcess, does: Stop a process, ask: "/v1/processes/beat:stop", query: [timeout], 202: AtRevision}
  POST /v1/processes/<name>:restart:
    {id: restartProcess, does: Restart a process, ask: "/v1/processes/beat:restart", query: [timeout], 202: AtRevision}
  POST /v1/processes/<name>:migrate:
    {id: migrateProcess, does: Move a process to another node, ask: "/v1/processes/beat:migrate", query: [timeout], body: Migration, example: {node: n2}, 202: AtRevision}
  DELETE /v1/processes/<name>:
    {id: deleteProcess, does: Delete a process, ask: /v1/processes/beat, query: [timeout], 204: none}

ledgers:
  POST /v1/ledgers/<context>/entries:
    {id: appendEntry, does: Append an entry to a ledger, ask: /v1/ledgers/orders/entries, query: [timeout], body: NewEntry, example: {key: o-1, value: created}, 200: Appended, 201: Appended}
  GET /v1/ledgers/<context>/entries:
    {id: listEntries, does: List the entries of a ledger, ask: /v1/ledgers/orders/entries, query: [key, page, base64, read], 200: EntryPage}
  GET /v1/ledgers/<context>/entries/<sequence>:
    {id: getEntry, does: Show a ledger entry, ask: /v1/ledgers/orders/entries/1, query: [base64, read], 200: LedgerEntry}
  GET /v1/ledgers/<context>/entries/<sequence>/proof:
    {id: proveEntry, does: Prove that an entry is in the ledger's Merkle tree, ask: /v1/ledgers/orders/entries/1/proof, query: [read], 200: EntryProof}
  GET /v1/ledgers/<context>/root:
    {id: getLedgerRoot, does: Show the root hash of a ledger, ask: /v1/ledgers/orders/root, query: [read], 200: LedgerRoot}
  GET /v1/ledgers/<context>/watch:
    {id: watchLedger, does: Watch a ledger, ask: "/v1/ledgers/orders/watch?from=1", query: [key, from, base64, wait, read], required: [wait], answer headers: [Parley-Log], 200: LedgerChanges}
  GET /v1/ledgers:
    {id: listLedgers, does: List the ledgers, query: [page, read], 200: LedgerPage}
  GET /v1/ledgers/<context>/snapshot:
    {id: downloadLedger, does: Download a ledger, ask: /v1/ledgers/orders/snapshot, query: [read], answer headers: [Parley-Count, Parley-Root], 200: {application/octet-stream: bytes}}
  PUT /v1/ledgers/<context>/snapshot:
    {id: loadLedger, does: Load a downloaded ledger, ask: /v1/ledgers/copy/snapshot, query: [fail_if_exists, timeout], body: {application/octet-stream: bytes}, 200: LedgerLoaded}

groups and channels:
  PUT /v1/groups/<id>/members/<id>:
    {id: joinGroup, does: Join a group, ask: "/v1/groups/workers/members/w1?ttl=10s", query: [ttl], body: json, example: {cores: 4}, 200: GroupMember, 201: GroupMember}
  GET /v1/groups:
    {id: listGroups, does: List the groups that have members, query: [page], 200: GroupPage}
  GET /v1/groups/<id>:
    {id: getGroup, does: List the members of a group, ask: /v1/groups/workers, query: [scope], 200: Group}
  GET /v1/groups/<id>/events:
    {id: followGroup, does: Stream the events of a group, ask: /v1/groups/workers/events}
  POST /v1/groups/<id>:broadcast:
    {id: broadcast, does: Send a message to a group, ask: "/v1/groups/workers:broadcast", body: Message, example: {data: {stop: true}}, 202: Recipients}
  DELETE /v1/groups/<id>/members/<id>:
    {id: leaveGroup, does: Leave a group, ask: /v1/groups/workers/members/w1, 204: none}
  POST /v1/channels/<id>/messages:
    {id: publishMessage, does: Publish a message, ask: /v1/channels/deploys/messages, headers: [Idempotency-Key], answer headers: [Idempotent-Replay], body: Message, example: {data: {deployed: v7}}, 202: Published}
  GET /v1/channels/<id>/messages:
    {id: listMessages, does: List the messages of a channel, ask: /v1/channels/deploys/messages, query: [page], 200: ChannelPage}
  GET /v1/channels:
    {id: listChannels, does: List the channels, 200: ChannelList}
  DELETE /v1/channels/<id>:
    {id: deleteChannel, does: Delete a channel and its messages, ask: /v1/channels/deploys, query: [timeout], 204: none}

chat:
  POST /v1/chat/rooms/<id>/messages:
    {id: sendChatMessage, does: Send a message to a room, ask: /v1/chat/rooms/lobby/messages, query: [acks, timeout], headers: [Idempotency-Key], answer headers: [Idempotent-Replay], body: ChatMessageToSend, example: {user: ann, text: hello}, 201: ChatMessage}
  GET /v1/chat/rooms/<id>/messages:
    {id: listChatMessages, does: List the messages of a room, ask: /v1/chat/rooms/lobby/messages, query: [before, page], 200: ChatPage}
  GET /v1/chat/rooms:
    {id: listChatRooms, does: List the rooms, query: [all], 200: ChatRoomList}
  GET /v1/chat/rooms/<id>/presence:
    {id: getChatPresence, does: List the users who are connected to a room, ask: /v1/chat/rooms/lobby/presence, 200: ChatPresence}
  GET /v1/chat/rooms/<id>/events:
    {id: followChat, does: Stream the messages of a room, ask: /v1/chat/rooms/lobby/events, query: [after]}
  GET /v1/chat/rooms/<id>/ws:
    {id: enterChat, does: Chat over a WebSocket, needs: "Sending a message needs `write chat` on the room.", ask: /v1/chat/rooms/lobby/ws, query: [user, after], 101: none}
  DELETE /v1/chat/rooms/<id>:
    {id: deleteChatRoom, does: Delete a room and its messages, ask: /v1/chat/rooms/lobby, query: [timeout], 204: none}
  GET /chat:
    {id: getChatPage, does: Serve the chat page, query: [room, user], 200: {text/html: text}}

cluster:
  GET /livez:
    {id: getAlive, does: Check whether the process is running, 200: Alive}
  GET /readyz:
    {id: getReady, does: Check whether the node serves requests, query: [consistency], 200: Ready}
  GET /v1/openapi.json:
    {id: getDescription, does: Get the OpenAPI document, 200: json}
  GET /v1/status:
    {id: getStatus, does: Show the detailed status of this node, 200: Status}
  GET /v1/system:
    {id: getComponents, does: Show the components of this node, 200: Components}
  GET /v1/health:
    {id: getHealth, does: Show all members as this node sees them, 200: Health}
  GET /metrics:
    {id: getMetrics, does: Show metrics for Prometheus, needs: "No credentials are needed if `access.open` lists the metrics.", 200: {text/plain: text}}
  GET /v1/members:
    {id: listMembers, does: List the members, ask: "/v1/members?all=true", query: [all, read], 200: MemberList}
  GET /v1/members/<id>:
    {id: getMember, does: Show a member, ask: /v1/members/n1, query: [read], 200: Member}
  GET /v1/load:
    {id: getLoad, does: Show the load of this node in the last hour, 200: Load}
  GET /v1/members/<id>/health:
    {id: getMemberHealth, does: Show the health that a member reports, ask: /v1/members/n1/health, 200: Health}
  GET /v1/members/<id>/load:
    {id: getMemberLoad, does: Show the load of a member, ask: /v1/members/n1/load, 200: Load}
  GET /v1/diagnosis:
    {id: getDiagnosis, does: Show what needs an operator on this node, 200: NodeDiagnosis}
  GET /v1/members/<id>/diagnosis:
    {id: getMemberDiagnosis, does: Show what needs an operator on a member, ask: /v1/members/n1/diagnosis, 200: NodeDiagnosis}
  GET /v1/leader:
    {id: getLeader, does: Show the leader of the cluster, query: [read], 200: ClusterLeader}
  POST /v1/leader:resign:
    {id: replaceLeader, does: Make the leader resign, query: [timeout], 204: none}
  GET /v1/events:
    {id: listEvents, does: List or stream the events of the cluster, ask: "/v1/events?limit=10", query: [after, category, limit], 200: EventPage}
  GET /v1/queue:
    {id: getQueue, does: Show how many events are held back, 200: Queue}
  PUT /v1/hooks/<id>:
    {id: putHook, does: Create or change a webhook, ask: /v1/hooks/pager, query: [timeout, allow], body: HookWish, example: {event: node_left, url: "http://127.0.0.1:8099/parley"}, 200: Hook, 201: Hook}
  GET /v1/hooks/<id>:
    {id: getHook, does: Show a hook, needs: "Users other than the owner need `read hook` on the hook, and `read cluster`.", ask: /v1/hooks/pager, query: [read], has status: true, 200: Hook}
  POST /v1/hooks/<id>:test:
    {id: testHook, does: Send a test message to a hook's receiver, ask: "/v1/hooks/pager:test", query: [timeout], 200: HookTest}
  POST /v1/hooks/<id>:reseal:
    {id: resealHook, does: Seal a hook's URL with the current key, ask: "/v1/hooks/pager:reseal", query: [timeout], 204: none}
  GET /v1/hooks:
    {id: listHooks, does: List the hooks, query: [read], 200: HookList}
  DELETE /v1/hooks/<id>:
    {id: deleteHook, does: Delete a hook, needs: "Users other than the owner need `manage hook` on the hook.", ask: /v1/hooks/pager, query: [timeout], 204: none}
  DELETE /v1/members/<id>:
    {id: removeMember, does: Permanently remove a stopped node from the cluster, ask: /v1/members/n2, query: [timeout], 204: none}
  POST /v1/members/<id>:promote:
    {id: promoteMember, does: Make a node a voter in the embedded ZooKeeper, ask: "/v1/members/n1:promote", query: [timeout], 204: none}
  POST /v1/members/<id>:demote:
    {id: demoteMember, does: Remove a node from the voters, ask: "/v1/members/n1:demote", query: [timeout], 204: none}
  POST /v1/members/<id>:replace:
    {id: replaceVoter, does: Replace a voter with another node, ask: "/v1/members/n2:replace?by=n1", query: [by, timeout], 204: none}
  POST /v1/members/<id>:drain:
    {id: drainMember, does: Drain a node before it is stopped, ask: "/v1/members/n1:drain", 202: Draining}
  POST /v1/members/self:drain:
    {id: drainNode, does: Drain this node before it is stopped, 202: Draining}
  GET /:
    {id: findConsole, does: Redirect browsers to the console, 302: none}
  GET /console:
    {id: openConsole, does: Redirect to the console, 302: none}
  GET /console/<path>:
    {id: getConsoleFile, does: Serve a file of the console, ask: /console/index.html, headers: [If-None-Match], answer headers: [ETag], 200: {"*/*": bytes}, 304: none}

maintenance:
  GET /v1/root:
    {id: getRoot, does: Show the root hash of the Merkle tree of revisions, query: [revision, read], 200: RevisionRoot}
  GET /v1/proof:
    {id: proveRevision, does: Prove that a revision is in the Merkle tree, needs: "The request needs `read cluster`, or `read key` on every key of the revision.", ask: "/v1/proof?revision=1", query: [revision, of, read], 200: RevisionProof}
  GET /v1/proof/consistency:
    {id: proveConsistency, does: Prove that a Merkle tree extends an earlier one, ask: "/v1/proof/consistency?from=1&to=2", query: [from, to, read], 200: ConsistencyProof}
  GET /v1/digest:
    {id: getDigest, does: Show the digest of the live data, query: [range, revision, read], 200: Digest}
  POST /v1/scrub:
    {id: scrub, does: Check this node's data files for corruption, 200: Scrub, 202: Scrub}
  GET /v1/scrub:
    {id: getScrub, does: Show the progress or result of the scrub, 200: Scrub}
  POST /v1/members/<id>/scrub:
    {id: scrubMember, does: Check a member's data files for corruption, ask: /v1/members/n1/scrub, 200: Scrub, 202: Scrub}
  GET /v1/members/<id>/scrub:
    {id: getMemberScrub, does: Show the progress or result of a member's scrub, ask: /v1/members/n1/scrub, 200: Scrub}
  GET /v1/backup:
    {id: downloadBackup, does: Download a backup, query: [read], answer headers: [Parley-Chat], 200: {"*/*": bytes}}
  GET /v1/backup/log:
    {id: readBackupLog, does: Read the newest log entries for a continuous backup, query: [after, timeout], 200: {"*/*": bytes}}
  GET /v1/backup/chat:
    {id: outlineBackupChat, does: Summarize the chat rooms for a continuous backup, query: [initial, timeout], 200: {"*/*": bytes}}
  POST /v1/backup/chat/changes:
    {id: readBackupChat, does: Read the changes of chat rooms that a continuous backup lacks, body: {application/octet-stream: bytes}, 200: {"*/*": bytes}}
  POST /v1/restore:
    {id: restorePrefix, does: Revert a prefix to an earlier revision, needs: "The restore needs `write key` on the whole prefix.", query: [all, timeout], body: Restore, example: {prefix: app/, revision: 1}, 200: Restored}
  POST /v1/compact:
    {id: compactHistory, does: Delete the history before a revision, query: [timeout], body: AtRevision, example: {revision: 2}, 200: Compacted}

access:
  PUT /v1/access/roles/<name>:
    {id: putRole, does: Create or change a role, ask: /v1/access/roles/app-orders, query: [timeout, allow], body: RoleWish, example: {permissions: [read key orders/*]}, 200: RoleStored, 201: RoleStored}
  GET /v1/access/roles/<name>:
    {id: getRole, does: Show a role, ask: /v1/access/roles/app-orders, query: [read], 200: Role}
  GET /v1/access/roles:
    {id: listRoles, does: List the roles, query: [read], 200: RoleList}
  PUT /v1/access/issuers/<name>:
    {id: putIssuer, does: Create or replace an issuer, needs: "Only the role `root` may change an issuer.", ask: /v1/access/issuers/k8s, query: [timeout, allow], body: IssuerWish, example: {url: "https://kubernetes.default.svc", audience: parley, keys: {keys: [{kty: EC, crv: P-256, kid: k1, x: "G46AFL8ACXA7SSSsM10iMKz2AYIjKw_U5AhARc9HkIg", "y": "7qMToATjMkplD2tnIdxVucqqgSGvogoltwAZqBot3q4"}]}}, 200: AtRevision, 201: AtRevision}
  GET /v1/access/issuers/<name>:
    {id: getIssuer, does: Show an issuer, ask: /v1/access/issuers/k8s, query: [read], has status: true, 200: Issuer}
  POST /v1/access/issuers/<name>:reseal:
    {id: resealIssuer, does: Seal an issuer's client secret with the current key, needs: "Only the role `root` may change an issuer.", ask: "/v1/access/issuers/k8s:reseal", query: [timeout], 204: none}
  GET /v1/access/issuers:
    {id: listIssuers, does: List the issuers, query: [read], 200: IssuerList}
  DELETE /v1/access/issuers/<name>:
    {id: deleteIssuer, does: Delete an issuer, needs: "Only the role `root` may delete an issuer.", ask: /v1/access/issuers/k8s, query: [timeout], headers: [Prefer], 200: UsersDeleted, 204: none}
  PUT /v1/access/users/<name>:
    {id: putUser, does: Create or change a user, ask: /v1/access/users/orders, query: [timeout, allow], body: UserWish, example: {roles: [app-orders]}, 200: UserStored, 201: UserStored}
  GET /v1/access/users/<name>:
    {id: getUser, does: Show a user, ask: /v1/access/users/orders, query: [read], 200: User}
  GET /v1/access/users/<name>/holdings:
    {id: listHoldings, does: List what a user holds, needs: "Listing another user's holdings needs `read access` on that user.", ask: /v1/access/users/orders/holdings, query: [read], 200: HoldingList}
  DELETE /v1/access/users/<name>/holdings:
    {id: releaseHoldings, does: End one page of what a user holds, needs: "The caller also needs the permissions to end each item.", ask: "/v1/access/users/orders/holdings?kind=leases", query: [kind, deleted, after, timeout], 200: HoldingsReleased}
  GET /v1/access/users:
    {id: listUsers, does: List the users, query: [read], 200: UserList}
  POST /v1/access/tokens:
    {id: makeToken, does: Create a token, needs: "Creating a token for another user needs `manage access` on that user.", query: [timeout], body: TokenWish, example: {user: orders, ttl: 720h}, 201: IssuedToken}
  GET /v1/access/tokens:
    {id: listTokens, does: List the tokens, query: [read], 200: TokenList}
  DELETE /v1/access/tokens/<id>:
    {id: endToken, does: Revoke a token, needs: "Revoking another user's token needs `manage access`.", ask: /v1/access/tokens/1, query: [timeout], headers: [Prefer], 200: TokensRevoked, 204: none}
  DELETE /v1/access/tokens:
    {id: endTokensOfUser, does: Revoke all tokens of a user, needs: "Revoking another user's tokens needs `manage access` on that user.", ask: "/v1/access/tokens?user=orders", query: [user, except, timeout], headers: [Prefer], answer headers: [Parley-Deleted], 200: TokensRevoked, 204: none}
  GET /v1/access/sign-in:
    {id: listSignInIssuers, does: List the issuers with which people can sign in, 200: SignInIssuerList}
  POST /v1/access/sign-in/<name>:
    {id: beginSignIn, does: Start a sign-in, ask: /v1/access/sign-in/corp, body: SignInRequest, example: {console_url: "https://parley.example"}, 200: SignInAttempt}
  GET /v1/access/sign-in/<name>/callback:
    {id: returnFromIssuer, does: Pass an issuer's response on to the console, ask: /v1/access/sign-in/corp/callback, 302: none}
  POST /v1/access/sessions:
    {id: finishSignIn, does: Finish a sign-in, query: [timeout], body: SessionRequest, example: {attempt: Y29ycA.c2ln, response: "callback=corp&code=1&state=2"}, 201: NewSession}
  POST /v1/access/tickets:
    {id: makeTicket, does: Create a short-lived ticket with which a browser can open a stream, 201: Ticket}
  GET /v1/access/check:
    {id: checkPermission, does: Check whether a user has a permission, needs: "Checking another user needs `read access` on that user.", ask: "/v1/access/check?permission=read%20key%20a", query: [user, permission, read], 200: Permitted}
  GET /v1/access/report:
    {id: listRefusals, does: List the requests that this node would have refused if access control were enforced, 200: Refusals}
  DELETE /v1/access/report:
    {id: forgetRefusals, does: Clear the list of requests that this node would have refused, 204: none}
  GET /v1/audit:
    {id: searchAuditLog, does: "Search this node's audit log, newest entry first", ask: "/v1/audit?refused=true&limit=10", query: [audit], 200: AuditPage}
  GET /v1/members/<id>/audit:
    {id: searchMemberAuditLog, does: "Search a member's audit log, newest entry first", ask: "/v1/members/n1/audit?user=ann", query: [audit], 200: AuditPage}
  GET /v1/access:
    {id: getAccess, does: Show the access control mode and the current user, query: [read], 200: Access}
  DELETE /v1/access/users/<name>:
    {id: deleteUser, does: Delete a user, ask: /v1/access/users/orders, query: [timeout], headers: [Prefer], 200: UsersDeleted, 204: none}
  DELETE /v1/access/roles/<name>:
    {id: deleteRole, does: Delete a role, ask: /v1/access/roles/app-orders, query: [timeout], 204: none}
  PUT /v1/access:
    {id: setAccess, does: Set the access control mode, query: [timeout], body: AccessMode, example: {mode: "off"}, 204: none}
