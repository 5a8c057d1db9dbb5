package dev.parley.http.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** Runs commands among which small scripts take the places of programs. */
final class StandIn {
    private StandIn() {}

    static void write(Path program, String script) throws IOException {
        Files.createDirectories(program.toAbsolutePath().getParent());
        Files.writeString(program, "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /**
     * What the command prints, until all that it started have ended.
     *
     * @param programs where they are looked for before those of the system
     */
    static List<String> run(List<String> command, Path directory, List<Path> programs, Map<String, String> environment)
            throws IOException, InterruptedException {
        // The JVM reads no longer than the first process lives, and looks for programs in a path of its own.
        var process = new ProcessBuilder("/usr/bin/env", "bash", "-o", "pipefail", "-c", "\"$@\" 2>&1 | cat", "command")
                .directory(directory.toFile());
        process.command().addAll(command);
        process.environment().clear();
        process.environment().putAll(environment);
        StringBuilder path = new StringBuilder();
        programs.forEach(folder -> path.append(folder.toAbsolutePath()).append(':'));
        process.environment().put("PATH", path + "/usr/bin:/bin");
        Process running = process.start();
        running.getOutputStream().close();
        String printed = new String(running.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, running.waitFor(), printed);
        return printed.lines().toList();
    }
}
