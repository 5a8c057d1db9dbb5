package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.etcd.message.DeleteRangeRequest;
import dev.parley.http.etcd.message.LeaseGrantRequest;
import dev.parley.http.etcd.message.LeaseRevokeRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks of permissions read the tables, and any such read may stall or fail. */
final class RightsOnBadDiskTest {
    private final Set<Thread> readers = ConcurrentHashMap.newKeySet();
    private final Set<Thread> sharedReaders = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean damaged = new AtomicBoolean();
    private final SingleNode node = SingleNode.start();
    private final EnforcedServer enforced;

    RightsOnBadDiskTest() {
        node.useNewestFormat();
        enforced = new EnforcedServer(TestServer.listen(observed(node.replica()), List.of(), Set.of()));
    }

    @AfterEach
    void close() {
        enforced.close();
        node.close();
    }

    private Replica observed(Replica replica) {
        return (Replica) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Replica.class},
                (proxy, method, arguments) -> method.getName().equals("view")
                        ? replica.view().map(view -> new ObservedView(view, this::beforeRead))
                        : method.invoke(replica, arguments));
    }

    private void beforeRead() {
        Thread thread = Thread.currentThread();
        readers.add(thread);
        if (!thread.isVirtual()
                && StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getClassName().startsWith("org.eclipse.jetty.")))) {
            sharedReaders.add(thread);
        }
        if (damaged.get()) {
            throw new DamagedTables("1.table: page 0 is damaged");
        }
    }

    private record ObservedView(StateView view, Runnable beforeRead) implements StateView, ReadThrough {
        @Override
        public MapView source() {
            beforeRead.run();
            return view;
        }

        @Override
        public StateStore.Position position() {
            return view.position();
        }

        @Override
        public UUID store() {
            return view.store();
        }

        @Override
        public void close() {
            view.close();
        }
    }

    @Test
    void jettysOwnThreadsNeverReadTheTables() {
        String bob = enforced.user("bob", "read key a*", "write key a*");
        readers.clear();
        sharedReaders.clear();
        assertEquals(404, enforced.send("GET /v1/kv/a", bob).status());
        String lease = enforced.send("POST /v1/leases {\"ttl\":\"1h\"}", bob)
                .json()
                .path("id")
                .asString();
        assertEquals(201, enforced.send("PUT /v1/kv/a?lease=" + lease, bob).status());
        assertEquals(403, enforced.send("PUT /v1/kv/b", bob).status());
        assertEquals(401, enforced.send("GET /v1/kv/a", bob + "0").status());
        assertEquals(2, enforced.send("DELETE /v1/kv/a", bob).status() / 100);

        assertFalse(readers.isEmpty());
        assertEquals(Set.of(), sharedReaders);
    }

    @Test
    void jettysOwnThreadsNeverReadTheTablesForGrpcCalls() throws Exception {
        String header = enforced.user("bob", "read key a*", "write key a*");
        String bob = header.substring(header.lastIndexOf(' ') + 1);
        ByteString key = ByteString.copyFromUtf8("a");
        sharedReaders.clear();
        try (var client = new GrpcClient(enforced.server().port())) {
            // The first round fills the caches, without which every call gets a thread of its own.
            for (long lease = 1; lease <= 3; lease++) {
                for (var call : List.<Map.Entry<String, Message.Builder>>of(
                        Map.entry(
                                "Lease/LeaseGrant",
                                LeaseGrantRequest.newBuilder().setID(lease).setTTL(600)),
                        Map.entry("KV/Put", PutRequest.newBuilder().setKey(key).setLease(lease)),
                        Map.entry(
                                "KV/DeleteRange",
                                DeleteRangeRequest.newBuilder().setKey(key)),
                        Map.entry(
                                "Lease/LeaseRevoke",
                                LeaseRevokeRequest.newBuilder().setID(lease)))) {
                    var sent = client.callInOneWrite(
                            "etcdserverpb." + call.getKey(),
                            bob,
                            call.getValue().build());
                    assertEquals("0", sent.end().get("grpc-status"), call.getKey());
                }
            }
        }
        assertEquals(Set.of(), sharedReaders);
    }

    @Test
    void aUserWhoIsDeletedWhileTheTablesAreDamagedIsRefusedAfterTheRepair() {
        String bob = enforced.user("bob", "read key a*");
        assertEquals(404, enforced.send("GET /v1/kv/a", bob).status());

        damaged.set(true);
        node.replica()
                .submit(
                        Submission.of(new AccessCommand.DeleteUser("bob")).by(Submission.OPERATOR),
                        Duration.ofMinutes(1));
        // The replica serves this read after it has announced the deletion.
        node.replica().readLinearizable(0, Duration.ofMinutes(1)).close();
        damaged.set(false);

        await().until(() -> enforced.send("GET /v1/kv/a", bob).status() == 401);
    }
}
