package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.LimitCheck;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfigAckHandlerTest {
    private static final ConfigScope APP = ConfigScope.prefix(Bytes.utf8("app/"));

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    private Outcome report(String client, ConfigScope scope, long revision, boolean applied, String reason) {
        return script.run(Submission.of(new ConfigCommand.ReportConfig(client, scope, revision, applied, reason)));
    }

    private long reported(String client, long revision) {
        return assertInstanceOf(Outcome.ConfigReported.class, report(client, APP, revision, true, ""))
                .revision();
    }

    private List<ConfigAck> acks() {
        List<ConfigAck> acks = new ArrayList<>();
        script.map.scan(Keyspace.CONFIG_ACK, KeyRange.ALL, script.revision(), false, (key, live) -> {
            acks.add(ConfigAck.of(live));
            return true;
        });
        return acks;
    }

    private long orderCells() {
        List<Bytes> names = new ArrayList<>();
        script.map.cells(SystemKeys.CONFIG_ACKS, (name, content) -> names.add(name));
        script.map.cells(Bytes.utf8("share-item/report/"), (name, content) -> names.add(name));
        return names.size();
    }

    @Test
    void theLastReportOfAClientAboutAPartCounts() {
        raise(EntryCodec.FORMAT_LEVEL);
        assertEquals(new Outcome.ConfigReported(1, true), report("web-1", APP, 0, true, ""));
        assertEquals(new Outcome.ConfigReported(2, false), report("web-1", APP, 1, false, "no port"));
        assertEquals(
                new Outcome.ConfigReported(3, true), report("web-1", ConfigScope.path(Key.of("app/")), 1, true, ""));
        assertEquals(new Outcome.ConfigReported(4, true), report("web-2", APP, 2, true, ""));
        assertEquals(
                List.of("web-1 1 false no port", "web-1 1 true ", "web-2 2 true "),
                acks().stream()
                        .map(ack -> ack.client() + " " + ack.revision() + " " + ack.applied() + " " + ack.reason())
                        .sorted()
                        .toList());
        assertEquals(3, orderCells());
    }

    @Test
    void aRepeatedReportChangesNothing() {
        raise(EntryCodec.FORMAT_LEVEL);
        assertEquals(1, reported("c", 0));
        assertEquals(1, reported("c", 0));
        assertEquals(1, script.revision());
        assertEquals(2, reported("c", 1));
        assertEquals(2, script.revision());
    }

    private void upgradeAndEnforce(int level, String... users) {
        raise(level);
        for (String user : users) {
            script.run(new AccessCommand.PutUser(user, List.of(Access.ROOT), ""));
        }
        setMode(Access.Mode.ENFORCE);
    }

    private void setMode(Access.Mode mode) {
        script.run(Submission.of(new AccessCommand.SetMode(mode.ordinal())).by(Submission.OPERATOR));
    }

    private void raise(int level) {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, level));
    }

    private void reportAs(String user, String client, long revision) {
        var report = new ConfigCommand.ReportConfig(client, APP, revision, true, "");
        assertInstanceOf(
                Outcome.ConfigReported.class, script.run(Submission.of(report).by(user)));
    }

    private Set<String> clients() {
        return acks().stream().map(ConfigAck::client).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12_000})
    void aNewReportEvictsTheOldestOfTheLargestHolder(int raiseStep) {
        Map<String, SequencedSet<String>> expected = new TreeMap<>();
        for (int i = 0; i < 4_000; i++) {
            reported("old-" + i, 0);
            expected.computeIfAbsent("", absent -> new LinkedHashSet<>()).add("old-" + i);
        }
        upgradeAndEnforce(EntryCodec.LEVEL_OF_SHARES, "billing", "orders", "search");
        var random = new SplittableRandom(7);
        boolean isEnforced = true;
        for (int step = 0; step < 20_000; step++) {
            if (step == raiseStep) {
                raise(EntryCodec.FORMAT_LEVEL);
            }
            if (step % 500 == 0) {
                isEnforced = random.nextInt(3) > 0;
                setMode(isEnforced ? Access.Mode.ENFORCE : Access.Mode.OBSERVE);
            }
            String user = step % 200 == 0 ? "billing" : random.nextInt(3) == 0 ? "search" : "orders";
            // Some reports replace an earlier one, which may be another holder's.
            String client = random.nextInt(10) == 0 ? "old-" + random.nextInt(500) : user + "-" + step;
            reportAs(user, client, script.revision());
            expected.values().forEach(own -> own.remove(client));
            expected.computeIfAbsent(isEnforced ? user : "", absent -> new LinkedHashSet<>())
                    .add(client);
            if (expected.values().stream().mapToInt(Set::size).sum() > Limits.CONFIG_ACKS_MAX) {
                // The first of equal holders loses. At level 23, nobody comes last.
                (step < raiseStep ? Stream.of("billing", "orders", "search", "") : expected.keySet().stream())
                        .map(expected::get)
                        .max(Comparator.comparingInt(Set::size))
                        .orElseThrow()
                        .removeFirst();
            }
        }

        assertEquals(expected.values().stream().flatMap(Set::stream).collect(Collectors.toSet()), clients());
        assertEquals(Limits.CONFIG_ACKS_MAX, orderCells());
        assertEquals(
                new Holding("billing", expected.get("billing").size()),
                new LimitCheck(script.map, script.revision())
                        .largestHolders(CountedLimit.REPORTS, 3)
                        .getLast());
    }

    @Test
    void belowTheLevelOfSharesTheOldestReportIsEvicted() {
        upgradeAndEnforce(EntryCodec.LEVEL_OF_SHARES - 1, "billing", "orders");
        reportAs("billing", "billing-1", 0);
        IntStream.range(0, Limits.CONFIG_ACKS_MAX).forEach(i -> reportAs("orders", "orders-" + i, 0));

        assertFalse(clients().contains("billing-1"));
        assertEquals(Set.of(1), acks().stream().map(RecordTail::level).collect(Collectors.toSet()));
    }

    @Test
    void anEvictionSeeksPastTheEarlierOnesAndStillFindsTheOldestAfterBatchesThatItHasNotSeen() {
        IntStream.range(0, 6).forEach(i -> reported("old-" + i, 0));
        raise(EntryCodec.FORMAT_LEVEL);
        SystemKeys.putNumber(script.map, SystemKeys.CONFIG_ACK_COUNT, Limits.CONFIG_ACKS_MAX);
        List<Bytes> cells = new ArrayList<>();
        script.map.cells(SystemKeys.CONFIG_ACKS, (name, content) -> cells.add(name));
        List<Bytes> seeks = new ArrayList<>();
        var observed = (StateMap) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StateMap.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("cellsAfter")) {
                        seeks.add((Bytes) arguments[1]);
                    }
                    return method.invoke(script.map, arguments);
                });

        for (int i = 0; i < 3; i++) {
            var report = Submission.of(new ConfigCommand.ReportConfig("new-" + i, APP, 0, true, ""));
            script.applyTo(
                    observed, new LogEntry.Batch(script.writer, ++script.batches, script.clockMillis, List.of(report)));
        }
        script.elsewhere(() -> reported("new-3", 0));
        reported("new-4", 0);

        assertEquals(List.of(SystemKeys.CONFIG_ACKS, cells.get(0), cells.get(1)), seeks);
        assertEquals(Set.of("old-5", "new-0", "new-1", "new-2", "new-3", "new-4"), clients());
    }

    @Test
    void nobodyRunsARevisionThatDoesNotExist() {
        assertEquals(new Outcome.RevisionAhead(0), report("c", APP, 1, true, ""));
        assertEquals(List.of(), acks());
    }

    @Test
    void theReportThatIsTheLongestAgoGoesForANewOne() {
        for (String client : List.of("a", "b", "c")) {
            reported(client, 0);
        }
        reported("a", 1);
        SystemKeys.putNumber(script.map, SystemKeys.CONFIG_ACK_COUNT, Limits.CONFIG_ACKS_MAX);
        reported("new", 1);
        assertEquals(
                List.of("a", "c", "new"),
                acks().stream().map(ConfigAck::client).sorted().toList());
        assertEquals(3, orderCells());
        RevisionRecord last = script.map.revision(script.revision()).orElseThrow();
        assertEquals(2, last.changes().size(), "what is forgotten is in the history");
    }
}
