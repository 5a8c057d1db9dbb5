package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.message.Problem;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SignInLimitTest {
    private long seconds;
    private final SignInLimit limit = new SignInLimit(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void oneNetworkCannotUseUpTheNodesRate() {
        assertEquals(SignInLimit.PER_ADDRESS_AND_SECOND, admittedOf100("2001:db8:0:0:0:0:0:"));
        assertEquals(SignInLimit.PER_SECOND - SignInLimit.PER_ADDRESS_AND_SECOND, admittedOf100("192.0.2."));
        seconds++;
        assertEquals(SignInLimit.PER_SECOND, admittedOf100("192.0.2."));
    }

    @Test
    void signInsThatHangDoNotPileUp() {
        assertEquals(SignInLimit.RUNNING_MAX, nest());
        assertEquals(SignInLimit.RUNNING_MAX, nest());
    }

    /** Begins one sign-in a second without ending any, and returns how many were admitted. */
    private int nest() {
        seconds++;
        return zeroIfRefused("192.0.2.1", () -> 1 + nest());
    }

    private int admittedOf100(String addressPrefix) {
        return IntStream.range(0, 100)
                .map(host -> zeroIfRefused(addressPrefix + host, () -> 1))
                .sum();
    }

    private int zeroIfRefused(String address, Supplier<Integer> signIn) {
        try {
            return limit.run(address, signIn);
        } catch (Problem refused) {
            return 0;
        }
    }
}
