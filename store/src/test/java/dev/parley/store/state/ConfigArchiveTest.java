package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.delete;
import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ArchivedConfig;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.config.ConfigArchive;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the archive keeps and for how long, how it is stored, and when it begins. */
final class ConfigArchiveTest {
    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
    }

    private long set(String path, int value) {
        script.run(release(put(path, Integer.toString(value))));
        return script.revision();
    }

    private void tickAtAge(Duration age) {
        SystemKeys.putNumber(script.map, SystemKeys.AGE, age.toMillis());
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
    }

    private String valueAt(String path, long revision) {
        StateScript merged = script.merged();
        return new ArchivedConfig(merged.map, merged.revision())
                .liveAt(Keyspace.CONFIG, Key.of(path), revision)
                .map(live -> ConfigEntry.of(live).json().utf8())
                .orElse("(missing)");
    }

    private List<ConfigHistoryItem> history(String path) {
        List<ConfigHistoryItem> items = new ArrayList<>();
        ArchivedHistory.visit(script.map, KeyRange.single(Key.of(path)), Long.MAX_VALUE, items::addAll);
        return items;
    }

    @Test
    void versionsAreKeptForAYearAndTheLastHundredForGood() {
        upgrade();
        long rare = set("rare", 1);
        set("rare", 2);
        List<Long> revisions =
                IntStream.range(0, 130).mapToObj(value -> set("busy", value)).toList();
        script.run(new Command.Compact(script.revision()));

        tickAtAge(Duration.ofDays(365));
        assertEquals(130, history("busy").size());
        assertEquals("0", valueAt("busy", revisions.getFirst()));

        tickAtAge(Duration.ofDays(3_650));
        assertEquals(100, history("busy").size());
        assertEquals("30", valueAt("busy", revisions.get(30)));
        var gone = assertThrows(ArchivedConfig.VersionGone.class, () -> valueAt("busy", revisions.get(30) - 1));
        assertEquals(revisions.get(30), gone.readableSince());
        assertEquals("(missing)", valueAt("busy", rare), "the path did not exist yet");
        assertEquals("1", valueAt("rare", rare));
        assertEquals(revisions.get(30), ArchivedHistory.completeSince(script.map, KeyRange.ALL));
    }

    @Test
    void aPathThatIsRewrittenInALoopTakesBoundedRoomAndDisplacesNoOtherPath() {
        var retention = new ConfigArchive.Retention(3, Duration.ofDays(1), 2_000);
        List<Integer> cells = new ArrayList<>();
        for (long revision = 1; revision <= 200; revision++) {
            Key path = Key.of(revision <= 3 ? "rare" : "busy");
            var write = new ConfigHistoryItem.Write(
                    path, new Version.Tombstone(revision), 0, "", Optional.empty(), Optional.empty());
            ConfigArchive.open(script.map, retention, 0).add(List.of(write));
            cells.add(script.map.cellNames().size());
        }
        assertEquals(cells.get(50), cells.getLast());
        assertEquals(3, history("rare").size());
        assertTrue(history("busy").size() > 3);
        assertEquals(200, history("busy").getFirst().revision());
    }

    /** A node of the former version applies that batch, too, and must end up with the same state. */
    @Test
    void nothingIsArchivedUpToTheEndOfTheBatchThatRaisesTheLevel() {
        set("a", 1);
        tickAtAge(Duration.ZERO);
        script.answers(
                Submission.of(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL)),
                Submission.of(new LeaderCommand.Tick(epoch, script.clockMillis)),
                Submission.of(release(put("a", "2"))));
        assertEquals(
                List.of(),
                script.map.cellNames().stream()
                        .filter(name -> name.startsWith("config-"))
                        .toList());

        long upgraded = script.revision();
        set("a", 3);
        script.run(new Command.Compact(script.revision()));
        assertEquals("2", valueAt("a", upgraded));
        assertEquals(1, history("a").size());
    }

    @Test
    void aRestoredClusterHasTheArchiveAndTheEndOfItsRollouts() {
        upgrade();
        long first = set("a", 1);
        set("a", 2);
        script.run(new RolloutCommand.ProposeRollout(release(put("a", "3")), plan(0, new Audience(10, List.of()))));
        script.run(new Command.Compact(script.revision()));

        RestoreCleanup.begin(script.map);

        assertEquals("1", valueAt("a", first));
        var end = assertInstanceOf(
                ConfigHistoryItem.RolloutStep.class, history("a").getFirst());
        assertEquals(Rollout.State.ABORTED, end.state());
    }

    @Test
    void theBytesOfTheArchiveArePinned() {
        upgrade();
        set("a", 1);
        script.run(release(delete("a")));
        script.run(new RolloutCommand.ProposeRollout(release(put("a", "3")), plan(0, new Audience(10, List.of()))));

        String time = "00000000000f4240";
        String source = "00026e31" + "0003776879";
        Bytes writes = Bytes.utf8("wa");
        assertEquals(numbers(0, 0, 0, 0), cell(SystemKeys.CONFIG_ARCHIVE));
        assertEquals(numbers(0, 2, 2, 4), cell(SystemKeys.configSeries(writes)));
        assertEquals(
                numbers(2) + time + "0000" + "00" + "01" + numbers(2, 1, 0) + "01" + numbers(1) + source + "31",
                cell(SystemKeys.configItem(writes, 0)));
        assertEquals(
                numbers(4) + time + "0000" + "01" + numbers(3) + source + "02", cell(SystemKeys.configItem(writes, 1)));
        assertEquals(
                numbers(6) + time + numbers(5) + "01" + "00000001" + "0000" + "01" + "33",
                cell(SystemKeys.configItem(Bytes.utf8("ra"), 0)));
    }

    private String cell(Bytes name) {
        return HexFormat.of().formatHex(script.map.cell(name).orElseThrow().toArray());
    }

    private static String numbers(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> HexFormat.of().toHexDigits((long) number))
                .collect(Collectors.joining());
    }

    private List<ClusterEvents.ClusterEvent> announcements() {
        return ClusterEvents.from(script.map, 1).stream()
                .filter(event -> event.name().equals("config_changed"))
                .toList();
    }

    @Test
    void changesAreAnnouncedOnlyToAHookThatAsksAndWithoutValues() {
        upgrade();
        script.run(new HookCommand.PutHook("pager", "*", "http://127.0.0.1:1/", 0));
        set("a", 1);
        assertEquals(List.of(), announcements());

        script.run(new HookCommand.PutHook("deploy", "config_changed", "http://127.0.0.1:1/", 0));
        script.run(release(delete("missing")));
        script.run(new RolloutCommand.ProposeRollout(release(put("b", "3")), plan(0, new Audience(10, List.of()))));
        assertEquals(List.of(), announcements(), "no stable value has changed");

        script.run(release(
                IntStream.range(0, 10_000).mapToObj(i -> put("p/" + i, "1")).toArray(ConfigChange[]::new)));
        String twenty = IntStream.range(0, 20).mapToObj(i -> "p/" + i).collect(Collectors.joining(" "));
        assertEquals(
                List.of(
                        new ClusterEvents.Field("revision", Long.toString(script.revision())),
                        new ClusterEvents.Field("count", "10000"),
                        new ClusterEvents.Field("paths", twenty),
                        new ClusterEvents.Field("comment", "why")),
                announcements().getFirst().data());

        long rollout = Rollouts.underWay(script.map).getFirst();
        script.run(new RolloutCommand.SteerRollout(rollout, RolloutCommand.Wish.FINISH, ""));
        assertEquals("b", announcements().getLast().data().get(2).value());
    }
}
