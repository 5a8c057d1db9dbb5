# What the code cannot say of each request: what it does, its parameters and its bodies. ApiDescription adds the rest.
#
#   METHOD /path:        as in the routes, below the subject to which it belongs
#     id:                the name that generated clients give it
#     does:              a summary
#     ask:               an example of the target, if it is not the path itself
#     query: [names]     parameters, or the names of lists of them, from schemas.yaml
#     body:              a schema; of another media type than JSON: {"text/plain": text}
#     example:           of the body
#     headers: [names]   of the request, which the route does not imply
#     answer headers:    the same of the answer
#     200:               the body of this answer, in the same way, or none
#
# OpenApiTest sends the examples in this order, so what needs a thing stands behind what makes it.

keys:
  PUT /v1/kv/<key>:
    {id: putKey, does: Store a value, ask: "/v1/kv/greeting?ttl=1h", query: [lease, ttl, timeout], answer headers: [Parley-Lease], body: {application/octet-stream: bytes, "*/*": bytes}, example: hello, 200: Written, 201: Written}
  GET /v1/kv/<key>:
    {id: getKey, does: Read a value, ask: /v1/kv/greeting, query: [read, revision], headers: [Prefer], answer headers: [Parley-Create-Revision, Parley-Version, Parley-Lease, Preference-Applied], 200: {"*/*": bytes}}
  GET /v1/kv:
    {id: listKeys, does: List the keys of a range, ask: "/v1/kv?prefix=gr&limit=10", query: [range, page, reverse, keys_only, count_only, base64, contains, delimiter, revision, read], 200: KeyList}
  GET /v1/history/<key>:
    {id: getKeyHistory, does: List the versions of a key, ask: /v1/history/greeting, query: [limit, before, keys_only, base64, read], 200: History}
  POST /v1/txn:
    id: transact
    does: Compare and write several keys in one revision
    query: [base64, timeout]
    body: Transaction
    example: {compare: [{key: a, target: version, op: "=", version: 0}], success: [{put: {key: a, value: "1"}}, {get: {key: a}}], failure: [{range: {prefix: a, limit: 10}}]}
    200: TransactionDone
  POST /v1/bulk:
    {id: loadKeys, does: Load many keys, query: [timeout], body: {application/x-ndjson: text}, example: '{"put":{"key":"b","value":"1"}}', 200: {application/x-ndjson: text}}
  GET /v1/export:
    {id: exportKeys, does: Write a range as lines for a bulk load, ask: "/v1/export?prefix=gr", query: [range, base64, revision, read], 200: {application/x-ndjson: text}}
  GET /v1/watch:
    {id: watchKeys, does: Watch a range, ask: "/v1/watch?prefix=gr&from=1", query: [key, range, from, initial, prev, keys_only, filter, base64, wait, read], 200: KeyChanges}
  GET /v1/watch/ws:
    {id: openWatches, does: Watch many ranges over a WebSocket, 101: none}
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
    {id: getQuota, does: Show a quota, ask: /v1/quotas/orders/*, query: [read], 200: Quota}
  GET /v1/quotas:
    {id: listQuotas, does: List the quotas, query: [read], 200: QuotaList}
  DELETE /v1/quotas/<prefix>:
    {id: deleteQuota, does: Remove a quota, ask: /v1/quotas/orders/*, query: [timeout], 204: none}

leases:
  POST /v1/leases:
    {id: grantLease, does: Grant a lease, query: [timeout], body: LeaseWish, example: {ttl: 30s}, 201: Lease}
  GET /v1/leases/<id>:
    {id: getLease, does: Show a lease, ask: /v1/leases/1, query: [read], 200: Lease}
  POST /v1/leases/<id>:keepalive:
    {id: renewLease, does: Renew a lease, ask: "/v1/leases/1:keepalive", query: [timeout], 200: Lease}
  GET /v1/leases:
    {id: listLeases, does: List the leases, query: [page, read], 200: LeasePage}
  DELETE /v1/leases/<id>:
    {id: endLease, does: End a lease, ask: /v1/leases/1, query: [timeout], 204: none}

locks:
  POST /v1/locks/<name>:
    {id: acquireLock, does: Acquire a lock, ask: /v1/locks/printer, query: [timeout], body: LockWish, example: {owner: me, ttl: 30s}, 200: Lock, 201: Lock}
  GET /v1/locks/<name>:
    {id: getLock, does: Show who holds a lock and who waits, ask: /v1/locks/printer, query: [read], 200: Holders}
  GET /v1/locks:
    {id: listLocks, does: List the locks in use, query: [page, read], 200: LockPage}
  PUT /v1/locks/<name>/guards/<id>:
    {id: putGuard, does: Let only holders of a lock write below a prefix, ask: /v1/locks/printer/guards/spool, query: [timeout], body: GuardWish, example: {prefix: spool/}, 200: GuardStored, 201: GuardStored}
  GET /v1/locks/<name>/guards:
    {id: listGuards, does: List the guards of a lock, ask: /v1/locks/printer/guards, query: [read], 200: GuardList}
  DELETE /v1/locks/<name>/guards/<id>:
    {id: deleteGuard, does: Remove a guard, ask: /v1/locks/printer/guards/spool, query: [timeout], 204: none}
  DELETE /v1/locks/<name>/holders/<token>:
    {id: releaseLock, does: Release a lock, ask: /v1/locks/printer/holders/1, query: [timeout], 204: none}
  POST /v1/semaphores/<name>:
    {id: acquirePermits, does: Acquire permits of a semaphore, ask: /v1/semaphores/pool, query: [timeout], body: SemaphoreWish, example: {owner: me, ttl: 30s, limit: 3}, 200: Permits, 201: Permits}
  GET /v1/semaphores/<name>:
    {id: getSemaphore, does: Show who holds a semaphore and who waits, ask: /v1/semaphores/pool, query: [read], 200: Holders}
  GET /v1/semaphores:
    {id: listSemaphores, does: List the semaphores in use, query: [page, read], 200: LockPage}
  DELETE /v1/semaphores/<name>/holders/<token>:
    {id: releasePermits, does: Give permits back, ask: /v1/semaphores/pool/holders/1, query: [timeout], 204: none}

elections:
  POST /v1/elections/<name>:
    {id: standForElection, does: Stand for election, ask: /v1/elections/scheduler, query: [timeout], body: Candidacy, example: {candidate: a, ttl: 30s, value: "http://a:8080"}, 200: Elected, 201: Elected}
  GET /v1/elections/<name>:
    {id: getElection, does: Show who leads and who waits, ask: /v1/elections/scheduler, query: [read], 200: Election}
  GET /v1/elections:
    {id: listElections, does: List the elections in use, query: [page, read], 200: ElectionPage}
  GET /v1/elections/<name>/watch:
    {id: watchElection, does: Follow who leads, ask: /v1/elections/scheduler/watch, query: [read]}
  PUT /v1/elections/<name>/holders/<token>/value:
    {id: setLeaderValue, does: Change the value of a leader, ask: /v1/elections/scheduler/holders/1/value, query: [timeout], body: {application/octet-stream: bytes, "*/*": bytes}, example: "http://b:8080", 200: Elected}
  DELETE /v1/elections/<name>/holders/<token>:
    {id: resign, does: Resign, ask: /v1/elections/scheduler/holders/1, query: [timeout], 204: none}

configuration:
  PUT /v1/config/<path>:
    {id: putConfig, does: Set an entry, ask: /v1/config/db/pool, query: [change, comment], body: json, example: 20, 200: ConfigChanged, 201: ConfigChanged, 202: ConfigChanged}
  GET /v1/config/<path>:
    {id: getConfig, does: Read an entry, ask: /v1/config/db/pool, query: [read, revision, client], headers: [Prefer, Parley-Client], answer headers: [Parley-Create-Revision, Parley-Version, Preference-Applied], 200: json}
  GET /v1/config:
    {id: listConfig, does: Read all entries with a prefix, ask: "/v1/config?prefix=db/", query: [prefix, as, relative, client, revision, read], headers: [Parley-Client, If-None-Match, Prefer], answer headers: [ETag, Preference-Applied], 200: {application/json: ConfigValues, application/yaml: text, text/plain: text}, 304: none}
  GET /v1/config-apps:
    {id: listApplications, does: List the applications and their profiles, query: [read], 200: ApplicationList}
  GET /v1/config-apps/<application>:
    {id: getApplicationConfig, does: Read the merged layers of an application, ask: "/v1/config-apps/orders?profiles=prod", query: [profiles, as, secrets, client, revision, read], headers: [Parley-Client, If-None-Match, Prefer], answer headers: [ETag, Preference-Applied], 200: {application/json: ConfigValues, application/yaml: text, text/plain: text}, 304: none}
  GET /spring/<application>/<profiles>:
    {id: getSpringEnvironment, does: Read an application's layers as a Spring Cloud Config client does, ask: /spring/orders/prod, headers: [Parley-Client, X-Config-Token, If-None-Match, Prefer], answer headers: [ETag, Preference-Applied, Parley-Consistency], 200: SpringEnvironment, 304: none}
  GET /spring/<application>/<profiles>/<label>:
    {id: getLabelledSpringEnvironment, does: Read an application's layers with the label main or master, ask: /spring/orders/prod/main, headers: [Parley-Client, X-Config-Token, If-None-Match, Prefer], answer headers: [ETag, Preference-Applied, Parley-Consistency], 200: SpringEnvironment, 304: none}
  POST /v1/config-seals:
    {id: sealSecret, does: Seal a secret for a layer without storing it, query: [timeout], body: PlainSecret, example: {layer: orders/prod/, value: hunter2}, 200: SealedSecret}
  GET /v1/config-proposals/<id>:
    {id: getConfigProposal, does: Show a proposal and its votes, ask: /v1/config-proposals/1, query: [read], 200: Proposal}
  POST /v1/config-releases:
    {id: releaseConfig, does: Change several entries at once, query: [change, dry_run], body: Release, example: {changes: [{path: db/host, value: a}, {path: db/port, value: 5432}]}, 200: ConfigChanged, 202: ConfigChanged}
  POST /v1/config-rollbacks:
    {id: rollBackConfig, does: Take entries back to a revision, query: [change], body: Rollback, example: {path: db/host, revision: 1}, 200: ConfigChanged, 202: ConfigChanged}
  GET /v1/config-history:
    {id: getConfigHistory, does: List the changes, ask: "/v1/config-history?prefix=db/", query: [path, prefix, limit, before, read], 200: ConfigHistory}
  GET /v1/config-diff:
    {id: compareConfig, does: Compare two revisions, ask: "/v1/config-diff?prefix=db/&from=0", query: [prefix, from, to, read], 200: ConfigDifferences}
  GET /v1/config-watch:
    {id: watchConfig, does: Watch the configuration, ask: "/v1/config-watch?prefix=db/&from=1", query: [path, prefix, from, initial, prev, keys_only, filter, base64, wait, client, read], headers: [Parley-Client], 200: ConfigChanges}
  PUT /v1/config-schemas/<prefix>:
    {id: putConfigSchema, does: Attach a JSON Schema, ask: /v1/config-schemas/db/port, query: [force, timeout], body: json, example: {type: integer}, 200: AtRevision, 201: AtRevision}
  GET /v1/config-schemas/<prefix>:
    {id: getConfigSchema, does: Show a schema, ask: /v1/config-schemas/db/port, query: [read], 200: json}
  GET /v1/config-schemas:
    {id: listConfigSchemas, does: List the schemas, query: [read], 200: ConfigSchemaList}
  DELETE /v1/config-schemas/<prefix>:
    {id: deleteConfigSchema, does: Remove a schema, ask: /v1/config-schemas/db/port, query: [timeout], 204: none}
  POST /v1/config-acks:
    {id: reportConfig, does: Report which revision a client runs, query: [timeout], body: Report, example: {client: web-1, prefix: db/, revision: 1, status: applied}, 200: Report, 201: Report}
  GET /v1/config-acks:
    {id: listConfigReports, does: List the reports, query: [client, path, prefix, status, page, revision, read], 200: ReportPage}
  POST /v1/config-rollouts:
    {id: beginRollout, does: Begin a roll-out, query: [quorum, timeout, dry_run], body: RolloutPlan, example: {changes: [{path: db/pool, value: 50}], stages: [{percent: 50, for: 10m}]}, 200: Rollout or DryRun, 201: Rollout}
  GET /v1/config-rollouts/<id>:
    {id: getRollout, does: Show a roll-out, ask: /v1/config-rollouts/1, query: [status, limit, read], 200: Rollout}
  GET /v1/config-rollouts:
    {id: listRollouts, does: List the roll-outs, query: [read], 200: RolloutList}
  POST /v1/config-rollouts/<id>:pause:
    {id: pauseRollout, does: Hold a stage, ask: "/v1/config-rollouts/1:pause", query: [comment, timeout], 200: Rollout}
  POST /v1/config-rollouts/<id>:continue:
    {id: continueRollout, does: Let a held stage go on, ask: "/v1/config-rollouts/1:continue", query: [comment, timeout], 200: Rollout}
  POST /v1/config-rollouts/<id>:finish:
    {id: finishRollout, does: Give everybody the new value, ask: "/v1/config-rollouts/1:finish", query: [comment, timeout], 200: Rollout}
  POST /v1/config-rollouts/<id>:abort:
    {id: abortRollout, does: Give everybody the former value, ask: "/v1/config-rollouts/1:abort", query: [comment, timeout], 200: Rollout}
  DELETE /v1/config/<path>:
    {id: deleteConfig, does: Delete an entry, ask: /v1/config/db/host, query: [change, comment], answer headers: [Parley-Deleted], 202: ConfigChanged, 204: none}

processes:
  PUT /v1/processes/<name>:
    {id: putProcess, does: Register a process, ask: /v1/processes/beat, query: [timeout], body: Specification, example: {kind: heartbeat, arguments: {key: beat}}, 200: Process, 201: Process}
  POST /v1/singletons:
    {id: startSingleton, does: Register a process and wait until it runs, query: [timeout], body: NamedSpecification, example: {name: pulse, kind: heartbeat, arguments: {key: pulse}, wait_for: registered}, answer headers: [ETag], 200: Process, 201: Process, 202: Process}
  POST /v1/processes:batch:
    {id: putProcesses, does: Register many processes, query: [timeout], body: ProcessBatch, example: {items: [{name: beat, kind: heartbeat, arguments: {key: beat}}]}, 200: BatchResults}
  GET /v1/processes:
    {id: listProcesses, does: List the processes, query: [tag, node, state, page, read], 200: ProcessPage}
  GET /v1/processes/<name>:
    {id: getProcess, does: Show a process, ask: /v1/processes/beat, query: [read], 200: Process}
  GET /v1/singletons/<name>:
    {id: getSingleton, does: Show a process with one instance, ask: /v1/singletons/beat, query: [read], answer headers: [ETag], 200: Process}
  GET /v1/processes/<name>/logs:
    {id: followProcessLogs, does: Follow the output of a process, ask: /v1/processes/beat/logs, query: [lines, node, read]}
  POST /v1/processes/<name>:stop:
    {id: stopProcess, does: Stop a process, ask: "/v1/processes/beat:stop", query: [timeout], 202: AtRevision}
  POST /v1/processes/<name>:restart:
    {id: restartProcess, does: Start a process anew, ask: "/v1/processes/beat:restart", query: [timeout], 202: AtRevision}
  POST /v1/processes/<name>:migrate:
    {id: migrateProcess, does: Move a process to another node, ask: "/v1/processes/beat:migrate", query: [timeout], body: Migration, example: {node: n2}, 202: AtRevision}
  DELETE /v1/processes/<name>:
    {id: deleteProcess, does: Remove a process, ask: /v1/processes/beat, query: [timeout], 204: none}

ledgers:
  POST /v1/ledgers/<context>/entries:
    {id: appendEntry, does: Append an entry, ask: /v1/ledgers/orders/entries, query: [timeout], body: NewEntry, example: {key: o-1, value: created}, 200: Appended, 201: Appended}
  GET /v1/ledgers/<context>/entries:
    {id: listEntries, does: List the entries, ask: /v1/ledgers/orders/entries, query: [key, page, base64, read], 200: EntryPage}
  GET /v1/ledgers/<context>/entries/<sequence>:
    {id: getEntry, does: Show an entry, ask: /v1/ledgers/orders/entries/1, query: [base64, read], 200: LedgerEntry}
  GET /v1/ledgers/<context>/entries/<sequence>/proof:
    {id: proveEntry, does: Prove that an entry is in the tree, ask: /v1/ledgers/orders/entries/1/proof, query: [read], 200: EntryProof}
  GET /v1/ledgers/<context>/root:
    {id: getLedgerRoot, does: Show the root of the tree, ask: /v1/ledgers/orders/root, query: [read], 200: LedgerRoot}
  GET /v1/ledgers/<context>/watch:
    {id: watchLedger, does: Watch a ledger, ask: "/v1/ledgers/orders/watch?from=1", query: [key, from, base64, wait, read], 200: LedgerChanges}
  GET /v1/ledgers:
    {id: listLedgers, does: List the ledgers, query: [page, read], 200: LedgerPage}
  GET /v1/ledgers/<context>/snapshot:
    {id: downloadLedger, does: Download a ledger, ask: /v1/ledgers/orders/snapshot, query: [read], answer headers: [Parley-Count, Parley-Root], 200: {application/octet-stream: bytes}}
  PUT /v1/ledgers/<context>/snapshot:
    {id: loadLedger, does: Load a downloaded ledger, ask: /v1/ledgers/copy/snapshot, query: [fail_if_exists, timeout], body: {application/octet-stream: bytes}, 200: LedgerLoaded}

groups and channels:
  PUT /v1/groups/<id>/members/<id>:
    {id: joinGroup, does: Join a group, ask: "/v1/groups/workers/members/w1?ttl=10s", query: [ttl], body: json, example: {cores: 4}, 200: GroupMember, 201: GroupMember}
  GET /v1/groups/<id>:
    {id: getGroup, does: List the members of a group, ask: /v1/groups/workers, query: [scope], 200: Group}
  GET /v1/groups/<id>/events:
    {id: followGroup, does: Follow a group, ask: /v1/groups/workers/events}
  POST /v1/groups/<id>:broadcast:
    {id: broadcast, does: Send a message to a group, ask: "/v1/groups/workers:broadcast", body: Message, example: {data: {stop: true}}, 202: Recipients}
  DELETE /v1/groups/<id>/members/<id>:
    {id: leaveGroup, does: Leave a group, ask: /v1/groups/workers/members/w1, 204: none}
  POST /v1/channels/<id>/messages:
    {id: publishMessage, does: Publish a message, ask: /v1/channels/deploys/messages, body: Message, example: {data: {deployed: v7}}, 202: Published}
  GET /v1/channels/<id>/messages:
    {id: listMessages, does: List the messages of a channel, ask: /v1/channels/deploys/messages, query: [page], 200: ChannelPage}

chat:
  POST /v1/chat/rooms/<id>/messages:
    {id: sendChatMessage, does: Send a message to a room, ask: /v1/chat/rooms/lobby/messages, query: [acks, timeout], body: NewChatMessage, example: {user: ann, text: hello}, 201: ChatMessage}
  GET /v1/chat/rooms/<id>/messages:
    {id: listChatMessages, does: List the messages of a room, ask: /v1/chat/rooms/lobby/messages, query: [before, page], 200: ChatPage}
  GET /v1/chat/rooms:
    {id: listChatRooms, does: List the rooms, 200: ChatRoomList}
  GET /v1/chat/rooms/<id>/presence:
    {id: getChatPresence, does: List who is connected, ask: /v1/chat/rooms/lobby/presence, 200: ChatPresence}
  GET /v1/chat/rooms/<id>/events:
    {id: followChat, does: Follow a room, ask: /v1/chat/rooms/lobby/events, query: [after]}
  GET /v1/chat/rooms/<id>/ws:
    {id: enterChat, does: Chat over a WebSocket, ask: /v1/chat/rooms/lobby/ws, query: [user, after], 101: none}
  GET /chat:
    {id: getChatPage, does: Show a page to chat with, query: [room, user], 200: {text/html: text}}

cluster:
  GET /livez:
    {id: getAlive, does: Say whether the process runs, 200: Alive}
  GET /readyz:
    {id: getReady, does: Say whether the node serves requests, query: [consistency], 200: Ready}
  GET /v1/openapi.json:
    {id: getDescription, does: Describe the API in this document, 200: json}
  GET /v1/status:
    {id: getStatus, does: Show this node in detail, 200: Status}
  GET /v1/system:
    {id: getComponents, does: Show the components of this node, 200: Components}
  GET /v1/health:
    {id: getHealth, does: Show all members as this node sees them, 200: Health}
  GET /metrics:
    {id: getMetrics, does: Show metrics for Prometheus, 200: {text/plain: text}}
  GET /v1/members:
    {id: listMembers, does: List the members, ask: "/v1/members?all=true", query: [all, read], 200: MemberList}
  GET /v1/members/<id>:
    {id: getMember, does: Show a member, ask: /v1/members/n1, query: [read], 200: Member}
  GET /v1/load:
    {id: getLoad, does: Show the load of this node in the last hour, 200: Load}
  GET /v1/members/<id>/load:
    {id: getMemberLoad, does: Show the load of a member, ask: /v1/members/n1/load, 200: Load}
  GET /v1/leader:
    {id: getLeader, does: Show which node leads, query: [read], 200: ClusterLeader}
  POST /v1/leader:resign:
    {id: replaceLeader, does: Replace the leader, query: [timeout], 204: none}
  GET /v1/events:
    {id: listEvents, does: List what happened, ask: "/v1/events?limit=10", query: [after, category, limit], 200: EventPage}
  GET /v1/queue:
    {id: getQueue, does: Show how many events are held back, 200: Queue}
  PUT /v1/hooks/<id>:
    {id: putHook, does: Call an address when something happens, ask: /v1/hooks/pager, query: [timeout], body: HookWish, example: {event: node_left, url: "http://127.0.0.1:8099/parley"}, 200: Hook, 201: Hook}
  GET /v1/hooks/<id>:
    {id: getHook, does: Show a hook, ask: /v1/hooks/pager, query: [read], 200: Hook}
  GET /v1/hooks:
    {id: listHooks, does: List the hooks, query: [read], 200: HookList}
  DELETE /v1/hooks/<id>:
    {id: deleteHook, does: Remove a hook, ask: /v1/hooks/pager, query: [timeout], 204: none}
  DELETE /v1/members/<id>:
    {id: removeMember, does: Remove a node that will not return, ask: /v1/members/n2, query: [timeout], 204: none}
  POST /v1/members/<id>:promote:
    {id: promoteMember, does: Give a node a vote in the embedded ZooKeeper, ask: "/v1/members/n1:promote", query: [timeout], 204: none}
  POST /v1/members/<id>:demote:
    {id: demoteMember, does: Take the vote of a node away, ask: "/v1/members/n1:demote", query: [timeout], 204: none}
  POST /v1/members/<id>:replace:
    {id: replaceVoter, does: Move a vote to another node, ask: "/v1/members/n2:replace?by=n1", query: [by, timeout], 204: none}
  POST /v1/members/<id>:drain:
    {id: drainMember, does: Prepare a node for its stop, ask: "/v1/members/n1:drain", 202: Draining}
  POST /v1/members/self:drain:
    {id: drainNode, does: Prepare this node for its stop, 202: Draining}
  GET /:
    {id: findConsole, does: Lead browsers to the console, 302: none}
  GET /console:
    {id: openConsole, does: Lead to the console, 302: none}
  GET /console/<path>:
    {id: getConsoleFile, does: Show a file of the console, ask: /console/index.html, headers: [If-None-Match], answer headers: [ETag], 200: {"*/*": bytes}, 304: none}

maintenance:
  GET /v1/root:
    {id: getRoot, does: Show the root of the tree of revisions, query: [revision, read], 200: RevisionRoot}
  GET /v1/proof:
    {id: proveRevision, does: Prove that a revision is in the tree, ask: "/v1/proof?revision=1", query: [revision, of, read], 200: RevisionProof}
  GET /v1/proof/consistency:
    {id: proveConsistency, does: Prove that a tree continues another one, ask: "/v1/proof/consistency?from=1&to=2", query: [from, to, read], 200: ConsistencyProof}
  GET /v1/digest:
    {id: getDigest, does: Show a hash of what is live, query: [range, revision, read], 200: Digest}
  POST /v1/scrub:
    {id: scrub, does: Verify the tables of this node, 200: Scrub, 202: Scrub}
  GET /v1/scrub:
    {id: getScrub, does: Show how the verification goes, 200: Scrub}
  POST /v1/members/<id>/scrub:
    {id: scrubMember, does: Verify the tables of a member, ask: /v1/members/n1/scrub, 200: Scrub, 202: Scrub}
  GET /v1/members/<id>/scrub:
    {id: getMemberScrub, does: Show how the verification of a member goes, ask: /v1/members/n1/scrub, 200: Scrub}
  GET /v1/backup:
    {id: downloadBackup, does: Download a backup, query: [read], 200: {"*/*": bytes}}
  GET /v1/backup/log:
    {id: readBackupLog, does: Read the newest log entries for a continuous backup, query: [after, timeout], 200: {"*/*": bytes}}
  POST /v1/restore:
    {id: restorePrefix, does: Take a prefix back to a revision, query: [timeout], body: Restore, example: {prefix: app/, revision: 1}, 200: Restored}
  POST /v1/compact:
    {id: compactHistory, does: Delete the history below a revision, query: [timeout], body: AtRevision, example: {revision: 2}, 200: Compacted}

access:
  PUT /v1/access/roles/<name>:
    {id: putRole, does: Set a role, ask: /v1/access/roles/app-orders, query: [timeout], body: RoleWish, example: {permissions: [read key orders/*]}, 200: AtRevision, 201: AtRevision}
  GET /v1/access/roles/<name>:
    {id: getRole, does: Show a role, ask: /v1/access/roles/app-orders, query: [read], 200: Role}
  GET /v1/access/roles:
    {id: listRoles, does: List the roles, query: [read], 200: RoleList}
  PUT /v1/access/users/<name>:
    {id: putUser, does: Set a user, ask: /v1/access/users/orders, query: [timeout], body: UserWish, example: {roles: [app-orders]}, 200: AtRevision, 201: AtRevision}
  GET /v1/access/users/<name>:
    {id: getUser, does: Show a user, ask: /v1/access/users/orders, query: [read], 200: User}
  GET /v1/access/users:
    {id: listUsers, does: List the users, query: [read], 200: UserList}
  POST /v1/access/tokens:
    {id: makeToken, does: Make a token, query: [timeout], body: TokenWish, example: {user: orders, ttl: 720h}, 201: NewToken}
  GET /v1/access/tokens:
    {id: listTokens, does: List the tokens, query: [read], 200: TokenList}
  DELETE /v1/access/tokens/<id>:
    {id: endToken, does: End a token, ask: /v1/access/tokens/1, query: [timeout], 204: none}
  POST /v1/access/tickets:
    {id: makeTicket, does: Make a ticket for a page, 201: Ticket}
  GET /v1/access/check:
    {id: checkPermission, does: Say whether somebody has a permission, ask: "/v1/access/check?permission=read%20key%20a", query: [user, permission, read], 200: Permitted}
  GET /v1/access/report:
    {id: listRefusals, does: List what would have been refused, 200: Refusals}
  DELETE /v1/access/report:
    {id: forgetRefusals, does: Forget what would have been refused, 204: none}
  GET /v1/access:
    {id: getAccess, does: Show how rights are enforced and who asks, query: [read], 200: Access}
  DELETE /v1/access/users/<name>:
    {id: deleteUser, does: Remove a user, ask: /v1/access/users/orders, query: [timeout], 204: none}
  DELETE /v1/access/roles/<name>:
    {id: deleteRole, does: Remove a role, ask: /v1/access/roles/app-orders, query: [timeout], 204: none}
  PUT /v1/access:
    {id: setAccess, does: Say how rights are enforced, query: [timeout], body: AccessMode, example: {mode: "off"}, 204: none}
