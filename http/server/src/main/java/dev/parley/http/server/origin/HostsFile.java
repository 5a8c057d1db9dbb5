package dev.parley.http.server.origin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * The names that the administrator of this machine gave to addresses in {@code /etc/hosts}. No name server can let them point elsewhere. Read
 * again when the file has changed. Any thread.
 */
public final class HostsFile {
    /** Lists that block sites give their names these addresses, which are no machine's. */
    private static final Set<String> NOWHERE = Set.of("0.0.0.0", "::");

    private final Path file;
    private volatile Content content = new Content(FileTime.fromMillis(-1), Set.of());

    private record Content(FileTime changed, Set<String> names) {}

    HostsFile(Path file) {
        this.file = file;
    }

    public static HostsFile ofThisMachine() {
        return new HostsFile(Path.of("/etc/hosts"));
    }

    /** @param name in lower case */
    boolean names(String name) {
        try {
            FileTime changed = Files.getLastModifiedTime(file);
            if (!content.changed().equals(changed)) {
                content = new Content(changed, read());
            }
            return content.names().contains(name);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private Set<String> read() throws IOException {
        Set<String> names = new HashSet<>();
        try (var lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.replaceFirst("#.*", "").strip().split("\\s+");
                if (!NOWHERE.contains(words[0])) {
                    Arrays.stream(words)
                            .skip(1)
                            .map(name -> name.toLowerCase(Locale.ROOT))
                            .forEach(names::add);
                }
            }
        }
        return Set.copyOf(names);
    }
}
