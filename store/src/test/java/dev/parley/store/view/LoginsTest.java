package dev.parley.store.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.RenewLogin;
import dev.parley.store.data.TreeStateMap;
import org.junit.jupiter.api.Test;

final class LoginsTest {
    private final TreeStateMap map = new TreeStateMap();

    @Test
    void aNodeWithASlowClockDoesNotShortenALogin() {
        Logins.renew(map, new RenewLogin(-7, 2_000));
        Logins.renew(map, new RenewLogin(-7, 1_000));
        assertEquals(2_000, Logins.expiresAtMillis(map, -7));
    }

    @Test
    void aFullBucketEvictsTheLoginThatExpiresFirst() {
        long inOtherBucket = 1L << 56;
        Logins.renew(map, new RenewLogin(inOtherBucket, 1));
        for (int id = 0; id <= Logins.PER_BUCKET_MAX; id++) {
            Logins.renew(map, new RenewLogin(id, id == 9 ? 500 : 1_000));
        }
        for (int id = 0; id <= Logins.PER_BUCKET_MAX; id++) {
            assertEquals(id == 9 ? 0 : 1_000, Logins.expiresAtMillis(map, id));
        }
        assertEquals(1, Logins.expiresAtMillis(map, inOtherBucket));
    }
}
