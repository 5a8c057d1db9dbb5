package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.Propose.Quorum;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.Wish;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.data.Version;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.PathTrail.Passage;
import dev.parley.store.rollout.PathTrail.Step;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Stage;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two hundred clients read and watch while values are rolled out, taken back, put and deleted. What each must see is kept by a model that
 * knows no revisions but those at which a value differs from the one before.
 */
final class RolloutModelTest {
    private static final int CLIENTS = 200;
    private static final int STEPS = 80;
    private static final List<String> PATHS = List.of("a", "b", "c/x", "c/y", "d");
    private static final String NOTHING = "-";

    /** What a client saw of a path, and since when. */
    private record Seen(String value, long revision) {}

    /** A roll-out as the model has it. */
    private static final class Running {
        private final long id;
        private final Map<String, String> values;
        private final List<Stage> stages;
        private final List<Step> steps = new ArrayList<>();
        private long leftMillis;
        private boolean paused;

        Running(long id, Map<String, String> values, List<Stage> stages) {
            this.id = id;
            this.values = values;
            this.stages = stages;
        }

        void begin(long revision) {
            Stage stage = stages.get(steps.size());
            steps.add(new Step(revision, stage.audience()));
            leftMillis = stage.length().toMillis();
        }

        boolean has(ConfigClient client) {
            return new Passage(id, steps).since(client).isPresent();
        }
    }

    /** A client that watches everything, and goes on from its place whatever map it is given. */
    private static final class Client {
        private final ConfigClient name;
        private final WatchCursor cursor =
                new WatchCursor(new Watch(Keyspace.CONFIG, KeyRange.ALL, Watch.Filter.ALL), 1);
        private final Map<String, Seen> model = new TreeMap<>();
        private final List<String> expected = new ArrayList<>();
        private final List<String> events = new ArrayList<>();

        Client(int number) {
            this.name = new ConfigClient("web-" + number, List.of("zone=" + "abc".charAt(number % 3)));
        }

        void changes(String path, String value, long revision) {
            if (!model.getOrDefault(path, new Seen(NOTHING, 0)).value().equals(value)) {
                model.put(path, new Seen(value, revision));
                expected.add(revision + " " + path + " " + value);
            }
        }

        ClientMap view(TreeStateMap map) {
            return new ClientMap(map, name, ClientMap.Reader.NOBODY);
        }

        void watch(TreeStateMap map, long upTo) {
            ClientMap view = view(map);
            while (true) {
                switch (cursor.step(view, upTo)) {
                    case WatchCursor.Step.Changed changed ->
                        changed.keys(view)
                                .forEach(key -> events.add(changed.revision() + " " + key + " "
                                        + valueOf(Watch.versionOf(view, Keyspace.CONFIG, key, changed.revision()))));
                    case WatchCursor.Step.Passed passed -> {}
                    case WatchCursor.Step.AtEnd end -> {
                        return;
                    }
                    case WatchCursor.Step.Gone gone -> throw new AssertionError("missed what was compacted: " + gone);
                }
            }
        }
    }

    private static String valueOf(Version version) {
        return version instanceof Version.Live live
                ? ConfigEntry.of(live).json().utf8()
                : NOTHING;
    }

    private final StateScript script = new StateScript();
    private final long epoch = script.lead();
    private final List<Client> clients =
            IntStream.range(0, CLIENTS).mapToObj(Client::new).toList();
    private final Map<String, String> stable = new HashMap<>();
    private final List<Running> running = new ArrayList<>();
    private Random random = new Random();
    private TreeStateMap map = script.map;
    private int values;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyClientSeesWhatItsStageGivesItAndHearsOfItOnce(long seed) {
        random = new Random(seed);
        tick(1_000);
        int compactions = 0;
        int taken = 0;
        for (int step = 0; step < STEPS; step++) {
            int before = running.size();
            act();
            taken += running.size() < before ? 1 : 0;
            map = script.map; // the entry is applied
            clients.stream().filter(client -> random.nextInt(4) == 0).forEach(this::check);
            if (random.nextInt(20) == 0) {
                compact();
                compactions++;
            }
        }
        clients.forEach(this::check);
        assertTrue(compactions > 0 && taken > 0, "this seed tries too little");
    }

    private void check(Client client) {
        long newest = script.revision();
        client.watch(map, newest);
        assertEquals(client.expected, client.events, client.name::toString);
        for (String path : PATHS) {
            Seen seen = client.model.getOrDefault(path, new Seen(NOTHING, 0));
            Optional<Version.Live> read = client.view(map).liveAt(Keyspace.CONFIG, Key.of(path), newest);
            assertEquals(seen.value(), read.map(RolloutModelTest::valueOf).orElse(NOTHING));
            read.ifPresent(live -> assertEquals(seen.revision(), live.modRevision(), client.name + " " + path));
        }
        Map<String, String> listed = new TreeMap<>();
        boolean reverse = random.nextBoolean();
        List<String> order = new ArrayList<>();
        client.view(map).scan(Keyspace.CONFIG, KeyRange.ALL, newest, reverse, (path, live) -> {
            order.add(path.toString());
            return listed.put(path.toString(), valueOf(live)) == null;
        });
        Map<String, String> all = new TreeMap<>();
        client.model.forEach((path, seen) -> all.put(path, seen.value()));
        all.values().removeIf(NOTHING::equals);
        assertEquals(all, listed);
        assertEquals(
                order.stream()
                        .sorted(reverse ? Comparator.reverseOrder() : Comparator.naturalOrder())
                        .toList(),
                order);
    }

    /** Another node, or the same after a restart, has only what the compaction left. */
    private void compact() {
        clients.forEach(client -> client.watch(map, script.revision()));
        long upTo = script.revision();
        script.run(new Command.Compact(upTo));
        map = script.map.withoutRecordsBelow(upTo);
        clients.forEach(this::check);
    }

    private void act() {
        switch (random.nextInt(10)) {
            case 0, 1 -> change(random.nextInt(4) == 0 ? Optional.empty() : Optional.of(nextValue()));
            case 2, 3, 4 -> rollOut();
            case 5, 6 -> tick(1_000L + random.nextInt(9_000));
            case 7 -> steer();
            case 8 -> reject(true);
            default -> reject(false);
        }
    }

    private String nextValue() {
        return Integer.toString(++values);
    }

    private String anyPath() {
        return PATHS.get(random.nextInt(PATHS.size()));
    }

    private Optional<Running> runningOn(String path) {
        return running.stream()
                .filter(rollout -> rollout.values.containsKey(path))
                .findFirst();
    }

    private static Propose proposal(Map<String, String> changes) {
        List<ConfigChange> all = changes.entrySet().stream()
                .map(change -> new ConfigChange(
                        Key.of(change.getKey()),
                        Optional.of(change.getValue())
                                .filter(value -> !value.equals(NOTHING))
                                .map(Bytes::utf8)))
                .toList();
        return new Propose(all, new Quorum.Majority(), Precondition.NONE, "", 5_000);
    }

    private void changed() {
        changedAt(script.revision());
    }

    /** Says what every client must see from the revision on. */
    private void changedAt(long revision) {
        for (Client client : clients) {
            for (String path : PATHS) {
                String value = runningOn(path)
                        .filter(rollout -> rollout.has(client.name))
                        .map(rollout -> rollout.values.get(path))
                        .orElse(stable.getOrDefault(path, NOTHING));
                client.changes(path, value, revision);
            }
        }
    }

    private void change(Optional<String> value) {
        String path = anyPath();
        Outcome outcome = script.run(proposal(Map.of(path, value.orElse(NOTHING))));
        Optional<Running> inTheWay = runningOn(path);
        if (inTheWay.isPresent()) {
            assertEquals(new Outcome.InRollout(Key.of(path), inTheWay.get().id), outcome);
        } else {
            assertInstanceOf(Outcome.Proposed.class, outcome);
            stable.put(path, value.orElse(NOTHING));
            changed();
        }
    }

    private void rollOut() {
        Map<String, String> changes = new TreeMap<>();
        for (int i = 0; i <= random.nextInt(2); i++) {
            String path = anyPath();
            boolean deletes = random.nextInt(5) == 0
                    && !stable.getOrDefault(path, NOTHING).equals(NOTHING);
            changes.put(path, deletes ? NOTHING : nextValue());
        }
        List<Stage> stages = new ArrayList<>();
        for (int i = 0; i <= random.nextInt(3); i++) {
            List<String> labels = random.nextInt(3) == 0 ? List.of("zone=b") : List.of();
            stages.add(new Stage(
                    new Audience(1 + random.nextInt(100), labels), Duration.ofSeconds(1 + random.nextInt(20))));
        }
        var plan = new RolloutPlan(stages, new Threshold(1, false), Threshold.NONE);
        Outcome outcome = script.run(new RolloutCommand.ProposeRollout(proposal(changes), plan));
        if (outcome instanceof Outcome.Proposed(long id)) {
            assertTrue(
                    changes.keySet().stream().allMatch(path -> runningOn(path).isEmpty()));
            Running begun = new Running(id, changes, stages);
            begun.begin(script.revision());
            running.add(begun);
            changed();
        } else {
            assertInstanceOf(Outcome.InRollout.class, outcome);
        }
    }

    private void tick(long millis) {
        script.clockMillis += millis;
        long before = script.revision();
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
        long after = script.revision();
        List<Running> due = running.stream()
                .filter(rollout -> !rollout.paused && (rollout.leftMillis -= millis) <= 0)
                .toList();
        assertEquals(before + due.size(), after);
        // Each stage is a revision of its own, in the order of the roll-outs.
        for (int i = 0; i < due.size(); i++) {
            Running rollout = due.get(i);
            if (rollout.steps.size() < rollout.stages.size()) {
                rollout.begin(before + i + 1);
            } else {
                running.remove(rollout);
                stable.putAll(rollout.values);
            }
            changedAt(before + i + 1);
        }
    }

    private void steer() {
        if (running.isEmpty()) {
            return;
        }
        Running rollout = running.get(random.nextInt(running.size()));
        Wish wish = Wish.values()[random.nextInt(Wish.values().length)];
        assertEquals(new Outcome.Acknowledged(), script.run(new RolloutCommand.SteerRollout(rollout.id, wish, "")));
        switch (wish) {
            case PAUSE -> rollout.paused = true;
            case CONTINUE -> rollout.paused = false;
            case FINISH -> {
                running.remove(rollout);
                stable.putAll(rollout.values);
            }
            case ABORT -> running.remove(rollout);
        }
        changed();
    }

    /** @param has whether the client that rejects has the new value */
    private void reject(boolean has) {
        if (running.isEmpty()) {
            return;
        }
        Running rollout = running.get(random.nextInt(running.size()));
        String path = rollout.values.keySet().iterator().next();
        Optional<Client> client =
                clients.stream().filter(each -> rollout.has(each.name) == has).findAny();
        if (client.isEmpty()) {
            return;
        }
        long revision =
                client.get().model.getOrDefault(path, new Seen(NOTHING, 0)).revision();
        script.run(new ConfigCommand.ReportConfig(
                client.get().name.name(), ConfigScope.path(Key.of(path)), revision, false, "no"));
        if (has) {
            running.remove(rollout);
        }
        changed();
    }
}
