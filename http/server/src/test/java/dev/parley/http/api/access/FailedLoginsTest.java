package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class FailedLoginsTest {
    private final AtomicLong nanos = new AtomicLong(5_000_000_000L);
    private final FailedLogins failures = new FailedLogins(nanos::get);

    private Optional<String> fail(String address) {
        return failures.check(address, Optional::empty);
    }

    @Test
    void tenFailuresHoldAnAddressBackForASecondAndNoOther() {
        for (int i = 0; i < 10; i++) {
            nanos.addAndGet(200_000_000);
            assertEquals(Optional.empty(), fail("10.0.0.1"));
        }
        Problem refused = assertThrows(Problem.class, () -> failures.check("10.0.0.1", () -> Optional.of("right")));
        assertEquals(ProblemType.TOO_MANY_LOGINS, refused.type());
        assertEquals(Optional.of("right"), failures.check("10.0.0.2", () -> Optional.of("right")));

        nanos.addAndGet(1_000_000_000);
        assertEquals(Optional.of("right"), failures.check("10.0.0.1", () -> Optional.of("right")));
    }

    @Test
    void whoeverHasHalfANetworkIsOneAddress() {
        for (int i = 0; i < 10; i++) {
            fail("2001:db8:0:7:0:0:0:" + i);
        }
        assertThrows(Problem.class, () -> fail("2001:db8:0:7:a:b:c:d"));
        assertEquals(Optional.empty(), fail("2001:db8:0:8:0:0:0:1"));
    }

    @Test
    void noMoreAddressesAreRememberedThanThereIsRoomFor() {
        for (int i = 0; i < 2 * FailedLogins.ADDRESSES_MAX; i++) {
            fail("address " + i);
        }
        assertTrue(failures.count() <= FailedLogins.ADDRESSES_MAX);
    }
}
