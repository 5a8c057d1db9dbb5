package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.http.api.settings.EtcdCompatibility;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.HealthCheckRequest;
import dev.parley.http.etcd.message.HealthCheckResponse;
import dev.parley.http.etcd.message.HealthCheckResponse.ServingStatus;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Details of gRPC and of etcd's behaviour that Kubernetes and its tools rely on. */
class EtcdProtocolTest {
    private static final WatchResponse WATCH_RESPONSE = WatchResponse.getDefaultInstance();
    private static final HealthCheckResponse HEALTH = HealthCheckResponse.getDefaultInstance();

    private final TestServer server = TestServer.start(new HttpConfig("127.0.0.1", 0, "n1", "test", "1.2.3", List.of())
            .withEtcd(new EtcdCompatibility("3.6.4", Duration.ofSeconds(1))));
    private GrpcClient client;

    @BeforeEach
    void connect() throws Exception {
        put("first");
        client = new GrpcClient(server.port());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private long put(String key) {
        return server.put("/v1/kv/" + key, "v").json().get("revision").asLong();
    }

    private GrpcClient.Call watch(WatchCreateRequest.Builder create) throws Exception {
        return client.call("etcdserverpb.Watch/Watch")
                .send(WatchRequest.newBuilder()
                        .setCreateRequest(create.setKey(ByteString.copyFromUtf8("quiet")))
                        .build());
    }

    @Test
    void aCompactionDoesNotEndAWatchThatMissedNothing() throws Exception {
        GrpcClient.Call watch = watch(WatchCreateRequest.newBuilder());
        assertTrue(watch.next(WATCH_RESPONSE).getCreated());
        WatchRequest progress = WatchRequest.newBuilder()
                .setProgressRequest(Empty.getDefaultInstance())
                .build();
        watch.send(progress).next(WATCH_RESPONSE); // the watch is now waiting for a change
        for (int round = 0; round < 2; round++) {
            put("busy");
            put("busy");
            long newest = put("busy");
            assertEquals(
                    200,
                    server.post("/v3/kv/compaction", "{\"revision\":" + newest + "}")
                            .status());
            WatchResponse response = watch.send(progress).next(WATCH_RESPONSE);
            assertFalse(response.getCanceled(), response::toString);
            assertEquals(newest, response.getHeader().getRevision());
        }
        assertEquals(
                put("quiet"), watch.next(WATCH_RESPONSE).getEvents(0).getKv().getModRevision());
    }

    @Test
    void anIdleWatchGetsProgressNotificationsAtTheConfiguredInterval() throws Exception {
        GrpcClient.Call watch = watch(WatchCreateRequest.newBuilder().setProgressNotify(true));
        assertTrue(watch.next(WATCH_RESPONSE).getCreated());
        long newest = put("busy");
        WatchResponse progress;
        do {
            progress = watch.next(WATCH_RESPONSE);
            assertEquals(0, progress.getEventsCount());
        } while (progress.getHeader().getRevision() < newest);
    }

    @Test
    void aWatchFromANegativeRevisionIsRefused() throws Exception {
        WatchResponse refused =
                watch(WatchCreateRequest.newBuilder().setStartRevision(-1)).next(WATCH_RESPONSE);
        assertTrue(refused.getCanceled());
        assertEquals("etcdserver: mvcc: required revision has been compacted", refused.getCancelReason());
    }

    @Test
    void theGatewayReadsBase64InBothAlphabetsWithOrWithoutPadding() {
        server.node().useNewestFormat(); // for a key that is not text
        assertEquals(200, server.post("/v3/kv/put", "{\"key\":\"/+8=\"}").status());
        for (String key : List.of("/+8=", "/+8", "_-8=", "_-8")) {
            var found = server.post("/v3/kv/range", "{\"key\":\"" + key + "\"}").json();
            assertEquals("/+8=", found.at("/kvs/0/key").asString(), key);
        }
        for (String key : List.of("a", "YQ=", "Y Q", "YQ==YQ==")) {
            assertEquals(
                    400,
                    server.post("/v3/kv/range", "{\"key\":\"" + key + "\"}").status(),
                    key);
        }
    }

    @Test
    void theConfiguredVersionComesWithTheFieldsOfThatRelease() {
        assertEquals(
                "{\"etcdserver\":\"3.6.4\",\"etcdcluster\":\"3.6.0\",\"storage\":\"3.6.0\"}",
                server.get("/version").body().strip());
        var status = server.post("/v3/maintenance/status", "{}").json();
        assertEquals("3.6.4", status.get("version").asString());
        assertEquals("3.6.0", status.get("storageVersion").asString());
        assertEquals("{}", status.path("downgradeInfo").toString());
        long hashed = put("hashed");
        put("later");
        var hash = server.post("/v3/maintenance/hashkv", "{\"revision\":" + hashed + "}")
                .json();
        assertEquals(hashed, hash.path("hash_revision").asLong());
        try (TestServer byDefault = TestServer.start()) {
            assertEquals(
                    "{\"etcdserver\":\"3.7.5\",\"etcdcluster\":\"3.7.0\",\"storage\":\"3.7.0\"}",
                    byDefault.get("/version").body().strip());
        }
    }

    @Test
    void theHealthServiceFollowsTheReadinessOfTheNode() throws Exception {
        HealthCheckRequest whole = HealthCheckRequest.getDefaultInstance();
        HealthCheckRequest other = whole.toBuilder().setService("other").build();
        String check = "grpc.health.v1.Health/Check";
        assertEquals(
                ServingStatus.SERVING,
                client.call(check).send(whole).next(HEALTH).getStatus());
        assertEquals("5", client.call(check).send(other).end().get("grpc-status"));
        GrpcClient.Call watch = client.call("grpc.health.v1.Health/Watch").send(whole);
        assertEquals(ServingStatus.SERVING, watch.next(HEALTH).getStatus());
        server.node().disconnect();
        assertEquals(ServingStatus.NOT_SERVING, watch.next(HEALTH).getStatus());
        assertEquals(
                ServingStatus.NOT_SERVING,
                client.call(check).send(whole).next(HEALTH).getStatus());
        watch.cancel();
    }

    private HttpFields range(String hex, String encoding) throws Exception {
        HttpFields headers =
                HttpFields.build().put("content-type", "application/grpc").put("grpc-encoding", encoding);
        return client.call("etcdserverpb.KV/Range", headers)
                .sendRaw(HexFormat.of().parseHex(hex))
                .finish()
                .end();
    }

    @Test
    void aTruncatedOrCompressedMessageGetsTheStatusThatGrpcSpecifies() throws Exception {
        assertEquals("0", range("00000000030a0161", "identity").get("grpc-status"));
        assertEquals("13", range("00000000090a0161", "identity").get("grpc-status"));
        assertEquals("13", range("0000", "identity").get("grpc-status"));
        assertEquals("13", range("01000000030a0161", "identity").get("grpc-status"));
        HttpFields gzip = range("01000000030a0161", "gzip");
        assertEquals("12 identity", gzip.get("grpc-status") + " " + gzip.get("grpc-accept-encoding"));
    }
}
