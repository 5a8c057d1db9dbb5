package dev.parley.http.cli.config.files.format;

import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.Limits;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads YAML 1.1 with SnakeYAML, as Spring does. It converts SnakeYAML's nodes rather than its objects, because only the nodes still have
 * the digits of a number and the line of a key.
 */
final class YamlFile {
    private static final int ALIASES_MAX = 100;

    /** SnakeYAML needs quadratic time for a long token. This is twice the size of the largest value. */
    private static final int LINE_CHARS_MAX = 2 * Limits.VALUE_BYTES_MAX;

    private final Diagnostics diagnostics;
    private final YamlScalars scalars;
    private final List<ObjectNode> documents = new ArrayList<>();

    /** Aliases of aliases grow exponentially, so the size limit of a file also applies to its expansion. */
    private long expandedChars;

    private YamlFile(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
        this.scalars = new YamlScalars(diagnostics);
    }

    static List<ObjectNode> parse(String text, Diagnostics diagnostics) {
        try {
            return new YamlFile(diagnostics).documents(text);
        } catch (MarkedYAMLException malformed) {
            // The full message quotes the line, which may hold a password.
            Mark context = malformed.getContextMark();
            String began = context == null || malformed.getContext() == null
                    ? ""
                    : " (" + malformed.getContext() + " from line " + line(context) + ")";
            throw diagnostics.error(line(malformed.getProblemMark()), withoutText(malformed.getProblem()) + began);
        } catch (ReaderException forbidden) {
            int character = forbidden.getCodePoint();
            int line =
                    (int) text.substring(0, text.indexOf(character) + 1).lines().count();
            throw diagnostics.error(line, "YAML does not allow the character U+%04X".formatted(character));
        } catch (YAMLException malformed) {
            throw diagnostics.error(withoutText(String.valueOf(malformed.getMessage())));
        } catch (NumberFormatException tooLarge) {
            throw diagnostics.error("an escape sequence is not a Unicode character");
        } catch (IllegalArgumentException malformedTag) {
            throw diagnostics.error(YamlScalars.UNSUPPORTED_TAG);
        }
    }

    /** SnakeYAML quotes aliases, tags and unexpected characters, and an unquoted password can be mistaken for any of them. */
    private static String withoutText(String problem) {
        if (problem.startsWith("found undefined alias")) {
            return "an alias has no anchor; quote text that begins with *";
        }
        if (problem.startsWith("found undefined tag") || problem.startsWith("Global tag") || problem.contains("URI")) {
            return YamlScalars.UNSUPPORTED_TAG;
        }
        if (problem.startsWith("found character") && !problem.contains("\\t(TAB)'")) {
            return "a value begins with a character that YAML reserves; quote the value";
        }
        return problem.replaceFirst(
                "(?s)(,? but found(?! '<| another document)|(?<=escape character)|(?<=unexpected character)).*", "");
    }

    private List<ObjectNode> documents(String text) {
        long shortLines =
                text.lines().takeWhile(line -> line.length() <= LINE_CHARS_MAX).count();
        if (shortLines < text.lines().count()) {
            throw diagnostics.error((int) shortLines + 1, "the line has more than " + LINE_CHARS_MAX + " characters");
        }
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(FileFormat.BYTES_MAX);
        options.setMaxAliasesForCollections(ALIASES_MAX);
        options.setNestingDepthLimit(FileFormat.DEPTH_MAX + 1);
        Yaml yaml = new Yaml(options);
        checkLimits(yaml.parse(new StringReader(text)));
        for (Node root : yaml.composeAll(new StringReader(text))) {
            JsonNode document = convert(root, 1, "");
            if (document instanceof ObjectNode mapping) {
                documents.add(mapping);
            } else if (!document.isNull()) {
                throw error(root, FileFormat.NO_MAPPING);
            }
        }
        return documents;
    }

    /** SnakeYAML limits depth and aliases too, but without naming a line. */
    private void checkLimits(Iterable<Event> events) {
        int depth = 0;
        int aliases = 0;
        int items = 0;
        for (Event event : events) {
            if (event instanceof NodeEvent && ++items > FileFormat.ITEMS_MAX) {
                throw diagnostics.error(line(event.getStartMark()), FileFormat.TOO_MANY);
            }
            if (event instanceof CollectionStartEvent && ++depth > FileFormat.DEPTH_MAX) {
                throw diagnostics.error(line(event.getStartMark()), FileFormat.TOO_DEEP);
            } else if (event instanceof CollectionEndEvent) {
                depth--;
            } else if (event instanceof AliasEvent && ++aliases > ALIASES_MAX) {
                throw diagnostics.error(
                        line(event.getStartMark()), "the file has more than " + ALIASES_MAX + " aliases");
            }
        }
    }

    private JsonNode convert(Node node, int depth, String name) {
        charge(node);
        if (node instanceof ScalarNode scalar) {
            return scalars.convert(scalar, documents.size(), name);
        }
        if (depth > FileFormat.DEPTH_MAX) {
            throw error(node, FileFormat.TOO_DEEP);
        }
        if (node instanceof MappingNode mapping && node.getTag().equals(Tag.MAP)) {
            return mapping(mapping, depth, name);
        }
        if (node instanceof SequenceNode sequence && node.getTag().equals(Tag.SEQ)) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            sequence.getValue()
                    .forEach(element -> list.add(convert(element, depth + 1, ScalarNames.element(name, list.size()))));
            return list;
        }
        throw scalars.unsupportedTag(node);
    }

    private void charge(Node node) {
        expandedChars +=
                1 + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 1);
        if (expandedChars > FileFormat.BYTES_MAX) {
            throw error(
                    node,
                    "with its aliases expanded, the file is larger than " + (FileFormat.BYTES_MAX >> 20) + " MiB");
        }
    }

    private ObjectNode mapping(MappingNode mapping, int depth, String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        Set<String> ownKeys = new HashSet<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw error(entry.getKeyNode(), "a key must be a single value; quote text that begins with { or [");
            }
            charge(key);
            if (key.getTag().equals(Tag.MERGE)) {
                merge(object, entry, depth, name);
            } else if (ownKeys.add(scalars.key(key))) {
                scalars.warnIfSpringConverts(key);
                object.set(
                        key.getValue(),
                        convert(entry.getValueNode(), depth + 1, ScalarNames.member(name, key.getValue())));
            } else {
                throw error(key, "duplicate key " + key.getValue());
            }
        }
        return object;
    }

    /** The mapping's own keys win over merged ones, and an earlier merged mapping wins over a later one. */
    private void merge(ObjectNode into, NodeTuple entry, int depth, String name) {
        Node merged = entry.getValueNode();
        for (Node node : merged instanceof SequenceNode list ? list.getValue() : List.of(merged)) {
            JsonNode source = convert(node, depth + 1, name);
            if (!source.isObject()) {
                throw error(entry.getKeyNode(), "<< must be followed by a mapping or a list of mappings");
            }
            source.properties().forEach(member -> into.putIfAbsent(member.getKey(), member.getValue()));
        }
    }

    private ConfigException error(Node node, String cause) {
        return diagnostics.error(line(node.getStartMark()), cause);
    }

    static int line(Mark mark) {
        return mark.getLine() + 1;
    }
}
