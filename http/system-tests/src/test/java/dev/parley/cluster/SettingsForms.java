package dev.parley.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The settings of a node in the three forms in which it takes them.
 *
 * @param yaml a configuration file
 */
record SettingsForms(String yaml) {
    private static final Path FILES = Path.of("src/test/resources/settings");
    private static final String COMMANDS = "processes.commands";

    /**
     * Of node.yaml and one of the other files.
     *
     * @param home where the node keeps everything
     * @param port where it serves HTTP; those of its ZooKeeper server are 10,000, 15,000 and 20,000 above
     * @param service a port of this machine that may be called
     * @param zookeeper a port of this machine where somebody else serves ZooKeeper
     */
    static SettingsForms of(String ensemble, Path home, int port, int service, int zookeeper) throws IOException {
        Map<String, Object> places = Map.of(
                "home", home,
                "port", port,
                "client", port + 10_000,
                "quorum", port + 15_000,
                "election", port + 20_000,
                "service", service,
                "zookeeper", zookeeper);
        String yaml =
                Files.readString(FILES.resolve("node.yaml")) + Files.readString(FILES.resolve(ensemble + ".yaml"));
        for (Map.Entry<String, Object> place : places.entrySet()) {
            yaml = yaml.replace("{" + place.getKey() + "}", place.getValue().toString());
        }
        return new SettingsForms(yaml);
    }

    List<String> flags() throws IOException {
        return byKey().entrySet().stream()
                .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    Map<String, String> environment() throws IOException {
        return byKey().entrySet().stream()
                .collect(Collectors.toMap(
                        setting -> "PARLEY_"
                                + setting.getKey().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"),
                        Map.Entry::getValue));
    }

    Map<String, String> byKey() throws IOException {
        Map<String, String> found = new LinkedHashMap<>();
        flatten("", new YAMLMapper().readTree(yaml), found);
        return found;
    }

    /** A list is written with commas, and a command in a line of its own. */
    private static void flatten(String key, JsonNode node, Map<String, String> found) {
        if (key.equals(COMMANDS)) {
            found.put(
                    key,
                    node.properties().stream()
                            .map(command -> command.getKey() + "=" + command.getValue())
                            .collect(Collectors.joining("\n")));
        } else if (node.isObject()) {
            node.properties()
                    .forEach(member -> flatten(
                            key.isEmpty() ? member.getKey() : key + "." + member.getKey(), member.getValue(), found));
        } else if (node.isArray()) {
            found.put(
                    key,
                    StreamSupport.stream(node.spliterator(), false)
                            .map(JsonNode::asString)
                            .collect(Collectors.joining(",")));
        } else {
            found.put(key, node.asString(""));
        }
    }
}
