package dev.parley.http.api.kv;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class BulkRoomTest {
    private final BulkRoom room = new BulkRoom();

    private void send(int lines, int bytes) {
        for (int i = 0; i < lines; i++) {
            room.sent(bytes);
        }
    }

    @Test
    void thereIsRoomAgainWhenHalfIsSettled() {
        long load = room.begin();
        send(6_143, 1);
        assertFalse(room.isFull(load));
        send(1, 1);
        assertTrue(room.isFull(load));
        assertFalse(room.hasRoom(load));
        for (int i = 0; i < 3_072; i++) {
            room.settled(1);
        }
        assertTrue(room.hasRoom(load));
    }

    @Test
    void bytesCountToo() {
        long load = room.begin();
        send(8, 1 << 20);
        assertTrue(room.isFull(load));
    }

    @Test
    void whileALoadWaitsThoseThatBeganLaterWaitToo() throws InterruptedException {
        long first = room.begin();
        long second = room.begin();
        send(6_144, 1);
        CountDownLatch waits = new CountDownLatch(1);
        Thread reader = Thread.ofVirtual()
                .start(() -> room.await(first, new Condition(), () -> {
                    waits.countDown();
                    return room.hasRoom(first);
                }));
        waits.await();
        for (int i = 0; i < 3_071; i++) {
            room.settled(1);
        }
        assertTrue(room.isFull(second));
        room.settled(1);
        reader.join();
        assertFalse(room.isFull(second));
    }
}
