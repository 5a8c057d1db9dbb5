import dev.parley.consistency.checker.Rule;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes valid histories for {@link CheckerBench}, with the operations and fields that the workloads record. Operations take effect one
 * after the other, but each completes only when its client begins the next one, so that eight are always open.
 *
 * <p>To add a model, write a method that calls {@link #ok} while the history {@link #hasRoom}, and add it to {@link #MODELS}. An
 * apostrophe in its JSON stands for a quotation mark.
 */
@NullMarked
final class BenchHistories {
    static final Map<String, Consumer<BenchHistories>> MODELS = new TreeMap<>(Map.ofEntries(
            Map.entry("config", BenchHistories::config),
            Map.entry("elections", BenchHistories::elections),
            Map.entry("fenced-writes", BenchHistories::locks),
            Map.entry("final-values", BenchHistories::finalValues),
            Map.entry("leases", BenchHistories::leases),
            Map.entry("one-holder", BenchHistories::kinds),
            Map.entry("presence", BenchHistories::presence),
            Map.entry("probes", BenchHistories::probes),
            Map.entry("resumed-readers", BenchHistories::resumedReaders),
            Map.entry("semaphores", BenchHistories::semaphores),
            Map.entry("singletons", BenchHistories::singletons),
            Map.entry("versioned-register", BenchHistories::versionedRegisters)));

    private static final int CLIENTS = 8;
    private static final int NODES = 3;
    private static final int READERS = 4;
    private static final long STEP_NANOS = 1_000_000;
    private static final String PREFIX = "cmyfoit7wwz5z/";
    private static final String WAITED = "'happened':true,'healthy_ms':12";

    private final PrintWriter out;
    private final int events;
    private final int names;
    private final Random random = new Random(1);
    private final Map<Integer, String> completions = new HashMap<>();
    private int operations;
    private int lines;
    private long revision = 1;

    private BenchHistories(PrintWriter out, int events, int names) {
        this.out = out;
        this.events = events;
        this.names = names;
    }

    /** @param names how many locks, rooms or other objects the operations are spread over */
    static void write(String model, int events, int names, Path file) throws IOException {
        try (var out = new PrintWriter(Files.newBufferedWriter(file))) {
            var history = new BenchHistories(out, events, names);
            MODELS.get(model).accept(history);
            history.completions.values().forEach(history::print);
        }
    }

    private void locks() {
        while (hasRoom()) {
            hold("hold", anyName(), "");
        }
    }

    private void kinds() {
        List<String> kinds = List.of("lock", "semaphore", "election", "process");
        while (hasRoom()) {
            hold(kinds.get(random.nextInt(kinds.size())), anyName(), "");
        }
    }

    private void elections() {
        while (hasRoom()) {
            String name = anyName();
            String candidate = "'candidate':'c" + operations + "'";
            for (int i = 0; i < 2; i++) {
                ok("leader", name, null, "{" + candidate + ",'token':" + (revision + 1) + "}");
            }
            hold("hold", name, "," + candidate + ",'resigned':true");
        }
    }

    private void hold(String f, String name, String furtherFields) {
        long token = ++revision;
        String writes = List.of(++revision, ++revision).toString();
        ok(f, name, "'c" + operations + "'", "{'token':" + token + ",'revisions':" + writes + "," + held(1) + furtherFields + "}");
    }

    private String held(int steps) {
        return "'held':{'from':" + operations * STEP_NANOS + ",'until':" + (operations + steps) * STEP_NANOS + "}";
    }

    private void semaphores() {
        while (hasRoom()) {
            switch (random.nextInt(10)) {
                case 0 -> ok("queue", PREFIX + operations, null, List.of(++revision, ++revision, ++revision));
                case 1 -> ok("abandon", PREFIX + operations, null, "{" + WAITED + "}");
                default -> ok("hold", anyName(), 1, "{'token':" + ++revision + ",'permits':1,'limit':3," + held(3) + "}");
            }
        }
    }

    private void leases() {
        while (hasRoom()) {
            ok("live", anyName(), null, "'as-promised'");
            ok("expire", anyName(), null, "{" + WAITED + ",'lasted_ms':2083,'ttl_ms':2000,'partly':false}");
            String lease = "'id':'" + operations + "','ttl_ms':2000,'requested':0,'read':2300000000";
            String kept = "{" + lease + ",'renewed':[2010000000],'has_key':true}";
            String refused = "{" + lease + ",'renewed':[],'gone':2090000000,'has_key':false}";
            ok("renew-late", anyName(), null, null, ",'leases':[" + kept + "," + refused + "]");
        }
    }

    private void presence() {
        while (hasRoom()) {
            ok("member", anyName(), null, "{" + WAITED + ",'ttl_ms':1000,'left_after_ms':1041}");
            ok("tabs", anyName(), "'user-" + operations + "'", "{" + WAITED + ",'absent':false}");
        }
    }

    /** One checker judges the observations of all probes, whatever their rule. Each operation here has two of them. */
    private void probes() {
        while (hasRoom()) {
            String subject = "'rule':'" + Rule.values()[operations % Rule.values().length] + "','subject':'The value of " + anyName() + "'";
            ok("probe", "", null, "[{" + subject + ",'expected':'1','seen':'1'},{" + subject + "," + WAITED + "}]");
        }
    }

    private void finalValues() {
        Map<String, Integer> values = new TreeMap<>();
        while (hasRoom()) {
            String key = anyName() + "/a";
            ok("delete-range", key, null, null);
            values.put(key, operations);
            ok("put", key, operations, operations);
        }
        String listed = values.entrySet().stream()
                .map(value -> "'" + value.getKey() + "':" + value.getValue())
                .collect(Collectors.joining(",", "{", "}"));
        for (int node = 0; node < NODES; node++) {
            ok("list", "", null, listed);
        }
    }

    private void versionedRegisters() {
        Map<String, Integer> versions = new HashMap<>();
        while (hasRoom()) {
            String key = anyName();
            int value = operations;
            String fields = ",'revision':" + ++revision + ",'version':" + versions.merge(key, 1, Integer::sum);
            ok("write", key, value, value, fields);
            ok("read", key, null, value, fields + ",'store_revision':" + revision);
        }
    }

    private void singletons() {
        Map<String, Long> tokens = new HashMap<>();
        Map<String, List<String>> heartbeats = new HashMap<>();
        while (hasRoom()) {
            String name = anyName();
            if (!tokens.containsKey(name) || random.nextInt(10) == 0) {
                tokens.put(name, ++revision);
                ok("failover", name, "'n1'", "{" + WAITED + "}");
                ok("cut-off", name, "'n1'", "{'ran_ms':2000,'session_ms':4000,'decided':true}");
            }
            long token = tokens.get(name);
            String node = "'n" + token % NODES + "'";
            heartbeats.computeIfAbsent(name, absent -> new ArrayList<>()).add(List.of(++revision, token, node).toString());
            ok("owner", name, null, "{'token':" + token + ",'node':" + node + "}");
            ok("act", name, 0, "{'deeds':[" + List.of(++revision, token, node) + "]}");
        }
        for (int node = 0; node < NODES; node++) {
            heartbeats.forEach((name, all) -> ok("beats", name, null, "{'deeds':" + all + ",'running':true}"));
        }
    }

    private void resumedReaders() {
        Map<String, List<String>> messages = new HashMap<>();
        Map<String, int[]> positions = new HashMap<>();
        while (hasRoom()) {
            String name = anyName();
            List<String> posted = messages.computeIfAbsent(name, absent -> new ArrayList<>());
            int[] position = positions.computeIfAbsent(name, absent -> new int[READERS]);
            if (random.nextInt(3) > 0) {
                posted.add("'" + operations + "'");
                ok("post", name, posted.getLast(), posted.getLast());
            } else {
                int reader = random.nextInt(READERS);
                ok("follow", name, reader, "{'gap':false,'messages':" + posted.subList(position[reader], posted.size()) + "}");
                position[reader] = posted.size();
            }
        }
        messages.forEach((name, posted) -> {
            for (int reader = 0; reader < READERS; reader++) {
                List<String> rest = posted.subList(positions.get(name)[reader], posted.size());
                ok("drain", name, reader, "{'gap':false,'listed':" + posted + ",'messages':" + rest + "}");
            }
        });
    }

    private void config() {
        new Configuration().play();
    }

    /** Has the workload's six paths in both shapes, because each read of the layers returns all paths. */
    private final class Configuration {
        private static final List<String> PATHS = List.of("_base/0", "_base/1", "prod/0", "prod/1", "eu/0", "eu/1");

        private final Map<String, Long> values = new TreeMap<>();
        private final Map<String, Long> modified = new HashMap<>();
        private final List<String> entries = new ArrayList<>();
        private final List<String> unwatched = new ArrayList<>();

        void play() {
            while (hasRoom()) {
                long first = revision + 1;
                Map<String, Long> before = new TreeMap<>(values);
                String path = anyPath();
                change("set", Map.of(path, (long) operations), ",'if_revision':" + modified.getOrDefault(path, 0L));
                ok("read", path, null, values.get(path), ",'revision':" + revision);
                Map<String, Long> release = new TreeMap<>(Map.of(path, (long) operations));
                release.put(anyPath(), (long) operations);
                change("release", release, ",'unchanged':'" + PREFIX + "','since':" + revision);
                ok("layers", "", null, object(values), ",'revision':" + revision);
                if (before.size() == PATHS.size()) {
                    before.keySet().retainAll(release.keySet());
                    change("rollback", before, ",'to':" + (first - 1));
                }
                record("fail", "set", "", "{'change':" + operations + ",'values':" + object(Map.of(path, 0L)) + "}", null, "");
                String range = "'from':" + first + ",'through':" + revision + ",'due':" + revision;
                ok("watch", "", "'stream'", "{" + range + ",'changes':" + unwatched + "}");
                unwatched.clear();
            }
            ok("cut-off", "", "'n2'", "{" + WAITED + "}");
            for (int node = 0; node < NODES; node++) {
                ok("history", "", null, entries);
            }
        }

        private void change(String f, Map<String, Long> written, String condition) {
            revision++;
            written.forEach((path, value) -> {
                values.put(path, value);
                modified.put(path, revision);
                entries.add("{'revision':" + revision + ",'change':" + operations + ",'path':'" + path + "','value':" + value + "}");
            });
            unwatched.add("[" + revision + "," + object(written) + "]");
            String asked = "{'change':" + operations + ",'values':" + object(written) + condition + "}";
            ok(f, "", asked, asked, ",'revision':" + revision + ",'acks':2,'voters':3");
        }

        private String anyPath() {
            return PREFIX + PATHS.get(random.nextInt(PATHS.size()));
        }

        private static String object(Map<String, Long> members) {
            return members.entrySet().stream()
                    .map(member -> "'" + member.getKey() + "':" + member.getValue())
                    .collect(Collectors.joining(",", "{", "}"));
        }
    }

    private boolean hasRoom() {
        return 2 * operations < events;
    }

    private String anyName() {
        return PREFIX + random.nextInt(names);
    }

    private void ok(String f, String key, @Nullable Object input, @Nullable Object output) {
        ok(f, key, input, output, "");
    }

    /** @param furtherFields of the completion, each after a comma */
    private void ok(String f, String key, @Nullable Object input, @Nullable Object output, String furtherFields) {
        record("ok", f, key, input, output, furtherFields);
    }

    private void record(String type, String f, String key, @Nullable Object input, @Nullable Object output, String furtherFields) {
        int client = operations++ % CLIENTS;
        String keyField = key.isEmpty() ? "" : ",'key':'" + key + "'";
        String common = "'process':" + client + ",'f':'" + f + "'" + keyField + ",'node':'n" + client % NODES + "'";
        String previous = completions.put(client, common + ",'type':'" + type + "','value':" + output + furtherFields);
        if (previous != null) {
            print(previous);
        }
        print(common + ",'type':'invoke','value':" + input);
    }

    private void print(String fields) {
        out.println(("{'index':" + lines++ + ",'time':" + operations * STEP_NANOS + "," + fields + "}").replace('\'', '"'));
    }
}
