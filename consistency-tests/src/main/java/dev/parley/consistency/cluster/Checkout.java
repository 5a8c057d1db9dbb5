package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The source tree in which the suite's jar was built. */
public record Checkout(Path root) {
    private static final List<String> PRODUCT_MODULES =
            List.of("store", "coordination", "http/server", "http/client", "http/node", "http/cli");

    /** Returns nothing if the suite comes from a package. */
    public static Optional<Checkout> of(Path suiteJar) {
        Path root = suiteJar.toAbsolutePath().resolve("../../..").normalize();
        return Optional.of(new Checkout(root)).filter(checkout -> Files.isDirectory(root.resolve("store/src/main")));
    }

    /**
     * Whether the product's sources have changed since an image was built. A new clone has new files, and Docker's cache keeps the date
     * of an image, so an image of exactly this commit is current whatever its date.
     */
    public boolean isNewerThan(DockerEngine.Origin image) {
        return hasChangedSince(image.built()) && !isAt(image.commit());
    }

    private boolean hasChangedSince(Instant time) {
        for (String module : PRODUCT_MODULES) {
            try (Stream<Path> newer = Files.find(
                    root.resolve(module).resolve("src/main"),
                    Integer.MAX_VALUE,
                    (path, file) -> file.lastModifiedTime().toInstant().isAfter(time))) {
                if (newer.findAny().isPresent()) {
                    return true;
                }
            } catch (IOException | UncheckedIOException unreadable) {
                // A warning is not worth failing the run.
            }
        }
        return false;
    }

    private boolean isAt(Optional<String> commit) {
        List<String> command =
                List.of("sh", root.resolve("http/cli/src/build/commit").toString());
        return commit.filter(id -> id.matches("[0-9a-f]+"))
                .filter(id -> Shell.end(command).output().strip().equals(id))
                .isPresent();
    }
}
