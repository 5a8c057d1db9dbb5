# What the fields of schemas.yaml mean. A field has the description under its schema, or else the common one for its name.

common:
  after_ms: How many milliseconds after the commit the member applied the change
  approvals: How many approvals a change needs, 0 to 5; the default is 1
  approved_by: The users who approved the change
  approvers: An approver needs one of these roles; if there are none, every user who may write the paths can approve
  at: When the change or event occurred
  author: "Who made the change: the authenticated user, or else the header Parley-Author"
  candidate: The name of the candidate, 1 to 128 characters
  checked: In a plan or a dry run, what the warnings are based on
  comment: A comment for the history, up to 1,000 characters
  content: The content from which the leaf's hash is computed
  content_type: The media type of the value
  context: The name of the ledger
  create_revision: The revision that created the key
  delete: True if the change deletes the entry
  disk: Present while the node's disk is nearly full
  effect: In a dry run, how the change would affect applications
  obstacles: In a dry run, what currently prevents the caller from making the change
  overridden: In a plan or a dry run, the obstacles that a rollback passes with the incident permission
  suggested_stages: If the change lacks a required roll-out, stages that all its protections accept
  emergency: The reason for overriding protections and freezes
  emergency_by: The user who declared the emergency
  stages: The default stages for a review or a roll-out that names none
  targets: The applications and profiles whose values the roll-out changes
  untried_accepted_by: The users who accepted that targets get the value without a canary
  except: The users whose changes need no approvals
  expires_at: When the token expires, or null if it never does
  filtered: True if the response omits items that the user may not read
  group: The name of the group
  hash: The SHA-256 hash of the entry, in hexadecimal
  index: The position of the leaf in the tree, starting at 0
  key: The key
  key_base64: The key in Base64, for keys that are not valid UTF-8
  last_failure: Why the process last failed, or null if it has not failed
  last_sequence: The sequence number of the ledger's newest entry
  leaf: The hash of the leaf, in hexadecimal
  lease: The id of the lease that the key or lock is attached to
  min_duration: The minimum duration of the first stage of a required roll-out; the default is 1m
  mod_revision: The revision that last changed the key
  more: True if another page follows
  next: Pass this as the parameter after to get the next page
  owner: The name of the holder, 1 to 128 characters
  paths: The configuration paths that the change affects
  permissions: The role's permissions, such as read key orders/*
  prev: The previous version, if the request asked for it and the history still has it
  proposal: The id of the proposal on which the members voted
  review: The id of the review in which the change was approved
  revision: The store revision that the response reflects
  roles: The names of the user's roles
  room: The name of the chat room
  root: The root hash of the Merkle tree, in hexadecimal
  sequence: The number of the entry in its ledger, starting at 1
  split: The number of parts, if the operation was split across several revisions
  staged: True if a change needs a roll-out whose first stage reaches only some clients, with thresholds for rejected and silent clients
  stamp: A Lamport timestamp
  token: The fencing token, which is greater than that of every earlier grant
  restores: The revision whose stable values a release restores. With `write incident` on its paths, such a release passes protections and freezes
  source: The word files or stored, as in the header Parley-Source. The release of a plan has it where it is needed
  unchanged: Refuses the change if certain entries have changed since a revision
  value: The value as text
  value_base64: The value in Base64, as an alternative to value
  version: The number of puts since the key was created
  votes: The votes, keyed by member name
  wait: How long to wait in the queue, up to 5m; the default is 0s
  warnings: What the author of the change should know

schemas:
  Problem:
    type: A URN that identifies the kind of error
    title: A short summary of the kind of error
    status: The HTTP status
    detail: What went wrong with this request
    outcome: For writes, not-applied if nothing changed, or unknown if the write may have been applied
    field: The parameter, header or JSON pointer that caused the error
    allow: The kind of a doubtful change, with which the parameter allow accepts it
    meant: The path or name that the author of a doubtful change probably meant
    request_id: The id under which the node logs the request
    node: The node that responded
    held_as: "For lock-held, the other kind that holds the name: lock, semaphore, election or process"
  KeyItem:
    excerpt: The part of the value that matched the parameter contains
  KeyOrFolder:
    key: The key; a group of keys has only the field prefix
    excerpt: The part of the value that matched the parameter contains
    prefix: With a delimiter, the prefix that a group of keys shares, up to and including the delimiter
  KeyList:
    items: The keys and, with a delimiter, the groups of keys
    count: With count_only, the number of keys in the range
  Written:
    revision: The revision of the write
    created: True if the key did not exist before
  History:
    items: The versions, newest first
    next: Pass this as the parameter before to get the next page
  KeyVersion:
    revision: The revision of the change
    type: put or delete
    node: The node through which the change was made
  KeyChanges:
    revision: The revision of the changes
    events: The changes; empty if the wait timed out
    next: Pass this as the parameter from to continue
  KeyChange:
    type: put or delete
  Watch:
    id: The id of the watch on this node
    kind: sse, long-poll or websocket
    range: What is being watched
    delivered_revision: The revision up to which changes have been delivered
    lag_revisions: How many revisions the watch is behind
    since: When the watch was opened
  Transaction:
    compare: The comparisons, all of which must be true for the transaction to succeed
    success: The operations to run if all comparisons are true, up to 128
    failure: The operations to run otherwise, up to 128
  Comparison:
    target: "What to compare: value, version, create_revision or mod_revision"
    op: "The operator: =, !=, < or >"
    value: The operand if the target is value
    version: The operand if the target is version
    create_revision: The operand if the target is create_revision
    mod_revision: The operand if the target is mod_revision
  Operation:
    put: Stores a value
    get: Reads one key
    delete: Deletes a key or a range
    range: Reads a range
  KeyRange:
    key: Selects one key
    prefix: Selects the keys with this prefix
    start: The start of the range, inclusive
    end: The end of the range, exclusive
    limit: The maximum number of keys to read
  TransactionDone:
    succeeded: True if all comparisons were true
    results: One result for each operation of the branch that ran
  KeyRead:
    item: The key, or null if it does not exist
  RangeDeleted:
    deleted: The number of deleted keys
  RangeRead:
    items: The keys in the range
    more: True if the range has more keys than were returned
  OperationDone:
    put: The result of a put
    get: The result of a get
    delete: The result of a delete
    range: The result of a range read
  Quota:
    name: The prefix, followed by *
    keys: The maximum number of keys
    bytes: The maximum total size of the keys and their values, in bytes
    keys_used: The current number of keys
    bytes_used: The current size of the keys and their values, in bytes
    counting: True while existing keys are still being counted; the quota is not enforced until counting ends
    revision: The revision that last changed the quota
  QuotaStored:
    name: The prefix, followed by *
    keys: The maximum number of keys
    bytes: The maximum total size of the keys and their values, in bytes
    revision: The revision that last changed the quota
  Lease:
    id: The id of the lease
    ttl: The time to live, 1s to 24h
    remaining: The time until the lease expires, which can be up to 5 s out of date
    owner: The user who created the lease, followed by " (deleted)" once that user is deleted; missing unless the caller may read that user
    locks: The locks, semaphores and elections that the lease holds or waits for, as far as the caller may read them
    keys: The keys that are attached to the lease
  WatchList:
    count: The number of open watches
    items: The open watches, oldest first
  KeysDeleted:
    deleted: The number of deleted keys
  QuotaWish:
    keys: The maximum number of keys
    bytes: The maximum total size of the keys and their values, in bytes
  QuotaList:
    quotas: The quotas
  LeaseWish:
    ttl: The time to live, 1s to 24h
  LeasePage:
    items: The leases, oldest first
  LockWish:
    ttl: Creates a lease with this time to live; specify either ttl or lease
    lease: The id of an existing lease; specify either ttl or lease
    mode: exclusive (default) or shared
  SemaphoreWish:
    ttl: Creates a lease with this time to live; specify either ttl or lease
    lease: The id of an existing lease; specify either ttl or lease
    permits: How many permits to acquire; the default is 1
    limit: The total number of permits, 1 to 1,000, which must be the same for all clients
  Candidacy:
    ttl: Creates a lease with this time to live; specify either ttl or lease
    lease: The id of an existing lease; specify either ttl or lease
    value: The value that the leader publishes, up to 4,096 bytes
  LeaderValue:
    value: The value that the leader publishes, up to 4,096 bytes
  StillQueued:
    lease: The lease that holds the place in the queue; renew it, and repeat the request with it
    held_as: "The other kind that holds the name: lock, semaphore, election or process"
    detail: Says in words which other kind holds the name
  Lock:
    name: The name of the lock or semaphore
    owner: The owner name that the client supplied
    mode: exclusive or shared
  Permits:
    name: The name of the lock or semaphore
    owner: The owner name that the client supplied
    permits: The number of permits
    limit: The semaphore's total number of permits
  Elected:
    name: The name of the election
    value: The value that the leader publishes
  Holders:
    name: The name of the lock or semaphore
    limit: The semaphore's total number of permits
    holders: The current holders
    waiting: The waiting clients, in queue order
    held_as: "The other kind that holds the name: lock, semaphore, election or process"
  Holder:
    owner: The owner name that the client supplied
    mode: exclusive or shared
    permits: The number of permits
    since: When the lock was granted
  Waiter:
    owner: The owner name that the client supplied
    mode: exclusive or shared
    permits: The number of permits
  LockPage:
    items: The locks or semaphores that are in use, sorted by name
  GuardStored:
    name: The name of the lock
    id: The id of the guard
    prefix: Only holders of the lock may write keys with this prefix
  Election:
    name: The name of the election
    leader: The leader, or null if there is none
    waiting: The waiting candidates, in queue order
    held_as: "The other kind that holds the name: lock, semaphore, election or process"
  Leader:
    value: The value that the leader publishes
    since: When the leader was elected
    returned: true if the singleton's function has returned, while its instance keeps the term
  GuardWish:
    prefix: Only holders of the lock may write keys with this prefix
  Guard:
    id: The id of the guard
    prefix: Only holders of the lock may write keys with this prefix
  GuardList:
    name: The name of the lock
    guards: The lock's guards
  ElectionPage:
    items: The elections that are in use, sorted by name
  ConfigChange:
    path: The path of the entry
    value: The new JSON value
  RolloutChange:
    path: The path of the entry
    value: The new JSON value
    previous: The value before the roll-out, if there was one
    previous_omitted: True if the previous value was left out because the response would be too large
  UnchangedSince:
    prefixes: The prefixes below which nothing may have changed, up to 1,000
    since: The revision after which nothing may have changed
  ChangeObstacle:
    type: permission-denied, frozen, needs-review or needs-rollout
    path: The first path that the obstacle applies to
  ChangeEffect:
    affected: The profiles whose values would change, or that have a problem or a new warning
    unaffected: How many profiles include a changed layer and would keep their values
    omitted: How many profiles were not examined, because the caller may not read them or a limit on size or time was reached
    instances_unknown: True if a node did not list its instances, so that combinations of profiles may be missing
  ProfileEffect:
    application: The name of the application
    profile: The name of the profile, or the comma-separated names of profiles that instances combine
    differences: How many names would be added, changed or removed
    added: Up to 20 of the new names
    changed: Up to 20 of the names whose values would change
    removed: Up to 20 of the names that would be removed
    problems: Why the resulting configuration cannot be delivered in one of the output formats
    warnings: Up to 20 new name conflicts, which different output formats resolve differently
    values: With values=true, up to 1,000 of the values that would differ, and about 2 MiB for all profiles together. Secrets stay sealed
  ValueChange:
    name: The name that the application sees
    from: The current value, which may be inherited; absent if the name is not set
    to: The value after the change; absent if the name would not be set
    from_omitted: True if the current value was left out because it is larger than 16 KiB
    to_omitted: True if the new value was left out because it is larger than 16 KiB
  ConfigChanged:
    path: The path, if the request changed one entry
    secrets: The changed paths whose new values contain secrets
    value: The new JSON value
    revision: The revision that committed the change
    applied: The members that are known to have applied the change, by name
    pending: The members that have not applied the committed change yet
    rollouts: The roll-outs that a rollback has aborted or left under way
  Vote:
    vote: ack if the member accepted the change, or nack if the member rejected it
    reason: Why the member rejected the change
  Proposal:
    id: The id of the proposal
    state: pending, committed, rejected (by votes), refused (by a check at the commit) or aborted (after the timeout)
    revision: The revision that committed the change
    reason: The type of the problem, if the change was refused
    node: The node that proposed the change
    at: When the change was proposed
    required: The number of members that must accept the change
    voters: The members that may vote
  ConfigHistory:
    items: The changes, newest first
    next: Pass this as the parameter before to get the next page
    complete_since: Changes before this revision may be missing
  ConfigVersion:
    revision: The revision of the change
    path: The path of the entry
    type: put, delete or rollout
    value: The new JSON value
    previous: The stable value before the change; absent if the entry did not exist
    reverted: The value that a stopped or aborted roll-out withdrew; absent if the roll-out was deleting the entry
    old_values_omitted: True if previous or reverted may be missing, because the value is no longer kept or the page is too large
    version: The number of puts since the entry was created
    node: The node through which the change was made
    rollout: The id of the roll-out that this step belongs to
    state: The state of the roll-out after this step
    stage: The stage of the roll-out
    reason: Why the roll-out took this step
  ConfigChanges:
    revision: The revision of the changes
    events: The changes; empty if the wait timed out
    next: Pass this as the parameter from to continue
  ConfigEvent:
    type: put or delete
    path: The path of the entry
    value: The new JSON value
    create_revision: The revision that created the entry
    mod_revision: The revision that last changed the entry
    version: The number of puts since the entry was created
  Report:
    client: The name of the client
    path: The entry that the report is about; specify either path or prefix
    prefix: The prefix that the report is about; specify either path or prefix
    revision: The revision that the client read
    status: applied or rejected
    reason: Why the client rejected the value, up to 1,000 characters; listed only for users who may read the client's own layers or write the changed paths
    node: The node that received the report
    at: When the report was received
  RolloutPlan:
    healthy: A Prometheus query of up to 2,000 characters, whose samples must all be 1
    changes: The entries to set or delete
    stages: The stages, 1 to 20; each adds clients to those of the earlier ones. They may be omitted if a protection has default stages
    untried: The targets that may get the value without a canary, such as orders/prod
    stop_when: The thresholds at which the roll-out stops
  Target:
    name: The application and its profiles, such as orders/prod,eu, or paths for the clients that read without layers
    application: The application
    profiles: The profiles, separated by commas
    instances: How many live instances can try the value
    protected: True if a protection requires a canary for the target
    state: pending, tried, or untried if no instance can try the value
    covered_by: "What stands in for the canary of an untried target: canary, review, user or first-values"
    accepted_by: The user who accepted the target without a canary
    canaries: In a roll-out, how many instances of the target have been given the value
    rejected: How many of the canaries have rejected the value
  TargetList:
    items: The targets that the caller may read
    untried: How many targets are untried, including the omitted ones
    omitted: How many targets the caller may not read
  Stage:
    instances: How many instances of each target the stage selects, 1 to 100, instead of a percentage
    percent: The percentage of clients that get the new value, 1 to 100
    labels: Restricts the stage to clients with these labels, such as zone=a,version=3
    for: How long the stage lasts, 1 second to 30 days
    revision: The revision at which the stage began
    at: When the stage began
  StopWhen:
    rejected: How many clients must reject the value to stop the roll-out, as a number or a percentage such as 20%; the default is 1
    silent: How many clients may read the value without reporting before a stage ends, as a number or a percentage; the default, 0, means no limit
  RolloutClients:
    read: The number of clients that have read the new value
    applied: The number of clients that have applied the new value
    rejected: The number of clients that have rejected the new value
    silent: The number of clients that have read the new value without reporting
    left: The number of clients that have announced their end
    vanished: The number of clients that have stopped reporting
  RolloutHealth:
    status: passing, failing or inconclusive
    reason: Why the health query is not passing
  ConfigInstance:
    client: The name of the instance
    labels: The instance's labels, separated by commas
    profiles: The instance's profiles, separated by commas
    node: The node that last served the instance
    last_seen: When the instance last had an open request
    state: current, behind, canary, rejected, unknown or gone
    reason: Why the instance rejected its configuration or has no verdict yet
  LayerRollout:
    id: The id of the roll-out
    state: running, paused or stopped
  LayerState:
    application: The name of the application
    profile: The name of the profile
    empty: True if the layer has no entries of its own
    protected: True if a protection covers at least a part of the layer
    frozen: True if a freeze covers at least a part of the layer
    rollouts: The unfinished roll-outs, and a stopped one until the layer gets another value or roll-out
    reviews: The ids of the reviews that wait for an approval
  LayerStateList:
    items: The layers that the caller may read, ordered by prefix
  ValueName:
    application: The name of the application
    name: The name that the application sees
    profiles: The profiles whose layers define the name
  ValueNameList:
    items: The matches, with exact and short names first
    truncated: True if there may be further matches
  ExplainedValue:
    name: The name that the application sees
    value: The stable value, with its secrets sealed
    path: The entry that the value comes from
    hides: The entries that the value overrides
  PipelineWrite:
    revision: The revision of the release
  ReadableValues:
    values: The merged values
    hidden_layers: The layers that have entries, but were left out because the caller may not read them
    pipeline: The last release in which a pipeline wrote the application's layer of the first profile
  InstanceCount:
    application: The name of the application
    current: How many instances are up to date
    behind: How many instances have not reported on the latest change
    canary: How many instances get the value of an unfinished roll-out
    rejected: How many instances have rejected their configuration
    unknown: How many instances have no report, which the cluster may have evicted
  InstanceCountList:
    items: The applications that have connected instances in a profile that the caller may read
    unreachable: The nodes that did not respond, whose instances are not counted
    truncated: True if a node has more instances than it can report, which is about 30,000
  InstancePage:
    items: The instances, ordered by name
    unreachable: The nodes that did not respond, whose instances may be missing
  TrialList:
    rollouts: The ids of the roll-outs
  TrialReport:
    rollout: The id of the roll-out
    client: The name and the labels of the client, as sent when reading the configuration; by default, the header Parley-Client
    session: A random name for this run of the client, up to 64 characters
    status: trying, healthy, rejected or left
    reason: Why the client rejects the value, up to 1,000 characters
  TrialState:
    state: The state of the roll-out; keep reporting while it is running or paused
    rejected: True if this client has rejected the value, perhaps before a restart
    reason: Why the client rejected the value, or else empty
    interval_ms: How many milliseconds to wait before the next report
  Rollout:
    warnings: In the response that starts the roll-out, what its author should know
    healthy: The health query
    health: The latest result of the health query
    id: The id of the roll-out
    state: running, paused, finished, stopped (automatically) or aborted (by an operator)
    reason: Why the roll-out is in this state
    cause: "Why the roll-out is paused: operator, freeze, protection, no-readers, vanished, departures, restart, untried, health-query or census"
    stage: The number of the current stage
    stage_left: The time until the current stage ends
    stages: The stages, 1 to 20; each adds clients to those of the earlier ones
    stop_when: The thresholds at which the roll-out stops
    clients: How many clients have read and reported the new value
    node: The node through which the roll-out was started
    started_at: When the roll-out started
    changed_at: When the roll-out last changed
    revision: The revision that last changed the roll-out
    changes: The entries to set or delete
    reports: The status of individual clients
  Protection:
    profile: The protected profile, which includes the base layers and the schemas
    prefix: The protected prefix
  ProtectionList:
    items: The protections
  Freeze:
    profile: The frozen profile, which includes the base layers and the schemas
    prefix: The frozen prefix
    comment: The reason for the freeze
  FreezeList:
    items: The freezes
  ReviewRequest:
    changes: The entries to set or delete; specify changes or rollback, unless there are schemas
    rollback: The entries to revert, without a comment of their own
    schemas: The schemas of prefixes to attach or delete together with the entries; at most 200
    stages: The stages, if the change is a roll-out
    stop_when: The thresholds at which the roll-out stops
    healthy: The health query of the roll-out
  SchemaEdit:
    prefix: The prefix that the schema applies to
    schema: The new JSON Schema; specify either schema or delete
    delete: True to delete the schema
    force: True to attach the schema even if existing values violate it
  ReviewSchema:
    prefix: The prefix that the schema applies to
    schema: The new JSON Schema, until the review is applied or rejected
    delete: True if the schema is deleted
    force: True if the schema is attached even if existing values violate it
    current: The schema that the prefix has now, until the review is applied or rejected
    current_omitted: True if the current schema is omitted to limit the size of the response
  ReviewChange:
    path: The path of the entry
    value: The new JSON value, until the review is applied or rejected
    current: The value that the entry has now, until the review is applied or rejected
    current_omitted: True if the current value is omitted to limit the size of the response
  Review:
    id: The id of the review
    warnings: In the response that opens the review, what its author should know
    state: open, outdated, submitted (the members are voting), applied or rejected
    at: When the review was opened
    paths: The changed paths; a list of reviews shows the first 20
    count: The number of changed paths
    approvals_missing: The smallest number of approvals that the review still needs
    approver_roles: The roles from which approvals are missing
    may_approve: True if an approval by the caller would count
    stages: The stages, if the change is a roll-out
    stop_when: The thresholds at which the roll-out stops
    healthy: The health query of the roll-out
    reason: Why the review is outdated or was rejected, or which key this node lacks to approve it
    rejected_by: The user who rejected the review
    revision: The revision that committed the release or started the roll-out
    rollout: The id of the roll-out that the last approval started
    rollout_state: "The state of that roll-out: running, paused, finished, stopped or aborted. A stopped or aborted roll-out has been reverted."
    changes: The entries to set or delete, if the caller may read all of them
    schemas: The schemas of prefixes to attach or delete; a list of reviews shows the first 20, without their content
  ReviewList:
    items: The reviews, newest first
  Application:
    name: The name of the application
    profiles: The application's profiles
  ApplicationList:
    applications: The applications
  SpringPropertySource:
    name: The name of the layer, as Spring shows it
    source: The layer's properties, by name
  SpringEnvironment:
    name: The requested applications
    profiles: The requested profiles
    label: The requested label, or null
    version: The revision that was read
    state: Always null
    propertySources: The layers, highest precedence first
  PlainSecret:
    layer: The layer in which the secret can be decrypted, such as orders/prod/
    value: The secret in plain text; specify either value or sealed
    sealed: A sealed text, to be sealed again with the current key
    from: The layer that the sealed text belongs to, if that is another layer
  SecretEntry:
    path: The path of the entry
    staged: True if the value belongs to an unfinished roll-out
    keys: The ids of the keys that the entry's secrets need
    problem: Why this node cannot decrypt the entry
  SecretList:
    keys: The ids of this node's keys, starting with the key that encrypts new secrets
    items: The entries that contain secrets
    pending: The secrets of undecided changes that need another key than the current one. They cannot be resealed.
    credentials: Without a prefix, the hooks and issuers whose URL or client secret is sealed or could be
    hidden_outdated: How many hooks and issuers that the user may not read need another key than the current one
  PendingSecret:
    path: The path that the change would set
    kind: review (open or outdated) or proposal (the members are voting)
    review: The id of the review, if the user may read everything that it changes
    keys: The ids of the keys that the value's secrets need
    problem: Why this node cannot decrypt the value
  CredentialEntry:
    kind: hook or issuer
    name: The name of the hook or issuer
    mod_revision: The revision that last changed the hook or issuer
    keys: The id of the key that the secret needs; empty if it is stored as plain text
    problem: Why this node cannot decrypt the secret
  SecretSummary:
    stored: How many entries contain secrets
    unopenable: How many of those entries this node cannot decrypt
    keys: The ids of the keys that the secrets need, including those in open reviews
    missing_keys: The ids of the keys that this node lacks for the stored entries
  SealedSecret:
    sealed: The encrypted secret, to be stored as a configuration value
  Release:
    changes: The entries to set or delete, up to 10,000
  Rollback:
    path: The entry to revert; specify either path or prefix
    prefix: The prefix to revert; specify either path or prefix
    revision: The revision to revert to
    literal: Accept a prefix that is both a folder and the start of other names, or whose final * matches nothing
    abort_rollouts: In /v1/config-rollbacks, first abort the roll-outs that lie wholly within the path or prefix
  PlanRequest:
    changes: Plan exactly these entries. A request names one kind of change, which is this one or one of the next ten.
    set: Plan a new value for one entry and for the other spellings of its name
    edit: Plan changes of several entries and of the other spellings of their names
    assign: Plan new values for names as services see them, wherever their layers store them
    apply: Plan to make layers match parsed files
    promote: Plan to copy values from one profile to another
    undo: Plan to revert one release
    rollback: Plan to revert a path or prefix; only path, prefix, revision and literal are allowed
    rename: Plan to move all entries of an application
    remove: Plan to delete all entries of an application
    review: Plan the approval of the review with this id
    stages: The stages, to plan the change as a roll-out
    stop_when: The thresholds at which the roll-out stops
    healthy: The health query of the roll-out, which a plan does not run
    untried: The targets that would get the value without a canary
  EntriesToEdit:
    changes: The entries to store or delete. A deletion does not affect other spellings.
    order: The paths of values in the order that their keys are to have; without it, the stored order stays
  ValuesToAssign:
    values: The values to set or delete
  ValueToAssign:
    layer: The prefix of the layer, such as orders/prod/
    name: The name of the value, such as db.pool
    value: The new JSON value, which the other spellings of the name get too
    delete: True to delete the name, but not its other spellings
    path: The path within the layer to use if the name is new there
  FilesToApply:
    layers: Up to 10,000 prefixes with their files
    compare_only: True to get only the revision and the member layers, without a release or any checks of it
  LayerToApply:
    prefix: The prefix with its final slash, or empty for the whole configuration
    files: Up to 100 files, of which no two define the same path
    prune: True to delete the stored values that the files lack, except secrets; not allowed for the empty prefix
    objects: The relative paths below which new values become one entry
    verbatim: True if the values are whole entries, to be stored at exactly their paths
    order: The paths of all values in the order of the files; without it, the stored order stays
    reorder: True to give that order also to the stored maps that are still sorted and do not change
  ParsedFile:
    name: What messages call the file
    syntax: typed (the default), or properties or env for text that takes the type of the stored value
    values: Scalars, lists and empty objects by their paths relative to the prefix
  ComparedLayer:
    prefix: The prefix, to which all other paths are relative
    values: The values that differ
    stores: The new values of the entries that change
    deletes: The entries to delete
    reordered: The maps whose stored keys get another order
    unordered: The names of the maps that will not be served in the given order
  ReorderedMap:
    name: The name of the map, which is empty for the top level
    from: The keys in their present order
    to: The keys in their new order
  ComparedValue:
    type: add, change, delete, or keep for a value that stays although the files lack it
    path: The path of the value, which continues into its entry if that is an object
    from: The stored value
    to: The new value
    file: The file that has the new value
  EntryToSet:
    path: The path of the entry
    value: The new JSON value
    if_revision: If other spellings change too, the revision at which the entry must have been modified last, or 0 if it must not exist
  Promotion:
    application: The name of the application
    from: The profile to copy from
    to: The profile to copy to
    names: The values or sections to copy
    all: True to copy everything that the source profile's own layer sets, except secrets
  Undo:
    revision: The revision of the release
    prefix: Revert only the paths with this prefix
    literal: Accept a prefix that is both a folder and the start of other names
  Rename:
    application: The current name
    to: The new name
    keep: True to keep the entries under the current name too
  Removal:
    application: The name of the application
  ChangePlan:
    revision: The revision on which the plan is based
    release: The body of the release, roll-out or review that makes the change; absent if no entry changes, and for a review
    comment: A suggestion for the comment in the history
    entries: The entries that change, or for a promotion, the settings
    layers: With compare_only, the differences of each layer, in the order of the request
    keeps_order: With compare_only, whether the cluster stores the order of keys, which it does once all nodes are upgraded
    effect: How the change affects applications
    obstacles: What currently prevents the caller from making the change
    stages: The default stages of the change's protections, unless the request describes a roll-out
    remaining: For a promotion, the first 1,000 settings that stay different
    remaining_omitted: How many more settings stay different
    rollouts: The roll-outs that are under way where the change applies
  PlannedEntry:
    type: add, change or delete
    path: The path of the entry or setting
    name: For a promotion, the name of the setting
    from: The current value
    to: The new value
    from_omitted: True if the current value was left out, because a plan shows at most 4 MiB of values
    to_omitted: True if the new value was left out for that reason
    inherited_from: The layer that supplies the current value, if the target's own layer does not
  RemainingDifference:
    name: The name of the setting
    path: Where the target has the setting, or would get it
    reason: not-selected, secret, inherited (by the source) or only-in-target
    source: The value in the source profile
    target: The value in the target profile
    source_omitted: True if the source's value was left out, because a plan shows at most 4 MiB of values
    target_omitted: True if the target's value was left out for that reason
  RolloutInRange:
    id: The id of the roll-out
    state: running or paused, before any abort
    paths: The first 20 of its paths that the caller may read
    action: abort, if a rollback aborts the roll-out, or else keep
  ChangeWarning:
    type: drops-values, changes-type, misses-service, empties-layer, deletes-secret, loses-access, earlier-secret, other-spelling, unknown-profile, unknown-path, missing-slash, skipped-secret, stays-different, not-restored, partly-restored, left-behind or partly-readable
    message: A sentence for people, which names paths but no values
  WarningCheck:
    complete: Whether the node has examined everything that could cause a warning
    reason: Why the check is incomplete, which is permission or limit
    prefixes: The layers that the check has read, for the condition unchanged of the release
  ConfigDifference:
    path: The path of the entry
    type: added, removed or changed
    from: The value at the earlier revision, if there was one
    to: The value at the later revision, if there is one
  ConfigDifferences:
    from: The revision that the comparison starts from
    to: The revision that the comparison ends at
    changes: The entries that differ
  ConfigSchema:
    prefix: The prefix of the paths that the schema applies to
    mod_revision: The revision that last changed the schema
  ConfigSchemaList:
    items: The schemas
  ReportPage:
    items: The last report of each client
  RolloutList:
    items: Up to 200 recent roll-outs, newest first
  RestartIntensity:
    restarts: How many restarts are allowed, 0 to 1,000; the default is 5
    within: The period in which restarts are counted; the default is 10s
    on_limit: "What follows when the limit is exceeded: retry or fail. The default is retry for a permanent process, and otherwise fail. Responses can omit the default"
  Placement:
    strategy: Always consistent-hash
    labels: The process runs only on nodes that have all these labels, each written as key=value
  Specification:
    kind: The kind of process, such as heartbeat or cron
    arguments: The arguments, which depend on the kind
    restart: "When to restart an instance that has exited: permanent (always, the default), transient (after a failure) or temporary (never)"
    restart_intensity: A process that needs more restarts than this is marked as failed
    redundancy: The number of nodes that run the process, 1 (default) to 1,000, or every-node
    placement: Which nodes may run the process
    hand_over: Whether a stopping instance passes its state to the next one
    start_timeout: How long an instance may take to start; the default is 10s
    stop_timeout: How long an instance may take to stop; the default is 5s
    tags: Up to 32 names by which the list of processes can be filtered
    metadata: Arbitrary strings, by name
  NamedSpecification:
    name: The name of the process
    kind: The kind of process, such as heartbeat or cron
    wait_for: "What a request for a singleton waits for: running (default), registered or none"
  Process:
    name: The name of the process
    kind: The kind of process
    state: pending, starting, running, stopping, stopped, failed or orphaned; a process has the worst state of its instances
    node: The node that runs the process, or null
    token: The fencing token of the process instance
    revision: The revision that last changed the process
    restarts: How many times the process has been restarted
    started_at: When the process started, or null
    instances: The instances of a process that runs on several nodes
    warning: Why the process needs attention; missing if it does not
    reason: Why too few nodes can run a pending process
    failures: How many times in a row an instance has failed while the cluster retries it; missing once it has recovered
    unconfirmed_workers: The replaced workers of a callback service that may still be running
    run_requested: Whether a requested run of a cron job has yet to begin
    last_run: The run of a cron job that ended last
    next_run: When the next run of a cron job is due, or null if the job is stopped or runs only on request
    runs: The most recent runs of a cron process
    specification: What to run, and how
    held_as: lock, semaphore or election, if the process cannot start because its name is held as that kind
  Singleton:
    name: The name of the process or election
    kind: election for the singleton of a library; otherwise the kind of the process, whose other fields are present too
    state: The state of the process; an election is running if an instance leads, and otherwise pending
    node: The node that runs the process, or null
    token: The fencing token of the instance or term, or null
    started_at: When the instance started or the term began, or null
    candidate: The instance that leads the election
    returned: true if the singleton's function has returned, while its instance keeps the term
    standby: The number of instances that wait for a term
    held_as: "The other kind that holds the name: lock, semaphore, election or process"
  SingletonPage:
    items: The singletons, in the order of their names
  Instance:
    node: The node that runs the process, or null
    token: The fencing token of the process instance
    state: pending, starting, running, stopping, stopped, failed or orphaned; a process has the worst state of its instances
    restarts: How many times the process has been restarted
    started_at: When the process started, or null
  Run:
    at: The time for which the run was scheduled
    state: started, done, failed, skipped or missed
    node: The node that claimed the run
    attempt: The number of the attempt, starting at 1, or 0 if the run was missed
    missed: The number of scheduled runs that were missed before this one
    result: How the run ended, or null
    manual: True if a user asked for the run
  UnconfirmedWorker:
    token: The fencing token with which the worker was started
    node: The node that started the worker
    reason: Why the cluster could not end the worker's lease
  LastRun:
    at: The time for which the run was scheduled, or at which a manual run began
    succeeded: False if the run failed, or was skipped or missed
    result: How the run ended
    consecutive_failures: How many runs in a row have not succeeded
  ProcessBatch:
    items: The processes to register, up to 500
    on_failure: Either continue, or rollback to revert the whole batch if one item is refused
  BatchResult:
    name: The name of the process
    status: The HTTP status for this item
    problem: Why the item was refused
  BatchResults:
    results: One result for each item
  LibraryJob:
    name: The name of the job
    health: ok, failed, hanging, overdue or future
    instance: The client that claimed the last run, or that scheduled the first one
    last_due_at: When the last run was due; missing until a job with a calendar has run
    next_due_at: When the next run is due, if the library has recorded it
    warning: Why the job needs attention
  Calendar:
    now: The time on this node's clock. Like the other fields, it is in seconds since 1970
    due: The latest due time between the parameter from and now, both included; null if there is none, or without from
    next: The first due time after now
  LibraryJobPage:
    items: The jobs. Keys with other content count toward the limit, so even an empty page can be followed by another
  ProcessPage:
    items: The processes
  Migration:
    node: The node to move the process to; by default the cluster chooses one
  Appended:
    revision: The revision that appended the entry
  LedgerEntry:
    type: The kind of event, in a watch
    key: The key of the entry
    metadata: A JSON object of up to 8 KiB
    revision: The revision that appended the entry
    at: When the entry was appended
  NewEntry:
    key: The key of the entry
    metadata: A JSON object of up to 8 KiB
    stamp: The Lamport timestamp of the event that caused this entry; the entry gets a greater one
  EntryPage:
    items: The entries, oldest first
  EntryProof:
    revision: The revision that appended the entry
    count: The number of leaves in the tree
    path: The sibling hashes from the leaf upwards
  RevisionRoot:
    count: The number of leaves in the tree
  LedgerRoot:
    count: The number of leaves in the tree
  LedgerChanges:
    events: The new entries; empty if the wait timed out
    next: Pass this as the parameter from to continue
  Ledger:
    stamp: The ledger's latest Lamport timestamp
  LedgerPage:
    items: The ledgers, sorted by name
  LedgerLoaded:
    restored: The number of entries that were loaded
  GroupMember:
    member: The name of the member
    node: The node through which the member joined
    data: The member's data, any JSON of up to 4 KiB
    joined_at: When the member joined
  ChatMessage:
    id: The id of the message
    user: The name of the sender, up to 64 characters; the default is Guest
    text: The message, up to 8,192 bytes
    authenticated_user: The user whose credentials sent the message
    at: When the message was sent
    node: The node through which the message was sent
    sequence: The number that the sending node gave the message
    durable_on: The number of nodes that are known to have the message on disk
  GroupSize:
    size: The number of members
  GroupPage:
    items: The groups, ordered by name
  Group:
    members: The members that are alive
  Message:
    data: The message, any JSON of up to 64 KiB
  Recipients:
    recipients: The number of recipients
  Published:
    id: The id of the message
  ChannelMessage:
    id: The id of the message
    node: The node through which the message was published
    at: When the message was published
    data: The message, any JSON of up to 64 KiB
  ChannelSize:
    channel: The name of the channel
    messages: The number of messages that this node keeps
  ChannelList:
    channels: The channels, in the order of their names
  ChannelPage:
    messages: The messages, in the order in which this node received them
    gap: True if messages after the requested position may have been lost
  ChatMessageToSend:
    user: The name of the sender, up to 64 characters; the default is Guest
    text: The message, up to 8,192 bytes
  ChatPage:
    messages: The messages, oldest first
    position: Pass this as the parameter after to continue on any node
    gap: Present if the reader has missed messages that it can no longer get
  ChatRoom:
    messages: The number of stored messages
    dropped: The number of messages that were discarded
    last_at: When the last message was sent
  ChatRoomList:
    rooms: The chat rooms
  ChatUser:
    user: The name of the user
    node: The node that the user is connected to
    since: When the user connected
  ChatPresence:
    users: The connected users
  ZooKeeper:
    state: connected, suspended or lost
    mode: embedded or external
    leader: The node whose embedded ZooKeeper server leads, if this node knows it
    entry_bytes_max: The size limit of one log entry, in bytes
  Status:
    node: The name of this node
    cluster: The id of the cluster
    version: The version of Parley
    role: leader, or follower for every other node, including one without a quorum
    ready: True if the node serves linearizable requests
    applied_index: The last log entry that the node has applied
    revision: The newest revision on this node
    log_bytes: The size of the untrimmed log, in bytes
    zookeeper: The node's connection to ZooKeeper
    voters: The voters of the embedded ensemble
    log_full: True while the log is full and client writes are refused
    peers_overridden: True if the stored voters take precedence over the configured peers
    format_level_max: The setting `cluster.format-level-max`, if the node has it
    uptime_seconds: How long the process has been running
    trim_held_by: The lagging nodes that prevent the log from being trimmed, furthest behind first
    rebuild: The progress of copying tables from another node
    history_conflicts: The nodes that hold a different history than this node
    set_aside: Data that the node has set aside and no longer uses
    disk_io: How fast the node's disk responds
    failures: The last failure for each port of a peer or a ZooKeeper server that this node cannot connect to
    waiting_for: What the node is waiting for before it can become ready
    problem: The internal inconsistency that this node has detected
  FailedConnection:
    port: "`http`, or ZooKeeper's `election`, `quorum`, `client` or `login`"
    address: The address that the node tried
    cause: The kind of failure, such as `refused`, `timeout`, `wrong_secret` or `certificate_expired`
    seconds: How long the attempts have been failing
    what: The failure in words
    remedy: What an operator can do
  NodeDiagnosis:
    node: The name of the node
    findings: What needs an operator on this node
    peers: The other members, as this node sees them without ZooKeeper
    settings: This node's values of the settings that should agree between nodes
    epoch_millis: The time on this node's clock, in milliseconds since 1970
  NodeFinding:
    kind: The kind of finding, such as `connection`, `certificate` or `disk-full`
    what: The finding in words, to be read after the node's name
    remedy: What an operator can do
  PeerContact:
    id: The name of the member
    reachable: Whether the member answers this node's probes
    ready: Whether the member has reported within the last five seconds that it is ready
  HistoryConflict:
    common_revision: The last revision that both histories are known to share
    local: This node
    remote: The node with the other history
  HistorySide:
    node: The name of the node
    url: The address of the node's API
    directory: The node's data directory
    revision: The newest revision on the node
    active: False if the node has stopped serving or has not joined a log yet
  DiskIo:
    state: working, slow, stalled if the node keeps trying, or stepped_aside
    stalled_files: "The kinds of files that make no progress: zookeeper, tables, identity, chat, audit, process_output or log"
    oldest_call_micros: The age of the oldest unfinished write or fsync of the first three kinds, in microseconds
    fsync_mean_micros: The mean time of their fsyncs in the last 30 to 60 seconds, in microseconds
    fsync_max_micros: The longest of these fsyncs, in microseconds
  DiskShortage:
    directory: The directory whose disk is nearly full
    free_bytes: The free space, in bytes
    reserve_bytes: The space that the node keeps free, in bytes
    rewrite_bytes: How much of that space the node has added to `storage.reserve`, so that it can rewrite its largest table
    history_bytes: An estimate of the history that a compaction to the newest revision would free, in bytes. Absent until the node has sampled its tables
    compacted_bytes: An estimate of the history that is compacted but not yet freed, in bytes
    needed_bytes: The free space that the node needs in order to free all compacted history, in bytes
  Member:
    chat: Present if the member's copy of the chat is not current
    id: The name of the node
    incarnation: Identifies one run of the node's process
    url: The address of the node's API
    version: The version of Parley that the node runs
    state: joining (running but not ready, also when it has no quorum), ready, suspected, stalled, leaving or away
    voter: True if the node votes in the embedded ZooKeeper ensemble
    applied_revision: The newest revision that the node is known to have applied
    labels: The node's labels, by name
    since: When the node's current run joined the cluster
    store: The id of the node's copy of the data
    format_level: The newest format level that the node can read, or the level at which the node holds the cluster
    durable_index: The log index up to which the node has reported its tables to be on disk
    disk_io: How fast the node's disk responds, if the node has reported that within five seconds
  DiskSpace:
    free_bytes: The free space, in bytes
    total_bytes: The size of the disk, in bytes
  Load:
    node: The name of the node
    evicting_limits: The limits that drop older items instead of refusing
    table_bytes: The size of the node's tables, in bytes
    disk: The space on the node's disk
    until: When the last interval ended
    interval_seconds: The length of each interval
    requests: The number of requests in each interval
    latency_micros: The mean latency in each interval, in microseconds
    revisions: The number of revisions in each interval
    log_bytes: The size of the untrimmed log at each interval, in bytes
    heap_bytes: The used heap at each interval, in bytes
    limits: How much of each counted limit is in use now
    turns: The long requests of the last 30 to 60 seconds, if there were any
  TurnUsage:
    waited_millis: How long the requests waited for turns in total, in milliseconds
    refused: The number of requests that were refused because too many were waiting
    worked_millis: How long the requests held turns in total, in milliseconds
    heaviest: The user or the address that held turns for the longest time
    heaviest_millis: How long that caller held turns, in milliseconds
  LimitUsage:
    limit: The name of the limit
    scope: Whether the limit applies to the cluster or to each node
    used: How much is in use
    max: The maximum, without the reserve
    remedy: How to make room
    when_full: refuses; evicts, if an older item is lost; or rotates, for a history that every cluster fills in time
    release: The kind of a user's holdings whose release makes room
    holders: The three users who hold the most, largest first, as far as the caller may read those users. Of reports, only those of the last hour count
  HoldingList:
    user: The name of the user
    exists: Whether a user of this name exists now
    revision: The revision that was read
    holdings: One entry for each kind of item and each owner
  Holding:
    kind: The name of the limit toward which the items count
    owner: The user, followed by " (deleted)" for what deleted users of this name have left
    count: The number of items
    names: Up to ten of the items that the caller may read; empty for leases and for kinds that are not releasable
    releasable: Whether a DELETE of the holdings can end this kind
  HoldingsReleased:
    released: The number of items that this request has ended
    changed: The number of processes or hooks that stay because they changed during the request
    more: Whether the user holds further items of this kind
    next: The value of the parameter after for the next request
  LimitHolder:
    user: The name of the user, followed by " (deleted)" for what a deleted user has left
    used: How much the user holds
  Event:
    id: The id of the event
    scope: Whether the event belongs to the cluster or to one node
    category: cluster, leadership, processes, integrity, system, hooks or queue
    name: The name of the event, such as node_left
    text: A sentence that describes the event and is safe to show in a chat
    node: The node on which the event originated
    revision: The revision that recorded a cluster event
    correlation_id: The trace or request that caused the event
    data: Details, which depend on the event
  Hook:
    id: The id of the hook
    event: The names of events, separated by commas, or * for all. Without prefix or profiles, * excludes config_changed
    prefix: Limits the hook to events about configuration paths with this prefix
    profiles: Limits the hook to events about the configuration of these profiles
    url: The http or https URL that events are posted to
    priority: 0 (default) to 1,000; hooks with a higher priority are called first
    format: The body that the receiver expects, which is json (default), slack, mattermost, teams, google-chat or discord
    console_url: The cluster's address as browsers reach it, for the links in chat messages
    url_hidden: True if url is masked, because the user may not change the hook or the node lacks the key
    warning: Why the format does not seem to fit the URL
    revision: The revision that last changed the hook
    user: The user who last saved the hook
    silent: Why the hook is not being called
    last_result: The result of the most recent delivery since the hook was saved
    backlog: How many undelivered events have left the cluster's list and are kept for this hook
    missed_events: How many events were dropped before the hook received them, since the hook was saved
    last_missed_at: When the most recent of those events was dropped
  HookTest:
    delivered: True if the receiver accepted the message
    node: The node that made the call
    status: The HTTP status of the receiver's response
    error: Why the call failed
    body: The start of the response with which the receiver refused the message
  HookResult:
    delivered: True if the receiver accepted the event
    node: The node that made the call
    event: The name of the event
    error: Why the call failed
  Damage:
    file: The damaged file
    page: The damaged page, or null if the damage is not confined to a page
    repaired: True if the damage has been repaired
    what: A description of the damage
  Scrub:
    running: True while the scrub is running
    files: The number of files checked
    bytes: The number of bytes checked
    damaged: The damage that was found
    digest: The result of checking the state against its digest, or null if there is none yet
  Alive:
    alive: Always true
  Ready:
    ready: True if the node serves requests
    missing: The components that are not ready
  Plugin:
    file: The JAR, or the directory if it cannot be listed
    class: The class of the extension; missing if the whole file is unusable
    error: Why the node could not load it; missing if it was loaded
  Components:
    plugins: What the node found in its directory for plug-ins
    status: The overall state of the node's components
    expected: All components of the node
    ready: The components that are ready
    missing: The components that are not working
    failed: The components that have failed
  ChatCopy:
    state: copying, incomplete, stalled, failed or unpurged
    missing: The number of messages that the member is known to lack
    waiting_for: The members whose messages it may lack
  HealthFinding:
    what: What is wrong
    remedy: What an operator can do
  MemberHealth:
    chat: Present if the member's copy of the chat is not current
    id: The name of the node
    state: joining (running but not ready, also when it has no quorum), ready, suspected, stalled, leaving or away
  VoterCount:
    total: The number of voters
    live: The number of voters that are up
    failures_tolerated: How many more nodes may fail before the voters or the members lose their majority
    missing: The voters that are down
  Health:
    status: healthy, degraded if a member is not ready or a voter is down, or critical if this node cannot write
    nodes: The members as this node sees them
    secrets: Present if secrets are stored; one that this node cannot decrypt makes the status degraded
    voters: The voters of the embedded ensemble
    findings: Present if this node's copy of the chat is not current
    last_check: When the health was last checked
  MemberList:
    members: The members
  ClusterLeader:
    leader: The name of the leader
    epoch: The log index at which the leader was elected
    since: When the leader was elected
  EventPage:
    events: The events, oldest first
  Queue:
    level: Events below this priority are held back
    depth: The number of events that are held back
    reset_at: When the events will be released at the latest, or null
  HookWish:
    event: The names of events, separated by commas, or * for all. Without prefix or profiles, * excludes config_changed
    prefix: Limits the hook to events about configuration paths with this prefix
    profiles: Limits the hook to events about the configuration of these profiles
    url: The http or https URL that events are posted to
    priority: 0 (default) to 1,000; hooks with a higher priority are called first
    format: The body that the receiver expects, which is json, slack, mattermost, teams, google-chat or discord. The default is the chat that the URL belongs to, or else json
    console_url: The cluster's address as browsers reach it, for the links in chat messages
  HookList:
    hooks: The hooks
  Draining:
    state: Always leaving
  RevisionProof:
    revision: The revision that is proved to be in the tree
    of: The revision of the Merkle tree that the proof refers to
    count: The number of leaves in the tree
    path: The sibling hashes from the leaf upwards
  ConsistencyProof:
    from: The revision of the earlier tree
    to: The revision of the later tree
    count_from: The number of leaves in the earlier tree
    count_to: The number of leaves in the later tree
    path: The hashes of the subtrees from which both roots can be computed
    root_from: The root hash of the earlier tree
    root_to: The root hash of the later tree
  Digest:
    count: The number of items that the digest covers
    digest: A checksum of the live data, in hexadecimal
  Restore:
    prefix: The prefix of the keys to revert; empty for all keys, with all=true
    revision: The revision to revert to
  Restored:
    restored: The number of keys whose value was restored
    deleted: The number of keys that were deleted
    skipped: The number of keys that were not restored because their lease has ended
    first_revision: The first revision that the restore wrote
    last_revision: The last revision that the restore wrote
  Compacted:
    compacted_revision: The history before this revision has been deleted
  UsersDeleted:
    revision: The revision after the deletion
    consequences: One sentence for each exemption, approval or review that ended, and for each roll-out that was paused
    warnings: The processes and leases that outlast the deleted users, and how to end them
  TokensRevoked:
    revision: The revision after the revocation
    warnings: What else of the tokens' user still works, and how to end it
  RoleStored:
    revision: The revision of the change
    warnings: Explanations of permissions that probably do not grant what was intended
  UserStored:
    revision: The revision of the change
    warnings: Why the change probably does not have the intended effect; after the withdrawal of a password, claims or all roles, what still works and how to end it
  AtRevision:
    revision: In a response, the revision of the change; in a compaction request, the oldest revision to keep
  Role:
    name: The name of the role
    revision: The revision that last changed the role
  User:
    name: The name of the user
    has_password: True if the user has a password
    issuer: The issuer that authenticates the user
    claims: The claims that a JWT must have to act as this user
    subject: The claim sub of the person who signs in as this user
    revision: The revision that last changed the user
  RoleList:
    roles: The roles
  UserWish:
    password: The new password; omit it to keep the current one
    issuer: The issuer whose JWTs can act as this user; an empty string removes the issuer and the claims
    claims: The claims that a JWT must have to act as this user
  IssuerWish:
    url: The exact value of the claim iss in the issuer's tokens
    audience: A value that the claim aud must contain, and the client id with which people sign in
    ca: The certificate authorities, in PEM format, that the issuer's TLS certificate is checked against
    groups: The roles that the members of each group get when they sign in
    groups_claim: The claim that lists a person's groups
    name_claim: The claim that becomes a person's user name
    scopes: The scopes that a sign-in requests in addition to openid, email and profile
    console_url: The cluster's address as browsers reach it
    keys: A JSON Web Key Set; without it, nodes fetch the keys from the issuer
    client_secret: The secret of a confidential client; omit it to keep the current one
  Issuer:
    name: The name of the issuer
    url: The exact value of the claim iss in the issuer's tokens
    audience: A value that the claim aud must contain, and the client id with which people sign in
    ca: The certificate authorities, in PEM format, that the issuer's TLS certificate is checked against
    groups: The roles that the members of each group get when they sign in
    groups_claim: The claim that lists a person's groups
    name_claim: The claim that becomes a person's user name
    scopes: The scopes that a sign-in requests in addition to openid, email and profile
    console_url: The cluster's address as browsers reach it
    has_client_secret: True if a client secret is stored
    fetches_keys: False if an administrator supplied the keys
    key_ids: The ids of the trusted keys
    fetch_error: Why this node's latest attempt to fetch the keys failed
    revision: The revision that last changed the issuer or its keys
  IssuerList:
    issuers: The issuers
  UserList:
    users: The users
  TokenWish:
    user: The user whom the token identifies; the default is the caller
    ttl: How long the token is valid
  IssuedToken:
    id: The id of the token
    user: The user whom the token identifies
    token: The token itself, which no other response contains
    revision: The revision that created the token
  Token:
    name: The id of the token
    user: The user whom the token identifies
    revision: The revision that created the token
  TokenList:
    tokens: The tokens, without their secrets
  SignInIssuer:
    name: The name of the issuer
    console_url: The only address through which sign-ins with this issuer work
  SignInIssuerList:
    issuers: The issuers that map groups to roles
    required: True if access control is enforced; absent if the node cannot read its state yet
  SignInRequest:
    console_url: The address at which the browser reaches the cluster
    terminal: True if the console should show the issuer's response for copying, instead of finishing the sign-in
  SignInAttempt:
    url: The issuer's page that the browser must open
    attempt: A secret that the client needs to finish the sign-in
  SessionRequest:
    attempt: The secret from the beginning of the sign-in
    response: The fragment of the URL to which the callback redirected
  NewSession:
    id: The id of the token
    user: The name of the signed-in user
    roles: The roles that the person's groups grant
    token: The token itself, which no other response contains
    expires_at: When the token expires
    revision: The revision that created the token
  Ticket:
    ticket: Send this as the parameter ticket to open a stream; each node accepts it once
    ttl: How long the ticket is valid
  Permitted:
    allowed: True if the user has the permission
    missing: The permission that the user lacks
  Refusal:
    user: The user who would have been refused
    missing: The permission that the user lacks
    times: How many requests would have been refused
  WithoutUser:
    kind: process or hook
    name: The name of the process or hook
  Refusals:
    refusals: The requests that this node would have refused
    without_user: The processes and hooks that belong to no user, and stop working once access control is enforced
  AuditEntry:
    "n": The number of the line in its file
    time: When the request was answered
    node: The node that answered the request
    user: The user who made the request, or empty if the request was not authenticated
    address: The address of the client, or of the proxy in front of it
    method: The HTTP method
    route: The route, or the name of an etcd API method
    objects: Up to 10 permissions that the request needed, such as write key orders/7
    more: True if the request needed more permissions than objects lists
    more_objects: The further permissions, up to a few hundred; missing from the entries of version 1.1 and earlier
    omitted_within: If even more_objects is incomplete, the first few hundred layers or folders of the other names, written as permissions
    possible_match: True if the entry lacks the text of the search, which may occur in a name that the entry does not list
    status: The status of the response, or 499 if the client did not wait for it
    revision: The revision that the response reflects, or 0
    request_id: The id of the request
    comment: The header Parley-Comment of a write
    outcome: "Whether the request took effect: done, repeated, unchanged, refused, failed, partial or unknown"
    sentence: What happened, for people; the wording can change between releases
    repeats: With the parameter fold, how many identical reads the entry stands for, if more than one
    event: Present in place of a request's fields; the id of the event that ended a roll-out, which every node records
    dropped: Present in place of a request's fields; how many entries the node could not write
    crc: The checksum of the line
  AuditPage:
    entries: The entries, newest first
    damaged: How many lines were skipped because their checksum is wrong
    more: True if older lines remain to be searched, which can also be the case when this page is empty
    next: Send this as the parameter before to continue the search
  Access:
    mode: off, observe or enforce
    user: The authenticated user, or empty if there is none
    roles: The caller's roles; present together with permissions
    permissions: The caller's permissions; absent if access control is not enforced or the caller has all permissions
  AccessMode:
    mode: off, observe or enforce
    force: Enforce even if processes or hooks have no owner, which is otherwise refused with 409
