package dev.parley.http.cli.run;

import dev.parley.client.failover.Failover;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads an application's layers in the background, and then each change of them by long polling. It never gives up. */
final class ConfigFeed implements AutoCloseable {
    /** How long the first start waits for a node before it uses the cache. */
    static final Duration START_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** Longer, because refusals are audited and take a person to resolve. */
    private static final Duration REFUSAL_DELAY = Duration.ofSeconds(10);

    private final ConfigNodes nodes;
    private final RunOptions options;
    private final Function<String, ProgramConfig> parser;
    private final TrialSender trials;
    private final Wakeups wakeups;
    private final Consumer<String> log;
    private final Thread thread = Thread.ofPlatform().daemon().name("config").unstarted(this::follow);

    private @Nullable ProgramConfig newest;
    private @Nullable CommandFailure lastFailure;

    private boolean isProgramStarted;

    /** Of the feed's own thread; empty before the first answer. */
    private String etag = "";

    private Map<String, String> layers = Map.of();
    private boolean hasAnswer;

    /** @param parser throws {@link CommandFailure} for an answer that is not a node's */
    ConfigFeed(
            ConfigNodes nodes,
            RunOptions options,
            Function<String, ProgramConfig> parser,
            TrialSender trials,
            Wakeups wakeups,
            Consumer<String> log) {
        this.nodes = nodes;
        this.options = options;
        this.parser = parser;
        this.trials = trials;
        this.wakeups = wakeups;
        this.log = log;
    }

    void start() {
        thread.start();
    }

    synchronized boolean hasNews() {
        return newest != null;
    }

    /** The newest read since the last call. */
    synchronized Optional<ProgramConfig> take() {
        Optional<ProgramConfig> taken = Optional.ofNullable(newest);
        newest = null;
        return taken;
    }

    /** The failure of the last request, if a node refused it. */
    synchronized Optional<CommandFailure> refusal() {
        return Optional.ofNullable(lastFailure).filter(failure -> !ConfigNodes.isTemporary(failure));
    }

    synchronized boolean haveAllNodesFailed() {
        return lastFailure != null;
    }

    synchronized String outageCause() {
        return lastFailure == null
                ? "no node responded within " + START_TIMEOUT.toSeconds() + " s"
                : String.valueOf(lastFailure.getMessage());
    }

    private void follow() {
        var heap = new HeapTrimmer();
        try {
            while (!(hasAnswer && options.once())) {
                Duration delay = poll();
                heap.trim();
                Thread.sleep(delay);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return how long to wait before the next request */
    private Duration poll() throws InterruptedException {
        long began = System.nanoTime();
        try {
            NodeAnswer answer = request();
            String newEtag = answer.header("ETag").orElse(etag);
            Optional<ProgramConfig> changed = Optional.of(answer.text())
                    .filter(text -> !text.isEmpty() || !hasAnswer) // 304 has no body
                    .map(parser)
                    .filter(config -> !hasAnswer
                            || !newEtag.equals(etag)
                            || !config.layers().equals(layers));
            if (changed.isPresent()) {
                changed = Optional.of(withRollouts(changed.get(), answer));
            }
            etag = newEtag;
            changed.ifPresent(config -> layers = config.layers());
            hasAnswer = true;
            succeeded(changed);
            // The delay keeps a proxy that does not pass on the long poll from causing a busy loop.
            return changed.isPresent() ? Duration.ZERO : RETRY_DELAY.minusNanos(System.nanoTime() - began);
        } catch (CommandFailure failure) {
            return failed(failure);
        } finally {
            wakeups.wake();
        }
    }

    /** During a roll-out the stable configuration is read too, so that it can be restored even if no node is reachable by then. */
    private ProgramConfig withRollouts(ProgramConfig config, NodeAnswer answer) throws InterruptedException {
        Set<Long> rollouts = new TreeSet<>();
        for (String id : answer.header("Parley-Rollouts").orElse("none").split(",", -1)) {
            if (id.strip().matches("\\d{1,18}")) {
                rollouts.add(Long.valueOf(id.strip()));
            }
        }
        // The node expects a report from now on, even if this process is stopped during the next request.
        if (!thread.isInterrupted()) {
            trials.join(rollouts);
        }
        if (rollouts.isEmpty()) {
            return config;
        }
        NodeAnswer stable = nodes.ask("GET", stablePath(), new byte[0], Map.of(), REQUEST_TIMEOUT);
        return config.inRollouts(rollouts, parser.apply(stable.text()));
    }

    private NodeAnswer request() {
        Map<String, String> headers = new HashMap<>();
        headers.put("Parley-Session", trials.session());
        Duration timeout = REQUEST_TIMEOUT;
        if (!etag.isEmpty()) {
            headers.put("If-None-Match", etag);
            if (!haveAllNodesFailed()) {
                Duration wait = Failover.longPoll(nodes.count());
                headers.put("Prefer", "wait=" + wait.toSeconds());
                timeout = timeout.plus(wait);
            }
        } else if (options.cache().isPresent() && !haveAllNodesFailed()) {
            // A node that hangs must leave the others their turn before the cache is used.
            timeout = START_TIMEOUT.dividedBy(Math.min(nodes.count(), 5));
        }
        return nodes.ask("GET", path(), new byte[0], headers, timeout);
    }

    private String path() {
        return stablePath() + "&client=" + Endpoint.encode(options.client());
    }

    /** A client without a name is in no roll-out. */
    private String stablePath() {
        return "/v1/config-apps/" + Endpoint.encodeName(options.application()) + "?as=layers&secrets=open&profiles="
                + Endpoint.encode(String.join(",", options.profiles()));
    }

    private synchronized void succeeded(Optional<ProgramConfig> changed) {
        if (haveAllNodesFailed()) {
            log.accept("the configuration can be read again");
        }
        lastFailure = null;
        changed.ifPresent(config -> newest = config);
    }

    private synchronized Duration failed(CommandFailure failure) {
        boolean wasFailing = haveAllNodesFailed();
        boolean isRefusal = !ConfigNodes.isTemporary(failure);
        boolean isNewRefusal = isRefusal && refusal().isEmpty();
        lastFailure = failure;
        // Closing the feed interrupts its request, which is not an outage.
        if (isProgramStarted && !thread.isInterrupted() && (isNewRefusal || !wasFailing)) {
            log.accept("the program keeps its configuration, because changes cannot be read: " + failure.getMessage());
        }
        return isRefusal ? REFUSAL_DELAY : RETRY_DELAY;
    }

    /** From now on failures are logged. Before, they decide how the program starts, and the caller says so. */
    synchronized void programStarted() {
        isProgramStarted = true;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
