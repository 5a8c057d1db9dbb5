package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.consistency.junit.ConsistencyExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;

/** Uses the released JUnit extension from another package, as users do. The extension is never started here. */
class ReleasedJUnitExtensionTest {
    @Test
    void theExtensionIsCreatedAsInTheRelease() {
        ConsistencyExtension extension = ConsistencyExtension.on("http://127.0.0.1:7071", "http://127.0.0.1:7072")
                .workload("bank");
        assertInstanceOf(BeforeEachCallback.class, extension);
        assertInstanceOf(AfterEachCallback.class, extension);
        assertThrows(IllegalArgumentException.class, () -> extension.workload("unknown"));
    }
}
