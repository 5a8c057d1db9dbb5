package dev.parley.http.node.config;

import dev.parley.coordination.text.Nearest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Collects what YAML, environment and flags say about each {@link Setting}; what is added later wins. Refuses unknown
 * keys and values of the wrong shape where they are added, so that the message can say where they came from.
 */
public final class ConfigSources {
    private static final String PREFIX = "PARLEY_";

    /** Read by the command line, the launcher or the tests; no settings of a node. */
    private static final Set<String> OTHER_VARIABLES = Set.of(
            "PARLEY_ENDPOINT",
            "PARLEY_ACCESS_FILE",
            "PARLEY_CA_FILE",
            "PARLEY_CERTIFICATE_FILE",
            "PARLEY_CERTIFICATE_KEY_FILE",
            "PARLEY_CERTIFICATE_PASSWORD_FILE",
            "PARLEY_JAVA_OPTIONS",
            "PARLEY_JAVA_HOME");

    private static final Pattern LINE_END = Pattern.compile("[\\r\\n]+$");

    private record Given(List<String> values, String source) {}

    private final Map<Setting, Given> given = new EnumMap<>(Setting.class);
    private Optional<Path> startsIn = Optional.empty();

    /** Adds what a YAML file says. */
    public ConfigSources file(Path file) {
        CommandSetting.gathered(YamlSettings.read(file)).forEach((key, values) -> {
            List<String> read = Setting.named(key)
                    .map(setting ->
                            values.stream().map(setting.kind()::fromYaml).toList())
                    .orElse(values);
            add(key, read, file.toString());
        });
        return this;
    }

    /**
     * Adds what the YAML file of a node says that starts elsewhere, as a rule in the folder of its file. A relative path is that of the
     * folder when there is such a file, else that of this process.
     */
    public ConfigSources fileOfNode(Path file) {
        file(file);
        Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
        for (Setting setting : Setting.values()) {
            if (setting.kind() == SettingType.PATH) {
                text(setting)
                        .filter(name -> !Path.of(name).isAbsolute() && Files.exists(folder.resolve(name)))
                        .map(name -> folder.resolve(name).normalize().toString())
                        .ifPresent(found -> {
                            given.put(setting, new Given(List.of(found), file.toString()));
                            startsIn = Optional.of(folder)
                                    .filter(place -> !place.equals(Path.of("").toAbsolutePath()));
                        });
            }
        }
        return this;
    }

    /** Where {@link #fileOfNode} found files of the node; empty when that is the folder of this process. */
    public Optional<Path> startsIn() {
        return startsIn;
    }

    /** Adds every variable that starts with {@code PARLEY_}; an unknown one is refused. */
    public ConfigSources environment(Map<String, String> variables) {
        variables.keySet().stream()
                .filter(name -> name.startsWith(PREFIX) && !OTHER_VARIABLES.contains(name))
                .sorted()
                .forEach(name -> addVariable(name, variables.get(name)));
        return this;
    }

    private void addVariable(String name, String value) {
        Setting setting = Arrays.stream(Setting.values())
                .filter(known -> known.environmentVariable().equals(name))
                .findFirst()
                .orElseThrow(() -> new ConfigException("unknown environment variable " + name
                        + Nearest.hint(
                                name,
                                Arrays.stream(Setting.values())
                                        .map(Setting::environmentVariable)
                                        .toList())));
        add(setting.key(), split(setting, value), "environment variable " + name);
    }

    /** Adds one flag of the command line, under the setting's key. */
    public ConfigSources flag(String key, String value) {
        add(key, Setting.named(key).map(setting -> split(setting, value)).orElse(List.of(value)), "command line");
        return this;
    }

    private static List<String> split(Setting setting, String value) {
        if (!setting.kind().isList()) {
            // Files that Windows saved leave a carriage return, which would become a part of a path.
            return List.of(LINE_END.matcher(value).replaceFirst(""));
        }
        return Arrays.stream(value.split(setting.kind() == SettingType.COMMANDS ? "\n" : ","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private void add(String key, List<String> values, String source) {
        Setting setting = Setting.named(key)
                .orElseThrow(() -> new ConfigException(
                        "unknown key " + key + " in " + source + Nearest.hint(key, Setting.keys())));
        if (!setting.kind().isList() && values.size() != 1) {
            throw new ConfigException(key + " must be " + setting.kind().rule + ", was a list (" + source + ")");
        }
        for (String value : values) {
            if (!setting.kind().admits(value)) {
                throw new ConfigException(key + " must be " + setting.kind().rule + ", was " + shown(setting, value)
                        + " (" + source + ")" + setting.kind().hint(value));
            }
        }
        given.put(setting, new Given(values, source));
    }

    /** Forgets what was said of a setting, for something that takes its place. */
    public ConfigSources without(Setting setting) {
        given.remove(setting);
        return this;
    }

    public boolean isGiven(Setting setting) {
        return given.containsKey(setting);
    }

    /** The values that were given, without the default. */
    public List<String> givenValues(Setting setting) {
        return isGiven(setting) ? given.get(setting).values() : List.of();
    }

    /** What was given or the default; empty when there is neither. */
    Optional<String> text(Setting setting) {
        if (isGiven(setting)) {
            return Optional.of(given.get(setting).values().getFirst());
        }
        return setting.fallback().isEmpty() ? Optional.empty() : Optional.of(setting.fallback());
    }

    String required(Setting setting) {
        return text(setting).orElseThrow(() -> broken(setting, setting.kind().rule));
    }

    int number(Setting setting) {
        return Integer.parseInt(required(setting));
    }

    Duration duration(Setting setting, Duration min, Duration max) {
        Duration value = Units.duration(required(setting)).orElseThrow();
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw broken(setting, "from " + Units.format(min) + " to " + Units.format(max));
        }
        return value;
    }

    long bytes(Setting setting, long min, long max) {
        long value = Units.bytes(required(setting)).orElseThrow();
        if (value < min || value > max) {
            throw broken(setting, "from " + Units.formatBytes(min) + " to " + Units.formatBytes(max));
        }
        return value;
    }

    List<String> list(Setting setting) {
        return isGiven(setting) ? given.get(setting).values() : List.of();
    }

    /** Where the value comes from, for messages. */
    String source(Setting setting) {
        return isGiven(setting) ? given.get(setting).source() : "default";
    }

    ConfigException broken(Setting setting, String rule) {
        return new ConfigException(setting.key() + " must be " + rule + ", was "
                + text(setting).map(value -> shown(setting, value)).orElse("not set") + " (" + source(setting)
                + ")");
    }

    /** No message prints a secret. */
    private static String shown(Setting setting, String value) {
        return setting.isSecret() ? value.length() + " characters" : value;
    }
}
