package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.output.Fields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Describes the targets of a roll-out for people, in the same words in plans, reviews and roll-outs. Does no I/O.
 *
 * @param json the field {@code targets} of a response; missing if the change has no stages
 */
public record Targets(JsonNode json) {
    public static final Targets NONE = new Targets(MissingNode.getInstance());

    private static final int NAMES_SHOWN_MAX = 5;
    private static final int LINES_SHOWN_MAX = 50;

    /** The most names that one request may accept. */
    private static final int ACCEPTED_MAX = 64;

    private static final String HIDDEN_ADVICE =
            "an approver with more permissions may have to accept the untried targets that you may not read";

    private static final List<String> STATES_BY_URGENCY = List.of("untried", "pending", "tried");

    public static Targets of(JsonNode response) {
        return new Targets(response.path("targets"));
    }

    /** Names the first few untried targets, and counts the others. */
    public Optional<String> untriedSummary() {
        return untriedSentence(NAMES_SHOWN_MAX);
    }

    /** Names every untried target that the user may read, because an approval accepts them all. */
    public Optional<String> untriedInFull() {
        return untriedSentence(Integer.MAX_VALUE);
    }

    private Optional<String> untriedSentence(int namesMax) {
        if (json.path("untried").asInt(0) == 0 || isOnlyUnprotectedPaths()) {
            return Optional.empty();
        }
        List<JsonNode> untried = inState("untried");
        List<String> parts =
                untried.stream().limit(namesMax).map(Targets::name).collect(Collectors.toCollection(ArrayList::new));
        if (untried.size() > namesMax) {
            parts.add((untried.size() - namesMax) + " more");
        }
        if (hiddenUntried() > 0) {
            parts.add(hiddenUntried() + " that you may not read");
        }
        String last = parts.removeLast();
        return Optional.of("untried targets, for which no instance can try the change: "
                + (parts.isEmpty() ? last : String.join(", ", parts) + " and " + last));
    }

    /** The lines of the warning for a roll-out that has just started. */
    List<String> startWarning(String id) {
        List<JsonNode> unaccepted = unaccepted("untried");
        Optional<String> warning = untriedSummary().map(summary -> "warning: " + summary);
        if (unaccepted.isEmpty() || warning.isEmpty()) {
            return warning.stream().toList();
        }
        String next = unaccepted.size() > NAMES_SHOWN_MAX
                ? "to see how to go on then, run: parley config rollout show " + id
                : "to go on then, an approver can run: " + continueCommand(id, unaccepted);
        return List.of(
                warning.get(),
                "  the roll-out will pause after its first stage, unless a canary of another service has run the same values",
                "  " + next);
    }

    /** How to continue a roll-out that has paused for its untried targets. */
    public List<String> pauseAdvice(String id) {
        List<JsonNode> unaccepted = unaccepted("untried");
        if (unaccepted.isEmpty() && hiddenUntried() > 0) {
            return List.of(HIDDEN_ADVICE);
        }
        // Otherwise the pause is for targets whose instances never confirm the value, and these remain pending.
        List<JsonNode> blocking = unaccepted.isEmpty() ? unaccepted("pending") : unaccepted;
        String which = blocking.size() > ACCEPTED_MAX
                ? "the first " + ACCEPTED_MAX + " of " + blocking.size() + " targets"
                : "these targets";
        String advice = (blocking.isEmpty()
                        ? "to go on, run: "
                        : "to go on without a canary for " + which + ", an approver can run: ")
                + continueCommand(id, blocking);
        return hiddenUntried() > 0 ? List.of(advice, HIDDEN_ADVICE) : List.of(advice);
    }

    private static String continueCommand(String id, List<JsonNode> accepted) {
        return "parley config rollout continue " + id
                + accepted.stream()
                        .limit(ACCEPTED_MAX)
                        .map(target -> " --untried " + name(target))
                        .collect(Collectors.joining());
    }

    /** A line for each target with its state, beginning with those that need attention. */
    public List<String> lines(boolean hasEnded) {
        if (isOnlyUnprotectedPaths()) {
            return List.of();
        }
        List<String> lines = json.path("items")
                .valueStream()
                .sorted(Comparator.comparingInt(
                        target -> STATES_BY_URGENCY.indexOf(target.path("state").asString(""))))
                .limit(LINES_SHOWN_MAX)
                .map(target -> line(target, hasEnded))
                .collect(Collectors.toCollection(ArrayList::new));
        int more = json.path("items").size() - lines.size();
        if (more > 0) {
            lines.add(targets(more) + " not shown; --json lists them");
        }
        if (json.path("omitted").asInt(0) > 0) {
            lines.add(targets(json.path("omitted").asInt(0)) + " that you may not read"
                    + (hiddenUntried() > 0 ? ", " + hiddenUntried() + " untried" : ""));
        }
        return lines;
    }

    private static String line(JsonNode target, boolean hasEnded) {
        String state = target.path("state").asString("");
        int instances = target.path("instances").asInt(0);
        String acceptedBy = target.path("accepted_by").asString("");
        String cover =
                switch (target.path("covered_by").asString("")) {
                    case "canary" -> ", covered by a canary of another service";
                    case "review" -> ", accepted in the review";
                    case "user" ->
                        ", accepted" + (acceptedBy.isEmpty() ? "" : " by " + Fields.cell(target.path("accepted_by")));
                    case "first-values" -> ", the first values of its service";
                    default -> "";
                };
        return "target " + name(target) + "  " + (hasEnded && state.equals("pending") ? "not confirmed" : state)
                + (instances == 0 ? "" : ", " + instances + (instances == 1 ? " instance" : " instances"))
                + (target.path("protected").asBoolean(false) ? ", protected" : "") + cover;
    }

    /** A node does not know the readers of plain paths in advance, so their target would cause a warning for every such roll-out. */
    private boolean isOnlyUnprotectedPaths() {
        JsonNode first = json.path("items").path(0);
        return json.path("items").size() == 1
                && json.path("omitted").asInt(0) == 0
                && !first.has("application")
                && !first.path("protected").asBoolean(false);
    }

    private List<JsonNode> inState(String state) {
        return json.path("items")
                .valueStream()
                .filter(target -> target.path("state").asString("").equals(state))
                .toList();
    }

    /** The targets for which a protection still requires a canary. */
    private List<JsonNode> unaccepted(String state) {
        return inState(state).stream()
                .filter(target -> target.path("protected").asBoolean(false) && !target.has("covered_by"))
                .toList();
    }

    private int hiddenUntried() {
        return json.path("untried").asInt(0) - inState("untried").size();
    }

    private static String name(JsonNode target) {
        return Fields.cell(target.path("name"));
    }

    private static String targets(int count) {
        return count + (count == 1 ? " target" : " targets");
    }
}
