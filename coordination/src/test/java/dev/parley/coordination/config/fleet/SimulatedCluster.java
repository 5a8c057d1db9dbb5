package dev.parley.coordination.config.fleet;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WithCensus;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.state.StateMachine;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The real state machine, and what a node does around it for polls and censuses, in memory and without threads. */
final class SimulatedCluster {
    private static final String NODE = "n1";

    /** @param values by name; empty if the instance has this version already */
    record Response(VersionTag tag, Optional<Map<String, String>> values, long reportAge) {}

    final TreeStateMap map = new TreeStateMap();
    private long index;
    private final long writer;
    private long batches;
    private long clockMillis = 1_000_000;
    private long epoch;
    private long configRevision;

    SimulatedCluster() {
        StateMachine.apply(map, ++index, 100, new LogEntry.Open(new UUID(7, 7), NODE));
        writer = index;
        run(new MemberCommand.RegisterMember(NODE, new UUID(1, 1), "http://n1", EntryCodec.FORMAT_LEVEL));
        elect();
        run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
        tick(1);
    }

    Outcome run(Command command) {
        var batch = new LogEntry.Batch(
                writer, ++batches, clockMillis, List.of(Submission.of(command).by(Submission.OPERATOR)));
        var applied = (StateMachine.Applied.Batch) StateMachine.apply(map, ++index, 100, batch);
        for (RevisionRecord record : applied.revisions()) {
            if (record.changes().stream()
                    .anyMatch(change ->
                            change.keyspace() == Keyspace.CONFIG || change.keyspace() == Keyspace.CONFIG_TRAIL)) {
                configRevision = record.revision();
            }
        }
        return applied.answers().getFirst().outcome();
    }

    void must(Command command) {
        Outcome outcome = run(command);
        assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    void elect() {
        run(new MemberCommand.ClaimLeadership(NODE, new UUID(9, index)));
        epoch = index;
    }

    void tick(int seconds) {
        clockMillis += seconds * 1_000L;
        must(new LeaderCommand.Tick(epoch, clockMillis));
    }

    long revision() {
        return ClusterState.revision(map);
    }

    /** The last revision that would have woken a waiting poll. */
    long configRevision() {
        return configRevision;
    }

    long age() {
        return ClusterClock.ageMillis(map);
    }

    Rollout rollout(long id) {
        return Rollouts.find(map, id).orElseThrow();
    }

    static ConfigCommand.Propose release(Map<String, String> values) {
        List<ConfigChange> changes = new TreeMap<>(values)
                .entrySet().stream()
                        .map(entry ->
                                new ConfigChange(Key.of(entry.getKey()), Optional.of(Bytes.utf8(entry.getValue()))))
                        .toList();
        return new ConfigCommand.Propose(
                changes, new ConfigCommand.Propose.Quorum.Majority(), Command.Precondition.NONE, "", 5_000);
    }

    void protect(String profile) {
        must(new AccessCommand.PutUser("admin", List.of(Access.ROOT), ""));
        must(new AccessCommand.PutToken("t", "admin", Bytes.wrap(new byte[32]), 0));
        must(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        must(new ProtectionCommand.Protect(
                scope(profile), new ProtectionPolicy(0, List.of(), List.of(), Duration.ofSeconds(1))));
    }

    static ProtectedScope.Selection scope(String profile) {
        return new ProtectedScope.Selection(List.of(ProtectedScope.profile(profile)));
    }

    Outcome start(Map<String, String> values, RolloutPlan plan, LiveInstances fleet) {
        ConfigCommand.Propose proposal = release(values);
        Census census = new TargetSurvey(map, revision(), proposal.changes(), fleet).take(Optional.of(plan));
        return run(new WithCensus(census, List.of(), new RolloutCommand.ProposeRollout(proposal, plan)));
    }

    void takeCensus(Rollout rollout, LiveInstances fleet) {
        TargetSurvey.update(map, revision(), rollout, fleet, epoch).ifPresent(this::must);
    }

    void recordQuery(long rollout, QueryResult result) {
        must(new LeaderCommand.RecordQueryResult(epoch, rollout, result, age()));
    }

    /** Records the report of a poll, and responds without waiting. */
    Response poll(InstanceIdentity instance, InstancePoll poll) {
        poll.starts(map, instance).forEach(this::must);
        RolloutExposure exposure = exposure(instance);
        if (poll.mayHaveNews()) {
            InstanceReport report = poll.report(map, instance, exposure, layer -> false);
            if (!report.isEmpty()) {
                must(new RolloutCommand.ReportInstance(report));
                exposure = exposure(instance);
            }
        }
        if (poll.verdict() != InstancePoll.Verdict.LEAVING) {
            exposure.notes(instance, TrialStatus.TRYING)
                    .forEach((trial, status) -> must(new RolloutCommand.NoteInstances(
                            trial.rollout(),
                            trial.since(),
                            instance.target().name(),
                            status,
                            List.of(instance.client().name()),
                            List.of(instance.session()),
                            instance.scope().part())));
        }
        Map<String, String> values = merge(
                new ClientMap(map, instance.client(), ClientMap.Reader.NOBODY, Set.copyOf(exposure.withheld())),
                instance.layers());
        String digest = values.toString();
        List<Long> rollouts = exposure.delivered();
        return poll.receipt()
                .filter(tag -> tag.names(digest, rollouts))
                .map(tag -> new Response(tag, Optional.empty(), age()))
                .orElseGet(() -> new Response(
                        VersionTag.after(poll.receipt(), digest, rollouts, revision(), List.of()),
                        Optional.of(values),
                        age()));
    }

    private RolloutExposure exposure(InstanceIdentity instance) {
        return RolloutExposure.of(map, revision(), instance, RolloutExposure.Memo.NONE);
    }

    private Map<String, String> merge(MapView seen, List<String> prefixes) {
        List<ConfigLayer> layers = new ArrayList<>();
        for (String prefix : prefixes) {
            Map<String, Bytes> entries = new LinkedHashMap<>();
            seen.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(prefix)), revision(), false, (path, stored) -> {
                entries.put(
                        path.toString().substring(prefix.length()),
                        ConfigEntry.of(stored).json());
                return true;
            });
            layers.add(new ConfigLayer(prefix, entries));
        }
        Map<String, String> values = new TreeMap<>();
        MergedConfig.of(layers)
                .properties()
                .forEach(property -> values.put(property.name(), property.json().utf8()));
        return values;
    }
}
