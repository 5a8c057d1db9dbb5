package dev.parley.store.data;

import dev.parley.store.merkle.Sha256;
import dev.parley.store.proof.HashingStateMap.ProofState;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Leases;
import dev.parley.store.view.LedgerKeyIndex;
import dev.parley.store.view.Ledgers;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Locks;
import dev.parley.store.view.LogWriters;
import dev.parley.store.view.Members;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.RememberedAnswers;
import dev.parley.store.view.RevisionAges;
import dev.parley.store.view.Rollouts;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The names of all system cells: what the state machine knows besides the keys. Numbers in names are 8 bytes, big
 * endian, so that cells of one kind come in their order. A name is at most 1,100 bytes.
 *
 * <pre>
 *   revision                    8 newest revision
 *   compacted                   8 reads below this revision are refused; absent: 0, all history is kept
 *   time                        8 agreed time, Unix ms; absent before the first tick
 *   time-jump                   8 the agreed time minus the age before the last jump ahead, see {@link ClusterClock}
 *   time-long-jump              8 the same for the newest long jump before that one
 *   tick                        8 the leader's last tick, Unix ms; absent before the first
 *   age                         8 by which answers are forgotten, ms, see {@link ClusterClock}
 *   ages                        which revision was the newest at which age, see {@link RevisionAges}
 *   format-level                8 level agreed on; absent: 1
 *   office                      who leads, see {@link Leadership}
 *   trim                        8 entries up to here are given up
 *   log-bytes                   8 bytes of all entries above the blocks trimmed
 *   log/ block                  8 bytes of the entries of this block of 256 indexes
 *   writer/ id                  an open writer, see {@link LogWriters}
 *   open/ node                  8 id of the node's open writer
 *   member/ node                see {@link Members}
 *   lease/ id                   see {@link Leases}
 *   leased/ id key              the key dies with the lease; no content
 *   leases                      8 count of leases
 *   lock/ kind name             who holds and who waits, see {@link Locks}
 *   claim/ lease grant-key      the lease holds it or waits for it
 *   candidate/ grant-key        value of a candidate that waits
 *   asks                        8 the last turn that was given out, see {@link Asks}
 *   process-turn/ name          8 the turn of a process among those who wait for its name, see {@link dev.parley.store.view.ProcessClaim}
 *   returned/ kind name         8 the token of the election's leader, if its function has returned
 *   guards                      8 count of guards
 *   pending                     8 each: the proposals that are not decided, oldest first
 *   votes/ proposal             votes on one of them
 *   compared/ proposal          the scope from which one of them was computed, see {@link dev.parley.store.config.CommitGuard}
 *   new-names/ proposal         the names that one of them introduces, see {@link dev.parley.store.config.RecentNames}
 *   name-page/ number           the names that recent commits have introduced
 *   newest-name-page            8 number of the last of these pages
 *   reservations                the order of conflicting changes, see {@link dev.parley.store.config.ChangeReservation}
 *   proposals                   8 count of proposals remembered
 *   proposals-from              8 id below which no proposal is remembered
 *   config-acks                 8 count of reports of clients about the configuration
 *   config-ack/ revision key    the report without a holder made at this revision, below format level 24; no content
 *   rollouts                    8 count of roll-outs remembered
 *   rollouts-under-way          8 each: those that have not ended, oldest first
 *   rollout-turn                8 the roll-out with which the next tick begins, if the last tick has left some out
 *   rollout-author/ id          who started a listed roll-out, see {@link dev.parley.store.view.RolloutAuthors}
 *   rollout-tally/ id           what its clients said, see {@link Rollouts.Tally}
 *   rollout-reader/ id client   a client that was shown the new value, see {@link Rollouts.Reader}
 *   rollout-unread/ id          8 the last stage after which the roll-out paused because no client vouched for it
 *   rollout-outage/ id          8 the age at the end of the last outage during the roll-out
 *   rollout-restart/ id client  a client that may have been restarted after a crash; no content
 *   rollout-verdict/ id         what its health query has returned, see {@link Rollouts#verdict}
 *   rollout-draw/ id            8 the revision of a postponed lottery, see {@link dev.parley.store.rollout.FirstDraw}
 *   rollout-pick/ id client     how the cluster has corrected the stages for a client, see {@link dev.parley.store.rollout.Pick}
 *   rollout-part/ id part       what a roll-out, a pending proposal or a review knows about its targets, see {@link dev.parley.store.view.RolloutPart}
 *   config-archive              since when the configuration is archived, and the bounds of its surplus, see {@link ConfigArchive}
 *   config-series/ kind path    which items of a path are archived, see {@link ArchiveSeries}
 *   config-item/ kind path n    one of them
 *   config-surplus/ sequence    an item that is no longer among the newest of its path, in the order in which they expire
 *   secret-write/ layer         8 newest revision that may have written or staged a secret, see {@link dev.parley.store.view.SecretWrites}
 *   schemas                     8 newest revision that changed a schema
 *   answer/ SHA-256             a remembered answer, by the hash of its Idempotency-Key, see {@link RememberedAnswers}
 *   answered/ sequence          those stored without a holder below format level 24, see {@link dev.parley.store.view.FormerAnswers}
 *   answers                     where that order begins and ends
 *   share/ kind holder          what a holder has of a limit that evicts, see {@link dev.parley.store.view.ShareAccounts}
 *   share-item/ kind holder n   one of those items, see {@link dev.parley.store.view.ShareQueue}
 *   attendant/ node             see {@link LiveMembers}
 *   formed                      the cluster was complete once; no content
 *   events                      where the ring of events begins and ends, see {@link ClusterEvents}
 *   event/ sequence             one of them
 *   hooks                       8 count of hooks
 *   hook-told/ id               8 sequence of the event a hook was told last, see {@link Hooks}
 *   hook-backlog/ id            the events that have left the ring and are kept for a hook, see {@link dev.parley.store.view.HookBacklog}
 *   hook-missed/ id             how many events a hook has lost, see {@link dev.parley.store.view.Hooks.Missed}
 *   gap/ revision               8 the revision before it that exists, see {@link RevisionGap}
 *   access                      how rights are enforced, and since when they are as they are, see {@link Access}
 *   access/ kind                8 count of users, roles or tokens
 *   held/ kind user             8 count of the tokens, leases or pending proposals of a user, see {@link dev.parley.store.view.Holdings}
 *   tokens-counted              those counts include all tokens; no content
 *   leases-counted              those counts include all leases; no content
 *   login/ id                   8 when a renewed login expires, see {@link dev.parley.store.view.Logins}
 *   tokens-indexed              the next two families include all tokens; no content
 *   token-of/ user 0 id         the id of a token of the user
 *   token-expiry/ millis id     the id of a token that expires then
 *   leases-retired/ user        8 the revision that last deleted a user who has left leases, see {@link dev.parley.store.view.Ownership}
 *   lease-owner/ id             the user who made the lease
 *   owner/ kind name            the user who registered a process, or made a hook, a schema, a guard, a quota, a user, a role or an issuer
 *   owner/placement/ token      the user of an instance that an update has outdated; empty if it has none
 *   quotas                      which there are, see {@link Quotas}
 *   quota/ prefix               how much there is below the prefix of one
 *   ledger/ name                what the next entry goes on from, see {@link Ledgers}
 *   ledger-key/ name / SHA-256  8 count of the entries with the key of this hash, see {@link LedgerKeyIndex}
 *   ledger-key/ ... place       8 sequence of one of them, by their place from 0
 *   processes                   8 count of processes
 *   handed-over/ name           4 CRC32C, then what the last instance handed over
 *   last-node/ name             where a process ran last
 *   restarts/ name / token      the recent restarts of an instance, see {@link dev.parley.store.view.RestartHistory}
 *   jobs-active-since           8 when the cluster began to report the missed runs of older jobs, Unix ms
 *   cause/ name                 what the events of a process have in common with the request that they follow from
 *   proven                      what tree and digest go on from, see {@link ProofState}
 *   proven-base                 the tree before the compaction revision and the digest at it
 *   history                     the newest link of the hash chain through the log, see {@link HistoryChain}
 *   history-terms               the checkpoints of that chain
 * </pre>
 */
public final class SystemKeys {
    public static final Bytes REVISION = Bytes.utf8("revision");
    public static final Bytes COMPACTED = Bytes.utf8("compacted");
    public static final Bytes TIME = Bytes.utf8("time");
    public static final Bytes TIME_JUMP = Bytes.utf8("time-jump");
    public static final Bytes TIME_LONG_JUMP = Bytes.utf8("time-long-jump");
    public static final Bytes TICK = Bytes.utf8("tick");
    public static final Bytes AGE = Bytes.utf8("age");
    public static final Bytes AGES = Bytes.utf8("ages");
    public static final Bytes FORMAT_LEVEL = Bytes.utf8("format-level");
    public static final Bytes LEADERSHIP = Bytes.utf8("office");
    public static final Bytes TRIM = Bytes.utf8("trim");
    public static final Bytes LOG_BYTES = Bytes.utf8("log-bytes");
    public static final Bytes LOG_BLOCKS = Bytes.utf8("log/");
    public static final Bytes WRITERS = Bytes.utf8("writer/");
    public static final Bytes MEMBERS = Bytes.utf8("member/");
    public static final Bytes LEASES = Bytes.utf8("lease/");
    public static final Bytes LEASE_COUNT = Bytes.utf8("leases");
    public static final Bytes ANSWERS = Bytes.utf8("answers");
    public static final Bytes LIVE_MEMBERS = Bytes.utf8("attendant/");
    public static final Bytes FORMED = Bytes.utf8("formed");
    public static final Bytes EVENT_RING = Bytes.utf8("events");
    public static final Bytes EVENTS = Bytes.utf8("event/");
    public static final Bytes ACCESS = Bytes.utf8("access");
    public static final Bytes TOKEN_SWEEP = Bytes.utf8("token-sweep");
    public static final Bytes TOKENS_COUNTED = Bytes.utf8("tokens-counted");
    public static final Bytes TOKENS_INDEXED = Bytes.utf8("tokens-indexed");
    public static final Bytes TOKENS_BY_EXPIRY = Bytes.utf8("token-expiry/");
    private static final Bytes TOKENS_OF_USERS = Bytes.utf8("token-of/");
    private static final Bytes LEASES_RETIRED = Bytes.utf8("leases-retired/");
    public static final Bytes LEASES_COUNTED = Bytes.utf8("leases-counted");
    public static final Bytes LOGINS = Bytes.utf8("login/");
    public static final Bytes HOOK_COUNT = Bytes.utf8("hooks");
    public static final Bytes HOOKS_TOLD = Bytes.utf8("hook-told/");
    public static final Bytes HOOK_RESULTS = Bytes.utf8("hook-result/");
    public static final Bytes HOOK_BACKLOGS = Bytes.utf8("hook-backlog/");
    public static final Bytes HOOKS_MISSED = Bytes.utf8("hook-missed/");
    public static final Bytes GAPS = Bytes.utf8("gap/");
    public static final Bytes OPEN = Bytes.utf8("open/");
    public static final Bytes ASKS = Bytes.utf8("asks");
    public static final Bytes PROCESS_TURNS = Bytes.utf8("process-turn/");
    public static final Bytes CONFIG_ACK_COUNT = Bytes.utf8("config-acks");
    public static final Bytes CONFIG_ACKS = Bytes.utf8("config-ack/");
    public static final Bytes GUARD_COUNT = Bytes.utf8("guards");
    public static final Bytes PROVEN = Bytes.utf8("proven");
    public static final Bytes PROVEN_BASE = Bytes.utf8("proven-base");
    public static final Bytes HISTORY = Bytes.utf8("history");
    public static final Bytes HISTORY_TERMS = Bytes.utf8("history-terms");
    public static final Bytes PENDING = Bytes.utf8("pending");
    public static final Bytes VOTES = Bytes.utf8("votes/");
    public static final Bytes COMPARED = Bytes.utf8("compared/");
    public static final Bytes NEW_NAMES = Bytes.utf8("new-names/");
    public static final Bytes NAME_PAGES = Bytes.utf8("name-page/");
    public static final Bytes NEWEST_NAME_PAGE = Bytes.utf8("newest-name-page");
    public static final Bytes RESERVATIONS = Bytes.utf8("reservations");
    public static final Bytes PROPOSAL_COUNT = Bytes.utf8("proposals");
    public static final Bytes PROPOSALS_FROM = Bytes.utf8("proposals-from");
    public static final Bytes PROCESS_COUNT = Bytes.utf8("processes");
    public static final Bytes LAST_NODE = Bytes.utf8("last-node/");
    public static final Bytes JOBS = Bytes.utf8("job/");
    public static final Bytes JOBS_ACTIVE_SINCE = Bytes.utf8("jobs-active-since");
    public static final Bytes STEPS_OF_ONE_SINCE = Bytes.utf8("steps-of-one-since");
    public static final Bytes RESTARTS = Bytes.utf8("restarts/");
    public static final Bytes CAUSES = Bytes.utf8("cause/");
    public static final Bytes WORKERS = Bytes.utf8("worker/");
    public static final Bytes WORKERS_BY_LEASE = Bytes.utf8("worker-lease/");
    public static final Bytes SCHEMA_REVISION = Bytes.utf8("schemas");
    public static final Bytes QUOTAS = Bytes.utf8("quotas");

    public static final Bytes ROLLOUT_COUNT = Bytes.utf8("rollouts");
    public static final Bytes ROLLOUT_AUTHORS = Bytes.utf8("rollout-author/");
    public static final Bytes ROLLOUTS_UNDER_WAY = Bytes.utf8("rollouts-under-way");
    public static final Bytes ROLLOUT_TURN = Bytes.utf8("rollout-turn");

    public static final Bytes CONFIG_ARCHIVE = Bytes.utf8("config-archive");
    public static final Bytes CONFIG_SERIES = Bytes.utf8("config-series/");
    public static final Bytes APPLICATION_SCHEMAS = Bytes.utf8("application-schema/");
    private static final Bytes APPLICATION_CHANGE = Bytes.utf8("application-change/");
    private static final Bytes CONFIG_ITEM = Bytes.utf8("config-item/");
    private static final Bytes CONFIG_SURPLUS = Bytes.utf8("config-surplus/");
    private static final Bytes ROLLOUT_UNREAD = Bytes.utf8("rollout-unread/");
    private static final Bytes ROLLOUT_OUTAGE = Bytes.utf8("rollout-outage/");
    private static final Bytes ROLLOUT_RESTART = Bytes.utf8("rollout-restart/");
    private static final Bytes ROLLOUT_VERDICT = Bytes.utf8("rollout-verdict/");
    private static final Bytes ROLLOUT_DRAW = Bytes.utf8("rollout-draw/");
    private static final Bytes ROLLOUT_PICK = Bytes.utf8("rollout-pick/");
    private static final Bytes ROLLOUT_PART = Bytes.utf8("rollout-part/");
    private static final Bytes ROLLOUT_TALLY = Bytes.utf8("rollout-tally/");
    private static final Bytes ROLLOUT_READER = Bytes.utf8("rollout-reader/");
    private static final Bytes QUOTA = Bytes.utf8("quota/");
    private static final Bytes HELD = Bytes.utf8("held/");
    private static final Bytes SHARE = Bytes.utf8("share/");
    private static final Bytes SHARE_ITEM = Bytes.utf8("share-item/");
    private static final Bytes ACCESS_COUNTS = Bytes.utf8("access/");
    public static final Bytes LEASE_OWNERS = Bytes.utf8("lease-owner/");
    public static final Bytes OWNERS = Bytes.utf8("owner/");
    public static final Bytes PLACEMENT_OWNERS = owner("placement", "");
    private static final Bytes HANDED_OVER = Bytes.utf8("handed-over/");
    private static final Bytes LEDGER = Bytes.utf8("ledger/");
    private static final Bytes LEDGER_KEY = Bytes.utf8("ledger-key/");
    public static final Bytes LEASED = Bytes.utf8("leased/");
    private static final Bytes LOCK = Bytes.utf8("lock/");
    private static final Bytes CLAIM = Bytes.utf8("claim/");
    private static final Bytes CANDIDATE = Bytes.utf8("candidate/");
    private static final Bytes RETURNED = Bytes.utf8("returned/");
    private static final Bytes ANSWER = Bytes.utf8("answer/");
    private static final Bytes ANSWERED = Bytes.utf8("answered/");

    private SystemKeys() {}

    public static Bytes login(long id) {
        return numbered(LOGINS, id);
    }

    public static Bytes logBlock(long block) {
        return numbered(LOG_BLOCKS, block);
    }

    public static Bytes writer(long id) {
        return numbered(WRITERS, id);
    }

    public static Bytes openWriterOf(String node) {
        return named(OPEN, node);
    }

    public static Bytes member(String node) {
        return named(MEMBERS, node);
    }

    public static Bytes lease(long id) {
        return numbered(LEASES, id);
    }

    public static Bytes leaseOwner(long id) {
        return numbered(LEASE_OWNERS, id);
    }

    public static Bytes owner(String kind, String name) {
        return named(OWNERS, kind + "/" + name);
    }

    public static Bytes placementOwner(long token) {
        return numbered(PLACEMENT_OWNERS, token);
    }

    public static Bytes held(String kind, String user) {
        return named(HELD, kind + "/" + user);
    }

    public static Bytes tokenOfUser(String user, String id) {
        return named(TOKENS_OF_USERS, user + "\0" + id);
    }

    public static Bytes tokenByExpiry(long millis, String id) {
        return named(numbered(TOKENS_BY_EXPIRY, millis), id);
    }

    public static Bytes leasesRetired(String user) {
        return named(LEASES_RETIRED, user);
    }

    public static Bytes shareAccount(String kind, String holder) {
        return named(SHARE, kind + "/" + holder);
    }

    public static Bytes shareItem(String kind, String holder, long sequence) {
        return numbered(named(SHARE_ITEM, kind + "/" + holder), sequence);
    }

    public static Bytes accessCount(String kind) {
        return named(ACCESS_COUNTS, kind);
    }

    public static Bytes quota(Bytes prefix) {
        return appended(QUOTA, prefix);
    }

    /** Prefix of the cells that name the keys of a lease. */
    public static Bytes leased(long id) {
        return numbered(LEASED, id);
    }

    public static Bytes leased(long id, Key key) {
        return leased(id, key.bytes());
    }

    /** @param position a key, or the bound of a range */
    public static Bytes leased(long id, Bytes position) {
        return new BinaryWriter(LEASED.size() + 8 + position.size())
                .raw(LEASED.unsafeArray())
                .i64(id)
                .raw(position.unsafeArray())
                .toBytes();
    }

    public static Key keyOfLeased(Bytes name) {
        int prefix = LEASED.size() + 8;
        return new Key(Bytes.copyOf(name.unsafeArray(), prefix, name.size() - prefix));
    }

    public static Bytes lock(LockName name) {
        return lock(name.kind(), name.name());
    }

    public static Bytes lock(LockName.Kind kind, String name) {
        return named(LOCK, kind.text() + "/" + name);
    }

    /** Prefix of the cells of all locks of a kind. */
    public static Bytes locks(LockName.Kind kind) {
        return named(LOCK, kind.text() + "/");
    }

    /** Prefix of the cells that name the claims of a lease. */
    public static Bytes claims(long lease) {
        return numbered(CLAIM, lease);
    }

    public static Bytes claim(long lease, Key grantKey) {
        return appended(claims(lease), grantKey.bytes());
    }

    public static Bytes candidate(LockName name, Lock.Claim claim) {
        return appended(CANDIDATE, name.grantKey(claim.lease(), claim.owner()).bytes());
    }

    public static Bytes returned(LockName name) {
        return named(RETURNED, name.toString());
    }

    public static Bytes processTurn(String process) {
        return named(PROCESS_TURNS, process);
    }

    public static Bytes compared(long proposal) {
        return numbered(COMPARED, proposal);
    }

    public static Bytes newNames(long proposal) {
        return numbered(NEW_NAMES, proposal);
    }

    public static Bytes namePage(long number) {
        return numbered(NAME_PAGES, number);
    }

    public static Bytes votes(long proposal) {
        return numbered(VOTES, proposal);
    }

    public static Bytes configAck(long revision, Key key) {
        return appended(numbered(CONFIG_ACKS, revision), key.bytes());
    }

    public static Key keyOfConfigAck(Bytes name) {
        int prefix = CONFIG_ACKS.size() + 8;
        return new Key(Bytes.copyOf(name.unsafeArray(), prefix, name.size() - prefix));
    }

    public static Bytes configSeries(Bytes series) {
        return appended(CONFIG_SERIES, series);
    }

    public static Bytes applicationSchema(String application) {
        return appended(APPLICATION_SCHEMAS, Bytes.utf8(application));
    }

    public static Bytes applicationChange(String application) {
        return appended(APPLICATION_CHANGE, Bytes.utf8(application));
    }

    public static Bytes secretWrite(String layer) {
        return Bytes.utf8("secret-write/" + layer);
    }

    public static Bytes configItem(Bytes series, long ordinal) {
        return numbered(appended(CONFIG_ITEM, series), ordinal);
    }

    public static Bytes configSurplus(long sequence) {
        return numbered(CONFIG_SURPLUS, sequence);
    }

    public static Bytes rolloutAuthor(long id) {
        return numbered(ROLLOUT_AUTHORS, id);
    }

    public static Bytes rolloutUnread(long id) {
        return numbered(ROLLOUT_UNREAD, id);
    }

    public static Bytes rolloutOutage(long id) {
        return numbered(ROLLOUT_OUTAGE, id);
    }

    public static Bytes rolloutVerdict(long id) {
        return numbered(ROLLOUT_VERDICT, id);
    }

    public static Bytes rolloutRestarts(long id) {
        return numbered(ROLLOUT_RESTART, id);
    }

    public static Bytes rolloutRestart(long id, String client) {
        return appended(rolloutRestarts(id), Bytes.utf8(client));
    }

    public static Bytes rolloutDraw(long id) {
        return numbered(ROLLOUT_DRAW, id);
    }

    public static Bytes rolloutPicks(long id) {
        return numbered(ROLLOUT_PICK, id);
    }

    public static Bytes rolloutPick(long id, String client) {
        return appended(rolloutPicks(id), Bytes.utf8(client));
    }

    public static Bytes rolloutPart(long id, String part) {
        return named(numbered(ROLLOUT_PART, id), part);
    }

    public static Bytes rolloutTally(long id) {
        return numbered(ROLLOUT_TALLY, id);
    }

    /** Prefix of the cells that name the clients of a roll-out. */
    public static Bytes rolloutReaders(long id) {
        return numbered(ROLLOUT_READER, id);
    }

    public static Bytes rolloutReader(long id, String client) {
        return appended(rolloutReaders(id), Bytes.utf8(client));
    }

    private static Bytes appended(Bytes prefix, Bytes rest) {
        return new BinaryWriter(prefix.size() + rest.size())
                .raw(prefix.unsafeArray())
                .raw(rest.unsafeArray())
                .toBytes();
    }

    /** Hashed, because an Idempotency-Key may be longer than a cell's name should be. */
    public static Bytes answer(String idempotencyKey) {
        return answer(Bytes.wrap(sha256(idempotencyKey.getBytes(StandardCharsets.UTF_8))));
    }

    public static Bytes answer(Bytes idempotencyKeyHash) {
        return new BinaryWriter(ANSWER.size() + 32)
                .raw(ANSWER.unsafeArray())
                .raw(idempotencyKeyHash.unsafeArray())
                .toBytes();
    }

    public static Bytes ledger(String name) {
        return named(LEDGER, name);
    }

    /** Hashed, because a key may be longer than a cell's name should be. */
    public static Bytes ledgerKey(String ledger, Key key) {
        return appended(
                named(LEDGER_KEY, ledger + "/"), Bytes.wrap(sha256(key.bytes().unsafeArray())));
    }

    public static Bytes ledgerKeyPlace(Bytes ledgerKey, long place) {
        return numbered(ledgerKey, place);
    }

    public static Bytes handedOver(String process) {
        return named(HANDED_OVER, process);
    }

    /** The prefix of the workers of one process. */
    public static Bytes workers(String process) {
        return named(WORKERS, process + "/");
    }

    public static Bytes worker(String process, long token) {
        return named(workers(process), Long.toString(token));
    }

    /** The prefix of the cells that name the workers of one lease. */
    public static Bytes workersOfLease(long lease) {
        return named(WORKERS_BY_LEASE, lease + "/");
    }

    public static Bytes workerOfLease(long lease, long token) {
        return named(workersOfLease(lease), Long.toString(token));
    }

    public static Bytes lastNode(String process) {
        return named(LAST_NODE, process);
    }

    public static Bytes restarts(String process) {
        return named(RESTARTS, process + "/");
    }

    public static Bytes restarts(String process, long token) {
        return numbered(restarts(process), token);
    }

    public static Bytes job(String process) {
        return named(JOBS, process);
    }

    public static Bytes cause(String process) {
        return named(CAUSES, process);
    }

    public static Bytes answered(long sequence) {
        return numbered(ANSWERED, sequence);
    }

    public static Bytes liveMember(String node) {
        return named(LIVE_MEMBERS, node);
    }

    public static Bytes event(long sequence) {
        return numbered(EVENTS, sequence);
    }

    public static Bytes hookResult(String id) {
        return named(HOOK_RESULTS, id);
    }

    public static Bytes hookBacklog(String id) {
        return named(HOOK_BACKLOGS, id);
    }

    public static Bytes hookMissed(String id) {
        return named(HOOKS_MISSED, id);
    }

    public static Bytes hookNotified(String id) {
        return named(HOOKS_TOLD, id);
    }

    public static Bytes gap(long revision) {
        return numbered(GAPS, revision);
    }

    /** The number in the name of a cell of one of the numbered kinds. */
    public static long numberOf(Bytes prefix, Bytes name) {
        return new BinaryReader(name, prefix.size(), name.size()).i64();
    }

    public static long number(MapView view, Bytes name, long whenAbsent) {
        return view.cell(name).map(content -> new BinaryReader(content).i64()).orElse(whenAbsent);
    }

    public static void putNumber(StateMap map, Bytes name, long value) {
        map.putCell(name, new BinaryWriter(8).i64(value).toBytes());
    }

    private static Bytes numbered(Bytes prefix, long number) {
        return new BinaryWriter(prefix.size() + 8)
                .raw(prefix.unsafeArray())
                .i64(number)
                .toBytes();
    }

    private static Bytes named(Bytes prefix, String name) {
        return new BinaryWriter(prefix.size() + 3 * name.length())
                .raw(prefix.unsafeArray())
                .raw(name.getBytes(StandardCharsets.UTF_8))
                .toBytes();
    }

    /** SHA-256 in hexadecimal. */
    public static String hash(Bytes content) {
        return HexFormat.of().formatHex(sha256(content.unsafeArray()));
    }

    private static byte[] sha256(byte[] content) {
        return Sha256.begin().digest(content);
    }
}
