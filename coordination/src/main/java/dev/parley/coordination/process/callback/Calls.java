package dev.parley.coordination.process.callback;

import dev.parley.coordination.outgoing.ConnectionFailure;
import dev.parley.coordination.outgoing.OutgoingAnswer;
import dev.parley.coordination.outgoing.OutgoingPost;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** Posts JSON to services. Any thread. */
public record Calls(OutgoingPost outgoing) {
    static final int ANSWER_BYTES_MAX = 512 * 1024;

    /** What came back. */
    public sealed interface Reply {
        /** @param body at most {@value #ANSWER_BYTES_MAX} bytes, cut when it was more */
        record Answered(int status, byte[] body) implements Reply {
            public boolean isGood() {
                return status >= 200 && status < 300;
            }
        }

        /** @param connected whether the request may have reached the service */
        record Nothing(String why, boolean connected) implements Reply {}
    }

    /** Blocks, at most as long as {@code within}; less when the thread is interrupted. */
    public Reply post(String url, String json, Duration within) {
        Duration patience = within.isPositive() ? within : Duration.ofMillis(1);
        try {
            OutgoingAnswer answer = outgoing.send(
                    URI.create(url),
                    "process",
                    Map.of(),
                    json.getBytes(StandardCharsets.UTF_8),
                    new OutgoingPost.Patience(ANSWER_BYTES_MAX, patience));
            return new Reply.Answered(answer.status(), answer.body());
        } catch (IllegalArgumentException malformed) {
            return new Reply.Nothing("the URL is invalid", false);
        } catch (TimeoutException silence) {
            return new Reply.Nothing("no response within " + within.toMillis() + " ms", true);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Reply.Nothing("interrupted", true);
        } catch (ConnectionFailure failure) {
            return new Reply.Nothing(String.valueOf(failure.getMessage()), false);
        } catch (IOException failure) {
            return new Reply.Nothing(
                    failure.getClass().getSimpleName()
                            + (failure.getMessage() == null ? "" : ": " + failure.getMessage()),
                    true);
        }
    }
}
