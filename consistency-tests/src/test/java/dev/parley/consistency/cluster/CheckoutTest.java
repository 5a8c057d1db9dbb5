package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckoutTest {
    @Test
    void anImageIsOutdatedOnceASourceHasChanged(@TempDir Path root) throws IOException {
        Path jar = root.resolve("consistency-tests/target/parley-consistency.jar");
        assertEquals(Optional.empty(), Checkout.of(jar));
        Path sources = Files.createDirectories(root.resolve("store/src/main"));
        Checkout checkout = Checkout.of(jar).orElseThrow();
        var image = new DockerEngine.Origin(Instant.now().plusSeconds(3_600), Optional.of("157ce3aa-dirty"));
        assertFalse(checkout.isNewerThan(image));

        Files.setLastModifiedTime(
                Files.createFile(sources.resolve("Store.java")),
                FileTime.from(image.built().plusSeconds(60)));

        assertTrue(checkout.isNewerThan(image));
    }
}
