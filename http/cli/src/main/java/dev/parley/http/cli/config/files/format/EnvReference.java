package dev.parley.http.cli.config.files.format;

import dev.parley.coordination.text.UserText;
import dev.parley.http.node.config.ConfigException;
import java.util.List;

/**
 * A reference in an env file that is not replaced with a variable's value. With the expansion, these are {@code $NAME}, and
 * {@code ${NAME:-default}} if no earlier line sets the name.
 *
 * @param key the variable whose value has the reference
 * @param isSetEarlier whether an earlier line of the file sets the name
 */
public record EnvReference(String key, String name, boolean isSetEarlier, int line) {
    /** @param content of a file that has been parsed without an error */
    public static List<EnvReference> unexpandedIn(String file, byte[] content, boolean expands) {
        return ApparentFormat.ofHead(content)
                        .filter(ApparentFormat.APOLLO_EXPORT::equals)
                        .isPresent()
                ? List.of()
                : EnvFile.unexpandedIn(
                        UserText.decode(file, content, ConfigException::new),
                        expands,
                        new Diagnostics(file, unused -> {}));
    }
}
