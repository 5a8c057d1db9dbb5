package dev.parley.http.node.config;

import dev.parley.coordination.text.UserText;
import dev.parley.http.api.access.TokenSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the token of a new cluster's first administrator. */
final class InitialAdminSettings {
    /** The cluster stores a fast hash of the secret, which protects only a long and random one. */
    private static final Pattern ACCESS_FILE =
            Pattern.compile("(?i:Authorization: *Bearer) +parley_([0-9a-zA-Z]{1,32})_([0-9a-zA-Z]{32,256})");

    private InitialAdminSettings() {}

    static Optional<TokenSecret> from(ConfigSources sources) {
        return sources.text(Setting.ACCESS_INITIAL_ADMIN_FILE).map(file -> read(sources, Path.of(file)));
    }

    private static TokenSecret read(ConfigSources sources, Path file) {
        Matcher line;
        try {
            line = ACCESS_FILE.matcher(UserText.read(file, ConfigException::new).strip());
        } catch (IOException unreadable) {
            throw sources.broken(Setting.ACCESS_INITIAL_ADMIN_FILE, "a readable file");
        }
        if (!line.matches()) {
            throw sources.broken(
                    Setting.ACCESS_INITIAL_ADMIN_FILE,
                    "a file with the one line \"Authorization: Bearer parley_<id>_<secret>\", whose id has 12"
                            + " and whose secret has at least 32 random letters or digits");
        }
        return new TokenSecret(line.group(1), line.group(2));
    }
}
