package dev.parley.http.node.event;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.hook.CallResult;
import dev.parley.coordination.hook.HookCaller;
import dev.parley.coordination.hook.HookTarget;
import dev.parley.coordination.hook.HookUrls;
import dev.parley.coordination.hook.RetryAfter;
import dev.parley.coordination.outgoing.ConnectionFailure;
import dev.parley.coordination.outgoing.OutgoingAnswer;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.store.command.HookFormat;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.Hooks.Hook;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls hooks. A receiver accepts an event with a 2xx status within five seconds. The head of the response decides that, because some
 * receivers never end their body.
 *
 * @param hosts the setting {@code hooks.hosts}
 */
public record HookClient(OutgoingPost outgoing, List<String> hosts, SealingKeys keys, LongSupplier epochMillis)
        implements HookCaller {
    private static final Logger LOG = LoggerFactory.getLogger(HookClient.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The connectors of Teams, which preceded its workflows, report a refusal in the body of a response with the status 200. */
    private static final Pattern TEAMS_REFUSAL = Pattern.compile("Teams endpoint returned HTTP error \\d{3}");

    private static final int TEAMS_BODY_BYTES_MAX = 256;

    public static HookClient of(OutgoingPost outgoing, NodeConfig config, NodeEnvironment environment) {
        return new HookClient(
                outgoing, config.http().allowedHookHosts(), config.sealingKeys(), environment.epochMillis());
    }

    @Override
    public CallResult call(Hook hook, Event event, Bytes body) {
        CallResult result = send(hook, event, body);
        if (!result.error().isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("hook", hook.id())
                    .addKeyValue("event_id", event.id())
                    .addKeyValue("why", result.error())
                    .log("could not deliver an event to a hook");
        }
        return result;
    }

    private CallResult send(Hook hook, Event event, Bytes body) {
        try {
            String url = StoredCredential.of(hook).open(keys);
            HookTarget target = HookTarget.of(url).orElseThrow(IllegalArgumentException::new);
            if (!target.isAmong(hosts)) {
                return new CallResult.NotSent("the setting hooks.hosts does not allow " + target);
            }
            int bodyBytesMax = hook.options().format() == HookFormat.TEAMS ? TEAMS_BODY_BYTES_MAX : 0;
            return resultOf(outgoing.send(
                    URI.create(HookUrls.withConfirmation(url)),
                    "hook",
                    headers(hook, event),
                    body.unsafeArray(),
                    new OutgoingPost.Patience(bodyBytesMax, TIMEOUT)));
        } catch (SealingFailure unopenable) {
            return new CallResult.NotSent("the node cannot open the URL. " + unopenable.sentence());
        } catch (IllegalArgumentException noUrl) {
            return new CallResult.NotSent("the URL is invalid"); // the exception may quote the secret URL
        } catch (ConnectionFailure failure) {
            return new CallResult.Unreachable(describe(failure));
        } catch (IOException failure) {
            return new CallResult.Unanswered(describe(failure));
        } catch (TimeoutException silence) {
            return new CallResult.Unanswered(Objects.requireNonNullElse(silence.getMessage(), "no response in time"));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new CallResult.NotSent("the node was stopping");
        }
    }

    private CallResult resultOf(OutgoingAnswer answer) {
        Duration retryAfter = RetryAfter.of(answer, Instant.ofEpochMilli(epochMillis.getAsLong()));
        if (!answer.isGood()) {
            return new CallResult.Refused(answer.status(), answer.describeStatus(), answer.excerpt(), retryAfter);
        }
        Matcher refusal = TEAMS_REFUSAL.matcher(answer.excerpt());
        return refusal.find()
                ? new CallResult.Refused(answer.status(), refusal.group(), answer.excerpt(), retryAfter)
                : new CallResult.Accepted(answer.status());
    }

    /** Users see this text, so it omits the HTTP client's own messages, which can quote the bytes of the request and the response. */
    private static String describe(IOException failure) {
        boolean isOwnRefusal = failure.getClass() == IOException.class && failure.getCause() == null;
        if (isOwnRefusal
                || failure instanceof ConnectionFailure
                || failure instanceof SocketException
                || failure instanceof SocketTimeoutException
                || failure instanceof SSLException) {
            return Objects.requireNonNullElse(failure.getMessage(), "the connection failed");
        }
        return "the receiver sent no valid HTTP response";
    }

    private static Map<String, String> headers(Hook hook, Event event) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("Parley-Hook", hook.id());
        headers.put("Parley-Event", event.name());
        headers.put("Parley-Event-Id", event.id());
        if (event.correlation().matches("[0-9a-f]{32}")) {
            headers.put("traceparent", "00-%s-%016x-01".formatted(event.correlation(), Math.max(1, event.stamp())));
        }
        return headers;
    }
}
