/// <reference lib="esnext.disposable" />
// All durations are in milliseconds. Revisions and fencing tokens have 64 bits, and are therefore bigints.
// Every call refuses an unknown option and an extra argument with a `TypeError`.

export interface ClientOptions {
  /**
   * The nodes of one cluster. The default is `PARLEY_ENDPOINT`, or else `127.0.0.1:7070`. An address without a scheme
   * means `https` if there is a CA file or a certificate, and otherwise `http`.
   */
  endpoints?: readonly string[];
  /** A file with the token, which is read for each request. The default is `PARLEY_ACCESS_FILE`. */
  accessFile?: string;
  /** The only certificate authorities to trust. The default is `PARLEY_CA_FILE`. */
  caFile?: string;
  /** A client certificate in PEM format. The default is `PARLEY_CERTIFICATE_FILE`. */
  certificateFile?: string;
  /** Its key, if that is in a separate file. The default is `PARLEY_CERTIFICATE_KEY_FILE`. */
  certificateKeyFile?: string;
  /** The password of an encrypted key. The default is `PARLEY_CERTIFICATE_PASSWORD_FILE`. */
  certificatePasswordFile?: string;
  /** The instance's name in roll-outs and locks. The default is the name in `PARLEY_CLIENT`, or else the host's. */
  name?: string;
  /** The labels by which a roll-out selects this instance, in addition to those in `PARLEY_CLIENT`. */
  labels?: Readonly<Record<string, string>>;
  /** How long a call may take with all its attempts: 1 s to 2 min, and 30 s by default. */
  timeout?: number;
  /** Gets the warnings. The default is `console`. */
  logger?: { warn(message: string): unknown };
}

export interface Abortable {
  signal?: AbortSignal;
}

/** A client of one cluster. A program needs only one. */
export class Client {
  constructor(options?: ClientOptions);
  readonly config: Config;
  readonly keys: Keys;
  /** Reads an application's configuration, and follows its changes until the binding is closed. */
  bind<T = Values>(application: string, options?: BindOptions<T>): Promise<Binding<T>>;
  /** Acquires a lock, and keeps renewing it. Fails with the code `lock-held` if others hold it for the whole wait. */
  lock(name: string, options?: LockOptions): Promise<Lock>;
  /**
   * Calls `run` under a lock, releases the lock when `run` has settled, and returns its result. Inside `run`, a wait
   * for the same name that could never end fails with the code `already-held`.
   */
  lock<T>(name: string, run: (lock: Lock) => T, options?: LockOptions): Promise<Awaited<T>>;
  /** Like `lock`, but acquires one of `limit` permits. All clients must give the same limit. */
  semaphore(name: string, limit: number, options?: SemaphoreOptions): Promise<Lock>;
  semaphore<T>(name: string, limit: number, run: (lock: Lock) => T, options?: SemaphoreOptions): Promise<Awaited<T>>;
  /**
   * Calls `run` whenever this instance leads the election `name`. `run` must settle once `term.signal` aborts. If it
   * returns earlier, the instance keeps its term. If it fails, the instance resigns and campaigns again.
   */
  singleton(name: string, run: (term: Term) => unknown, options?: TaskOptions): Promise<Task>;
  /** Runs a job on one instance, at most once in each period. Periods are whole seconds, counted from the Unix epoch. */
  oncePer(
    name: string,
    period: number,
    job: (start: Date, term: Term) => unknown,
    options?: TaskOptions,
  ): Promise<Task>;
  /** Runs a job on one instance, at most once for each due time of a cron schedule such as `0 2 * * *`. */
  onSchedule(
    name: string,
    schedule: string,
    job: (due: Date, term: Term) => unknown,
    options?: ScheduleOptions,
  ): Promise<Task>;
  /** Keeps an address among the instances of a service, and registers it again if it has expired. */
  register(service: string, address: string, options?: TaskOptions): Promise<Task>;
  /** Follows a service's addresses. `onChange` gets the first list and each different one, one call at a time. */
  instances(service: string, onChange?: (addresses: string[]) => unknown, options?: Abortable): Promise<Instances>;
  /** Closes the tasks and bindings, releases the locks, ends the watches, and aborts all other calls. Never fails. */
  close(): Promise<void>;
  /** Calls `close` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** An application's configuration as nested objects. An integer that a number would round is a bigint. */
export type Values = Record<string, any>;

/** A validator that implements Standard Schema, as Zod, Valibot and ArkType do. */
export interface Schema<T> {
  readonly "~standard": { readonly validate: (value: unknown) => SchemaResult<T> | Promise<SchemaResult<T>> };
}

export type SchemaResult<T> =
  { readonly value: T; readonly issues?: undefined } | { readonly issues: readonly SchemaIssue[] };

export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

export interface BindOptions<T> {
  /** Later profiles win. The default is the profile `default`. */
  profiles?: readonly string[];
  /** Validates and converts the values. A function refuses them by throwing. */
  schema?: Schema<T> | ((values: Values) => T | Promise<T>);
  /** Gets the first values and every change, one call at a time. If it fails, the change is rejected. */
  onChange?: (config: T) => unknown;
  /** Runs every 2 s during a roll-out. It fails by returning false, by throwing, or by taking more than 5 s. */
  healthCheck?: (config: T, options: { signal: AbortSignal }) => boolean | void | Promise<boolean | void>;
  /** Keeps the last stable values, including decrypted secrets, for a start during an outage. */
  cacheFile?: string;
  /** How long to wait for the cluster at the start. The default is the client's timeout; with cached values, at most 5 s. */
  timeout?: number;
  /** Aborts the start, or closes the binding later. */
  signal?: AbortSignal;
}

export interface Binding<T> {
  /** The newest configuration that the program has accepted. */
  readonly current: T;
  /** Rejects the values of the unfinished roll-outs that the program runs. Returns false if there are none. */
  reject(reason: string): boolean;
  /** Ends the updates, and tells the cluster that this instance leaves. Never fails. */
  close(): Promise<void>;
  /** Calls `close` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** Makes a binding of given values for a unit test. It runs `schema` and `onChange` as `bind` does, without a node. */
export function fakeBinding<T = Values>(values: Values, options?: BindOptions<T>): Promise<FakeBinding<T>>;

export interface FakeBinding<T> extends Binding<T> {
  /** Replaces all values. If the program rejects them, this fails with the code `rejected`, and the previous ones stay. */
  set(values: Values): Promise<void>;
  /** The reasons that the program has passed to `reject`. */
  readonly rejections: readonly string[];
}

/** The entries of the configuration. The nodes vote on each change. */
export interface Config {
  /** Reads the stable value, and the revision of its last change. A secret stays encrypted. */
  get(path: string, options?: Abortable): Promise<{ value: any; revision: bigint } | undefined>;
  /** Sets a path to a JSON value, and resolves once the change is committed. */
  setClusterWide(path: string, value: unknown, options?: ChangeOptions): Promise<Commit>;
  /** Sets and deletes several paths, all or none. */
  setClusterWide(values: Values, options?: ChangeOptions & { delete?: readonly string[] }): Promise<Commit>;
  delete(path: string, options?: ChangeOptions): Promise<Commit>;
}

/** `ifRevision` needs a change of a single path. */
export interface ChangeOptions extends WriteOptions {
  /** Changes nothing if an entry with the prefix has changed after the revision `since`. */
  ifUnchanged?: { prefix: string; since: bigint | number };
  /** Waits up to five seconds until all nodes have applied the change. */
  waitForAll?: boolean;
  /** The reason for the change, which the history shows. */
  comment?: string;
  /** The kinds of doubtful changes to insist on, as `ParleyError.doubt` names them. */
  allow?: readonly string[];
}

export interface Commit {
  readonly revision: bigint;
  /** With `waitForAll`, the nodes that did not confirm in time. The change is committed nevertheless. */
  readonly pending: readonly string[];
  /** What the node finds suspicious, such as a second spelling of a name. The library also logs these. */
  readonly warnings: readonly string[];
}

export interface TaskOptions {
  /** How long a leadership or a registration outlives a process that has died: 3 s to 24 h, and 15 s by default. */
  ttl?: number;
  /** Aborts the start, or closes the task later. */
  signal?: AbortSignal;
}

export interface ScheduleOptions extends TaskOptions {
  /** The time zone of the schedule, such as `Europe/Berlin`. The default is UTC. */
  zone?: string;
}

/** Runs in the background, and retries after every failure, until it or the client is closed. */
export interface Task {
  /** Waits for a running callback, which therefore must not await this, and resigns or deregisters. Never fails. */
  close(): Promise<void>;
  /** Calls `close` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** One period of leadership. It fences a write as a lock does. */
export interface Term extends Lock {
  /** The value of the header `Parley-Fence`. */
  readonly fence: string;
  /** Aborts when the function must stop, because the term is lost or is being ended. */
  readonly signal: AbortSignal;
  /**
   * Registers what stops the term's work. When `signal` aborts, the callbacks run one at a time, the last one first,
   * and the instance resigns after them. A callback that is registered later than that runs at once.
   */
  onStop(callback: () => unknown): void;
  /** Runs the stop callbacks, which therefore must not await this, and resigns. The instance then campaigns again. */
  release(): Promise<void>;
}

export interface Instances extends Task {
  /** The sorted addresses. During an outage, the last known ones stay. */
  readonly current: string[];
}

export interface Entry {
  readonly key: string;
  /** The value, decoded as UTF-8. */
  readonly value: string;
  readonly bytes: Uint8Array;
  /** The revision of the key's last change. */
  readonly revision: bigint;
}

export type KeyChange =
  ({ readonly type: "put" } & Entry) | { readonly type: "delete"; readonly key: string; readonly revision: bigint };

export interface FenceOptions extends Abortable {
  /** Writes only if these locks or terms are all held when the cluster applies the write. Must not be undefined. */
  lock?: Lock | readonly Lock[];
}

export interface WriteOptions extends FenceOptions {
  /** Writes only if the key was last changed in this revision. With 0, the key must not exist. Must not be undefined. */
  ifRevision?: bigint | number;
}

export interface PutOptions extends WriteOptions {
  /** The key is deleted after this time, from 1 s to 24 h. */
  ttl?: number;
}

/** The revision of a key's last change is 0 if the key does not exist. */
export type Condition = { key: string; revision: bigint | number } | { key: string; value: string | Uint8Array };

export type Operation = { put: string; value: string | Uint8Array } | { delete: string } | { get: string };

export interface Transaction {
  when?: readonly Condition[];
  /** Runs if all conditions hold. */
  then?: readonly Operation[];
  otherwise?: readonly Operation[];
}

export interface TransactionResult {
  /** Whether all conditions held. */
  readonly succeeded: boolean;
  readonly revision: bigint;
  /** One element for each `get` of the branch that ran, which is undefined for a missing key. */
  readonly entries: readonly (Entry | undefined)[];
}

export interface Keys {
  get(key: string, options?: Abortable): Promise<Entry | undefined>;
  /** Returns the revision of the write. */
  put(key: string, value: string | Uint8Array, options?: PutOptions): Promise<bigint>;
  /**
   * Stores what `change` makes of the key's value, which is undefined for a missing key, and returns the new entry.
   * After a conflict, it calls `change` again, until the client's timeout. The key keeps its lease and its content type.
   */
  update(
    key: string,
    change: (value: string | undefined, entry: Entry | undefined) => string | Uint8Array | Promise<string | Uint8Array>,
    options?: FenceOptions,
  ): Promise<Entry>;
  /** Returns whether the key existed. */
  delete(key: string, options?: WriteOptions): Promise<boolean>;
  /** Deletes all keys with a prefix, which must not be empty, and returns their number. */
  deletePrefix(prefix: string, options?: FenceOptions): Promise<number>;
  /** Checks conditions, and runs one of two lists of operations, all in one revision. */
  transaction(transaction: Transaction, options?: FenceOptions): Promise<TransactionResult>;
  /** The keys with a prefix, all at one revision. Pages are read as the loop needs them. */
  list(prefix: string, options?: Abortable): AsyncIterableIterator<Entry>;
  /** Every change after this call has resolved, or from the revision `from` on, once and in order. */
  watch(prefix: string, options?: Abortable & { from?: bigint | number }): Promise<Watch>;
}

export interface Watch extends AsyncIterable<KeyChange> {
  /** Ends the loop without an error. */
  close(): void;
  /** Calls `close` at the end of a `using` or `await using` block. */
  [Symbol.dispose](): void;
}

export interface WaitOptions {
  /** How long to queue for the lock: 0 by default, or up to `Infinity`. */
  wait?: number;
  /** How long the lock outlives a holder that has died: 3 s to 24 h, and 15 s by default. */
  ttl?: number;
  /** Aborts the wait. It has no effect on a lock that has been granted. */
  signal?: AbortSignal;
}

export interface LockOptions extends WaitOptions {
  /** Holds the lock together with other shared holders. */
  shared?: boolean;
}

export interface SemaphoreOptions extends WaitOptions {
  /** How many permits to acquire. The default is 1. */
  permits?: number;
}

/** A lock, or permits of a semaphore. */
export interface Lock {
  readonly name: string;
  /** The fencing token, which is greater than that of every earlier holder. */
  readonly token: bigint;
  /** False once the lock is released or may be lost, even if a blocked event loop has delayed `signal`. */
  readonly held: boolean;
  /** Aborts when the lock ends. Its reason is a `ParleyError` with the code `lock-lost` or `lock-released`. */
  readonly signal: AbortSignal;
  /** Never fails: if no node can be reached, the lock is released after its time to live. */
  release(): Promise<void>;
  /** Calls `release` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
}

export class ParleyError extends Error {
  private constructor();
  /**
   * The type of the node's error, such as `precondition-failed`, or one of `unavailable`, `aborted`, `rejected`,
   * `bad-credentials`, `bad-response`, `already-held`, `lock-lost` and `lock-released`.
   */
  readonly code: string;
  /** The HTTP status, if a node refused the request. */
  readonly status: number | undefined;
  /** What a denied request needs, such as `write config features/checkout`. */
  readonly missingPermission: string | undefined;
  /** What a schema or a node objects to in a change of the configuration. */
  readonly violations: readonly string[];
  /** The kind of a change that was refused as doubtful. To make the change anyway, pass it in `allow`. */
  readonly doubt: string | undefined;
  /** After `lock-held` or `already-held`, how the name is held, if known. A singleton or a job is an election. */
  readonly heldAs: "lock" | "semaphore" | "election" | "process" | undefined;
  /** Whether a failed write can have happened. */
  readonly outcome: "not-applied" | "unknown";
}
