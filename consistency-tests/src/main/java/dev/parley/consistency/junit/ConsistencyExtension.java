package dev.parley.consistency.junit;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.Runner;
import dev.parley.consistency.run.Steps;
import dev.parley.consistency.workload.Workload;
import dev.parley.consistency.workload.Workloads;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets clients work on a running cluster while a test does something to it, such as a rolling restart. The test fails when an answer was
 * given that a consistent store cannot give.
 *
 * <pre>{@code
 * @RegisterExtension
 * ConsistencyExtension clients = ConsistencyExtension.on("https://10.0.0.1:7070", "https://10.0.0.2:7070").workload("bank");
 *
 * @Test
 * void nothingIsLostInAnUpgrade() throws Exception {
 *     upgradeOneNodeAfterTheOther();
 * }
 * }</pre>
 *
 * <p>The keys of the clients have a prefix of their own, and stay in the cluster. For a secured cluster, set the variables that
 * Parley's commands take, such as {@code PARLEY_CA_FILE} and {@code PARLEY_ACCESS_FILE}.
 */
public final class ConsistencyExtension implements BeforeEachCallback, AfterEachCallback {
    private static final int CLIENTS = 9;
    private static final int OPERATIONS_A_SECOND = 120;
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(5);

    private final List<URI> endpoints;
    private final String workload;
    private CountDownLatch tested = new CountDownLatch(1);
    private CompletableFuture<RunOutcome> run = new CompletableFuture<>();

    private ConsistencyExtension(List<URI> endpoints, String workload) {
        this.endpoints = List.copyOf(endpoints);
        this.workload = workload;
    }

    /** @param urls of the nodes, which clients use in turn */
    public static ConsistencyExtension on(String... urls) {
        return new ConsistencyExtension(Arrays.stream(urls).map(URI::create).toList(), "register");
    }

    /**
     * Chooses what clients do, and so which promise is checked; {@code register} unless chosen.
     *
     * @param name as {@code parley consistency list} shows it
     */
    public ConsistencyExtension workload(String name) {
        if (!Workloads.all().containsKey(name)) {
            throw new IllegalArgumentException("unknown workload " + name + "; known: "
                    + String.join(", ", Workloads.all().keySet()));
        }
        return new ConsistencyExtension(endpoints, name);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        begin();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        judge();
    }

    void begin() {
        var ended = new CountDownLatch(1);
        var outcome = new CompletableFuture<RunOutcome>();
        tested = ended;
        run = outcome;
        var plan = new Plan(
                workload, List.of(), Duration.ZERO, CLIENTS, OPERATIONS_A_SECOND, JUnitRuns.seed(), ANSWERS_WITHIN);
        Thread.ofVirtual().name("consistency-" + workload).start(() -> {
            try {
                var cluster = new Endpoints(endpoints, ClusterCredentials.fromEnvironment(System.getenv()));
                outcome.complete(Runner.execute(cluster, plan, this::make, until(ended)));
            } catch (InterruptedException | RuntimeException failure) {
                outcome.completeExceptionally(failure);
            }
        });
    }

    /** Some workloads start a node of their own and need the program for it; here there is none. */
    private Workload make(String prefix) {
        return Workloads.named(workload).make(prefix, Path.of("parley.jar"));
    }

    private static Steps until(CountDownLatch ended) {
        return context -> {
            context.prepare();
            context.clients().start();
            ended.await();
            context.clients().stop();
            context.readEveryNode(Verdict.valid());
        };
    }

    void judge() {
        tested.countDown();
        RunOutcome outcome = run.join();
        String report;
        try {
            report = JUnitRuns.writeReport(outcome, new Endpoints(endpoints)).toString();
        } catch (UncheckedIOException notWritten) {
            // A test in a read-only directory still gets its verdict.
            report = "not written, because of " + notWritten.getCause();
        }
        JUnitRuns.assertValid(outcome, report);
    }
}
