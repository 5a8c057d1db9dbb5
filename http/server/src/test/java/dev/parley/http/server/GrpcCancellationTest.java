package dev.parley.http.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class GrpcCancellationTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final List<Map.Entry<String, Message>> CALLS = List.of(
            Map.entry(RANGE, READ),
            Map.entry(RANGE, RangeRequest.getDefaultInstance()),
            Map.entry("etcdserverpb.KV/Put", PutRequest.newBuilder().setKey(KEY).build()),
            Map.entry("etcdserverpb.KV/Unknown", READ),
            Map.entry("etcdserverpb.Lease/LeaseKeepAlive", LeaseKeepAliveRequest.getDefaultInstance()),
            Map.entry(
                    "etcdserverpb.Watch/Watch",
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                            .build()),
            // These two requests have a name in the field in which a range has its key.
            Map.entry("v3lockpb.Lock/Lock", READ),
            Map.entry("v3electionpb.Election/Observe", READ));

    @Test
    void callsThatAreCancelledAtAnyPointHarmNoOtherCallAndAreNotLogged() throws Exception {
        var log = new ListAppender<ILoggingEvent>();
        var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        log.start();
        try (TestServer server = TestServer.start()) {
            server.put("/v1/kv/key", "value");
            root.addAppender(log);
            try (var client = new RawGrpcClient(server)) {
                var random = new SplittableRandom(1);
                for (int stream = 1; stream < 601; stream += 2) {
                    sendPartOfACall(client, stream, random);
                    if (stream < 541) { // The last calls end with the connection.
                        client.cancel(stream);
                    }
                }
                client.call(601, RANGE, READ, true);
                while (!client.next(1).contains("601: ok")) {}
            }
            server.http().close(); // This waits for the cancelled calls.
        } finally {
            root.detachAppender(log);
        }
        assertEquals(
                List.of(),
                log.list.stream()
                        .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                        .map(ILoggingEvent::getFormattedMessage)
                        .distinct()
                        .toList());
    }

    /** etcd's Go client ends each single renewal in this way, so its cancellation races with the trailers. */
    @Test
    void aCallThatIsCancelledDuringItsLastWriteReleasesItsMemory() throws Exception {
        try (TestServer server = TestServer.start()) {
            double unused = reservedBytes(server);
            try (var client = new RawGrpcClient(server)) {
                for (int first = 1; first < 2_000; first += 100) {
                    for (int stream = first; stream < first + 100; stream += 2) {
                        client.call(
                                stream,
                                "etcdserverpb.Lease/LeaseKeepAlive",
                                LeaseKeepAliveRequest.getDefaultInstance(),
                                false);
                    }
                    for (int answers = 0; answers < 50; ) {
                        answers += client.next(1).getFirst().endsWith("message") ? 1 : 0;
                    }
                    for (int stream = first; stream < first + 100; stream += 2) {
                        client.endInput(stream);
                        LockSupport.parkNanos(1);
                        client.cancel(stream);
                    }
                }
            }
            await().until(() -> reservedBytes(server), bytes -> bytes <= unused);
        }
    }

    private static double reservedBytes(TestServer server) {
        return server.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.matches("parley_limit_used.*connection.bytes.*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private static void sendPartOfACall(RawGrpcClient client, int stream, SplittableRandom random) throws Exception {
        Map.Entry<String, Message> call = CALLS.get(random.nextInt(CALLS.size()));
        byte[] frames = GrpcClient.rawStream(stream, "/" + call.getKey(), call.getValue(), random.nextBoolean());
        int headersFrameBytes = 9 + Byte.toUnsignedInt(frames[2]);
        int[] lengths = {0, headersFrameBytes, frames.length, frames.length};
        client.send(Arrays.copyOf(frames, lengths[random.nextInt(lengths.length)]));
        LockSupport.parkNanos(random.nextBoolean() ? 0 : random.nextInt(3_000_000));
    }
}
