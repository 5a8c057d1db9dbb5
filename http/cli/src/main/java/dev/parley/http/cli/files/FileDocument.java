package dev.parley.http.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.PropertyNames;
import dev.parley.http.cli.files.format.Diagnostics;
import dev.parley.store.data.TextEncoding;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The values of one document of a file.
 *
 * @param profiles those that the document names in {@code spring.config.activate.on-profile}; empty if it always applies
 */
record FileDocument(List<FileValue> values, Set<String> profiles) {
    private static final String ON_PROFILE = "spring.config.activate.on-profile";
    private static final String ON_PLATFORM = "spring.config.activate.on-cloud-platform";
    private static final Pattern OPERATOR = Pattern.compile("[!&|()]");

    /** Every path repeats the keys above it, so a small file with long keys could otherwise fill the heap. */
    private static final int PATH_CHARS_MAX = 16 << 20;

    static List<FileDocument> allOf(ConfigFile file, Diagnostics diagnostics) {
        List<FileDocument> documents = new ArrayList<>();
        Flattener flattener = new Flattener(file, diagnostics);
        for (ObjectNode parsed : file.format().parse(file.content(), diagnostics)) {
            List<FileValue> values = new ArrayList<>();
            flattener.addMembers("", parsed, values);
            if (!file.format().hasProfileDocuments()) {
                documents.add(new FileDocument(values, Set.of()));
            } else if (values.stream().anyMatch(value -> sets(value, ON_PLATFORM))) {
                diagnostics.warn("a document with " + ON_PLATFORM + " is left out, because layers know no platforms");
            } else {
                documents.add(withProfiles(values, diagnostics));
            }
        }
        return documents;
    }

    private static FileDocument withProfiles(List<FileValue> all, Diagnostics diagnostics) {
        List<FileValue> values = new ArrayList<>();
        Set<String> profiles = new LinkedHashSet<>();
        for (FileValue value : all) {
            if (sets(value, ON_PROFILE)) {
                profiles.addAll(profiles(value.value(), diagnostics));
            } else if (sets(value, "spring.profiles") && !value.value().isNull()) {
                throw diagnostics.error("spring.profiles is obsolete; write " + ON_PROFILE + " instead");
            } else {
                values.add(value);
            }
        }
        return new FileDocument(values, profiles);
    }

    /** Spring also accepts {@code onProfile} and {@code on_profile}. */
    private static boolean sets(FileValue value, String name) {
        return relaxed(EntryPaths.setting(value.path())).equals(relaxed(name));
    }

    private static String relaxed(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    private static List<String> profiles(JsonNode listed, Diagnostics diagnostics) {
        List<String> profiles = new ArrayList<>();
        for (JsonNode element : listed.isArray() && !listed.isEmpty() ? listed : List.of(listed)) {
            String text = element.isValueNode() && !element.isNull() ? element.asText() : "";
            if (OPERATOR.matcher(text).find()) {
                throw diagnostics.error("the profile expression " + text + " cannot be stored in a layer; list the"
                        + " profiles to which the document applies");
            }
            for (String profile : text.split(",", -1)) {
                if (!LayerNames.isProfile(profile.strip())) {
                    throw diagnostics.error(
                            "a profile in " + ON_PROFILE + " must be " + LayerNames.RULE + ", was " + element);
                }
                profiles.add(profile.strip());
            }
        }
        return profiles;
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
                    throw diagnostics.error("its paths have more than " + PATH_CHARS_MAX + " characters in total");
                }
                if (member.getValue().isObject() && !member.getValue().isEmpty()) {
                    addMembers(path + "/", member.getValue(), into);
                } else {
                    check(path, member.getValue().toString());
                    into.add(new FileValue(path, member.getValue(), file));
                }
            }
        }

        private void check(String path, String json) {
            if (!TextEncoding.isWellFormed(path) || !TextEncoding.isWellFormed(json)) {
                throw diagnostics.error(path + " contains half of a surrogate pair, which is not a Unicode character");
            }
            if (json.contains("\"{cipher}")) {
                diagnostics.warn(path + " is encrypted for Spring Cloud Config, and Parley serves it without decrypting"
                        + " it; replace it with the output of parley config seal");
            }
        }
    }
}
