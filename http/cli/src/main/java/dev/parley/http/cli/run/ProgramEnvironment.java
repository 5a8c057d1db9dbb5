package dev.parley.http.cli.run;

import dev.parley.http.cli.client.AccessFile;
import java.util.HashMap;
import java.util.Map;

/** The variables that the program and its commands get whatever the layers say. */
final class ProgramEnvironment {
    static final String CLIENT = "PARLEY_CLIENT";
    static final String FILE = "PARLEY_FILE";

    /**
     * The launcher script renames variables that are meant for the program but would change the JVM of {@code run}, such as
     * {@code JAVA_TOOL_OPTIONS}, by putting this before their name. An empty value stands for a variable that was not set.
     */
    private static final String SAVED = "PARLEY_SAVED_";

    private ProgramEnvironment() {}

    /** @param inherited the environment of {@code run} */
    static Map<String, String> of(Map<String, String> inherited, RunOptions options) {
        Map<String, String> environment = new HashMap<>(inherited);
        inherited.forEach((name, value) -> {
            if (name.startsWith(SAVED)) {
                environment.remove(name);
                environment.compute(name.substring(SAVED.length()), (original, ours) -> value.isEmpty() ? null : value);
            }
        });
        // A program that uses Parley's client or command line must not act as run's user without anybody having decided
        // so.
        environment.remove(AccessFile.VARIABLE);
        environment.remove("PARLEY_CERTIFICATE_FILE");
        environment.remove("PARLEY_CERTIFICATE_KEY_FILE");
        environment.remove("PARLEY_CERTIFICATE_PASSWORD_FILE");

        environment.put(CLIENT, options.client());
        options.file()
                .ifPresent(file -> environment.put(FILE, file.toAbsolutePath().toString()));
        return Map.copyOf(environment);
    }
}
