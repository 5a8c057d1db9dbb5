package dev.parley.http.cli.node;

import dev.parley.http.cli.help.CommandHelp;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.Setting;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;

/** A flag for every setting of a node, named as the key is; some have a short name too. */
final class SettingFlags {
    private static final Map<Setting, String> SHORT = new EnumMap<>(Map.of(
            Setting.HTTP_PORT,
            "--port",
            Setting.HTTP_ADDRESS,
            "--address",
            Setting.DATA_DIRECTORY,
            "--data",
            Setting.NODE_ID,
            "--id",
            Setting.CLUSTER_SECRET_FILE,
            "--secret-file",
            Setting.LOGGING_FORMAT,
            "--log-format",
            Setting.LOGGING_LEVEL,
            "--log-level",
            Setting.LOGGING_FILE,
            "--log-file"));

    private final Map<Setting, String> given = new EnumMap<>(Setting.class);
    private Optional<Path> file = Optional.empty();

    /** Adds the flags to a command; {@code defaults} are shown in place of the usual ones. */
    void addTo(CommandSpec spec, Map<Setting, String> defaults) {
        spec.addOption(OptionSpec.builder("--config")
                .paramLabel("<file>")
                .type(String.class)
                .setter(set(value -> file = Optional.of(Path.of(value))))
                .description("Read settings from this YAML file. See node.example.yaml for all settings.")
                .build());
        spec.addOption(OptionSpec.builder(CommandHelp.ALL)
                .type(boolean.class)
                .description("Show this help with the flags for all settings.")
                .build());
        for (Setting setting : Setting.values()) {
            List<String> names = new ArrayList<>();
            names.add("--" + setting.key());
            if (SHORT.containsKey(setting)) {
                names.addFirst(SHORT.get(setting));
            }
            String fallback = defaults.getOrDefault(setting, setting.fallback());
            // "Default:" is followed by a literal value, which takes the place of a default that is described in words.
            String description = fallback.isEmpty()
                    ? setting.doc().replace(" Default: ", " Defaults to ")
                    : setting.doc().replaceFirst(" Default: .*", "") + " Default: " + fallback;
            spec.addOption(OptionSpec.builder(names.toArray(String[]::new))
                    .paramLabel("<" + setting.unit().replaceFirst("^an? ", "").replace(' ', '-') + ">")
                    .type(String.class)
                    .setter(set(value -> given.put(setting, value)))
                    .description(description.replace("%", "%%"))
                    .build());
        }
    }

    private static ISetter set(java.util.function.Consumer<String> setter) {
        return new ISetter() {
            @Override
            public <T> T set(T value) {
                if (value != null) {
                    setter.accept(value.toString());
                }
                return value;
            }
        };
    }

    boolean isGiven(Setting setting) {
        return given.containsKey(setting);
    }

    /** Says what to use instead of a flag that every user of the machine sees in the list of processes. */
    void warnOfSecrets(PrintWriter err) {
        given.keySet().stream()
                .filter(Setting::isSecret)
                .forEach(setting -> err.println("parley: --" + setting.key()
                        + " exposes the secret to all users of this machine; use --secret-file or set "
                        + setting.environmentVariable() + " instead"));
    }

    /** Defaults of the command, then file, environment and flags. */
    ConfigSources sources(Map<Setting, String> defaults, Map<String, String> environment) {
        var sources = new ConfigSources();
        defaults.forEach((setting, value) -> sources.flag(setting.key(), value));
        file.ifPresent(sources::file);
        sources.environment(environment);
        given.forEach((setting, value) -> sources.flag(setting.key(), value));
        return sources;
    }
}
