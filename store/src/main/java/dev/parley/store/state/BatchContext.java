package dev.parley.store.state;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Rights;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import dev.parley.store.proof.HashingStateMap;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Leases.Lease;
import dev.parley.store.view.LimitCheck;
import dev.parley.store.view.Quotas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The batch being applied: where it stands in the log and how far the revision has come in it. */
final class BatchContext {
    private final HashingStateMap map;
    private final long index;
    private final String node;
    private final long atMillis;
    private final long writerMillis;
    private final EntryRevisions revisions = new EntryRevisions();
    private long revision;
    private Optional<GuardIndex> guards;
    private Optional<Access.State> access;
    private Optional<QuotaBook> quotas;
    private final Shares shares;
    private Optional<HookBacklogs> hookBacklogs = Optional.empty();
    private final ApplyCache cache;
    private String user = "";
    private String comment = "";

    /** The format level at the start of the batch; 0 until it is needed. */
    private int formatLevel;

    /** @param atMillis agreed time of the batch */
    BatchContext(StateMap map, long index, String node, long atMillis, long writerMillis, ApplyCache cache) {
        this.cache = cache;
        this.revision = ClusterState.revision(map);
        this.access = cache.stateAt(revision);
        this.guards = cache.guardsAt(revision);
        this.map = new HashingStateMap(map, revision);
        this.quotas = cache.quotasBefore(index).map(known -> new QuotaBook(this.map, known));
        this.shares = cache.takeSharesBefore(index);
        this.index = index;
        this.node = node;
        this.atMillis = atMillis;
        this.writerMillis = writerMillis;
    }

    HashingStateMap map() {
        return map;
    }

    /** The same for reading much that the batch will not read again: {@link #map} keeps what was read. */
    MapView unkept() {
        return map.source();
    }

    /** The node that wrote the batch. */
    String node() {
        return node;
    }

    long index() {
        return index;
    }

    /** Agreed time of the batch, Unix milliseconds. */
    long atMillis() {
        return atMillis;
    }

    /**
     * The time of the batch for comparisons with a node's clock. The agreed time is unsuitable for those: it can stay ahead after a leader's
     * clock was, and it lags after an outage until the next tick.
     */
    long wallMillis() {
        return Math.max(writerMillis, ClusterClock.lastTickMillis(map()));
    }

    /** Newest revision. */
    long revision() {
        return revision;
    }

    /**
     * The format level by which this batch is applied. A node of the former version still applies the whole batch that raises the level,
     * so the new rules take effect with the next batch.
     */
    int formatLevel() {
        if (formatLevel == 0) {
            formatLevel = ClusterState.formatLevel(map);
        }
        return formatLevel;
    }

    void raiseFormatLevel(int level) {
        formatLevel = formatLevel();
        SystemKeys.putNumber(map, SystemKeys.FORMAT_LEVEL, level);
    }

    boolean hasAppConfig() {
        return formatLevel() >= EntryCodec.LEVEL_OF_APP_CONFIG;
    }

    /** Whether a name is held as one kind at a time. */
    boolean hasOneHolder() {
        return formatLevel() >= EntryCodec.LEVEL_OF_ONE_HOLDER;
    }

    boolean hasApplicationSchemas() {
        return formatLevel() >= EntryCodec.LEVEL_OF_APPLICATION_SCHEMAS;
    }

    /** Adds an event of the cluster, as of now. It gets the comment of the submission, unless a field already has that text. */
    void addEvent(String name, String about, LivenessCommand.Origin origin, ClusterEvents.Field... data) {
        List<ClusterEvents.Field> fields = new ArrayList<>(List.of(data));
        if (!comment.isEmpty()
                && fields.stream().noneMatch(field -> field.value().equals(comment))) {
            fields.add(new ClusterEvents.Field("request_comment", comment));
        }
        var moment = new ClusterEvents.Moment(index, atMillis, revision);
        ClusterEvents.add(map, moment, name, about, origin, fields.toArray(ClusterEvents.Field[]::new))
                .ifPresent(unlisted -> hookBacklogs()
                        .ifPresentOrElse(
                                backlogs -> backlogs.unlisted(unlisted), () -> ClusterEvents.forget(map, unlisted)));
    }

    /** Empty below the format level that has them. */
    Optional<HookBacklogs> hookBacklogs() {
        if (hookBacklogs.isEmpty() && formatLevel() >= EntryCodec.LEVEL_OF_SHARES) {
            hookBacklogs = Optional.of(new HookBacklogs(this));
        }
        return hookBacklogs;
    }

    /** Stores the backlogs, and reads them and the hooks anew when they are needed again. */
    void endHookBacklogs() {
        hookBacklogs.ifPresent(HookBacklogs::end);
        hookBacklogs = Optional.empty();
    }

    /** Read only after a change, because nearly every command must look at them. */
    GuardIndex guards() {
        if (guards.isEmpty()) {
            guards = Optional.of(new GuardIndex(Guards.all(map, revision)));
        }
        return guards.get();
    }

    void guardsChanged() {
        guards = Optional.empty();
    }

    /** Read only after a change, because every command of a client depends on it. */
    Access.State access() {
        if (access.isEmpty()) {
            access = Optional.of(Access.state(map));
        }
        return access.get();
    }

    /** Whether commands take rights as of now. */
    boolean enforcesRights() {
        return access().mode() == Access.Mode.ENFORCE;
    }

    /** What a user may do as of now. */
    Rights rightsOf(String name) {
        return cache.rightsOf(name, map, revision, access());
    }

    /** See {@link Access#creationOfUser}. */
    long creationOfUser(String name) {
        return cache.creationOfUser(name, map, access());
    }

    void accessChanged() {
        access = Optional.empty();
    }

    /** Read only after a change, because every write of a key must look at them. */
    QuotaBook quotas() {
        if (quotas.isEmpty()) {
            quotas = Optional.of(new QuotaBook(map, new QuotaIndex(Quotas.progress(map))));
        }
        return quotas.get();
    }

    /** Writes down what is used of the quotas, and reads them anew when they are needed again. */
    void endQuotas() {
        quotas.ifPresent(QuotaBook::end);
        quotas = Optional.empty();
    }

    /** Whether items count toward their users' shares. Without enforced access control, a client could give any name. */
    boolean hasShares() {
        return formatLevel() >= EntryCodec.LEVEL_OF_SHARES && enforcesRights();
    }

    /** The user toward whose share the items of the current command count; empty for nobody. */
    String holder() {
        return hasShares() ? user : "";
    }

    Shares shares() {
        return shares;
    }

    /** Notes who asks for the next command, and why. */
    void begin(Submission submission) {
        user = submission.user();
        comment = submission.comment();
    }

    /** Who asks for the command; empty if nobody has said so. */
    String user() {
        return user;
    }

    /** The comment that a command has in a field of its own, or else that of its submission. */
    String commentOr(String own) {
        return own.isEmpty() ? comment : own;
    }

    /**
     * Makes a lease exist as of the next revision.
     *
     * @param owner empty for nobody
     */
    void grant(Lease lease, String owner) {
        Leases.grant(map, lease, nextRevision());
        if (!owner.isEmpty()) {
            map.putCell(SystemKeys.leaseOwner(lease.id()), Bytes.utf8(owner));
            if (formatLevel() >= EntryCodec.LEVEL_OF_INTEGRATIONS) {
                Holdings.LEASES.add(map, owner, 1);
            }
        }
    }

    /**
     * Gives something to whoever asks for the command.
     *
     * @param kind process or hook
     */
    void own(AccessKind kind, String name) {
        if (!user.isEmpty() && Access.hasOwners(map)) {
            map.putCell(SystemKeys.owner(kind.text(), name), Bytes.utf8(user));
        }
    }

    /** Forgets whose something was that is gone. */
    void disown(AccessKind kind, String name) {
        map.removeCell(SystemKeys.owner(kind.text(), name));
    }

    /** Why whoever asks for the command cannot create another item; empty if there is room. */
    Optional<Outcome> limitRefusal(CountedLimit limit) {
        return limitRefusal(limit, 1, user);
    }

    Optional<Outcome> limitRefusal(CountedLimit limit, long added, String creator) {
        return new LimitCheck(unkept(), revision).refusal(limit, added, creator, formatLevel());
    }

    /** Counts a new item toward its creator's share of the limit. */
    void addToShare(CountedLimit limit, Key item, String creator) {
        if (!creator.isEmpty() && formatLevel() >= EntryCodec.LEVEL_OF_RESERVES) {
            map.putCell(LimitCheck.creatorCell(limit, item), Bytes.utf8(creator));
        }
    }

    void removeFromShare(CountedLimit limit, Key item) {
        Bytes cell = LimitCheck.creatorCell(limit, item);
        if (map.cell(cell).isPresent()) {
            map.removeCell(cell);
        }
    }

    /** The revisions made so far, in order. */
    List<RevisionRecord> revisions() {
        return revisions.in(unkept());
    }

    /** The revision the command makes, if it makes one. */
    long nextRevision() {
        return revision + 1;
    }

    /**
     * Writes, as of the next revision, a key that is in no lease.
     *
     * @return how often it was written since it was created
     */
    long put(Keyspace keyspace, Key key, String contentType, Bytes value) {
        Live live = PendingChanges.Numbers.of(map.liveAt(keyspace, key, revision))
                .next(nextRevision(), LeaseId.NONE, contentType, value);
        map.put(keyspace, key, live);
        return live.version();
    }

    /** Ends the next revision, whose versions are in the map by now, and makes it the newest. */
    RevisionRecord commit(String author, List<Change> changes) {
        RevisionRecord made = next(author, changes);
        map.record(made);
        committed(made);
        return made;
    }

    /** Begins to collect the keys that the next revision deletes. */
    HashingStateMap.Deletion beginDeletion() {
        return map.new Deletion();
    }

    /** Deletes the keys, which is all that the next revision does, and makes it the newest. */
    void commit(String author, HashingStateMap.Deletion deletion) {
        RevisionRecord made = next(author, deletion.changes());
        map.record(made, deletion);
        committed(made);
    }

    private RevisionRecord next(String author, List<Change> changes) {
        return new RevisionRecord(nextRevision(), atMillis, node, author, List.copyOf(changes));
    }

    private void committed(RevisionRecord made) {
        revisions.add(made);
        revision++;
    }

    /** Writes down how far the revision came; once for the whole batch. */
    void end() {
        endHookBacklogs();
        quotas.ifPresent(QuotaBook::end);
        shares.end(map);
        SystemKeys.putNumber(map, SystemKeys.REVISION, revision);
        map.end();
        cache.keep(index, revision, access, guards, quotas.map(QuotaBook::index), shares);
    }

    /** Whether the stages of roll-outs need fresh evidence. */
    boolean hasTrials() {
        return formatLevel() >= EntryCodec.LEVEL_OF_TRIALS;
    }
}
