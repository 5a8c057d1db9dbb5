package dev.parley.http.cli.config.files.format;

import dev.parley.coordination.text.UserText;
import dev.parley.http.node.config.ConfigException;
import java.util.List;

/**
 * A reference in an env file that the expansion does not replace with a variable's value: {@code $NAME}, or {@code ${NAME:-default}} if no
 * earlier line sets the name.
 *
 * @param key the variable whose value has the reference
 * @param isSetEarlier whether an earlier line of the file sets the name
 */
public record EnvReference(String key, String name, boolean isSetEarlier) {
    /** @param content of a file that has been parsed without an error */
    public static List<EnvReference> unexpandedIn(String file, byte[] content) {
        return ApparentFormat.ofHead(content)
                        .filter(ApparentFormat.APOLLO_EXPORT::equals)
                        .isPresent()
                ? List.of()
                : EnvFile.unexpandedIn(
                        UserText.decode(file, content, ConfigException::new), new Diagnostics(file, unused -> {}));
    }
}
