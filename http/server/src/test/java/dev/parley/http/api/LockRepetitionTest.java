package dev.parley.http.api;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Locks;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A request for a held lock that is sent again under its Idempotency-Key, because its connection broke while it waited. */
class LockRepetitionTest {
    private static final String PATH = "/v1/locks/l";
    private static final String REQUEST = "{\"owner\":\"b\",\"ttl\":\"1h\",\"wait\":\"1m\"}";
    private static final String KEY = "Idempotency-Key: k";

    private TestServer server;
    private long held;

    @BeforeEach
    void aHeldLock() {
        server = TestServer.start();
        held = token(server.post(PATH, "{\"owner\":\"a\",\"ttl\":\"1h\"}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static long token(HttpReply granted) {
        assertEquals(201, granted.status(), granted::toString);
        return granted.json().get("token").asLong();
    }

    /** Sends the request without reading the answer. */
    private static void ask(Socket socket) throws IOException {
        String head =
                "POST " + PATH + " HTTP/1.1\r\nHost: localhost\r\n" + KEY + "\r\nContent-Length: " + REQUEST.length();
        socket.getOutputStream().write((head + "\r\n\r\n" + REQUEST).getBytes(StandardCharsets.US_ASCII));
    }

    private HttpReply askAgain() {
        return server.post(PATH, REQUEST, KEY);
    }

    /** The log entries of the requests that wait for the lock. */
    private List<Long> asks() {
        try (StateView view = server.node().replica().view().orElseThrow()) {
            return Locks.find(view, new LockName(LockName.Kind.LOCK, "l")).stream()
                    .flatMap(lock -> lock.waiters().stream())
                    .map(Lock.Waiter::ask)
                    .toList();
        }
    }

    private long appliedIndex() {
        return server.node().replica().status().appliedIndex();
    }

    private void release() {
        assertEquals(204, server.delete(PATH + "/holders/" + held).status());
    }

    @Test
    void itKeepsThePlaceWhenTheFirstOneIsFoundToBeGone() throws IOException {
        CompletableFuture<HttpReply> second;
        long index;
        try (Socket first = server.connect()) {
            ask(first);
            await().until(() -> asks().size() == 1);
            List<Long> asked = asks();
            second = CompletableFuture.supplyAsync(this::askAgain);
            await().until(() -> !asks().equals(asked));
            index = appliedIndex();
        }
        await().until(() -> appliedIndex() > index); // the first one has given up what was its own
        release();
        HttpReply granted = second.join();
        HttpReply told = askAgain();
        assertEquals(token(granted), token(told));
        assertEquals(granted.header("Location"), told.header("Location"));
        assertEquals("true", granted.header("Idempotent-Replay").orElseThrow());
        assertEquals("true", told.header("Idempotent-Replay").orElseThrow());
    }

    @Test
    void itAsksAnewWhenNothingIsLeftOfTheFirstOne() throws IOException {
        for (int i = 0; i < 2; i++) {
            try (Socket each = server.connect()) {
                ask(each);
                await().until(() -> asks().size() == 1);
            }
            await().until(() -> asks().isEmpty());
        }
        release();
        assertEquals(token(askAgain()), token(askAgain()));
    }
}
