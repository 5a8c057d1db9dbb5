package dev.parley.released;

import dev.parley.released.Corrections.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Reads the recordings of releases with their corrections, and writes those of a new release. */
final class Recordings {
    /** The releases whose data is recorded, oldest first. */
    static final List<String> RELEASES = List.of(
            "e7c9db6", "7c754ca1", "cdb01ceb", "d2b292a0", "d8884408", "1ddae56f", "157ce3aa", "7f7f2fdb", "c8ef7c8a");

    /** The releases whose commands and interfaces are recorded too: those up to version 1.4. */
    static final List<String> WITH_INTERFACES = RELEASES.subList(0, RELEASES.indexOf("7f7f2fdb") + 1);

    static final Path FOLDER = Path.of("src/test/resources/released");
    static final Corrections CORRECTIONS = Corrections.read(FOLDER.resolve("corrections.txt"));

    private Recordings() {}

    /** The release that {@code -Dreleased.record} names. Each test records it before comparing today's build. */
    static Optional<String> releaseToRecord() {
        return Optional.ofNullable(System.getProperty("released.record"));
    }

    /** The built clone of the release that is being recorded. */
    static Path cloneToRecord() {
        return Optional.ofNullable(System.getProperty("released.clone"))
                .map(Path::of)
                .orElseThrow(() -> new IllegalStateException("name the release's clone with -Dreleased.clone"));
    }

    static List<String> corrected(Path recording) {
        return CORRECTIONS.apply(recording).stream().map(Line::text).toList();
    }

    /** The lines of a list, such as that of the commands, of which each release's folder has the part that the release added. */
    static List<String> list(String name) {
        return list(name, WITH_INTERFACES);
    }

    private static List<String> list(String name, List<String> releases) {
        return releases.stream()
                .map(release -> FOLDER.resolve(release).resolve(name))
                .filter(Files::exists)
                .flatMap(file -> corrected(file).stream())
                .toList();
    }

    /** The released lines of a list that today's build lacks. */
    static List<String> missing(String name, Collection<String> today) {
        List<String> released = list(name);
        if (released.isEmpty()) {
            throw new IllegalStateException("no release has recorded " + name);
        }
        return released.stream().filter(line -> !today.contains(line)).toList();
    }

    /** Records the lines that no earlier release has. */
    static void addToList(String name, Collection<String> lines) throws IOException {
        String release = releaseToRecord().orElseThrow();
        List<String> added = new ArrayList<>(lines);
        added.removeAll(list(name, WITH_INTERFACES.subList(0, WITH_INTERFACES.indexOf(release))));
        if (!added.isEmpty()) {
            Files.write(FOLDER.resolve(release).resolve(name), added);
        }
    }
}
