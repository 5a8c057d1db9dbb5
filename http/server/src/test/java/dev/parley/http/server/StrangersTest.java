package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class StrangersTest {
    private static final long SECOND = 1_000_000_000L;

    private final AtomicLong nanos = new AtomicLong(-3 * SECOND);
    private final AtomicBoolean enforced = new AtomicBoolean(true);
    private final Strangers strangers = new Strangers(nanos::get, enforced::get);

    private final class Client implements Strangers.Stranger {
        boolean busy;
        boolean certified;
        boolean closed;

        Client() {
            strangers.add(this);
        }

        @Override
        public boolean isBusy() {
            return busy;
        }

        @Override
        public boolean hasCertificate() {
            return certified;
        }

        @Override
        public void dismiss() {
            close();
        }

        @Override
        public void close() {
            closed = true;
            strangers.remove(this);
        }
    }

    @Test
    void whoeverShowsNobodyHasToGoAfterTenSeconds() {
        Client idle = new Client();
        Client busy = new Client();
        busy.busy = true;
        Client known = new Client();
        strangers.remove(known);
        nanos.addAndGet(5 * SECOND);
        Client later = new Client();
        strangers.look();
        assertFalse(idle.closed);

        nanos.addAndGet(5 * SECOND);
        strangers.look();
        assertTrue(idle.closed);
        assertFalse(busy.closed || known.closed || later.closed);

        busy.busy = false;
        strangers.look();
        assertTrue(busy.closed);
    }

    @Test
    void aClientWithACertificateMayWaitButStillMakesRoom() {
        Client certified = new Client();
        certified.certified = true;
        nanos.addAndGet(30 * SECOND);
        strangers.look();
        assertFalse(certified.closed);

        for (int i = 0; i < Strangers.COUNT_MAX; i++) {
            new Client();
        }
        assertTrue(certified.closed);
    }

    @Test
    void theOldestMakesRoomForANewOne() {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < Strangers.COUNT_MAX; i++) {
            clients.add(new Client());
        }
        assertFalse(clients.getFirst().closed);
        new Client();
        assertTrue(clients.getFirst().closed);
        assertEquals(Strangers.COUNT_MAX, strangers.count());
    }

    @Test
    void whileRightsAreOffEverybodyMayStay() {
        enforced.set(false);
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 2 * Strangers.COUNT_MAX; i++) {
            clients.add(new Client());
        }
        nanos.addAndGet(60 * SECOND);
        strangers.look();
        enforced.set(true);
        strangers.look();
        assertTrue(clients.stream().noneMatch(client -> client.closed), "they have ten seconds from now on");
        nanos.addAndGet(10 * SECOND);
        strangers.look();
        assertTrue(clients.stream().allMatch(client -> client.closed));
    }
}
