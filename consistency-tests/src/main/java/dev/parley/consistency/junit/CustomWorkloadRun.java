package dev.parley.consistency.junit;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.Completion;
import dev.parley.consistency.workload.KeyChoice;
import dev.parley.consistency.workload.RequiredOperation;
import dev.parley.consistency.workload.Workload;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** One run of a {@link CustomWorkload}. It owns the clients, and turns what the user's code does into events of the history. */
final class CustomWorkloadRun<C> implements Workload {
    private static final Duration OPERATION_TIMEOUT = Duration.ofSeconds(30);
    private static final int OPERATIONS_PER_KEY = 120;
    private static final int FINAL_READER = -1;

    record Definition<C>(String name, boolean writes, Function<Random, Invocation<C>> generator) {}

    record Invocation<C>(Json argument, Action<C> action) {}

    interface Action<C> {
        Completion perform(C client, String key) throws Exception;
    }

    private record ClientId(int number, URI node) {}

    private final KeyChoice keys;
    private final Checker checker;
    private final String guarantee;
    private final Function<String, C> connect;
    private final List<Definition<C>> definitions;
    private final Map<ClientId, C> clients = new ConcurrentHashMap<>();
    /** A failure that no fault explains, such as a failed assertion. It stops the clients and fails the test. */
    private volatile @Nullable Throwable defect;

    CustomWorkloadRun(
            String prefix,
            Checker checker,
            String guarantee,
            Function<String, C> connect,
            List<Definition<C>> definitions) {
        // All clients use the same key at a time, which provokes races.
        this.keys = new KeyChoice(prefix, 1, OPERATIONS_PER_KEY);
        this.checker = checker;
        this.guarantee = guarantee;
        this.connect = connect;
        this.definitions = definitions;
    }

    @Override
    public Call next(int client, Random random) {
        throwDefect();
        try {
            return call(definitions.get(random.nextInt(definitions.size())), keys.next(random), client, random);
        } catch (RuntimeException | Error inGenerator) {
            defect = inGenerator;
            throw inGenerator;
        }
    }

    @Override
    public List<Call> lastReads() {
        throwDefect();
        return definitions.stream()
                .filter(definition -> !definition.writes())
                .flatMap(read -> keys.used().stream().map(key -> call(read, key, FINAL_READER, new Random(0))))
                .toList();
    }

    private Call call(Definition<C> definition, String key, int client, Random random) {
        Invocation<C> invocation = definition.generator().apply(random);
        Json argument = invocation.argument();
        return new Call(
                definition.name(),
                key,
                argument,
                node -> await(
                        new FutureTask<>(() -> invocation.action().perform(client(client, node.base()), key)),
                        error -> definition.writes()
                                ? Completion.unknown(argument, error)
                                : Completion.fail(argument, error)));
    }

    private C client(int number, URI node) {
        return clients.computeIfAbsent(new ClientId(number, node), id -> connect.apply(node.toString()));
    }

    /** Runs the user's code on its own thread, so that a call without a timeout cannot hang the run. */
    private Completion await(FutureTask<Completion> operation, Function<String, Completion> onError) {
        Thread.ofPlatform().daemon().name("workload-operation").start(operation);
        try {
            return operation.get(OPERATION_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                defect = error;
            }
            return onError.apply(String.valueOf(failed.getCause()));
        } catch (TimeoutException slow) {
            return onError.apply("no result within " + OPERATION_TIMEOUT.toSeconds() + " s");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return onError.apply("interrupted");
        } finally {
            operation.cancel(true);
        }
    }

    private void throwDefect() {
        if (defect != null) {
            throw new AssertionError("the workload's code failed: " + defect, defect);
        }
    }

    @Override
    public String guarantee() {
        return guarantee;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(required(true), required(false));
    }

    private RequiredOperation required(boolean writes) {
        return RequiredOperation.named(definitions.stream()
                .filter(definition -> definition.writes() == writes)
                .map(Definition::name)
                .distinct()
                .toArray(String[]::new));
    }

    @Override
    public Checker checker() {
        throwDefect();
        return checker;
    }

    @Override
    public void close() {
        for (C client : clients.values()) {
            if (client instanceof AutoCloseable closeable) {
                try {
                    closeable.close();
                } catch (Exception notClosed) {
                    LoggerFactory.getLogger(CustomWorkloadRun.class)
                            .warn("Could not close a client of the workload", notClosed);
                }
            }
        }
    }
}
