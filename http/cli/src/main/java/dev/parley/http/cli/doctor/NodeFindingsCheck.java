package dev.parley.http.cli.doctor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Passes on what each node has found about itself, and compares the nodes' settings and clocks. */
final class NodeFindingsCheck {
    /** Other checks describe these kinds in more detail for the node that was asked. */
    private static final Set<String> EXPLAINED_FOR_OWN_NODE =
            Set.of("not-ready", "disk-full", "disk-stalled", "log-full", "plugin-failed");

    /** {@link DiskCheck} covers all disks, and all nodes share one log. */
    private static final Set<String> EXPLAINED_FOR_OTHERS = Set.of("disk-stalled", "log-grows");

    private NodeFindingsCheck() {}

    /** @param get returns the response to a path, or the problem with which it was refused */
    static List<Diagnosis> of(CollectedDiagnoses diagnoses, Function<String, JsonNode> get) {
        JsonNode own = diagnoses.own().body();
        String ownNode = diagnoses.own().node();
        Map<String, JsonNode> settings = new TreeMap<>(Map.of(ownNode, own.path("settings")));
        List<Diagnosis> findings = ofNode(ownNode, true, own, get.apply("/v1/health"));
        for (CollectedDiagnoses.Response peer : diagnoses.peers()) {
            String node = peer.node();
            findings.addAll(ofNode(node, false, peer.body(), get.apply("/v1/members/" + node + "/health")));
            settings.put(node, peer.body().path("settings"));
        }
        ClockCheck.of(diagnoses).ifPresent(findings::add);
        own.path("settings").propertyNames().forEach(key -> compare(key, settings)
                .ifPresent(findings::add));
        return findings;
    }

    private static List<Diagnosis> ofNode(String node, boolean isOwn, JsonNode diagnosis, JsonNode health) {
        List<Diagnosis> findings = new ArrayList<>();
        for (JsonNode finding : diagnosis.path("findings")) {
            String kind = finding.path("kind").asString("");
            if (!(isOwn ? EXPLAINED_FOR_OWN_NODE : EXPLAINED_FOR_OTHERS).contains(kind)) {
                // Like a node that is down, another node that cannot serve leaves the cluster working.
                boolean cannotServe = isOwn && kind.equals("audit-log-full");
                findings.add(new Diagnosis(
                        cannotServe ? Diagnosis.Level.ERROR : Diagnosis.Level.WARNING,
                        node + " " + finding.path("what").asString(""),
                        finding.path("remedy").asString("")));
            }
        }
        for (JsonNode finding : health.path("findings")) {
            findings.add(Diagnosis.warning(
                    node + ": " + finding.path("what").asString(""),
                    finding.path("remedy").asString("")));
        }
        return findings;
    }

    private static Optional<Diagnosis> compare(String key, Map<String, JsonNode> settingsByNode) {
        Map<String, List<String>> nodesByValue = new LinkedHashMap<>();
        settingsByNode.forEach((node, settings) -> {
            if (settings.has(key)) {
                nodesByValue
                        .computeIfAbsent(settings.path(key).asString(""), value -> new ArrayList<>())
                        .add(node);
            }
        });
        if (nodesByValue.size() < 2) {
            return Optional.empty();
        }
        String values = nodesByValue.entrySet().stream()
                .map(value -> value.getKey() + " on " + String.join(", ", value.getValue()))
                .collect(Collectors.joining("; "));
        return Optional.of(Diagnosis.warning(
                key + " differs between the nodes: " + values,
                "use the same value on all nodes, and restart the changed nodes one at a time"));
    }
}
