package dev.parley.released;

import java.nio.file.Path;
import java.util.List;

/** Where the data of the releases is recorded. */
final class Recordings {
    /** The releases whose data is recorded, oldest first. */
    static final List<String> RELEASES = List.of(
            "e7c9db6", "7c754ca1", "cdb01ceb", "d2b292a0", "d8884408", "1ddae56f", "157ce3aa", "7f7f2fdb", "c8ef7c8a");

    static final Path FOLDER = Path.of("src/test/resources/released");

    private Recordings() {}
}
