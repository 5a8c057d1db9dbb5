package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeRequest.SortOrder;
import dev.parley.http.etcd.message.RangeRequest.SortTarget;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.etcd.message.RangeStreamResponse;
import dev.parley.http.etcd.message.RequestOp;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.http.etcd.message.TxnResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Ranges of 9.6 MB, from a node that could not build more than half of that in memory. */
@Tag("slow")
class LargeRangeTest {
    private static final int KEYS = 32;
    private static final int VALUE_BYTES = 300_000;

    /** In the order of their keys, as single reads return them. */
    private static final List<KeyValue> STORED = new ArrayList<>();

    private static TestServer server;
    private static GrpcClient client;
    private static long revision;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.startWithHeap(13 << 20);
        client = new GrpcClient(server.port());
        for (int i = 0; i < KEYS; i++) {
            int key = i * 7 % KEYS; // the order of revisions differs from the order of keys
            server.put("/v1/kv/large/%02d".formatted(key), "%02d".formatted(key).repeat(VALUE_BYTES / 2));
        }
        for (int key = 0; key < KEYS; key++) {
            RangeResponse one = range(RangeRequest.newBuilder().setKey(bytes("large/%02d".formatted(key))));
            STORED.add(one.getKvs(0));
            revision = one.getHeader().getRevision();
        }
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(bytes("large/")).setRangeEnd(bytes("large0"));
    }

    private static <M extends Message> M call(String rpc, Message request, M type) throws Exception {
        GrpcClient.Call call =
                client.call("etcdserverpb.KV/" + rpc).send(request).finish();
        assertEquals("0", call.end().get("grpc-status"), call.end()::toString);
        return call.next(type);
    }

    private static RangeResponse range(RangeRequest.Builder request) throws Exception {
        return call("Range", request.build(), RangeResponse.getDefaultInstance());
    }

    private static void assertRange(List<KeyValue> keys, boolean more, RangeResponse response) {
        assertEquals(summary(keys), summary(response.getKvsList()));
        assertEquals(more, response.getMore());
        assertEquals(KEYS, response.getCount());
        assertEquals(revision, response.getHeader().getRevision());
    }

    private static List<String> summary(List<KeyValue> keys) {
        return keys.stream()
                .map(key ->
                        key.getKey().toStringUtf8() + "#" + key.toByteString().hashCode())
                .toList();
    }

    static Stream<Arguments> ranges() {
        List<KeyValue> byAge = STORED.stream()
                .sorted(Comparator.comparingLong(KeyValue::getModRevision))
                .toList();
        long fifth = byAge.get(4).getModRevision();
        return Stream.of(
                Arguments.of(all(), STORED, false),
                Arguments.of(all().setLimit(KEYS), STORED, false),
                Arguments.of(all().setLimit(20), STORED.subList(0, 20), true),
                Arguments.of(all().setSortOrder(SortOrder.DESCEND), STORED.reversed(), false),
                Arguments.of(all().setSortTarget(SortTarget.MOD).setLimit(21), byAge.subList(0, 21), true),
                Arguments.of(
                        all().setMinModRevision(fifth),
                        STORED.stream()
                                .filter(key -> key.getModRevision() >= fifth)
                                .toList(),
                        false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ranges")
    void aRangeIsAnsweredInOneMessageOrInChunks(RangeRequest.Builder request, List<KeyValue> keys, boolean more)
            throws Exception {
        assertRange(keys, more, range(request));

        GrpcClient.Call stream =
                client.call("etcdserverpb.KV/RangeStream").send(request.build()).finish();
        assertEquals("0", stream.end().get("grpc-status"));
        RangeResponse.Builder merged = RangeResponse.newBuilder();
        while (stream.hasMessage()) {
            assertFalse(merged.hasHeader(), "only the last chunk has the header");
            RangeStreamResponse chunk = stream.next(RangeStreamResponse.getDefaultInstance());
            assertTrue(chunk.getSerializedSize() < 1 << 20);
            assertNotEquals(0, chunk.getRangeResponse().getKvsCount(), "the header comes with the last keys");
            merged.mergeFrom(chunk.getRangeResponse());
        }
        assertRange(keys, more, merged.build());
    }

    /** Kubernetes reads like this. Two keys fill a chunk, so the page ends both inside a chunk and at its end. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, KEYS})
    void aClientThatStopsAtAFullPageHasTheRevisionAndTheCount(int limit) throws Exception {
        GrpcClient.Call stream = client.call("etcdserverpb.KV/RangeStream")
                .send(all().setLimit(limit).build())
                .finish();
        RangeResponse.Builder page = RangeResponse.newBuilder();
        while (page.getKvsCount() < limit) {
            page.mergeFrom(stream.next(RangeStreamResponse.getDefaultInstance()).getRangeResponse());
        }
        assertRange(STORED.subList(0, limit), limit < KEYS, page.build());
    }

    @Test
    void aStreamOfNoKeysHasTheRevisionAndTheCount() throws Exception {
        RangeStreamResponse only =
                call("RangeStream", all().setCountOnly(true).build(), RangeStreamResponse.getDefaultInstance());
        assertRange(List.of(), false, only.getRangeResponse());
    }

    @Test
    void aReadOnlyTransactionIsAnsweredWithItsNestedRanges() throws Exception {
        TxnRequest nested = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(all().setLimit(2)))
                .addSuccess(RequestOp.newBuilder().setRequestRange(all().setCountOnly(true)))
                .build();
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(all()))
                .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
                .build();
        TxnResponse response = call("Txn", request, TxnResponse.getDefaultInstance());
        assertTrue(response.getSucceeded());
        assertRange(STORED, false, response.getResponses(0).getResponseRange());
        TxnResponse inner = response.getResponses(1).getResponseTxn();
        assertRange(STORED.subList(0, 2), true, inner.getResponses(0).getResponseRange());
        assertRange(List.of(), false, inner.getResponses(1).getResponseRange());
    }

    @Test
    void theJsonGatewayStreamsToo() throws Exception {
        String range = "{\"key\":\"bGFyZ2Uv\",\"range_end\":\"bGFyZ2Uw\"}";
        JsonNode alone = server.post("/v3/kv/range", range).json();
        JsonNode within = server.post("/v3/kv/txn", "{\"success\":[{\"request_range\":" + range + "}]}")
                .json()
                .at("/responses/0/response_range");
        for (JsonNode response : List.of(alone, within)) {
            assertEquals(KEYS, response.get("count").asInt());
            assertEquals(revision, response.at("/header/revision").asLong());
            assertEquals(KEYS, response.get("kvs").size());
            assertEquals(
                    STORED.getLast().getValue(),
                    ByteString.copyFrom(response.at("/kvs/31/value").binaryValue()));
        }
    }
}
