package dev.parley.http.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class FullBackupAgeTest {
    @Test
    void aDateInTheFutureDoesNotPostponeTheNextBackup() {
        var age = new FullBackupAge();

        assertEquals(30, age.millis(70, 100));
        assertEquals(0, age.millis(9_000, 200));
        assertEquals(100, age.millis(9_000, 300));
        assertEquals(5, age.millis(305, 310));
    }
}
