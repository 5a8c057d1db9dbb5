package dev.parley.http.cli.config.files;

import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.node.config.ConfigException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Nacos holds Sentinel's rules and a gateway's routes as JSON lists, but every value in a layer needs a name. Outside of an export of Nacos,
 * a list remains an error: there it is usually the wrong file, which would empty a layer under {@code --prune}.
 */
final class NacosLists {
    private static final String NAME = "items";
    private static final Pattern LIST_START = Pattern.compile("(?s)(?:\\s|//[^\\r\\n]*|/\\*.*?\\*/)*+\\[");

    /** The index of an export, in the newer and the older format. It lies beside the folders of the groups. */
    private static final List<String> INDEX_FILES = List.of(".metadata.yml", ".meta.yml");

    private NacosLists() {}

    /** Wraps a list of Nacos in an object, without changing its line numbers. Returns any other file as it is. */
    static ConfigFile named(ConfigFile file, Consumer<String> warnings) {
        if (!file.format().isJson()
                || file.content().length > FileFormat.BYTES_MAX
                || FileScope.schemaStem(file.stem(), file.format()).isPresent()
                || INDEX_FILES.stream().map(file.directory()::resolveSibling).noneMatch(Files::exists)) {
            return file;
        }
        String text = UserText.decode(file.name(), file.content(), ConfigException::new);
        if (!LIST_START.matcher(text).lookingAt()) {
            return file;
        }
        warnings.accept(file.name() + " is a list, which is stored as one value named " + NAME);
        byte[] wrapped = ("{\"" + NAME + "\":" + text + "\n}").getBytes(StandardCharsets.UTF_8);
        return new ConfigFile(
                file.name(), file.path(), file.stem(), file.format(), file.scope(), wrapped, file.expandsVariables());
    }
}
