package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.cli.config.files.format.Conversion;
import dev.parley.http.cli.config.files.format.Diagnostics;
import dev.parley.store.data.TextEncoding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The values of one document of a file. */
record FileDocument(ConfigFile file, List<FileValue> values) {
    /** Every path repeats the keys above it, so a small file with long keys could otherwise fill the heap. */
    private static final int PATH_CHARS_MAX = 16 << 20;

    static List<FileDocument> allOf(ConfigFile file, FileNotes notes, Consumer<String> warnings) {
        Map<Integer, Map<String, Conversion>> conversions = new HashMap<>();
        var diagnostics = new Diagnostics(file.name(), warnings, conversion -> conversions
                .computeIfAbsent(conversion.document(), absent -> new HashMap<>())
                .put(conversion.name(), conversion));
        List<FileDocument> documents = new ArrayList<>();
        Flattener flattener = new Flattener(file, diagnostics);
        for (ObjectNode parsed : file.format().parse(file.content(), file.expandsVariables(), diagnostics)) {
            List<FileValue> values = new ArrayList<>();
            flattener.addMembers("", parsed, values);
            Map<String, Conversion> own = conversions.get(documents.size());
            if (own != null) {
                notes.addConversions(values, own);
            }
            documents.add(new FileDocument(file, values));
        }
        return documents;
    }

    /** The values of one of Spring's own settings, which may also be spelled {@code onProfile} or {@code on_profile}. */
    List<FileValue> valuesOf(String setting) {
        String wanted = relaxed(setting);
        return values.stream()
                .filter(value -> value.path().regionMatches(true, 0, "spring", 0, "spring".length()))
                .filter(value -> relaxed(EntryPaths.setting(value.path())).equals(wanted))
                .toList();
    }

    /** The elements of a setting that Spring reads as a list, whether it is written as a list or with commas. */
    List<String> listOf(String setting) {
        return valuesOf(setting).stream()
                .map(FileValue::value)
                .flatMap(value -> value.isArray() && !value.isEmpty() ? value.valueStream() : Stream.of(value))
                .map(element -> element.isNull() ? "" : element.asString(""))
                .flatMap(text -> Arrays.stream(text.split(",", -1)))
                .map(String::strip)
                .toList();
    }

    FileDocument without(String setting) {
        Set<String> paths = valuesOf(setting).stream().map(FileValue::path).collect(Collectors.toSet());
        return new FileDocument(
                file,
                values.stream().filter(value -> !paths.contains(value.path())).toList());
    }

    FileDocument with(String path, String text) {
        return new FileDocument(
                file,
                Stream.concat(values.stream(), Stream.of(new FileValue(path, StringNode.valueOf(text), file.origin())))
                        .toList());
    }

    private static String relaxed(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    /** Turns nesting into slashes. */
    private static final class Flattener {
        private final ConfigFile file;
        private final Diagnostics diagnostics;
        private long pathChars;

        Flattener(ConfigFile file, Diagnostics diagnostics) {
            this.file = file;
            this.diagnostics = diagnostics;
        }

        void addMembers(String prefix, JsonNode object, List<FileValue> into) {
            for (Map.Entry<String, JsonNode> member : object.properties()) {
                String path = prefix + PropertyNames.escape(member.getKey());
                pathChars += path.length();
                if (pathChars > PATH_CHARS_MAX) {
                    throw diagnostics.error(
                            "the paths of the file's keys have more than " + PATH_CHARS_MAX + " characters in total");
                }
                if (member.getValue().isObject() && !member.getValue().isEmpty()) {
                    addMembers(path + "/", member.getValue(), into);
                } else {
                    check(path, member.getValue().toString());
                    into.add(new FileValue(path, member.getValue(), file.origin()));
                }
            }
        }

        private void check(String path, String json) {
            if (!TextEncoding.isWellFormed(path) || !TextEncoding.isWellFormed(json)) {
                throw diagnostics.error(path + " contains half of a surrogate pair, which is not a Unicode character");
            }
        }
    }
}
