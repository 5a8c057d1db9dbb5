package dev.parley.http.cli.config.protection;

import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.config.files.ChangedValue;
import dev.parley.http.cli.config.files.JsonValues;
import dev.parley.http.cli.shared.client.RolloutStates;
import dev.parley.http.cli.shared.client.Stages;
import dev.parley.http.cli.shared.client.Targets;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.store.data.ValuePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Describes reviews for people. An approver decides on the basis of this text, so the details shorten nothing, and they escape the characters
 * with which an author could forge, hide or reorder a line.
 */
public final class ReviewText {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private ReviewText() {}

    /** Says who approved an item of the history or a roll-out, who accepted its untried targets, and which emergency it was made in. */
    public static Optional<String> authorization(JsonNode change) {
        List<String> parts = new ArrayList<>();
        if (change.has("review")) {
            parts.add("approved by " + Fields.cell(change.path("approved_by")) + " in review "
                    + change.path("review").asString(""));
        }
        if (!change.path("untried_accepted_by").isEmpty()) {
            // Without access control, the user has no name.
            String users = change.path("untried_accepted_by")
                    .valueStream()
                    .filter(user -> !user.asString("").isEmpty())
                    .map(Fields::cell)
                    .collect(Collectors.joining(", "));
            parts.add("untried targets accepted" + (users.isEmpty() ? "" : " by " + users));
        }
        if (change.has("restores")) {
            parts.add("rolled back to revision " + change.path("restores").asString("")
                    + " with the incident permission");
        }
        if (change.has("emergency")) {
            parts.add("emergency" + optional(" declared by ", change.path("emergency_by"))
                    + optional(": ", change.path("emergency")));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
    }

    /**
     * Copies the items of a list. The state "applied" would tell people that a reverted change is in force, so it becomes "reverted". The
     * field {@code changes} names both the paths and the schemas.
     */
    public static JsonNode forPeople(JsonNode reviews) {
        JsonNode copies = reviews.deepCopy();
        for (JsonNode copy : copies) {
            if (isReverted(copy)) {
                ((ObjectNode) copy).put("state", "reverted");
            }
            ArrayNode subjects = ((ObjectNode) copy).putArray("changes");
            if (!copy.path("paths").isEmpty()) {
                subjects.add(paths(copy, 0));
            }
            copy.path("schemas")
                    .forEach(schema ->
                            subjects.add("schema of " + schema.path("prefix").asString("")));
        }
        return copies;
    }

    public static String line(JsonNode review) {
        int omitted = review.path("count").asInt(0) - review.path("paths").size();
        return review.path("id").asString("") + "  " + review.path("state").asString("")
                + optional("  by ", review.path("author"))
                + (review.path("paths").isEmpty() ? "" : "  " + paths(review, omitted))
                + (review.has("schemas") ? "  schema of " + schemaPrefixes(review) : "")
                + optional("  ", review.path("comment"))
                + optional("  roll-out ", review.path("rollout_state"));
    }

    private static String paths(JsonNode review, int omitted) {
        return Fields.paths(review.path("paths"))
                .phrase(values -> String.join(", ", values) + (omitted > 0 ? " and " + omitted + " more" : ""));
    }

    private static boolean isReverted(JsonNode review) {
        return RolloutStates.isReverted(review.path("rollout_state"));
    }

    private static String rolloutOutcome(JsonNode review) {
        String state = review.path("rollout_state").asString("");
        return switch (state) {
            case "paused" -> ", which is paused";
            case "finished" -> ", which has finished";
            default -> isReverted(review) ? ", which was " + state + "; the change was reverted" : "";
        };
    }

    private static String schemaPrefixes(JsonNode review) {
        return review.path("schemas")
                .valueStream()
                .map(schema -> Fields.cell(schema.path("prefix")))
                .collect(Collectors.joining(", "));
    }

    public static String status(JsonNode review) {
        String state = review.path("state").asString("");
        String outcome =
                switch (state) {
                    case "open" ->
                        "still needs "
                                + approvals(review.path("approvals_missing").asInt(0), review.path("approver_roles"));
                    case "applied" ->
                        review.has("rollout")
                                ? "started roll-out " + review.path("rollout").asString("") + rolloutOutcome(review)
                                : "was applied as revision "
                                        + review.path("revision").asString("");
                    case "rejected" -> "was rejected" + optional(" by ", review.path("rejected_by"));
                    default -> "is " + state;
                };
        return "review " + review.path("id").asString("") + " " + outcome + optional(": ", review.path("reason"));
    }

    /** @param effect the lines that say what the affected services get */
    public static List<String> details(JsonNode review, List<String> effect) {
        List<String> lines = new ArrayList<>();
        lines.add(status(review));
        lines.add("requested by " + review.path("author").asString("") + " at "
                + review.path("at").asString("") + optional(": ", review.path("comment")));
        if (!review.path("approved_by").isEmpty()) {
            lines.add("approved by " + Fields.cell(review.path("approved_by")));
        }
        if (!review.path("paths").isEmpty()) {
            lines.add(delivery(review));
        }
        review.path("changes").forEach(change -> change(change).forEach(line -> lines.add("  " + line)));
        review.path("schemas").forEach(schema -> lines.add("  " + schemaChange(schema)));
        if (!review.has("changes")) {
            lines.add("to see the values, you need the permission read config on "
                    + Stream.of(review.path("paths").isEmpty() ? "" : paths(review, 0), schemaPrefixes(review))
                            .filter(names -> !names.isEmpty())
                            .collect(Collectors.joining(", ")));
        }
        if (isReverted(review) && review.path("schemas").valueStream().anyMatch(schema -> !schema.has("delete"))) {
            lines.add("the schemas that the review attached are still in force");
        }
        lines.addAll(effect);
        boolean isOpen = review.path("state").asString("").equals("open");
        Targets.of(review)
                .untriedInFull()
                .ifPresent(untried -> lines.add(untried + (isOpen ? "; the approval accepts them" : "")));
        if (review.path("may_approve").asBoolean(false)) {
            lines.add("to approve it: parley config review approve "
                    + review.path("id").asString(""));
        }
        return lines.stream().map(ReviewText::escaped).toList();
    }

    private static String delivery(JsonNode review) {
        if (review.path("stages").isEmpty()) {
            return "for all instances at once";
        }
        return "in stages "
                + Stages.text(review.path("stages"))
                + ", with the thresholds " + Fields.cell(review.path("stop_when"))
                + optional(" and the health query ", review.path("healthy"));
    }

    private static List<String> change(JsonNode change) {
        String path = ValuePaths.label(change.path("path").asString(""));
        JsonNode current = change.path("current");
        JsonNode value = change.path("value");
        if (change.path("delete").asBoolean(false)) {
            return List.of("- " + path + (current.isMissingNode() ? "" : "  " + JsonValues.shown(current)));
        }
        if (value.isMissingNode()) {
            return List.of("~ " + path); // A closed review no longer has its values.
        }
        if (current.isMissingNode()) {
            return List.of((change.has("current_omitted") ? "~ " + path + "  (not shown) -> " : "+ " + path + "  ")
                    + JsonValues.shown(value));
        }
        List<String> oldSecrets = secrets(current);
        List<String> newSecrets = secrets(value);
        String note = !oldSecrets.isEmpty() && !oldSecrets.equals(newSecrets) ? "  the secret changes" : "";
        // If the change seals a value, the old value is probably the plain text of the secret.
        return newSecrets.size() > oldSecrets.size()
                ? List.of("~ " + path + "  (hidden) -> " + JsonValues.shown(value) + note)
                : new ChangedValue(current, value).lines(path, "", note);
    }

    private static String schemaChange(JsonNode edit) {
        String subject = "schema of " + edit.path("prefix").asString("");
        String current = edit.has("current_omitted")
                ? "(not shown)"
                : edit.path("current").toString();
        if (edit.path("delete").asBoolean(false)) {
            return "- " + subject + (current.isEmpty() ? "" : "  " + current);
        }
        String forced = edit.path("force").asBoolean(false) ? "  even if existing values violate it" : "";
        if (!edit.has("schema")) {
            return "~ " + subject + forced;
        }
        return (current.isEmpty() ? "+ " + subject + "  " : "~ " + subject + "  " + current + " -> ")
                + edit.path("schema")
                + forced;
    }

    private static List<String> secrets(JsonNode value) {
        if (value.isContainer()) {
            return value.valueStream()
                    .flatMap(member -> secrets(member).stream())
                    .toList();
        }
        return SealedText.occursIn(value) ? List.of(value.asString("")) : List.of();
    }

    /** Pipes get these escapes too, so their form is released. */
    private static String escaped(String line) {
        return INVISIBLE.matcher(line).replaceAll(match -> "\\\\u%04x"
                .formatted(match.group().codePointAt(0)));
    }

    static String approvals(int count, JsonNode roles) {
        return count
                + (count == 1 ? " approval" : " approvals")
                + (roles.isEmpty() ? "" : " from " + Fields.cell(roles));
    }

    /** The text with its introduction, or nothing if the text is absent or empty. */
    static String optional(String introduction, JsonNode text) {
        return text.asString("").isEmpty() ? "" : introduction + Fields.cell(text);
    }
}
