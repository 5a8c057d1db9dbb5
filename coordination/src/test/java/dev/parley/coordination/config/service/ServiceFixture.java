package dev.parley.coordination.config.service;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.fail;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigNotifier;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.config.change.ChangeAudit;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.Envelope;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.Requester;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshConfig;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.Transport;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.access.Need;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose.Quorum;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.MemoryCluster;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The service of a cluster with one member, whose log and state are in memory. */
public final class ServiceFixture implements AutoCloseable {
    static final ReleaseTerms TERMS =
            ReleaseTerms.of(new Quorum.Majority(), ConfigProposer.AppliedBy.NONE, Precondition.NONE, "");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    final ConfigService service;

    /** Whether all other nodes say in time which instances they have. */
    boolean peersRespond = true;

    Map<String, List<Sighting>> instances = Map.of();

    private final SplittableRandom random = new SplittableRandom(1);
    private final SealingKeys keys = SealingKeys.parse(List.of(SealingKeys.newKey(random)));
    private final MemoryCluster cluster = new MemoryCluster("n1");
    private final Replica replica = cluster.replica("n1");
    private final Channels channels;

    /** Has a queue of its own, as another node does. */
    private final ConfigService elsewhere;

    public ServiceFixture() {
        this(EntryCodec.FORMAT_LEVEL);
    }

    ServiceFixture(int formatLevel) {
        var register = new MemberCommand.RegisterMember("n1", new UUID(1, 1), "http://n1", EntryCodec.FORMAT_LEVEL);
        assertInstanceOf(Replica.Result.Decided.class, replica.submit(Submission.of(register), TIMEOUT));
        replica.submit(Submission.of(new MemberCommand.ClaimLeadership("n1", new UUID(2, 2))), TIMEOUT);
        try (StateSnapshot read = read()) {
            long epoch = Leadership.in(read.view()).orElseThrow().epoch();
            replica.submit(Submission.of(new LeaderCommand.RaiseFormatLevel(epoch, formatLevel)), TIMEOUT);
        }
        var alone = new Mesh(
                MeshConfig.of("test", new PeerIdentity("n1", new UUID(1, 1)), System::nanoTime, random.split()),
                (peer, lane, receiver) -> {
                    throw new Transport.LinkFailure("there is nobody else");
                });
        channels = Channels.open(
                alone, () -> true, System::nanoTime, System::currentTimeMillis, Thread::startVirtualThread);
        ConfigChecker checker = ConfigChecker.with(List.of(), keys);
        var proposer = new ConfigProposer(
                replica,
                checker,
                System::nanoTime,
                (url, revision, timeout) -> CompletableFuture.completedFuture(true),
                "n1",
                new ConfigNotifier(channels));
        service = newService(proposer, checker);
        elsewhere = newService(proposer, checker);
    }

    private ConfigService newService(ConfigProposer proposer, ConfigChecker checker) {
        return new ConfigService(
                proposer,
                checker,
                new ChangeQueue(replica, "n1", Set::of, System::nanoTime),
                new GivenInstances(),
                HealthQueries.UNCONFIGURED,
                keys,
                random,
                System::nanoTime);
    }

    private final class GivenInstances implements InstanceDirectory {
        @Override
        public LiveInstances fleet(MapView view) {
            return new LiveInstances(instances, peersRespond);
        }

        @Override
        public LiveInstances recentReaders(MapView view) {
            return fleet(view);
        }
    }

    /** One request. Until a test changes its fields, it has every permission, enough memory and no idempotency key. */
    final class Call implements Requester, Envelope, ChangeAudit {
        final List<String> audit = new ArrayList<>();
        Predicate<Need> permits = need -> true;
        boolean hasMemory = true;
        Set<Doubt> allowed = Set.of();
        Optional<String> emergency = Optional.empty();
        Optional<String> idempotencyKey = Optional.empty();

        /** Runs once, after the checks of the first attempt and before its submission. */
        Runnable meanwhile = () -> {};

        final List<Command> submitted = new ArrayList<>();

        ChangeContext context() {
            return new ChangeContext(this, replica, this, this, TIMEOUT, allowed, emergency);
        }

        @Override
        public String user() {
            return "";
        }

        @Override
        public Claimant claimant() {
            return Claimant.ANONYMOUS;
        }

        @Override
        public boolean may(Need need) {
            return permits.test(need);
        }

        @Override
        public void require(Need need) {
            if (!may(need)) {
                throw denied("permission");
            }
        }

        @Override
        public void reserve(long heapBytes) {
            if (!hasMemory) {
                throw denied("memory");
            }
        }

        private static RefusedChange denied(String what) {
            return new RefusedChange(new ChangeRefusal.Denied(new RuntimeException(what)));
        }

        @Override
        public void release(long heapBytes) {}

        @Override
        public Submission enclose(Command command, long attempt) {
            if (attempt == 0) {
                meanwhile.run();
            }
            submitted.add(command);
            return new Submission(command, "", idempotency(attempt), List.of());
        }

        @Override
        public Optional<Submission.Idempotency> idempotency(long attempt) {
            return idempotencyKey.map(key -> new Submission.Idempotency(key + attempt, Bytes.utf8("body")));
        }

        @Override
        public List<Submission.Fence> fences() {
            return List.of();
        }

        @Override
        public Envelope ofStep(int step) {
            return new Call();
        }

        @Override
        public void declaredEmergency(String reason) {
            audit.add("emergency");
        }

        @Override
        public void rollsBack(List<ConfigChange> changes, long revision) {
            audit.add("rolls back");
        }

        @Override
        public void reseals(String sourceLayer, String targetLayer) {
            audit.add("reseals");
        }

        @Override
        public void requireRecord() {
            audit.add("recorded");
        }

        @Override
        public void repeats(long revision) {
            audit.add("repeats");
        }

        @Override
        public void committed(boolean usedIncidentPermission) {
            audit.add("committed");
        }
    }

    public StateSnapshot read() {
        return call().context().readNewest();
    }

    Call call() {
        return new Call();
    }

    static List<ConfigChange> change(String path, String json) {
        return List.of(new ConfigChange(Key.of(path), Optional.of(Bytes.utf8(json))));
    }

    String sealed(String layer, String secret) {
        return '"' + keys.seal(layer, secret, random) + '"';
    }

    Release release(List<ConfigChange> changes) {
        return done(service.prepare(call().context(), changes, TERMS));
    }

    /** Returns the revision of the change. */
    public long set(String path, String json) {
        return done(service.commit(call().context(), release(change(path, json))))
                .agreed()
                .revision();
    }

    /** Writes without waiting in the queue of {@link #service}. */
    void setElsewhere(String path, String json) {
        done(elsewhere.commit(call().context(), release(change(path, json))));
    }

    Optional<String> valueOf(String path) {
        try (StateSnapshot read = call().context().readNewest()) {
            return read.get(Keyspace.CONFIG, Key.of(path))
                    .map(live -> ConfigEntry.of(live).json().utf8());
        }
    }

    static <T> T done(ChangeResult<T> result) {
        return result instanceof ChangeResult.Done<T>(T value) ? value : fail(result.toString());
    }

    static <R extends ChangeRefusal> R refused(Class<R> kind, ChangeResult<?> result) {
        return assertInstanceOf(
                kind, assertInstanceOf(ChangeResult.Refused.class, result).refusal());
    }

    @Override
    public void close() {
        channels.close();
        cluster.close();
    }
}
