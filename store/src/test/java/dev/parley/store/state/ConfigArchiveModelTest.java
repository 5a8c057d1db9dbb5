package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.delete;
import static dev.parley.store.state.ConfigProposalFixtures.ifUnchanged;
import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.config.ArchivedConfig;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two nodes apply the same log. One never drops anything from its tables, and so is the model; the other drops all that is compacted at
 * once. The second must decide every command alike, and its archive must show what the first still has in its tables.
 */
final class ConfigArchiveModelTest {
    private static final List<String> PATHS = List.of("a/1", "a/2", "a/20", "ab", "b/1", "é");
    private static final List<String> PREFIXES = List.of("", "a", "a/", "a/2", "b/", "c");

    private final StateScript whole = new StateScript();
    private final long epoch = whole.leadUpgraded();
    private StateScript merged = whole.merged();
    private SplittableRandom random = new SplittableRandom();
    private int refused;
    private int accepted;

    @ParameterizedTest
    @CsvSource({"1", "2", "3", "4", "5"})
    @Tag("slow")
    void theArchiveShowsWhatCompactionHasDropped(long seed) {
        random = new SplittableRandom(seed);
        for (int i = 0; i < 8; i++) {
            run(release(change()));
        }
        long upgraded = whole.revision();
        run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
        run(release(put("first", "1")));
        for (int step = 0; step < 200; step++) {
            act(upgraded);
        }
        run(new Command.Compact(whole.revision()));

        assertEquals(whole.merged().map.dump(), merged.map.dump());
        assertTrue(refused > 3 && accepted > 3, refused + " refused, " + accepted + " accepted");
        PREFIXES.forEach(prefix -> compare(KeyRange.prefix(Bytes.utf8(prefix)), upgraded));
        PATHS.forEach(path -> compare(KeyRange.single(Key.of(path)), upgraded));
    }

    private Outcome run(Command command) {
        Outcome outcome = whole.run(command);
        assertEquals(outcome, merged.run(command));
        merged = merged.merged();
        return outcome;
    }

    private ConfigChange change() {
        String path = PATHS.get(random.nextInt(PATHS.size()));
        return random.nextInt(3) == 0 ? delete(path) : put(path, Integer.toString(random.nextInt(1_000)));
    }

    private void act(long upgraded) {
        switch (random.nextInt(10)) {
            case 0 -> run(StateScript.put("key", "value"));
            case 1 -> run(new Command.Compact(whole.revision() - random.nextInt(3)));
            case 2 ->
                run(new RolloutCommand.ProposeRollout(
                        release(change()), plan(0, new Audience(10, List.of()), new Audience(50, List.of()))));
            case 3, 4 -> run(new LeaderCommand.Tick(epoch, whole.clockMillis + 2_000 * whole.index));
            case 5 ->
                Rollouts.underWay(whole.map)
                        .forEach(id -> run(new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.ABORT, "no")));
            case 6, 7 -> proposeIfUnchanged(Math.max(upgraded, whole.revision() - random.nextInt(8)));
            default -> run(release(change(), put("other/" + random.nextInt(2), "0")));
        }
    }

    private void proposeIfUnchanged(long since) {
        String prefix = PREFIXES.get(random.nextInt(PREFIXES.size()));
        KeyRange range = KeyRange.prefix(Bytes.utf8(prefix));
        boolean changed = false;
        for (long at = since + 1; at <= whole.revision(); at++) {
            changed |= whole.map.revision(at).orElseThrow().changes().stream()
                    .anyMatch(change -> change.keyspace() == Keyspace.CONFIG && range.contains(change.key()));
        }
        Outcome outcome = run(ifUnchanged(prefix, since, put("conditional", "1")));
        Class<?> expected = changed ? Outcome.ConfigChanged.class : Outcome.Proposed.class;
        assertEquals(expected, outcome.getClass());
        refused += changed ? 1 : 0;
        accepted += changed ? 0 : 1;
    }

    private void compare(KeyRange range, long upgraded) {
        ArchivedConfig archived = new ArchivedConfig(merged.map, merged.revision());
        assertThrows(ArchivedConfig.VersionGone.class, () -> entries(archived, range, upgraded - 1));
        List<ConfigHistoryItem> expected = new ArrayList<>();
        for (long at = upgraded; at <= whole.revision(); at++) {
            assertEquals(entries(whole.map, range, at), entries(archived, range, at), range + " at " + at);
            List<ConfigHistoryItem> listed = new ArrayList<>();
            ArchivedHistory.visit(merged.map, range, at + 1, listed::addAll);
            if (at > upgraded) {
                expected.addAll(
                        0,
                        ConfigHistoryItem.of(whole.map, whole.map.revision(at).orElseThrow(), range).stream()
                                .sorted(Comparator.comparing(ConfigHistoryItem::path))
                                .toList());
            }
            assertEquals(expected, listed, range + " up to " + at);
        }
    }

    private static List<String> entries(MapView view, KeyRange range, long revision) {
        List<String> entries = new ArrayList<>();
        view.scan(Keyspace.CONFIG, range, revision, false, (path, live) -> entries.add(path + " " + live));
        return entries;
    }
}
