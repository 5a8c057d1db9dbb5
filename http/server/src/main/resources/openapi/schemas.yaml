# What operations.yaml refers to by name. A schema is
#
#   text               one of the types
#   Lease              one of the schemas
#   text or null       one of these
#   [text]             an array
#   {a: text, (b): X}  an object; b may be missing
#   {"*": text}        an object with any names

types:
  text: {type: string}
  integer: {type: integer, format: int64}
  boolean: {type: boolean}
  "null": {type: "null"}
  json: {}
  bytes: {type: string, format: binary}
  duration: {type: string, pattern: "^[0-9]+(ms|s|m|h|d)$"}
  time: {type: string, format: date-time}
  # Closed sets. A response may have one only if no later version will extend it. ClosedValuesTest compares them with the code.
  access mode: {type: string, enum: ["off", observe, enforce]}
  acks: {type: string, enum: [local, one-peer, majority]}
  applied by: {type: string, enum: [none, majority, all]}
  application form: {type: string, enum: [flat, tree, yaml, properties, env, layers, explain]}
  batch failure: {type: string, enum: [continue, rollback]}
  change type: {type: string, enum: [put, delete]}
  comparison operator: {type: string, enum: ["=", "!=", "<", ">"]}
  comparison target: {type: string, enum: [value, version, create_revision, mod_revision]}
  config form: {type: string, enum: [flat, tree, yaml, properties, env]}
  consistency: {type: string, enum: [linearizable, stale]}
  event category: {type: string, enum: [cluster, leadership, processes, integrity, system, hooks, queue]}
  event stream: {type: string, enum: [text/event-stream]}
  file syntax: {type: string, enum: [typed, properties, env]}
  group scope: {type: string, enum: [all, local]}
  holding kind: {type: string, enum: [leases, tokens, processes, hooks, group-members]}
  hook format: {type: string, enum: [json, slack, mattermost, teams, google-chat, discord]}
  lock mode: {type: string, enum: [exclusive, shared]}
  outcome: {type: string, enum: [not-applied, unknown]}
  process state: {type: string, enum: [pending, starting, running, stopping, stopped, failed, orphaned]}
  report status: {type: string, enum: [applied, rejected]}
  restart policy: {type: string, enum: [permanent, transient, temporary]}
  review state: {type: string, enum: [open, outdated, submitted, applied, rejected]}
  rollout report status: {type: string, enum: [applied, rejected, silent, left, vanished]}
  secret form: {type: string, enum: [sealed, open]}
  singleton wait: {type: string, enum: [running, registered, none]}
  trial status: {type: string, enum: [trying, healthy, rejected, left]}
  vote: {type: string, enum: [ack, nack]}

lists:
  read: [consistency, min_revision, timeout]
  range: [prefix, start, end]
  page: [limit, after]
  change: [quorum, applied, timeout, allow, unseal, emergency]
  audit: [user, text, refused, fold, until, before, limit]

parameters:
  acks: [acks, "How many nodes must have the message on disk: local, one-peer (default) or majority"]
  after: [text, "Continue after this point: the field next of the previous page, or a position"]
  all: [boolean, "For members, include those that are down; for chat rooms, include empty ones; for a delete or a restore, confirm that it covers all keys"]
  allow: [text, "The kinds of doubtful change to accept, separated by commas, as the refusal's field `allow` names them"]
  applied: [applied by, "How many members must have applied the change: none (default), majority or all"]
  as: [config form, "The format of the response: flat (default), tree, yaml, properties or env; for an application also layers or explain"]
  base64: [boolean, "Encode all values in Base64"]
  before: [text, "Continue before this point: the field next of the previous page, or a message id"]
  by: [text, "The member that replaces the voter"]
  category: [event category, "Return only events of this category"]
  client: [text, "The name of a client; in a read of the configuration, optionally followed by its labels"]
  comment: [text, "The reason for the change, which is recorded in the history"]
  consistency: [consistency, "linearizable (default), or stale to read this node's copy, which may lag"]
  contains: [text, "Return only keys whose name or value contains this text"]
  content_type: [text, "The media type to store with the value, such as text/plain. If the body is sent as application/json, it must be a JSON string, and the text of that string is stored"]
  count_only: [boolean, "Return the number of keys, and no items"]
  deleted: [boolean, "Select only what deleted users of this name have left"]
  delimiter: [text, "Group the keys that share a prefix up to this delimiter into one item"]
  end: [text, "The end of the range, exclusive"]
  dry_run: [boolean, "Check the change without making it; this needs only read permission"]
  effect: [boolean, "In a dry run, list the applications and profiles whose values would change"]
  except: [text, The id of a token to keep]
  fail_if_exists: [boolean, "Refuse the request if the ledger exists"]
  filter: [change type, "Deliver only put or only delete events"]
  fold: [boolean, "Return one entry for the identical reads that a user made within a minute, with their number in repeats"]
  follow: [boolean, "If false, send only the recent lines, followed by an end event"]
  force: [boolean, "Attach the schema even if existing values violate it"]
  from: [integer, "The revision or sequence number to start from; for a calendar, the time in seconds since 1970"]
  include_leased: [boolean, "Include the keys that have a lease; once they are loaded, they no longer expire"]
  initial: [boolean, "Send the current state first"]
  key: [text, "Select only this key"]
  keys_only: [boolean, "Omit the values"]
  kind: [holding kind, "What to end: leases, tokens, processes, hooks or group-members"]
  lease: [text, "Attach the key to this lease"]
  limit: [integer, "The maximum number of items on a page, 1 to 1,000"]
  lines: [integer, "How many recent lines to send first"]
  min_revision: [integer, Wait until this node has applied this revision]
  node: [text, "Select only this node"]
  of: [integer, "Use the Merkle tree as it was at this revision"]
  owner: [text, "Select only the items of this user, and of deleted users of this name"]
  path: [text, "Select only this entry"]
  permission: [text, "The permission to check, such as read key orders/*"]
  pointer: [text, "Return only the part of the value that this JSON Pointer selects, such as /users/0/password"]
  prefix: [text, "Select only names with this prefix"]
  prev: [boolean, "Include the previous value"]
  approvable: [boolean, "List only the reviews that the caller can approve now and has not approved"]
  find: [text, "Words that the name of the value or of its application must contain; only letters and digits are compared, ignoring case"]
  application: [text, "Select only the layers of this application and the shared layers"]
  profiles: [text, "Up to 8 profiles, separated by commas; in a read, later ones win (default: default)"]
  quorum: [text, "How many members must accept the change: majority (default), all or a number"]
  refused: [boolean, "Return only requests that were refused with 401 or 403, or by a protection or freeze"]
  readable: [boolean, "Omit the paths that the user may not read, instead of refusing the request"]
  relative: [boolean, "Strip the prefix from names, and flatten lists and objects in the properties and env formats"]
  reverse: [boolean, "List in descending order"]
  revision: [integer, "Read the state as of this revision"]
  room: [text, The room to enter]
  schedule: [text, "A cron expression, such as 0 2 * * * or @daily"]
  scope: [group scope, "all (default), or local for the members that joined through this node"]
  secrets: [secret form, "sealed (default), or open to get secrets as plain text"]
  start: [text, "The start of the range, inclusive"]
  state: [process state, "Return only items in this state"]
  status: [report status, "Return only reports with this status"]
  tag: [text, "Return only processes with this tag"]
  text: [text, "Return only entries whose sentence, method, route, objects, address or request id contain this text, ignoring case"]
  timeout: [duration, "How long the request may wait, up to 60s (default 5s)"]
  to: [integer, "The revision to end at"]
  ttl: [duration, "The time to live"]
  untried: [text, "The targets that may get the value without a canary, such as orders/prod, separated by spaces"]
  emergency: [text, "The reason for overriding protections and freezes; needs `manage config` on the paths"]
  unseal: [boolean, "Allow plain text to replace a secret, as `allow=would-unseal` does"]
  until: [time, "Return only entries up to this time"]
  user: [text, The name of a user]
  values: [boolean, "With effect=true, also list the values that each profile gets before and after the change"]
  wait: [duration, "Makes the watch a long poll that waits this long, 0s to 5m (default 30s if Accept asks for JSON)"]
  zone: [text, "The time zone of the schedule, such as Europe/Berlin (default UTC)"]

headers:
  Accept: The response is a stream of server-sent events, which the client must read as they arrive
  If-Match: Proceed only if the object was last changed at this revision, such as "7"
  If-None-Match: With *, write only if the object does not exist; with a revision, read only if the object has changed
  Idempotency-Key: Apply the write only once, however often it is sent; not supported for access tokens
  Last-Event-ID: Resume a stream after the event with this id
  Parley-Author: The author of the write, which is recorded in the history
  Parley-Comment: The reason for the write, in up to 1,000 characters of percent-encoded UTF-8
  Parley-Source: The word files, if the changes come from files, in which indexes that run from 0 without a gap name a whole list; the word stored, if they restore or move values that were accepted before
  Parley-Client: The name and labels of the client that reads the configuration, such as web-17,zone=a
  Parley-Session: A random name for this run of the client; a client that sends this header must keep reporting during roll-outs
  Parley-Verdict: "How the instance is doing with the version in If-None-Match: trying, healthy, rejected or leaving"
  Parley-Running: The ETag of the last version that the program ran well
  Parley-Reason: Why the instance rejects the version or is still trying it, percent-encoded
  Parley-Ending: The word orderly, if a leaving instance knows that it is not failing
  Parley-Parent: In a forked worker, the session of its parent, or another name that all workers of that parent share
  Parley-Restart: The names whose values an otherwise healthy program would use only after a restart, separated by commas and percent-encoded
  Parley-Overrides: The variables for which the program's own environment wins, separated by commas
  Parley-Uses: The dotted name below which the program reads its values, percent-encoded
  Parley-Snapshot: With revision, the ETag of the poll whose values are read again in another form
  Parley-Fence: Apply the write only while this lock is held with this token, such as printer:7 or election/orders%2F7:12, with the name percent-encoded
  Prefer: "With If-None-Match, wait for a change: wait=30 (seconds, up to 300). For a lock, respond-async asks for a 202 after that wait. When deleting a user, an issuer or tokens, return=representation asks for a 200 that says what ended and what still works"
  X-Config-Token: A token as Spring Cloud Config clients send it

# Those in parentheses may be missing.
answer headers:
  (Age): [integer, The maximum age in seconds of the data in a stale read]
  ETag: [text, "The revision that last changed the object, or the digest of many configuration entries, in quotation marks"]
  (Idempotent-Replay): [boolean, The request was a retry and this is the original response]
  (Location): [text, The path of the created object]
  (Parley-Chat): [text, "How much of the chat the backup contains: complete, partial, damaged or none"]
  (Parley-Consistency): [text, linearizable or stale]
  Parley-Count: [integer, The number of entries]
  Parley-Create-Revision: [integer, The revision that created the object]
  (Parley-Deleted): [integer, "1 if the object was deleted, 0 if it did not exist"]
  (Parley-Left-Out): [integer, "The number of keys that the export omits because they have a lease"]
  (Parley-Lease): [text, The lease that the key is attached to]
  Parley-Revision: [integer, The revision that the response reflects]
  Parley-Root: [text, The root hash of the ledger's Merkle tree]
  Parley-Version: [integer, The number of puts since the object was created]
  (Parley-Filtered): [boolean, "With readable, true if the user may not read the whole range"]
  (Parley-Log): [text, "The identity of the cluster's log; if it changes, the position of a watch is void"]
  (Parley-Missing): [text, "What has no entries, separated by commas: application, and profile:<name> for each such profile"]
  (Parley-Stable): [boolean, "With Parley-Verdict, true if the values contain nothing of an unfinished roll-out and may be cached"]
  (Parley-Rollouts): [text, "With Parley-Session, the ids of the roll-outs whose values the response contains, or none"]
  (Parley-Warnings): [text, "The warnings of the change, as a JSON array of ChangeWarning objects in ASCII; long messages are shortened"]
  (Preference-Applied): [text, The wait time that the node accepted from the Prefer header]
  (Retry-After): [integer, How many seconds to wait before a retry]

schemas:
  NumberOrText: integer or text
  Problem: {type: text, title: text, status: integer, detail: text, (outcome): outcome, (field): text, (allow): text, (meant): text, (held_as): text, request_id: text, node: text, "*": json}

  KeyItem: {key: text, (key_base64): text, (value): text, (value_base64): text, content_type: text, create_revision: integer, mod_revision: integer, version: integer, (lease): text, (excerpt): text}
  KeyOrFolder: {(key): text, (key_base64): text, (value): text, (value_base64): text, (content_type): text, (create_revision): integer, (mod_revision): integer, (version): integer, (lease): text, (excerpt): text, (prefix): text}
  KeyList: {items: [KeyOrFolder], revision: integer, more: boolean, next: text or null, (count): integer}
  Written: {key: text, (key_base64): text, revision: integer, version: integer, created: boolean, (lease): text}
  History: {key: text, revision: integer, items: [KeyVersion], more: boolean, next: integer or null}
  KeyVersion: {revision: integer, type: change type, (value): text, (value_base64): text, (content_type): text, (create_revision): integer, (mod_revision): integer, (version): integer, (lease): text, at: time, node: text, (author): text}
  KeyChanges: {revision: integer, events: [KeyChange], next: integer}
  KeyChange: {type: change type, key: text, (key_base64): text, (value): text, (value_base64): text, (content_type): text, (create_revision): integer, (mod_revision): integer, (version): integer, (lease): text, (prev): json}
  Watch: {id: text, kind: text, range: json, delivered_revision: integer, lag_revisions: integer, since: time}
  Transaction: {(compare): [Comparison], (success): [Operation], (failure): [Operation]}
  Comparison: {(key): text, (key_base64): text, target: comparison target, op: comparison operator, (value): text, (value_base64): text, (version): integer, (create_revision): integer, (mod_revision): integer}
  Operation: {(put): Put, (get): KeyName, (delete): KeyRange, (range): KeyRange}
  Put: {(key): text, (key_base64): text, (value): text, (value_base64): text, (content_type): text, (lease): text}
  KeyName: {(key): text, (key_base64): text}
  KeyRange: {(key): text, (key_base64): text, (prefix): text, (start): text, (end): text, (limit): integer}
  TransactionDone: {succeeded: boolean, revision: integer, results: [OperationDone]}
  KeyRead: {item: KeyItem or null}
  RangeDeleted: {deleted: integer}
  RangeRead: {items: [KeyItem], more: boolean}
  OperationDone: {(put): Written, (get): KeyRead, (delete): RangeDeleted, (range): RangeRead}
  Quota: {name: text, (keys): integer, (bytes): integer, keys_used: integer, bytes_used: integer, (counting): boolean, revision: integer}
  QuotaStored: {name: text, (keys): integer, (bytes): integer, revision: integer}
  Lease: {id: text, ttl: duration, (remaining): duration, (owner): text, (locks): [text], (keys): [text], (filtered): boolean}
  WatchList: {count: integer, items: [Watch]}
  KeysDeleted: {deleted: integer, revision: integer, (split): integer}
  QuotaWish: {(keys): integer, (bytes): integer}
  QuotaList: {quotas: [Quota], revision: integer, (filtered): boolean}
  LeaseWish: {ttl: duration}
  LeasePage: {items: [Lease], revision: integer, more: boolean, next: text or null, (filtered): boolean}

  LockWish: {owner: text, (ttl): duration, (lease): text, (wait): duration, (mode): lock mode}
  SemaphoreWish: {owner: text, (ttl): duration, (lease): text, (wait): duration, (permits): integer, limit: integer}
  Candidacy: {candidate: text, (ttl): duration, (lease): text, (wait): duration, (value): text, (value_base64): text}
  LeaderValue: {value: text}
  StillQueued: {lease: text, (held_as): text, (detail): text}
  Lock: {name: text, owner: text, token: integer, lease: text, mode: lock mode}
  Permits: {name: text, owner: text, token: integer, lease: text, permits: integer, limit: integer}
  Elected: {name: text, candidate: text, token: integer, lease: text, (value): text, (value_base64): text}
  Holders: {name: text, (limit): integer, holders: [Holder], waiting: [Waiter], (held_as): text}
  Holder: {owner: text, token: integer, lease: text, (mode): lock mode, (permits): integer, (since): time}
  Waiter: {owner: text, (mode): lock mode, (permits): integer}
  LockPage: {revision: integer, items: [Holders], more: boolean, next: text or null, (filtered): boolean}
  GuardStored: {name: text, id: text, prefix: text, revision: integer}
  Candidate: {candidate: text}
  Election: {name: text, leader: Leader or null, waiting: [Candidate], (held_as): text}
  Leader: {candidate: text, token: integer, lease: text, (value): text, (value_base64): text, (since): time, (returned): boolean}
  GuardWish: {prefix: text}
  Guard: {id: text, prefix: text}
  GuardList: {name: text, guards: [Guard], revision: integer}
  ElectionPage: {revision: integer, items: [Election], more: boolean, next: text or null, (filtered): boolean}

  ConfigChange: {path: text, (value): json, (delete): boolean}
  RolloutChange: {path: text, (value): json, (delete): boolean, (previous): json, (previous_omitted): boolean}
  UnchangedSince: {prefixes: [text], since: integer}
  DryRun: {paths: [text], (targets): TargetList, (effect): ChangeEffect, (obstacles): [ChangeObstacle], (overridden): [ChangeObstacle], (suggested_stages): [Stage], (checked): WarningCheck, (warnings): [ChangeWarning]}
  ChangeObstacle: {type: text, path: text}
  ChangeEffect: {affected: [ProfileEffect], unaffected: integer, omitted: integer, (instances_unknown): boolean}
  ProfileEffect: {application: text, profile: text, differences: integer, added: [text], changed: [text], removed: [text], problems: [text], warnings: [text], (values): [ValueChange]}
  ValueChange: {name: text, (from): json, (to): json, (from_omitted): boolean, (to_omitted): boolean}
  Applied: {after_ms: integer}
  ConfigChanged: {(path): text, (targets): TargetList, (effect): ChangeEffect, (obstacles): [ChangeObstacle], (overridden): [ChangeObstacle], (suggested_stages): [Stage], (paths): [text], (secrets): [text], (value): json, (revision): integer, (proposal): text, (votes): Votes, (applied): {"*": Applied}, (pending): [text], (rollouts): [RolloutInRange], (checked): WarningCheck, (warnings): [ChangeWarning]}
  Vote: {vote: vote, (reason): text}
  Votes: {"*": Vote}
  Proposal: {id: text, state: text, (revision): integer, (reason): text, paths: [text], node: text, at: time, (author): text, (comment): text, required: integer, voters: [text], votes: Votes}
  ConfigHistory: {revision: integer, items: [ConfigVersion], more: boolean, next: integer or null, (complete_since): integer}
  ConfigVersion: {revision: integer, path: text, type: text, (value): json, (previous): json, (reverted): json, (old_values_omitted): boolean, (version): integer, (node): text, (proposal): text, (comment): text, (rollout): text, (state): text, (stage): integer, (reason): text, at: time, (author): text, (review): text, (approved_by): [text], (emergency): text, (emergency_by): text, (restores): integer, (untried_accepted_by): [text]}
  ConfigChanges: {revision: integer, events: [ConfigEvent], next: integer}
  ConfigEvent: {type: change type, path: text, (value): json, (create_revision): integer, (mod_revision): integer, (version): integer, (prev): json}
  Report: {client: text, (path): text, (prefix): text, revision: integer, status: report status, (reason): text, (node): text, (at): time}
  RolloutPlan: {changes: [ConfigChange], (stages): [Stage], (untried): [text], (stop_when): StopWhen, (healthy): text, (comment): text, (unchanged): UnchangedSince, (restores): integer, (source): text}
  Target: {name: text, (application): text, (profiles): text, instances: integer, protected: boolean, state: text, (covered_by): text, (accepted_by): text, (canaries): integer, (rejected): integer}
  TargetList: {items: [Target], untried: integer, omitted: integer}
  Stage: {(percent): integer, (instances): integer, (labels): text, for: duration, (revision): integer, (at): time}
  StopWhen: {(rejected): NumberOrText, (silent): NumberOrText}
  RolloutClients: {read: integer, applied: integer, rejected: integer, silent: integer, left: integer, vanished: integer}
  RolloutHealth: {status: text, (reason): text}
  ConfigInstance: {client: text, labels: text, profiles: text, node: text, last_seen: time, state: text, (reason): text}
  LayerRollout: {id: text, state: text}
  LayerState: {application: text, profile: text, empty: boolean, protected: boolean, frozen: boolean, rollouts: [LayerRollout], reviews: [text]}
  LayerStateList: {revision: integer, items: [LayerState], (filtered): boolean}
  ValueName: {application: text, name: text, profiles: [text]}
  ValueNameList: {revision: integer, items: [ValueName], truncated: boolean, (filtered): boolean}
  ExplainedValue: {name: text, value: json, path: text, hides: [text]}
  PipelineWrite: {revision: integer, at: time, author: text}
  ReadableValues: {revision: integer, values: [ExplainedValue], hidden_layers: [text], (pipeline): PipelineWrite}
  InstanceCount: {application: text, current: integer, behind: integer, canary: integer, rejected: integer, unknown: integer}
  InstanceCountList: {revision: integer, items: [InstanceCount], unreachable: [text], truncated: boolean, (filtered): boolean}
  InstancePage: {items: [ConfigInstance], unreachable: [text], revision: integer, more: boolean, next: text or null}
  TrialList: {rollouts: [integer]}
  TrialReport: {rollout: NumberOrText, (client): text, session: text, status: trial status, (reason): text}
  TrialState: {state: text, rejected: boolean, reason: text, interval_ms: integer}
  Rollout: {id: text, state: text, (reason): text, (cause): text, (targets): TargetList, paths: [text], stage: integer, (stage_left): duration, stages: [Stage], stop_when: StopWhen, (healthy): text, (health): RolloutHealth, clients: RolloutClients, node: text, (author): text, (comment): text, started_at: time, changed_at: time, revision: integer, (changes): [RolloutChange], (warnings): [ChangeWarning], (reports): [json], (review): text, (approved_by): [text], (emergency): text, (emergency_by): text, (untried_accepted_by): [text]}
  ConfigValues: {"*": json}
  Application: {name: text, profiles: [text]}
  ApplicationList: {revision: integer, applications: [Application], (filtered): boolean}
  SpringPropertySource: {name: text, source: ConfigValues}
  SpringEnvironment: {name: text, profiles: [text], label: text or null, version: text, state: text or null, propertySources: [SpringPropertySource]}
  PlainSecret: {layer: text, (value): text, (sealed): text, (from): text}
  SealedSecret: {sealed: text}
  SecretEntry: {path: text, mod_revision: integer, staged: boolean, keys: [text], (problem): text}
  SecretList: {revision: integer, keys: [text], items: [SecretEntry], (pending): [PendingSecret], (credentials): [CredentialEntry], (hidden_outdated): integer}
  PendingSecret: {path: text, kind: text, (review): text, keys: [text], (problem): text}
  CredentialEntry: {kind: text, name: text, (mod_revision): integer, keys: [text], (problem): text}
  SecretSummary: {stored: integer, unopenable: integer, keys: [text], missing_keys: [text]}
  Release: {changes: [ConfigChange], (comment): text, (unchanged): UnchangedSince, (restores): integer, (source): text}
  Rollback: {(path): text, (prefix): text, revision: integer, (literal): boolean, (comment): text, (unchanged): UnchangedSince, (abort_rollouts): boolean}
  PlanRequest: {(changes): [ConfigChange], (unchanged): UnchangedSince, (restores): integer, (source): text, (set): EntryToSet, (edit): EntriesToEdit, (assign): ValuesToAssign, (apply): FilesToApply, (promote): Promotion, (undo): Undo, (rollback): Rollback, (rename): Rename, (remove): Removal, (review): text, (stages): [Stage], (stop_when): StopWhen, (healthy): text, (untried): [text]}
  EntriesToEdit: {changes: [ConfigChange], (order): [text]}
  ValuesToAssign: {values: [ValueToAssign]}
  ValueToAssign: {layer: text, name: text, (value): json, (delete): boolean, (path): text}
  FilesToApply: {layers: [LayerToApply], (compare_only): boolean}
  LayerToApply: {prefix: text, files: [ParsedFile], (prune): boolean, (objects): [text], (verbatim): boolean, (order): [text], (reorder): boolean}
  ParsedFile: {name: text, (syntax): file syntax, values: {"*": json}}
  ComparedLayer: {prefix: text, values: [ComparedValue], stores: {"*": json}, deletes: [text], reordered: [ReorderedMap], unordered: [text]}
  ReorderedMap: {name: text, from: [text], to: [text]}
  ComparedValue: {type: text, path: text, (from): json, (to): json, (file): text}
  EntryToSet: {path: text, value: json, (if_revision): integer}
  Promotion: {application: text, from: text, to: text, (names): [text], (all): boolean}
  Undo: {revision: integer, (prefix): text, (literal): boolean}
  Rename: {application: text, to: text, (keep): boolean}
  Removal: {application: text}
  ChangePlan: {revision: integer, (release): Release, (comment): text, entries: [PlannedEntry], (layers): [ComparedLayer], (keeps_order): boolean, (effect): ChangeEffect, (obstacles): [ChangeObstacle], (overridden): [ChangeObstacle], (suggested_stages): [Stage], (targets): TargetList, (stages): [Stage], (remaining): [RemainingDifference], (remaining_omitted): integer, rollouts: [RolloutInRange], (checked): WarningCheck, warnings: [ChangeWarning]}
  PlannedEntry: {type: text, path: text, (name): text, (from): json, (to): json, (from_omitted): boolean, (to_omitted): boolean, (inherited_from): text}
  RemainingDifference: {name: text, path: text, reason: text, (source): json, (target): json, (source_omitted): boolean, (target_omitted): boolean}
  RolloutInRange: {id: text, state: text, paths: [text], action: text}
  ChangeWarning: {type: text, message: text}
  WarningCheck: {complete: boolean, (reason): text, prefixes: [text]}
  ConfigDifference: {path: text, type: text, (from): json, (to): json}
  ConfigDifferences: {from: integer, to: integer, changes: [ConfigDifference]}
  ConfigSchema: {prefix: text, mod_revision: integer}
  ConfigSchemaList: {revision: integer, items: [ConfigSchema], (filtered): boolean}
  ReportPage: {items: [Report], revision: integer, more: boolean, next: text or null, (filtered): boolean}
  RolloutList: {revision: integer, items: [Rollout], (filtered): boolean}
  ProtectionPolicy: {(approvals): integer, (approvers): [text], (except): [text], (staged): boolean, (min_duration): duration, (stages): [Stage]}
  Protection: {(profile): text, (prefix): text, approvals: integer, approvers: [text], except: [text], staged: boolean, (min_duration): duration, (stages): [Stage], author: text, at: time}
  ProtectionList: {revision: integer, items: [Protection], (filtered): boolean}
  Freeze: {(profile): text, (prefix): text, comment: text, author: text, at: time}
  FreezeList: {revision: integer, items: [Freeze], (filtered): boolean}
  ReviewRequest: {(changes): [ConfigChange], (rollback): Rollback, (schemas): [SchemaEdit], (stages): [Stage], (stop_when): StopWhen, (healthy): text, (comment): text, (unchanged): UnchangedSince, (restores): integer, (source): text}
  SchemaEdit: {prefix: text, (schema): json, (delete): boolean, (force): boolean}
  ReviewSchema: {prefix: text, (schema): json, (delete): boolean, (force): boolean, (current): json, (current_omitted): boolean}
  ReviewChange: {path: text, (value): json, (delete): boolean, (current): json, (current_omitted): boolean}
  Review: {id: text, state: text, author: text, at: time, comment: text, paths: [text], count: integer, approved_by: [text], approvals_missing: integer, approver_roles: [text], may_approve: boolean, (stages): [Stage], (stop_when): StopWhen, (healthy): text, (reason): text, (rejected_by): text, (revision): integer, (rollout): text, (rollout_state): text, (changes): [ReviewChange], (schemas): [ReviewSchema], (targets): TargetList, (warnings): [ChangeWarning]}
  ReviewList: {revision: integer, items: [Review], (filtered): boolean}

  RestartIntensity: {(restarts): integer, (within): duration, (on_limit): text}
  Placement: {(strategy): text, (labels): [text]}
  Specification: {kind: text, (arguments): json, (restart): restart policy, (restart_intensity): RestartIntensity, (redundancy): NumberOrText, (placement): Placement, (hand_over): boolean, (start_timeout): duration, (stop_timeout): duration, (tags): [text], (metadata): {"*": text}}
  NamedSpecification: {name: text, kind: text, (wait_for): singleton wait, "*": json}
  Process: {name: text, kind: text, state: text, node: text or null, token: integer or null, revision: integer, restarts: integer, started_at: time or null, last_failure: text or null, (instances): [Instance], (warning): text, (reason): text, (held_as): text, (failures): integer, (unconfirmed_workers): [UnconfirmedWorker], (run_requested): boolean, (last_run): LastRun, (next_run): time or null, (runs): [Run], specification: Specification}
  Instance: {node: text or null, token: integer, state: text, restarts: integer, started_at: time or null, last_failure: text or null}
  Run: {at: time, state: text, node: text, attempt: integer, missed: integer, (manual): boolean, result: text or null}
  UnconfirmedWorker: {token: integer, node: text, reason: text}
  LastRun: {at: time, succeeded: boolean, result: text, consecutive_failures: integer}
  ProcessBatch: {items: [NamedSpecification], (on_failure): batch failure}
  BatchResult: {name: text, status: integer, (problem): Problem}
  BatchResults: {results: [BatchResult]}
  LibraryJob: {name: text, health: text, instance: text, (last_due_at): time, (next_due_at): time, (warning): text}
  Calendar: {now: integer, due: integer or null, next: integer}
  LibraryJobPage: {revision: integer, more: boolean, next: text or null, items: [LibraryJob], (filtered): boolean}
  Singleton: {name: text, kind: text, state: text, node: text or null, token: integer or null, started_at: time or null, (candidate): text, (returned): boolean, (standby): integer, (held_as): text, "*": json}
  SingletonPage: {revision: integer, more: boolean, next: text or null, items: [Singleton], (filtered): boolean}
  ProcessPage: {revision: integer, more: boolean, next: text or null, items: [Process], (filtered): boolean}
  Migration: {(node): text}

  Appended: {context: text, sequence: integer, stamp: integer, hash: text, revision: integer}
  LedgerEntry: {(context): text, (type): text, sequence: integer, stamp: integer, key: text, (value): text, (value_base64): text, (metadata): json, hash: text, revision: integer, at: time, (author): text}
  NewEntry: {key: text, (value): text, (value_base64): text, (metadata): json, (stamp): integer}
  EntryPage: {context: text, revision: integer, items: [LedgerEntry], more: boolean, next: integer or null, last_sequence: integer}
  EntryProof: {context: text, sequence: integer, revision: integer, leaf: text, content: text, index: integer, count: integer, path: [text], root: text}
  RevisionRoot: {revision: integer, count: integer, root: text}
  LedgerRoot: {count: integer, root: text}
  LedgerChanges: {revision: integer, events: [LedgerEntry], next: integer}
  Ledger: {context: text, last_sequence: integer, stamp: integer}
  LedgerPage: {revision: integer, items: [Ledger], more: boolean, next: text or null, (filtered): boolean}
  LedgerLoaded: {restored: integer, last_sequence: integer}
  GroupMember: {(group): text, member: text, node: text, data: json, joined_at: time}
  ChatMessage: {id: text, room: text, user: text, (authenticated_user): text, text: text, at: time, stamp: integer, node: text, sequence: integer, (durable_on): integer}
  GroupSize: {group: text, size: integer}
  GroupPage: {more: boolean, next: text or null, items: [GroupSize], (filtered): boolean}
  Group: {group: text, members: [GroupMember]}
  Message: {data: json}
  Recipients: {recipients: integer}
  Published: {id: text}
  ChannelMessage: {id: text, node: text, at: time, data: json}
  ChannelSize: {channel: text, messages: integer}
  ChannelList: {channels: [ChannelSize], (filtered): boolean}
  ChannelPage: {messages: [ChannelMessage], next: text or null, (gap): boolean}
  ChatMessageToSend: {(user): text, text: text}
  ChatPage: {room: text, messages: [ChatMessage], more: boolean, position: text, (gap): boolean}
  ChatRoom: {room: text, messages: integer, dropped: integer, last_at: time}
  ChatRoomList: {rooms: [ChatRoom], (filtered): boolean}
  ChatUser: {user: text, node: text, since: time}
  ChatPresence: {room: text, users: [ChatUser]}

  ZooKeeper: {state: text, mode: text, (leader): text, (entry_bytes_max): integer}
  Status: {node: text, cluster: text, version: text, role: text, ready: boolean, applied_index: integer, revision: integer, log_bytes: integer, (log_full): boolean, zookeeper: ZooKeeper, (voters): VoterCount, (peers_overridden): boolean, (format_level_max): integer, uptime_seconds: integer, trim_held_by: [text], (rebuild): json, (history_conflicts): [HistoryConflict], (set_aside): [text], (disk): DiskShortage, (disk_io): DiskIo, (failures): [FailedConnection], (waiting_for): text, (problem): text}
  FailedConnection: {port: text, address: text, cause: text, seconds: integer, what: text, remedy: text}
  NodeDiagnosis: {node: text, findings: [NodeFinding], peers: [PeerContact], settings: {"*": text}, epoch_millis: integer}
  NodeFinding: {kind: text, what: text, remedy: text}
  PeerContact: {id: text, reachable: boolean, ready: boolean}
  HistoryConflict: {common_revision: integer, local: HistorySide, remote: HistorySide}
  HistorySide: {node: text, url: text, directory: text, revision: integer, active: boolean}
  DiskIo: {state: text, stalled_files: [text], oldest_call_micros: integer, fsync_mean_micros: integer, fsync_max_micros: integer}
  DiskShortage: {directory: text, free_bytes: integer, reserve_bytes: integer, (rewrite_bytes): integer, (history_bytes): integer, (compacted_bytes): integer, (needed_bytes): integer}
  Member: {id: text, (incarnation): text, url: text, (version): text, state: text, (voter): boolean, (applied_revision): integer, labels: {"*": text}, (since): time, store: text, format_level: integer, durable_index: integer, (disk_io): DiskIo, (chat): ChatCopy}
  DiskSpace: {free_bytes: integer, total_bytes: integer}
  LimitUsage: {limit: text, scope: text, used: integer, max: integer, remedy: text, (when_full): text, (release): text, (holders): [LimitHolder]}
  LimitHolder: {user: text, used: integer}
  Load: {node: text, table_bytes: integer, (disk): DiskSpace, until: time, interval_seconds: integer, requests: [integer], latency_micros: [integer], revisions: [integer], log_bytes: [integer], heap_bytes: [integer], (limits): [LimitUsage], (evicting_limits): [LimitUsage], (turns): TurnUsage}
  TurnUsage: {waited_millis: integer, refused: integer, worked_millis: integer, heaviest: text, heaviest_millis: integer}
  Event: {id: text, scope: text, category: text, name: text, node: text, at: time, stamp: integer, (revision): integer, correlation_id: text, data: json, text: text}
  Hook: {id: text, event: text, url: text, priority: integer, revision: integer, (prefix): text, (profiles): [text], (format): text, (console_url): text, (url_hidden): boolean, (warning): text, (user): text, (silent): text, (last_result): HookResult, (backlog): integer, (missed_events): integer, (last_missed_at): time}
  HookTest: {delivered: boolean, node: text, (status): integer, (error): text, (body): text}
  HookResult: {delivered: boolean, at: time, node: text, event: text, (error): text}
  Damage: {file: text, page: integer or null, repaired: boolean, what: text}
  Scrub: {running: boolean, files: integer, bytes: integer, damaged: [Damage], digest: text or null}
  Alive: {alive: boolean}
  Ready: {ready: boolean, missing: [text], (disk): DiskShortage}
  Components: {status: text, expected: [text], ready: [text], missing: [text], failed: [text], plugins: [Plugin]}
  Plugin: {file: text, (class): text, (error): text}
  ChatCopy: {state: text, missing: integer, waiting_for: [text]}
  HealthFinding: {what: text, remedy: text}
  MemberHealth: {id: text, state: text, (chat): ChatCopy}
  VoterCount: {total: integer, live: integer, failures_tolerated: integer, missing: [text]}
  Health: {status: text, nodes: [MemberHealth], (findings): [HealthFinding], (voters): VoterCount, (secrets): SecretSummary, last_check: time}
  MemberList: {members: [Member], revision: integer}
  ClusterLeader: {leader: text, epoch: text, since: time}
  EventPage: {events: [Event], next: text or null}
  Queue: {level: integer, depth: integer, reset_at: time or null}
  HookWish: {event: text, url: text, (priority): integer, (prefix): text, (profiles): [text], (format): hook format, (console_url): text}
  HookList: {hooks: [Hook], revision: integer}
  Draining: {state: text}
  RevisionProof: {revision: integer, of: integer, leaf: text, content: text, index: integer, count: integer, path: [text], root: text}
  ConsistencyProof: {from: integer, to: integer, count_from: integer, count_to: integer, path: [text], root_from: text, root_to: text}
  Digest: {revision: integer, (count): integer, digest: text}
  Restore: {prefix: text, revision: integer}
  Restored: {restored: integer, deleted: integer, (skipped): integer, first_revision: integer, last_revision: integer, (split): integer}
  Compacted: {compacted_revision: integer}
  AtRevision: {revision: integer}
  UsersDeleted: {revision: integer, consequences: [text], (warnings): [text]}
  TokensRevoked: {revision: integer, (warnings): [text]}
  RoleStored: {revision: integer, (warnings): [text]}
  UserStored: {revision: integer, (warnings): [text]}
  Role: {name: text, permissions: [text], revision: integer}
  HoldingList: {user: text, exists: boolean, revision: integer, holdings: [Holding]}
  Holding: {kind: text, owner: text, count: integer, names: [text], releasable: boolean}
  HoldingsReleased: {released: integer, changed: integer, more: boolean, next: text or null}
  User: {name: text, roles: [text], has_password: boolean, (issuer): text, (claims): {"*": text}, (subject): text, revision: integer}
  RoleWish: {permissions: [text]}
  RoleList: {roles: [Role], revision: integer}
  UserWish: {(roles): [text], (password): text, (issuer): text, (claims): {"*": text}}
  IssuerWish: {url: text, audience: text, (keys): json, (ca): text, (groups): {"*": [text]}, (groups_claim): text, (name_claim): text, (scopes): [text], (client_secret): text, (console_url): text}
  Issuer: {name: text, url: text, audience: text, (ca): text, groups: {"*": [text]}, groups_claim: text, (name_claim): text, scopes: [text], has_client_secret: boolean, (console_url): text, fetches_keys: boolean, key_ids: [text], (fetch_error): text, revision: integer}
  IssuerList: {issuers: [Issuer], revision: integer}
  UserList: {users: [User], revision: integer}
  TokenWish: {(user): text, (ttl): duration}
  IssuedToken: {id: text, user: text, token: text, expires_at: time or null, revision: integer}
  Token: {name: text, user: text, expires_at: time or null, revision: integer}
  TokenList: {tokens: [Token], revision: integer}
  SignInIssuer: {name: text, (console_url): text}
  SignInIssuerList: {issuers: [SignInIssuer], (required): boolean}
  SignInRequest: {console_url: text, (terminal): boolean}
  SignInAttempt: {url: text, attempt: text}
  SessionRequest: {attempt: text, response: text}
  NewSession: {id: text, user: text, roles: [text], token: text, expires_at: time, revision: integer}
  Ticket: {ticket: text, ttl: duration}
  Permitted: {allowed: boolean, (missing): text, roles: [text]}
  Refusal: {user: text, missing: text, times: integer}
  WithoutUser: {kind: text, name: text}
  Refusals: {refusals: [Refusal], without_user: [WithoutUser]}
  AuditEntry: {"n": integer, time: time, node: text, (user): text, (address): text, (method): text, (route): text, (objects): [text], (more): boolean, (more_objects): [text], (omitted_within): [text], (possible_match): boolean, (status): integer, (revision): integer, (request_id): text, (comment): text, (outcome): text, (sentence): text, (repeats): integer, (event): text, (dropped): integer, crc: text}
  AuditPage: {entries: [AuditEntry], damaged: integer, more: boolean, next: text or null}
  Access: {mode: text, user: text, (roles): [text], (permissions): [text]}
  AccessMode: {mode: access mode, (force): boolean}
