package dev.parley.http.node.config;

import dev.parley.coordination.text.UserText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads a YAML file into dotted keys and values as they were typed. What YAML itself would make of a value is not asked: there
 * {@code 07070} is octal, {@code 1.10} the number 1.1 and {@code no} false. A key that appears twice is refused.
 */
final class YamlSettings {
    private static final Pattern TAB_FIRST = Pattern.compile(" *\t.*");
    private static final Pattern NO_SPACE = Pattern.compile("\\s*([A-Za-z][A-Za-z.-]*):[^\\s/].*");

    /** Deeper than any setting; an alias may refer to what it is in. */
    private static final int DEPTH_MAX = 10;

    private final String source;
    private final String text;
    private final Map<String, List<String>> found = new LinkedHashMap<>();

    private YamlSettings(String source, String text) {
        this.source = source;
        this.text = text;
    }

    static Map<String, List<String>> read(Path file) {
        try {
            String text = UserText.read(file, ConfigException::new);
            if (text.isBlank() && Files.isRegularFile(file)) {
                throw new ConfigException(
                        "the configuration file " + file + " is empty; omit --config to use the defaults");
            }
            return parse(text, file.toString());
        } catch (NoSuchFileException missing) {
            throw new ConfigException("the configuration file " + file + " does not exist");
        } catch (IOException unreadable) {
            throw new ConfigException("the configuration file " + file + " cannot be read: " + unreadable.getMessage());
        }
    }

    static Map<String, List<String>> parse(String yaml, String source) {
        try {
            return new YamlSettings(source, yaml).parse();
        } catch (ConfigException malformed) {
            throw InvisibleCharacters.explain(malformed, yaml, variant -> new YamlSettings(source, variant).parse());
        }
    }

    private Map<String, List<String>> parse() {
        try {
            Node root = new Yaml(new LoaderOptions()).compose(new StringReader(text));
            if (root != null && !root.getTag().equals(Tag.NULL)) {
                flatten("", root, 0);
            }
            return found;
        } catch (YAMLException malformed) {
            throw slip().orElseGet(() -> new ConfigException(source + " is not well-formed YAML" + reason(malformed)));
        }
    }

    private void flatten(String key, Node node, int depth) {
        if (depth > DEPTH_MAX) {
            throw new ConfigException(key + " is nested too deeply in " + source);
        }
        switch (node) {
            case Node headers when key.equals(Setting.PROMETHEUS_HEADERS.key()) -> add(key, headers(key, headers));
            case MappingNode mapping
            when Setting.named(key)
                    .filter(setting -> setting != Setting.PROCESSES_COMMANDS)
                    .isPresent() -> scalar(key, mapping);
            case MappingNode mapping -> {
                Set<String> names = new HashSet<>();
                for (NodeTuple entry : mapping.getValue()) {
                    String name = scalar(key, entry.getKeyNode());
                    String below = key.isEmpty() ? name : key + "." + name;
                    if (!names.add(name)) {
                        throw new ConfigException(below + " is set twice in " + source);
                    }
                    flatten(below, entry.getValueNode(), depth + 1);
                }
            }
            case SequenceNode list
            when !key.isEmpty() -> {
                List<String> values = new ArrayList<>();
                list.getValue().forEach(item -> values.add(scalar(key, item)));
                add(key, values);
            }
            default -> {
                if (!key.isEmpty() && node.getTag().equals(Tag.NULL)) {
                    throw new ConfigException(
                            key + " has no value (" + source + "); remove the key to use its default");
                }
                if (key.isEmpty() || Setting.keys().stream().anyMatch(known -> known.startsWith(key + "."))) {
                    throw slip().orElseGet(() -> new ConfigException(
                            (key.isEmpty() ? source : key + " in " + source) + " must be a mapping of keys to values"));
                }
                add(key, List.of(scalar(key, node)));
            }
        }
    }

    /** Takes a mapping, as Prometheus' own settings do, or a list. YAML reads the item {@code Name: value} as a mapping too. */
    private List<String> headers(String key, Node node) {
        List<String> headers = new ArrayList<>();
        for (Node item : node instanceof SequenceNode list ? list.getValue() : List.of(node)) {
            if (item instanceof MappingNode mapping) {
                mapping.getValue()
                        .forEach(entry ->
                                headers.add(scalar(key, entry.getKeyNode()) + "=" + scalar(key, entry.getValueNode())));
            } else {
                headers.add(scalar(key, item));
            }
        }
        return headers;
    }

    private void add(String key, List<String> values) {
        if (found.putIfAbsent(key, values) != null) {
            throw new ConfigException(key + " is set twice in " + source);
        }
    }

    /** Without what was there instead, which may be a secret. */
    private String scalar(String key, Node node) {
        if (node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL)) {
            return scalar.getValue();
        }
        throw new ConfigException(key + " must be a single value or a list of values (" + source + ", line "
                + (node.getStartMark().getLine() + 1) + ")");
    }

    /** What people most often get wrong, said in their words and not in those of the grammar. */
    private Optional<ConfigException> slip() {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String where = "line " + (i + 1) + " of " + source;
            if (TAB_FIRST.matcher(lines.get(i)).matches()) {
                return Optional.of(
                        new ConfigException(where + " starts with a tab; YAML must be indented with spaces"));
            }
            Matcher noSpace = NO_SPACE.matcher(lines.get(i));
            if (noSpace.matches() && isKnown(noSpace.group(1))) {
                return Optional.of(
                        new ConfigException("a space is missing after " + noSpace.group(1) + ": in " + where));
            }
        }
        return Optional.empty();
    }

    private static boolean isKnown(String name) {
        return Setting.keys().stream().anyMatch(key -> ("." + key).endsWith("." + name));
    }

    /** The library's words, unless they may quote a secret. */
    private String reason(YAMLException malformed) {
        if (!(malformed instanceof MarkedYAMLException marked) || marked.getProblemMark() == null) {
            return "";
        }
        int line = marked.getProblemMark().getLine();
        boolean secret = text.lines().skip(line).findFirst().orElse("").matches("(?i).*(secret|proxy|authorization).*");
        return (secret ? ": a value with special characters needs quotes" : ": " + marked.getProblem()) + " (line "
                + (line + 1) + ")";
    }
}
