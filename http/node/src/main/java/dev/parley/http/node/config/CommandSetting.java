package dev.parley.http.node.config;

import dev.parley.coordination.process.command.AllowedCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** A command as one text: {@code name=["program","argument"]}. In a file it is an entry of a mapping. */
final class CommandSetting {
    private static final String IN_FILE = Setting.PROCESSES_COMMANDS.key() + ".";

    private CommandSetting() {}

    /** Made when there is a command: most nodes have none, and read their settings before they do anything else. */
    private static final class Json {
        private static final ObjectMapper MAPPER = new JsonMapper();
    }

    /** The entries of the mapping as one list of commands; everything else as it is. */
    static Map<String, List<String>> gathered(Map<String, List<String>> settings) {
        Map<String, List<String>> gathered = new LinkedHashMap<>();
        settings.forEach((key, values) -> {
            if (key.startsWith(IN_FILE)) {
                gathered.computeIfAbsent(Setting.PROCESSES_COMMANDS.key(), none -> new ArrayList<>())
                        .add(key.substring(IN_FILE.length()) + "=" + Json.MAPPER.valueToTree(values));
            } else {
                gathered.put(key, values);
            }
        });
        return gathered;
    }

    static Optional<AllowedCommand> parse(String text) {
        int equals = text.indexOf('=');
        if (equals < 0 || !SettingType.NAME.admits(text.substring(0, equals))) {
            return Optional.empty();
        }
        try {
            JsonNode list = Json.MAPPER.readTree(text.substring(equals + 1));
            List<String> line = new ArrayList<>();
            for (JsonNode each : list) {
                if (!each.isString()) {
                    return Optional.empty();
                }
                line.add(each.stringValue());
            }
            return list.isArray() && AllowedCommand.malformation(line).isEmpty()
                    ? Optional.of(new AllowedCommand(text.substring(0, equals), line))
                    : Optional.empty();
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }

    static List<AllowedCommand> all(List<String> texts) {
        return texts.stream()
                .map(CommandSetting::parse)
                .flatMap(Optional::stream)
                .toList();
    }
}
