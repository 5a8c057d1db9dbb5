package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.layer.LayerNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A node serves only the environments that a reader names, whereas Spring adds those of {@code spring.profiles.group} and
 * {@code spring.profiles.include}. That matters only if such a profile has values, so a change is doubtful if it adds a profile with values
 * to a group, or gives a profile of a group its first values.
 */
final class ProfileGroups {
    private static final Pattern SETTING = Pattern.compile(
            "spring\\.profiles\\.(?:include|group(?:\\.([^\\[]+)|\\[([^]]+)]))", Pattern.CASE_INSENSITIVE);

    /** Stands for {@code spring.profiles.include} among the names of groups. */
    private static final String INCLUDE = "";

    private final Filled before = new Filled();
    private final Filled after = new Filled();

    /** The services that have values for each profile. */
    private static final class Filled {
        private final Map<String, Set<String>> services = new HashMap<>();

        void add(String layer) {
            services.computeIfAbsent(LayerNames.profileOf(layer), absent -> new HashSet<>())
                    .add(LayerNames.applicationOf(layer));
        }

        boolean has(String service, String profile) {
            Set<String> owners = services.getOrDefault(profile, Set.of());
            return service.equals(LayerNames.SHARED)
                    ? !owners.isEmpty()
                    : owners.contains(service) || owners.contains(LayerNames.SHARED);
        }
    }

    ProfileGroups(FileSet files, List<String> storedLayers) {
        storedLayers.forEach(before::add);
        storedLayers.forEach(after::add);
        files.layers().stream()
                .filter(layer -> LayerNames.isLayer(layer.prefix()) && !layer.isEmpty())
                .forEach(layer -> after.add(layer.prefix()));
    }

    void check(FileDiff diff, FileDoubts doubts) {
        FileLayer layer = diff.files();
        if (!LayerNames.isLayer(layer.prefix())) {
            return;
        }
        Map<String, List<String>> groups = new LinkedHashMap<>();
        Map<String, String> fileOfGroup = new HashMap<>();
        for (FileValue value : layer.values().values()) {
            groupOf(value.path()).ifPresent(group -> {
                groups.computeIfAbsent(group, absent -> new ArrayList<>()).addAll(profilesIn(value.value()));
                fileOfGroup.put(group, value.file().name());
            });
        }
        String service = LayerNames.applicationOf(layer.prefix());
        Map<String, Set<String>> added = addedMembers(diff);
        for (String group : groups.keySet()) {
            Set<String> profiles = expanded(group, groups);
            List<String> missed = profiles.stream()
                    .filter(profile -> !profile.equals(group) && after.has(service, profile))
                    .toList();
            if (missed.isEmpty()) {
                continue;
            }
            boolean isNew = missed.stream().anyMatch(profile -> !before.has(service, profile))
                    || added.getOrDefault(group, Set.of()).stream()
                            .filter(profiles::contains)
                            .flatMap(member -> expanded(member, groups).stream())
                            .anyMatch(missed::contains);
            doubts.add(Doubt.PROFILE_GROUP, isNew, fileOfGroup.get(group) + ": " + sentence(group, profiles, missed));
        }
    }

    private static String sentence(String group, Set<String> profiles, List<String> missed) {
        String values = "the values of " + PlanReport.shown(String.join(", ", missed));
        String list = PlanReport.shown(String.join(
                ",", profiles.stream().filter(name -> !name.equals(INCLUDE)).toList()));
        if (group.equals(INCLUDE)) {
            return "Parley does not follow spring.profiles.include, so readers would miss " + values
                    + "; move them into this file, or let every reader list " + list + " before its other environments";
        }
        String shown = PlanReport.shown(group);
        return "Parley does not follow spring.profiles.group." + shown + ", so a reader of " + shown + " would miss "
                + values + "; move them into the file of " + shown + ", or let every such reader list " + list;
    }

    private static Map<String, Set<String>> addedMembers(FileDiff diff) {
        Map<String, Set<String>> added = new HashMap<>();
        for (LayerDiff.Item item : diff.items()) {
            item.to().ifPresent(to -> groupOf(item.path())
                    .ifPresent(group -> added.computeIfAbsent(group, absent -> new HashSet<>())
                            .addAll(profilesIn(to.value()))));
        }
        for (LayerDiff.Item item : diff.items()) {
            item.from().ifPresent(from -> groupOf(item.path()).map(added::get).ifPresent(members -> profilesIn(from)
                    .forEach(members::remove)));
        }
        return added;
    }

    /** The group whose members the path lists, or {@link #INCLUDE}. */
    private static Optional<String> groupOf(String path) {
        if (!path.regionMatches(true, 0, "spring", 0, "spring".length())) {
            return Optional.empty();
        }
        Matcher setting = SETTING.matcher(EntryPaths.setting(path));
        if (!setting.matches()) {
            return Optional.empty();
        }
        return Optional.of(Optional.ofNullable(setting.group(1))
                .or(() -> Optional.ofNullable(setting.group(2)))
                .orElse(INCLUDE));
    }

    private static List<String> profilesIn(JsonNode value) {
        return (value.isArray() ? value.valueStream() : Stream.of(value))
                .filter(element -> !element.isNull())
                .flatMap(element -> Arrays.stream(element.asString("").split(",", -1)))
                .map(String::strip)
                .filter(LayerNames::isProfile)
                .toList();
    }

    /** The group and its members in Spring's order, in which the members of a nested group follow that group. */
    private static Set<String> expanded(String group, Map<String, List<String>> groups) {
        Set<String> profiles = new LinkedHashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(group));
        // No reader can list more environments, and the limit bounds the work for a long chain of groups.
        while (!pending.isEmpty() && profiles.size() <= 2 * LayerNames.PROFILES_MAX) {
            String profile = pending.pop();
            if (profiles.add(profile)) {
                groups.getOrDefault(profile, List.of()).stream()
                        .limit(2 * LayerNames.PROFILES_MAX)
                        .toList()
                        .reversed()
                        .forEach(pending::push);
            }
        }
        return profiles;
    }
}
