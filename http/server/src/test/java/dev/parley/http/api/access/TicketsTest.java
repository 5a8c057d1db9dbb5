package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class TicketsTest {
    private final AtomicLong millis = new AtomicLong(1_000_000);
    private final Tickets tickets = ofNode("secret");

    private Tickets ofNode(String secret) {
        return new Tickets(new Random(1), millis::get, text -> Integer.toHexString((secret + text).hashCode()));
    }

    @Test
    void eachNodeOfTheClusterTakesATicketOnceWithinHalfAMinute() {
        String used = tickets.make("token 1");
        String late = tickets.make("token 2");
        Tickets other = ofNode("secret");
        millis.addAndGet(Tickets.VALID_FOR.toMillis() - 1);
        assertEquals(Optional.of("token 1"), tickets.redeem(used));
        assertEquals(Optional.empty(), tickets.redeem(used));
        assertEquals(Optional.of("token 1"), other.redeem(used));
        assertEquals(Optional.empty(), other.redeem(used));
        assertEquals(Optional.empty(), ofNode("another").redeem(late));
        millis.incrementAndGet();
        assertEquals(Optional.empty(), tickets.redeem(late));
        assertEquals(Optional.empty(), tickets.redeem("no ticket"));
    }

    @Test
    void aTicketFromAClockThatWasAheadDoesNotFillTheList() {
        long now = millis.getAndAdd(Duration.ofDays(365).toMillis());
        String early = tickets.make("token 1");
        assertTrue(tickets.redeem(early).isPresent());
        millis.set(now);

        for (int second = 0; second < Tickets.USED_MAX; second++) {
            millis.addAndGet(1_000);
            assertTrue(tickets.redeem(tickets.make("token 1")).isPresent());
        }
        assertEquals(Optional.empty(), tickets.redeem(early));
    }

    @Test
    void aFullListRefusesNewTicketsAndForgetsNoUsedOne() {
        String first = tickets.make("token 1");
        assertTrue(tickets.redeem(first).isPresent());
        for (int i = 1; i < Tickets.USED_MAX; i++) {
            assertTrue(tickets.redeem(tickets.make("token 1")).isPresent());
        }
        assertTrue(Tickets.USED_MAX >= 20_000, "each connection of a node can use a ticket");
        assertEquals(Optional.empty(), tickets.redeem(tickets.make("token 1")));
        assertEquals(Optional.empty(), tickets.redeem(first));

        millis.addAndGet(Tickets.VALID_FOR.toMillis());
        assertTrue(tickets.redeem(tickets.make("token 1")).isPresent());
    }
}
