package dev.parley.http.api.read;

import dev.parley.coordination.OnDemandClient;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.WholeAnswer;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.message.Answer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Asks other members whether they have applied a revision, by a stale read there that waits for it. Each member gets one request at a
 * time, for the oldest revision that is waited for; the answer completes every wait up to the revision it shows. Requests are repeated
 * while somebody waits. Any thread.
 */
public final class PeerReads {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** How long one request may wait, so that a lost one does not hold up the others. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(1);

    /** What the way there and back may take beyond that. */
    private static final Duration SLACK = Duration.ofMillis(500);
    /** Between two requests to a member that does not answer. */
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final LongSupplier nanos;
    private final String secret;
    private final PeerHttp peers;
    private final OnDemandClient http;

    private record Waiting(long revision, long deadlineNanos, CompletableFuture<Boolean> applied) {}

    /** By the member's URL. A list is never empty, and one thread asks for each. */
    private final Map<String, List<Waiting>> waiting = new ConcurrentHashMap<>();

    /** @param secret the cluster's, as {@link InternalAnswers#SECRET_HEADER} has it */
    public PeerReads(PeerHttp peers, LongSupplier nanos, String secret) {
        this.peers = peers;
        this.http = new OnDemandClient(CONNECT_TIMEOUT, peers);
        this.nanos = nanos;
        this.secret = secret;
    }

    /**
     * @return whether the member has applied the revision within {@code timeout}. Completes a little after that at the latest, and may
     *     be cancelled
     */
    public CompletableFuture<Boolean> hasApplied(String url, long revision, Duration timeout) {
        var one = new Waiting(revision, nanos.getAsLong() + timeout.toNanos(), new CompletableFuture<>());
        waiting.compute(url, (member, others) -> {
            if (others == null) {
                Thread.ofVirtual().name("applied-by " + url).start(() -> ask(url));
                return List.of(one);
            }
            List<Waiting> all = new ArrayList<>(others);
            all.add(one);
            return all;
        });
        return one.applied();
    }

    private void ask(String url) {
        for (List<Waiting> asking = left(url); !asking.isEmpty(); asking = left(url)) {
            long oldest = asking.stream().mapToLong(Waiting::revision).min().orElseThrow();
            long applied = appliedBy(url, oldest);
            if (applied >= oldest) {
                asking.stream().filter(one -> one.revision() <= applied).forEach(one -> one.applied()
                        .complete(true));
            } else {
                LockSupport.parkNanos(this, RETRY_PAUSE.toNanos());
            }
        }
    }

    /** The waits that are not over. When there is none, the member is forgotten and its thread ends. */
    private List<Waiting> left(String url) {
        long now = nanos.getAsLong();
        List<Waiting> left = waiting.computeIfPresent(url, (member, all) -> {
            all.stream().filter(one -> now - one.deadlineNanos() >= 0).forEach(one -> one.applied()
                    .complete(false));
            List<Waiting> others =
                    all.stream().filter(one -> !one.applied().isDone()).toList();
            return others.isEmpty() ? null : others;
        });
        return left == null ? List.of() : left;
    }

    /** The revision of the member, when it has reached {@code wanted}; 0 when it has not, or does not answer. */
    private long appliedBy(String url, long wanted) {
        try {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create(peers.url(url) + "/v1/members?consistency=stale&min_revision=" + wanted
                                    + "&timeout=" + ANSWER_MAX.toMillis() + "ms"))
                    .header(InternalAnswers.SECRET_HEADER, secret)
                    .build();
            HttpResponse<Void> answer = WholeAnswer.within(
                    ANSWER_MAX.plus(SLACK), http.get(), request, HttpResponse.BodyHandlers.discarding());
            return answer.statusCode() == 200
                    ? answer.headers().firstValueAsLong(Answer.REVISION).orElse(0)
                    : 0;
        } catch (IOException | IllegalArgumentException noAnswerOrNoUrl) {
            return 0;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }
}
