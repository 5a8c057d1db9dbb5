package dev.parley.client;

import dev.parley.client.Attempt.Next;
import dev.parley.client.ParleyException.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;

/** The nodes of the cluster. A request goes to the one that answered last, and from there to the others. */
final class Nodes {
    private static final System.Logger LOG = System.getLogger(Nodes.class.getName());
    private static final Duration ATTEMPT_MAX = Duration.ofSeconds(4);
    private static final long PAUSE_MAX_MILLIS = 1_000;
    private static final int ACCESS_FILE_BYTES_MAX = 64 << 10;

    private final ClientSettings settings;

    /**
     * Send the requests, because a call of {@link HttpClient#send} has no end of its own, and {@link HttpClient#sendAsync} waits for the common
     * pool, which programs may keep busy.
     */
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "parley-client");
        thread.setDaemon(true);
        return thread;
    });

    private final CurrentHttpClient http;

    /** Grows whenever a node does not serve. */
    private final AtomicInteger turn = new AtomicInteger();

    Nodes(ClientSettings settings) {
        this.settings = settings;
        http = new CurrentHttpClient(settings.files().tls(), () -> HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .executor(threads)
                .connectTimeout(attempt(settings.timeout())));
    }

    /** How long one node may take, so that there is time for others. */
    private static Duration attempt(Duration longest) {
        Duration third = longest.dividedBy(3);
        return third.compareTo(ATTEMPT_MAX) < 0 ? third : ATTEMPT_MAX;
    }

    ClientSettings settings() {
        return settings;
    }

    /** @throws ParleyException when it is refused, or no node serves within the timeout of the settings */
    NodeReply send(ClientRequest request) {
        return send(request, Duration.ZERO, settings.timeout());
    }

    /**
     * Sends the request until a node has answered it for good.
     *
     * @param wait for which a node may hold the request back
     * @param longest all of it
     */
    NodeReply send(ClientRequest request, Duration wait, Duration longest) {
        Duration each = attempt(longest.minus(wait));
        Duration patience = wait.plus(each);
        long deadline = System.nanoTime() + longest.toNanos();
        // The node gives up first, because it knows what became of the request.
        ClientRequest bounded = request.withParameter("timeout=" + Math.max(each.toMillis() * 3 / 4, 1) + "ms");
        boolean doubt = false;
        for (int tries = 1; ; tries++) {
            int asked = turn.get();
            long left = Math.max(deadline - System.nanoTime(), 1);
            Attempt attempt;
            try {
                attempt = attempt(asked, bounded, Math.min(patience.toNanos(), left), BodyHandlers.ofByteArray());
            } catch (ParleyException local) {
                // A failure within the client, such as an unreadable access file, says nothing about earlier attempts.
                throw doubt ? new ParleyException(Outcome.UNKNOWN, String.valueOf(local.getMessage())) : local;
            }
            Next next = attempt.next(request.changes(), doubt);
            if (next instanceof Next.Done done) {
                return done.reply();
            }
            if (next instanceof Next.Failed failed) {
                throw failed.because();
            }
            Next.Again again = (Next.Again) next;
            LOG.log(Level.DEBUG, "attempt {0} failed: {1}", tries, again.why());
            doubt = again.mayHaveHappened();
            leave(asked);
            long pause = pauseMillis(tries);
            if (System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause) >= deadline) {
                throw ParleyException.unavailable(
                        doubt ? Outcome.UNKNOWN : Outcome.NOT_APPLIED,
                        "no node served within " + longest.toMillis() + " ms; the last one: " + again.why());
            }
            pause(pause, doubt);
        }
    }

    /** Asks all nodes once without a pause, and then waits longer each time. */
    long pauseMillis(int tries) {
        int rounds = tries / settings.endpoints().size();
        return tries % settings.endpoints().size() == 0 ? Math.min(PAUSE_MAX_MILLIS, 50L << Math.min(rounds, 5)) : 0;
    }

    static void pause(long millis, boolean doubt) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException interrupted) {
            throw interrupted(doubt);
        }
    }

    private static ParleyException interrupted(boolean doubt) {
        Thread.currentThread().interrupt();
        return new ParleyException(doubt ? Outcome.UNKNOWN : Outcome.NOT_APPLIED, "the thread was interrupted");
    }

    /** The turn whose node is asked next. */
    int turn() {
        return turn.get();
    }

    /** Turns to the next node, unless another thread has done so. */
    void leave(int asked) {
        turn.compareAndSet(asked, asked + 1);
    }

    /** Begins a stream of events at the node of this turn. @param lines receives them after an answer of status 200 */
    Attempt stream(int asked, ClientRequest request, EventLines lines, Duration timeout) {
        return attempt(asked, request, attempt(timeout).toNanos(), lines.handler());
    }

    private Attempt attempt(int asked, ClientRequest request, long nanos, HttpResponse.BodyHandler<byte[]> body) {
        URI node = node(asked);
        SendGate gate = new SendGate(request.body());
        try {
            HttpResponse<byte[]> response = exchange(asked, request, gate, nanos, body);
            return new Attempt.Answered(new NodeReply(response.statusCode(), response.headers(), response.body()));
        } catch (TimeoutException late) {
            return gate.closeIfUnsent()
                    ? new Attempt.Unreached("no connection to " + node + " in time")
                    : new Attempt.Broken(node + " did not answer in time");
        } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException unreached) {
            return new Attempt.Unreached("no connection to " + node + " (" + unreached + ")");
        } catch (IOException broken) {
            return gate.closeIfUnsent()
                    ? new Attempt.Unreached("no connection to " + node + " (" + broken + ")")
                    : new Attempt.Broken("the connection to " + node + " broke (" + broken + ")");
        } catch (InterruptedException interrupted) {
            if (!gate.closeIfUnsent()) {
                throw interrupted(request.changes());
            }
            // The caller's next pause ends the call, with the outcome of the earlier attempts.
            Thread.currentThread().interrupt();
            return new Attempt.Unreached("the thread was interrupted");
        }
    }

    private URI node(int asked) {
        return settings.endpoints()
                .get(Math.floorMod(asked, settings.endpoints().size()));
    }

    /** Once. */
    private <T> HttpResponse<T> exchange(
            int asked, ClientRequest request, SendGate gate, long nanos, HttpResponse.BodyHandler<T> body)
            throws IOException, InterruptedException, TimeoutException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(node(asked) + request.target()))
                .method(request.method(), gate);
        request.headers().forEach(builder::setHeader);
        builder.setHeader("Parley-Client", identity());
        settings.files().access().ifPresent(file -> builder.setHeader("Authorization", authorization(file)));
        Future<HttpResponse<T>> response = threads.submit(() -> http.get().send(builder.build(), body));
        try {
            return response.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException(failure.getCause());
        } finally {
            response.cancel(true);
        }
    }

    /** {@code web-17,version=3,zone=a} */
    private String identity() {
        return settings.name()
                + settings.labels().entrySet().stream()
                        .map(label -> "," + label.getKey() + "=" + label.getValue())
                        .sorted()
                        .collect(Collectors.joining());
    }

    private static String authorization(Path file) {
        String beginning = "Authorization: ";
        try (InputStream in = Files.newInputStream(file)) {
            String line = SavedText.ascii(in.readNBytes(ACCESS_FILE_BYTES_MAX))
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip();
            if (line.startsWith(beginning + "Bearer ")) {
                return line.substring(beginning.length());
            }
        } catch (IOException unreadable) {
            throw new ParleyException(Outcome.NOT_APPLIED, "the access file cannot be read (" + unreadable + ")");
        }
        throw new ParleyException(Outcome.NOT_APPLIED, file + " must hold one line: " + beginning + "Bearer parley_…");
    }
}
