package dev.parley.http.node.config;

import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the keys that seal and open the secrets of the configuration. */
final class SealingSettings {
    private SealingSettings() {}

    static SealingKeys from(ConfigSources sources) {
        Optional<String> file = sources.text(Setting.CONFIG_KEY_FILE);
        if (file.isEmpty()) {
            return SealingKeys.NONE;
        }
        try {
            return SealingKeys.parse(UserText.read(Path.of(file.get()), ConfigException::new)
                    .lines()
                    .toList());
        } catch (IOException unreadable) {
            throw sources.broken(Setting.CONFIG_KEY_FILE, "a readable file");
        } catch (SealingFailure malformed) {
            throw new ConfigException("config.key-file " + file.get() + " cannot be used. " + malformed.sentence()
                    + " To generate a key, run: openssl rand -base64 32");
        }
    }
}
