package dev.parley.http.cli.shared.child;

import java.io.File;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up programs as a shell does. */
final class Executables {
    private static final String SYSTEM_PATH = "/usr/bin:/bin";
    private static final String PATH = System.getenv().getOrDefault("PATH", SYSTEM_PATH);

    /** The caller's PATH is chosen for the program, and may lack the system's tools. */
    static final String TOOL_PATH = SYSTEM_PATH + ":" + PATH;

    private Executables() {}

    static boolean exists(String program) {
        return program.contains("/")
                ? isExecutable(new File(program))
                : find(program, PATH).isPresent();
    }

    static Optional<String> findTool(String name) {
        return find(name, TOOL_PATH);
    }

    static String requireTool(String name) throws IOException {
        return findTool(name).orElseThrow(() -> new IOException(name + " is not installed"));
    }

    private static Optional<String> find(String name, String path) {
        return Stream.of(path.split(":", -1))
                .map(directory -> new File(directory.isEmpty() ? "." : directory, name))
                .filter(Executables::isExecutable)
                .map(File::getPath)
                .findFirst();
    }

    private static boolean isExecutable(File file) {
        return file.isFile() && file.canExecute();
    }
}
