package dev.parley.http.cli.run;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.client.instance.InstanceSource;
import dev.parley.client.instance.PollReply;
import dev.parley.client.instance.PollRequest;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Sends the requests of the session of {@code run}, parses the responses, and logs outages. */
final class ConfigFeed implements InstanceSource<ProgramConfig> {
    /** How long the first start waits for a node before it uses the cache. */
    static final Duration START_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** Longer, because refusals are audited and take a person to resolve. */
    private static final Duration REFUSAL_DELAY = Duration.ofSeconds(10);

    private final ConfigNodes nodes;
    private final RunOptions options;
    private final Function<String, ProgramConfig> parser;
    private final SecretFileCleanup cleanup;
    private final Consumer<String> log;
    private final HeapTrimmer heap = new HeapTrimmer();

    private volatile boolean isProgramStarted;
    private boolean isFailing;
    private boolean isRefused;

    /** @param parser throws {@link CommandFailure} for an answer that is not a node's */
    ConfigFeed(
            ConfigNodes nodes,
            RunOptions options,
            Function<String, ProgramConfig> parser,
            SecretFileCleanup cleanup,
            Consumer<String> log) {
        this.nodes = nodes;
        this.options = options;
        this.parser = parser;
        this.cleanup = cleanup;
        this.log = log;
    }

    @Override
    public PollReply<ProgramConfig> poll(PollRequest request) {
        heap.trim();
        // A node that hangs must leave the others their turn before the cache is used.
        Duration timeout = options.cache().isPresent() && !isProgramStarted && !isFailing
                ? START_TIMEOUT.dividedBy(Math.min(nodes.count(), 5))
                : REQUEST_TIMEOUT;
        if (options.isOneOff()) {
            return PollReply.<ProgramConfig>legacy("", Set.of()).with(readStable(timeout));
        }
        NodeAnswer answer = nodes.send(
                request.to(stablePath("open") + "&client=" + Percent.encode(options.client())),
                RequestTimeouts.onePass(timeout).holding(request.hold()),
                request::forRetry);
        PollReply<ProgramConfig> reply = PollReply.<ProgramConfig>of(answer.headers())
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, PollReply.NODE_TOO_OLD));
        boolean isUnchanged = answer.body().length == 0 && !request.etag().isEmpty();
        if (isUnchanged || request.ignoresValues()) {
            return reply;
        }
        ProgramConfig config = parser.apply(answer.text());
        // The stable configuration is read now, so that it can be restored even if no node is reachable by then.
        return reply.with(reply.isStable() ? compared(config, timeout) : config.inRollout(readStable()));
    }

    @Override
    public ProgramConfig readStable() {
        return readStable(REQUEST_TIMEOUT);
    }

    private ProgramConfig readStable(Duration timeout) {
        return compared(read("open", timeout), timeout);
    }

    /** Lets the cleanup find out whether the file of a stable configuration holds a secret. */
    private ProgramConfig compared(ProgramConfig opened, Duration timeout) {
        if (options.deletesSecretFile()) {
            try {
                cleanup.compare(opened, read("sealed", timeout));
            } catch (CommandFailure unknown) {
                // The configuration is usable regardless, and its file counts as holding a secret.
            }
        }
        return opened;
    }

    private ProgramConfig read(String secrets, Duration timeout) {
        return parser.apply(
                nodes.send(ClientRequest.get(stablePath(secrets)), timeout).text());
    }

    /** A client without a name is in no roll-out. */
    private String stablePath(String secrets) {
        return "/v1/config-apps/" + Percent.encodeName(options.application()) + "?as=layers&secrets=" + secrets
                + "&profiles=" + Percent.encode(String.join(",", options.profiles()));
    }

    @Override
    public JsonNode report(ClientRequest request) {
        try {
            return nodes.send(request, REPORT_TIMEOUT).json();
        } catch (CommandFailure failure) {
            // A 401 can pass, when an expired token is replaced.
            if (FailureMessages.isTemporary(failure) || failure.status() < 400 || failure.status() == 401) {
                throw failure;
            }
            log.accept("a status report of this instance was refused: " + failure.getMessage());
            return MissingNode.getInstance();
        }
    }

    static boolean isRefusal(RuntimeException failure) {
        return !(failure instanceof CommandFailure known && FailureMessages.isTemporary(known));
    }

    @Override
    public Duration failed(RuntimeException failure) {
        boolean isRefusal = isRefusal(failure);
        if (isProgramStarted && (!isFailing || (isRefusal && !isRefused))) {
            log.accept("the program keeps its configuration, because changes cannot be read: " + failure.getMessage());
        }
        isFailing = true;
        isRefused = isRefusal;
        return isRefusal ? REFUSAL_DELAY : RETRY_DELAY;
    }

    @Override
    public void recovered() {
        isFailing = false;
        log.accept("the configuration can be read again");
    }

    /** From now on failures are logged. Before, they decide how the program starts, and the caller says so. */
    void programStarted() {
        isProgramStarted = true;
    }
}
