package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicReference;

/** A server on which the user Dora can be overtaken. A second server on the same replica plays the other node, with its own queue. */
final class OvertakenServer implements AutoCloseable {
    private final SingleNode node = SingleNode.start();
    private final AtomicReference<Runnable> overtaking = new AtomicReference<>(() -> {});
    private final EnforcedServer server = new EnforcedServer(TestServer.start(overtakenReplica(), System::nanoTime));
    private final TestServer other = TestServer.start(node.replica(), System::nanoTime);

    private Replica overtakenReplica() {
        node.useNewestFormat();
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("submit")
                    && ((Submission) arguments[0]).user().equals("dora")) {
                overtaking.getAndSet(() -> {}).run();
            }
            return method.invoke(node.replica(), arguments);
        };
        return (Replica) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Replica.class}, handler);
    }

    EnforcedServer server() {
        return server;
    }

    Replica replica() {
        return node.replica();
    }

    /** Sends an administrator's request, written with single quotes, between the checks of Dora's next request and its submission. */
    void overtakeWith(String request) {
        String[] parts = request.replace('\'', '"').split(" ", 3);
        overtaking.set(() -> {
            HttpReply reply = other.send(parts[0], parts[1], parts[2], server.root());
            assertEquals(2, reply.status() / 100, () -> request + ": " + reply.body());
        });
    }

    @Override
    public void close() {
        other.close();
        server.close();
        node.close();
    }
}
