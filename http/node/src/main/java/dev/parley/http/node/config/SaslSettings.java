package dev.parley.http.node.config;

import dev.parley.coordination.text.UserText;
import dev.parley.coordination.zookeeper.connection.SaslAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads {@code zookeeper.sasl}. */
final class SaslSettings {
    private SaslSettings() {}

    static Optional<SaslAccount> from(ConfigSources sources) {
        Optional<String> user = sources.text(Setting.SASL_USER);
        Optional<Path> passwordFile = sources.text(Setting.SASL_PASSWORD_FILE).map(Path::of);
        Optional<Path> keytab = sources.text(Setting.SASL_KEYTAB).map(Path::of);
        if (user.isEmpty()) {
            for (Setting proof : List.of(Setting.SASL_PASSWORD_FILE, Setting.SASL_KEYTAB)) {
                if (sources.text(proof).isPresent()) {
                    throw sources.broken(proof, "set together with zookeeper.sasl.user");
                }
            }
            return Optional.empty();
        }
        if (passwordFile.isPresent() == keytab.isPresent()) {
            throw sources.broken(
                    Setting.SASL_USER,
                    "set together with either zookeeper.sasl.password-file or zookeeper.sasl.keytab");
        }
        if (passwordFile.isPresent()) {
            return Optional.of(new SaslAccount.Password(user.get(), passwordIn(passwordFile.get(), sources)));
        }
        if (!Files.isRegularFile(keytab.orElseThrow()) || !Files.isReadable(keytab.orElseThrow())) {
            throw sources.broken(Setting.SASL_KEYTAB, "a readable file");
        }
        return Optional.of(
                new SaslAccount.Kerberos(user.get(), keytab.orElseThrow(), sources.required(Setting.SASL_SERVICE)));
    }

    private static String passwordIn(Path file, ConfigSources sources) {
        try {
            return UserText.read(file, ConfigException::new)
                    .lines()
                    .findFirst()
                    .filter(line -> !line.isBlank())
                    .orElseThrow(() ->
                            sources.broken(Setting.SASL_PASSWORD_FILE, "a file whose first line is the password"));
        } catch (IOException unreadable) {
            throw sources.broken(Setting.SASL_PASSWORD_FILE, "a readable file");
        }
    }
}
