package dev.parley.http.cli.run;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.http.cli.shared.terminal.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes {@code --file} when {@code run} ends, unless it is known to hold no secret. Thread-safe.
 *
 * <p>A response does not say which of its values were secrets. A file is therefore known to hold none only if the same configuration with
 * its secrets still sealed gives the same file.
 */
final class SecretFileCleanup {
    private static final int REMEMBERED_MAX = 1_000;

    /** @param identity of the file in its file system, which another process's replacement does not share */
    private record Written(Path path, @Nullable Object identity, String digest) {}

    private final Cache<String, Boolean> isPlainByDigest =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED_MAX).build();
    private volatile @Nullable Written written;

    /** @param sealed the result of the same read without opening the secrets */
    void compare(ProgramConfig opened, ProgramConfig sealed) {
        isPlainByDigest.put(opened.input().digest(), opened.looksLike(sealed));
    }

    /** @param path of the file itself, not of a symbolic link */
    void fileWritten(Path path, ProgramConfig config) throws IOException {
        written = new Written(path, identity(path), config.input().digest());
    }

    /** Call this once the program has ended. */
    void run(Consumer<String> log) {
        Written file = written;
        if (file == null || Boolean.TRUE.equals(isPlainByDigest.getIfPresent(file.digest()))) {
            return;
        }
        try {
            // A successor that starts while this program is still stopping has written the file for its own program.
            if (Objects.equals(file.identity(), identity(file.path()))) {
                Files.delete(file.path());
            }
        } catch (NoSuchFileException alreadyGone) {
            // The program may delete the file after reading it.
        } catch (IOException failure) {
            log.accept("--file may hold a secret, but cannot be deleted: " + FileFailure.sentence(failure));
        }
    }

    private static @Nullable Object identity(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }
}
