package dev.parley.http.cli.doctor;

import dev.parley.coordination.config.layer.ApplicationSchema;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds gaps in the protection of profiles. An instance that reads {@code prod,eu} can be changed through either profile. */
public final class ProtectionGapCheck {
    private final Function<String, JsonNode> get;
    private final Set<String> profiles = new TreeSet<>();
    private final Set<String> prefixes = new TreeSet<>();

    /** The first finding for each unprotected profile. */
    private final Map<String, Diagnosis> gaps = new TreeMap<>();

    private ProtectionGapCheck(Function<String, JsonNode> get, JsonNode protections) {
        this.get = get;
        profiles.addAll(protections.findValuesAsString("profile"));
        prefixes.addAll(protections.findValuesAsString("prefix"));
    }

    /** @param get returns the response to a path, or the problem with which it was refused */
    public static List<Diagnosis> of(Function<String, JsonNode> get) {
        JsonNode protections =
                get.apply("/v1/config-protections?consistency=stale").path("items");
        if (protections.isEmpty()) {
            return List.of();
        }
        if (!get.apply("/v1/access").path("mode").asString("enforce").equals("enforce")) {
            return List.of(Diagnosis.warning(
                    "access control is not enforced, so nobody can approve a protected change, and anybody can remove a protection",
                    "run parley access enforce"));
        }
        // A node that is not ready would let the requests for each application time out.
        return get.apply("/readyz").path("ready").asBoolean(false)
                ? new ProtectionGapCheck(get, protections).findGaps()
                : List.of();
    }

    private List<Diagnosis> findGaps() {
        if (profiles.isEmpty()) {
            return List.of();
        }
        boolean allRespond = true;
        for (JsonNode application : get.apply("/v1/config-apps").path("applications")) {
            String name = application.path("name").asString("");
            get.apply("/v1/config/" + name + "/_schema")
                    .path(ApplicationSchema.PROFILES)
                    .forEach(listed -> check(name, listed.asString(""), "the schema of " + name + " lists"));
            // A silent node delays every listing of instances, so the first such delay ends that part of the check.
            allRespond = allRespond && checkInstances(name);
        }
        List<Diagnosis> findings = new ArrayList<>(gaps.values());
        if (!allRespond) {
            findings.add(Diagnosis.warning(
                    "not all instances were checked for unprotected environments, because a node did not respond",
                    "run parley doctor again when all nodes are up"));
        }
        return findings;
    }

    /** Returns whether all nodes responded. */
    private boolean checkInstances(String application) {
        String after = "";
        JsonNode page;
        do {
            page = get.apply("/v1/config-instances/" + application + "?limit=1000" + after);
            for (JsonNode instance : page.path("items")) {
                check(
                        application,
                        instance.path("profiles").asString(""),
                        "the instance " + Fields.cell(instance.path("client")) + " of " + application + " reads");
            }
            after = "&after=" + Percent.encode(page.path("next").asString(""));
        } while (page.path("more").asBoolean(false));
        return page.path("unreachable").isEmpty();
    }

    /** @param combination profiles that are read together, separated by commas */
    private void check(String application, String combination, String source) {
        List<String> read = Stream.of(combination.split(","))
                .map(String::strip)
                .filter(profile -> !profile.equals(LayerNames.BASE))
                .toList();
        if (read.stream().noneMatch(profiles::contains)) {
            return;
        }
        read.stream()
                .filter(profile -> !isProtected(application, profile))
                .forEach(profile -> gaps.putIfAbsent(
                        profile,
                        Diagnosis.warning(
                                "the environment " + profile + " is not protected, but " + source
                                        + " it together with a protected one: " + combination,
                                "run parley config protect --env " + profile
                                        + " with the rules that parley config protections shows")));
    }

    private boolean isProtected(String application, String profile) {
        return profiles.contains(profile)
                || Stream.of(application, LayerNames.SHARED)
                        .map(owner -> LayerNames.prefix(owner, profile))
                        .allMatch(layer -> prefixes.stream().anyMatch(layer::startsWith));
    }
}
