package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class PasswordsTest {
    /** What is compared for users without a password is somebody's, too. */
    @Test
    void whoHasNoPasswordHasNone() {
        String hash = new Passwords(new Random(1)).hash("known");
        Passwords passwords = new Passwords(new Random(2), hash);
        assertFalse(passwords.matches("known", ""));
        assertFalse(passwords.matches("known", ""));
        assertTrue(passwords.matches("known", hash));
    }
}
