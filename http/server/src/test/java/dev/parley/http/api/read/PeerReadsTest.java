package dev.parley.http.api.read;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.tls.PeerHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerReadsTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final PeerReads reads = new PeerReads(PeerHttp.PLAIN, System::nanoTime, "the-secret");
    private final AtomicInteger questions = new AtomicInteger();
    private final CountDownLatch mayAnswer = new CountDownLatch(1);
    /** What the member has applied. */
    private volatile long applied = 10;

    private HttpServer member;

    @BeforeEach
    void start() throws IOException {
        member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        member.createContext("/", exchange -> {
            questions.incrementAndGet();
            try {
                mayAnswer.await();
            } catch (InterruptedException interrupted) {
                throw new IOException(interrupted);
            }
            long asked =
                    Long.parseLong(exchange.getRequestURI().getQuery().replaceAll(".*min_revision=(\\d+).*", "$1"));
            exchange.getResponseHeaders().add("Parley-Revision", Long.toString(applied));
            exchange.sendResponseHeaders(asked <= applied ? 200 : 503, -1);
            exchange.close();
        });
        member.start();
    }

    @AfterEach
    void stop() {
        mayAnswer.countDown();
        member.stop(0);
    }

    private CompletableFuture<Boolean> ask(long revision, Duration timeout) {
        return reads.hasApplied("http://127.0.0.1:" + member.getAddress().getPort(), revision, timeout);
    }

    @Test
    void whoAsksWhileAQuestionIsUnderWayShareTheNext() {
        List<CompletableFuture<Boolean>> all = LongStream.rangeClosed(1, 10)
                .mapToObj(revision -> ask(revision, LONG))
                .toList();
        mayAnswer.countDown();
        all.forEach(told -> assertTrue(told.join()));
        assertTrue(questions.get() <= 2, questions + " questions for one member");
        assertTrue(ask(3, LONG).join(), "and it is asked anew when nobody has waited");
    }

    @Test
    void aMemberThatGetsThereInTimeCounts() {
        mayAnswer.countDown();
        CompletableFuture<Boolean> told = ask(11, LONG);
        while (questions.get() < 2) {
            Thread.onSpinWait(); // it was told no, and is asked again
        }
        applied = 11;
        assertTrue(told.join());
    }

    @Test
    void whoWaitsInVainIsToldWhenTheTimeIsOver() {
        mayAnswer.countDown();
        assertFalse(ask(11, Duration.ofMillis(100)).join());
        assertFalse(reads.hasApplied("no address", 1, Duration.ofMillis(100)).join());
    }
}
