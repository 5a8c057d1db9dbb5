package dev.parley.http.client;

import static dev.parley.http.client.ClientCallsContract.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.client.Entry;
import dev.parley.client.HeldLock;
import dev.parley.client.KeyClient;
import dev.parley.client.Keys;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import dev.parley.client.Value;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** What updates and expiring keys do, both on a real node and in the stand-in. */
interface KeyCallsContract {
    ParleyClient client();

    void expireLeases();

    private static Value increment(Optional<Value> old) {
        return Value.of(
                String.valueOf(old.map(value -> Integer.parseInt(value.text())).orElse(0) + 1));
    }

    @Test
    default void concurrentUpdatesLoseNothing() throws Exception {
        KeyClient keys = client().keys();
        Callable<Entry> update = () -> keys.update("counter", KeyCallsContract::increment);
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (Future<Entry> result : threads.invokeAll(Collections.nCopies(20, update))) {
                assertEquals(
                        String.valueOf(result.get().version()),
                        result.get().value().text());
            }
        }
        Entry last = update.call();
        assertEquals("21", last.value().text());
        assertEquals(Optional.of(last), keys.get("counter"));
    }

    @Test
    default void anUpdateKeepsTheLeaseAndStartsAgainIfTheKeyExpires() {
        KeyClient keys = client().keys();
        keys.put("k/kept", "5", Duration.ofHours(1));
        keys.put("k/raced", "5", Duration.ofHours(1));
        keys.update("k/kept", KeyCallsContract::increment);

        Entry raced = keys.update("k/raced", old -> {
            old.ifPresent(_ -> expireLeases());
            return increment(old);
        });

        assertEquals("1", raced.value().text());
        assertEquals(List.of(raced), keys.list(Keys.withPrefix("k/")).entries());
    }

    @Test
    default void aRefusedUpdateOrTtlWritesNothing() {
        ParleyClient parley = client();
        KeyClient keys = parley.keys();
        HeldLock ended = parley.locks().exclusive("n", Duration.ZERO);
        ended.close();
        assertRefused("fenced", () -> keys.fencedBy(ended).update("k", KeyCallsContract::increment));
        assertRefused("fenced", () -> keys.fencedBy(ended).put("k", "v", Duration.ofHours(1)));
        assertThrows(NumberFormatException.class, () -> keys.update("k", _ -> increment(Optional.of(Value.of("x")))));
        Duration forever = ChronoUnit.FOREVER.getDuration();
        for (Duration ttl :
                List.of(forever.negated(), Duration.ZERO, Duration.ofMillis(999), Duration.ofHours(25), forever)) {
            assertRefused("malformed-parameter", () -> keys.put("k", "v", ttl));
            assertThrows(ParleyException.class, () -> parley.lease(ttl));
        }
        assertEquals(Optional.empty(), keys.get("k"));
    }
}
