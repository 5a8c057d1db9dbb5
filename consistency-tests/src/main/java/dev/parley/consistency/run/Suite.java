package dev.parley.consistency.run;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.workload.Workloads;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs workloads with faults, some at a time. What runs one after the other shares a cluster, as long as the group is the same and all was valid. What was run
 * before, as the directory shows, is not run again.
 *
 * @param clusters starts the cluster of a group
 * @param plans makes the plan of a run
 * @param commands returns the command line that repeats a run
 * @param jar the release, for workloads that run it on this machine
 */
public record Suite(
        Clusters clusters,
        Function<SuiteRun, Plan> plans,
        BiFunction<SuiteRun, Plan, String> commands,
        Path jar,
        SuiteFiles files) {

    /** Starts a cluster that the faults can happen to; the directory is for its data. */
    @FunctionalInterface
    public interface Clusters {
        Cluster open(Path directory, List<String> faults, boolean secure);
    }

    /** The cluster that runs of one group share, while there is one. */
    private static final class Shared implements AutoCloseable {
        private String group = "";
        private Optional<Cluster> cluster = Optional.empty();

        @Override
        public void close() {
            cluster.ifPresent(Cluster::close);
            cluster = Optional.empty();
        }
    }

    /**
     * Runs what has not been run yet.
     *
     * @param all what the summary contains
     * @param chosen those of them that are run
     * @param atOnce how many run at the same time, each on a cluster of its own
     * @param progress gets each result, also those of earlier runs, one after the other
     */
    public List<SuiteRow> run(List<SuiteRun> all, List<SuiteRun> chosen, int atOnce, Consumer<SuiteRow> progress)
            throws InterruptedException {
        Queue<SuiteRun> waiting = new ConcurrentLinkedQueue<>(chosen);
        Map<SuiteRun, SuiteRow> rows = new HashMap<>();
        Callable<Void> runs = () -> {
            try (Shared shared = new Shared()) {
                for (SuiteRun run = waiting.poll(); run != null; run = waiting.poll()) {
                    Optional<SuiteRow> known = files.find(run);
                    SuiteRow row = known.isPresent() ? known.get() : run(run, shared, chosen);
                    synchronized (rows) {
                        rows.put(run, row);
                        files.summarize(all);
                        progress.accept(row);
                    }
                }
                return null;
            }
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(atOnce)) {
            for (Future<Void> ended : threads.invokeAll(Collections.nCopies(atOnce, runs))) {
                ended.get();
            }
        } catch (ExecutionException ofTheSuite) {
            throw new IllegalStateException(ofTheSuite.getCause());
        }
        return chosen.stream().map(rows::get).toList();
    }

    private SuiteRow run(SuiteRun run, Shared shared, List<SuiteRun> chosen) throws InterruptedException {
        if (!shared.group.equals(run.group())) {
            shared.close();
            shared.group = run.group();
        }
        SuiteRow row;
        try {
            if (shared.cluster.isEmpty()) {
                Path nodes = files.directory().resolve("nodes-" + run.group() + "-" + chosen.indexOf(run));
                shared.cluster = Optional.of(clusters.open(nodes, faults(run.group(), chosen), run.isSecure()));
            }
            Plan plan = plans.apply(run);
            RunOutcome outcome = new Runner(files.of(run), commands.apply(run, plan))
                    .run(
                            shared.cluster.get(),
                            plan,
                            prefix -> Workloads.named(run.workload()).make(prefix, jar),
                            Steps.underFaults(Faults::named));
            row = new SuiteRow(
                    run,
                    outcome.verdict().answer(),
                    outcome.history().events().size(),
                    outcome.took().toSeconds(),
                    outcome.remark());
        } catch (ClusterException unusable) {
            row = new SuiteRow(run, Validity.UNKNOWN, 0, 0, String.valueOf(unusable.getMessage()));
        }
        files.keep(row);
        if (row.answer() != Validity.VALID) {
            shared.close();
        }
        return row;
    }

    private static List<String> faults(String group, List<SuiteRun> runs) {
        return runs.stream()
                .filter(run -> run.group().equals(group))
                .flatMap(run -> run.faults().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
