package dev.parley.http.cli.doctor;

import dev.parley.store.access.UserName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Warns of limits that are nearly used up. The nodes name their limits and the remedies, so this check needs no list of its own. */
final class CapacityCheck {
    /** The alert ParleyLimitNear has the same threshold. */
    private static final int WARNING_PERCENT = 80;

    /** The kernel's default hard limit, which is less than the connections that fit into the smallest heap. */
    private static final int FEW_DESCRIPTORS = 4_096;

    /** A short burst of lists waits less than this in total. */
    private static final long WAITED_MILLIS_MIN = 10_000;

    /** What follows the name of a deleted user among the holders. */
    private static final String DELETED = " (deleted)";

    private CapacityCheck() {}

    /** @param get returns the response to a path, or the problem with which it was refused */
    static List<Diagnosis> of(String ownNode, Function<String, JsonNode> get) {
        List<Diagnosis> findings = new ArrayList<>();
        JsonNode ownLoad = get.apply("/v1/load");
        checkTurns(ownNode, ownLoad.path("turns")).ifPresent(findings::add);
        for (JsonNode usage : limitsOf(ownLoad)) {
            check(isOfNode(usage) ? "node " + ownNode : "the cluster", usage).ifPresent(findings::add);
        }
        for (JsonNode member : get.apply("/v1/health").path("nodes")) {
            String node = member.path("id").asString("");
            if (!node.equals(ownNode) && member.path("state").asString("").equals("ready")) {
                JsonNode load = get.apply("/v1/members/" + node + "/load");
                checkTurns(node, load.path("turns")).ifPresent(findings::add);
                limitsOf(load).stream().filter(CapacityCheck::isOfNode).forEach(usage -> check("node " + node, usage)
                        .ifPresent(findings::add));
            }
        }
        return findings;
    }

    private static List<JsonNode> limitsOf(JsonNode load) {
        return Stream.of("limits", "evicting_limits")
                .flatMap(field -> load.path(field).valueStream())
                .toList();
    }

    private static Optional<Diagnosis> checkTurns(String node, JsonNode turns) {
        long waitedMillis = turns.path("waited_millis").asLong(0);
        long refused = turns.path("refused").asLong(0);
        if (waitedMillis < WAITED_MILLIS_MIN && refused == 0) {
            return Optional.empty();
        }
        long percent = 100
                * turns.path("heaviest_millis").asLong(0)
                / Math.max(1, turns.path("worked_millis").asLong(0));
        return Optional.of(Diagnosis.warning(
                "long requests on node " + node + " waited " + waitedMillis / 1_000
                        + "s for their turns within the last minute"
                        + (refused == 0 ? "" : " (" + refused + " refused)") + "; the heaviest caller is "
                        + turns.path("heaviest").asString("") + ", with " + percent + "% of the work",
                "have that caller read smaller ranges or watch for changes, or give the node more processors"));
    }

    private static boolean isOfNode(JsonNode usage) {
        return usage.path("scope").asString("").equals("node");
    }

    private static Optional<Diagnosis> check(String subject, JsonNode usage) {
        String limit = usage.path("limit").asString("");
        long used = usage.path("used").asLong(0);
        long max = usage.path("max").asLong(0);
        String remedy = usage.path("remedy").asString("");
        if (used * 100 >= max * WARNING_PERCENT && isHarmful(usage)) {
            String holders = usage.path("holders")
                    .valueStream()
                    .map(holder -> holder.path("user").asString("") + " holds "
                            + holder.path("used").asLong(0))
                    .collect(Collectors.joining(", "));
            return Optional.of(Diagnosis.warning(
                    subject + " uses " + used + " of " + max + " " + limit + (holders.isEmpty() ? "" : "; " + holders),
                    Stream.concat(Stream.of(remedy), releaseSteps(usage)).toArray(String[]::new)));
        }
        return limit.equals("descriptors") && max <= FEW_DESCRIPTORS
                ? Optional.of(Diagnosis.warning(
                        subject + " may open only " + max + " files, which limits its connections", remedy))
                : Optional.empty();
    }

    /** A busy cluster keeps its evicting limits full, so such a limit is worth a warning only if one user holds half of it. */
    private static boolean isHarmful(JsonNode usage) {
        return switch (usage.path("when_full").asString("refuses")) {
            case "rotates" -> false;
            case "evicts" ->
                2 * usage.at("/holders/0/used").asLong(0) >= usage.path("max").asLong(0);
            default -> true;
        };
    }

    /** The commands that list and end what the largest holder has, if the node names a kind that can be released. */
    private static Stream<String> releaseSteps(JsonNode usage) {
        String holder = usage.at("/holders/0/user").asString("");
        String user = holder.endsWith(DELETED) ? holder.substring(0, holder.length() - DELETED.length()) : holder;
        if (!usage.has("release") || !UserName.isValid(user)) {
            return Stream.empty();
        }
        String kind = usage.path("release").asString("");
        return Stream.of(
                "to see what " + user + " holds, run: parley user holdings " + user,
                "to end those " + kind + ", run: parley user release " + user + " " + kind
                        + (user.equals(holder) ? "" : " --deleted"));
    }
}
