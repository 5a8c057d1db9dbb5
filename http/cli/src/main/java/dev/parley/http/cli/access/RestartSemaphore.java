package dev.parley.http.cli.access;

import dev.parley.store.data.LockName;
import dev.parley.store.merkle.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Names the semaphore through which the instances of a service take turns at restarting, such as {@code restarts.orders.prod}. Roles grant
 * these names, so no two services may share one, and no application's prefix may cover the names of another application.
 */
public final class RestartSemaphore {
    public static final String PREFIX = LockName.RESTARTS;

    /** The limit for the service's name and for its profiles, so that both fit into the 128 characters of a lock's name. */
    private static final int PART_CHARS_MAX = 59;

    private RestartSemaphore() {}

    public static String name(String application, List<String> profiles) {
        return stem(application) + "."
                + shorten(profiles.stream().map(RestartSemaphore::escape).collect(Collectors.joining(".")));
    }

    /** What all names of the application have before the dot that precedes the profiles. */
    public static String stem(String application) {
        return PREFIX + shorten(escape(application));
    }

    /** Applications and profiles may contain the dot that separates them here. */
    private static String escape(String name) {
        return name.replace("_", "__").replace(".", "_-");
    }

    private static String shorten(String part) {
        if (part.length() <= PART_CHARS_MAX) {
            return part;
        }
        MessageDigest digest = Sha256.begin();
        digest.update(part.getBytes(StandardCharsets.UTF_8));
        return "_h" + Sha256.hex(digest).substring(0, 32);
    }
}
