package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.Problem;
import dev.parley.store.data.Claimant;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class TicketsTest {
    private static final Function<String, Claimant> NOBODY = credential -> Claimant.ANONYMOUS;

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
        assertEquals(Optional.of("token 1"), tickets.redeem(used, NOBODY));
        assertEquals(Optional.empty(), tickets.redeem(used, NOBODY));
        assertEquals(Optional.of("token 1"), other.redeem(used, NOBODY));
        assertEquals(Optional.empty(), other.redeem(used, NOBODY));
        assertEquals(Optional.empty(), ofNode("another").redeem(late, NOBODY));
        millis.incrementAndGet();
        assertEquals(Optional.empty(), tickets.redeem(late, NOBODY));
        assertEquals(Optional.empty(), tickets.redeem("no ticket", NOBODY));
    }

    @Test
    void aTicketFromAClockThatWasAheadDoesNotFillTheList() {
        long now = millis.getAndAdd(Duration.ofDays(365).toMillis());
        String early = tickets.make("token 1");
        assertTrue(tickets.redeem(early, NOBODY).isPresent());
        millis.set(now);

        for (int second = 0; second < Tickets.USED_MAX; second++) {
            millis.addAndGet(1_000);
            assertTrue(tickets.redeem(tickets.make("token 1"), NOBODY).isPresent());
        }
        assertEquals(Optional.empty(), tickets.redeem(early, NOBODY));
    }

    @Test
    void aFullListRefusesNewTicketsAndForgetsNoUsedOne() {
        String first = tickets.make("token 1");
        assertTrue(tickets.redeem(first, NOBODY).isPresent());
        for (int i = 1; i < Tickets.USED_MAX; i++) {
            assertTrue(tickets.redeem(tickets.make("token 1"), NOBODY).isPresent());
        }
        assertTrue(Tickets.USED_MAX >= 20_000, "each connection of a node can use a ticket");
        assertThrows(Problem.class, () -> tickets.redeem(tickets.make("token 1"), NOBODY));
        assertEquals(Optional.empty(), tickets.redeem(first, NOBODY));

        millis.addAndGet(Tickets.VALID_FOR.toMillis());
        assertTrue(tickets.redeem(tickets.make("token 1"), NOBODY).isPresent());
    }

    @Test
    void oneUserCannotUseUpTheTicketsOfOthers() {
        Function<String, Claimant> named = credential -> new Claimant(credential, false);
        for (int i = 0; i < Tickets.USED_MAX - Tickets.USED_MAX / 10; i++) {
            assertTrue(tickets.redeem(tickets.make("orders"), named).isPresent());
        }
        Problem refused = assertThrows(Problem.class, () -> tickets.redeem(tickets.make("orders"), named));
        assertTrue(refused.detail().contains("used-tickets has been reached: the user's own share"), refused::detail);
        assertTrue(tickets.redeem(tickets.make("billing"), named).isPresent());

        millis.addAndGet(Tickets.VALID_FOR.toMillis());
        assertEquals(0, tickets.usedCount());
        assertTrue(tickets.largestHolders().isEmpty());
    }
}
