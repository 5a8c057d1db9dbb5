package dev.parley.http.node;

import dev.parley.coordination.hook.HookDelivery.Message;
import dev.parley.coordination.outgoing.OutgoingPost;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an event to whoever asked for it. What is not answered with 2xx within five seconds was not taken; the head of the
 * answer says so, for there are receivers whose answers never end.
 */
record HookClient(OutgoingPost outgoing) {
    private static final Logger LOG = LoggerFactory.getLogger(HookClient.class);
    private static final OutgoingPost.Patience HEAD_WITHIN = new OutgoingPost.Patience(0, Duration.ofSeconds(5));

    /** Returns why the event was not delivered, or nothing if it was. */
    Optional<String> send(Message message) {
        try {
            var answer = outgoing.send(
                    URI.create(message.url()),
                    "hook",
                    headers(message),
                    message.json().unsafeArray(),
                    HEAD_WITHIN);
            return answer.isGood() ? Optional.empty() : notTaken(message, "HTTP " + answer.status());
        } catch (TimeoutException silence) {
            return notTaken(
                    message, "no response within " + HEAD_WITHIN.within().toSeconds() + " s");
        } catch (IllegalArgumentException noUrl) {
            return notTaken(message, "the URL is invalid"); // the URL may hold a secret
        } catch (IOException failure) {
            return notTaken(message, describe(failure));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.of("the node was stopping");
        }
    }

    /** Users see this text, so it omits the HTTP client's own messages, which can quote the bytes of the request and the response. */
    private static String describe(IOException failure) {
        boolean isOwnRefusal = failure.getClass() == IOException.class && failure.getCause() == null;
        if (isOwnRefusal
                || failure instanceof SocketException
                || failure instanceof SocketTimeoutException
                || failure instanceof UnknownHostException
                || failure instanceof SSLException) {
            return Objects.requireNonNullElse(failure.getMessage(), "the connection failed");
        }
        return "the receiver sent no valid HTTP response";
    }

    private static Map<String, String> headers(Message message) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("Parley-Hook", message.hook());
        headers.put("Parley-Event", message.event().name());
        headers.put("Parley-Event-Id", message.event().id());
        Trace.of(message.event()).ifPresent(trace -> headers.put("traceparent", trace));
        return headers;
    }

    private static Optional<String> notTaken(Message message, String why) {
        LOG.atWarn()
                .addKeyValue("hook", message.hook())
                .addKeyValue("event_id", message.event().id())
                .addKeyValue("why", why)
                .log("could not deliver an event to a hook");
        return Optional.of(why);
    }

    /** The trace that the event belongs to, if a request with one caused it. */
    private static final class Trace {
        private static Optional<String> of(dev.parley.coordination.event.Event event) {
            String trace = event.correlation();
            return trace.matches("[0-9a-f]{32}")
                    ? Optional.of("00-" + trace + "-" + String.format("%016x", Math.max(1, event.stamp())) + "-01")
                    : Optional.empty();
        }
    }
}
