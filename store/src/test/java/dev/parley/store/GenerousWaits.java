package dev.parley.store;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Raises Awaitility's default timeout for all tests. Its own ten seconds can pass on a busy machine without anything being wrong. */
public final class GenerousWaits implements BeforeAllCallback {
    /** For the setup that runs before each of many tests, where Awaitility's pause of 100 ms before every attempt adds up. */
    public static ConditionFactory awaitEagerly() {
        return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }
}
