package dev.parley.http.node.config;

import dev.parley.coordination.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads secrets, from the configuration itself or from files that it names. */
final class SecretSettings {
    private SecretSettings() {}

    /** The secret of the cluster, and then those that are admitted beside it; empty when none is given. */
    static List<String> from(ConfigSources sources) {
        Optional<String> file = sources.text(Setting.CLUSTER_SECRET_FILE);
        if (file.isEmpty()) {
            return sources.text(Setting.CLUSTER_SECRET).stream().toList();
        }
        if (sources.isGiven(Setting.CLUSTER_SECRET)) {
            throw sources.broken(Setting.CLUSTER_SECRET_FILE, "omitted when cluster.secret is set");
        }
        List<String> lines = read(sources, Setting.CLUSTER_SECRET_FILE, Path.of(file.get()));
        // The first release read one line only, so the others may hold remarks, which must neither stop a node nor let
        // anybody in.
        Stream<String> further =
                lines.stream().skip(1).filter(line -> SettingType.SECRET.admits(line) && !line.startsWith("#"));
        return Stream.concat(Stream.of(lines.getFirst()), further).distinct().toList();
    }

    /** The first line of the file that the setting names; empty when it names none. */
    static Optional<String> in(ConfigSources sources, Setting setting) {
        return sources.text(setting)
                .map(name -> read(sources, setting, Path.of(name)).getFirst());
    }

    /** The lines of a file that begins with a secret. */
    private static List<String> read(ConfigSources sources, Setting setting, Path file) {
        try {
            List<String> lines = UserText.read(file, ConfigException::new)
                    .lines()
                    .map(String::strip)
                    .toList();
            if (lines.isEmpty() || !SettingType.SECRET.admits(lines.getFirst())) {
                throw sources.broken(setting, "a file whose first line is " + SettingType.SECRET.rule);
            }
            return lines;
        } catch (IOException unreadable) {
            throw sources.broken(setting, "a readable file");
        }
    }
}
