package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer.AppliedBy;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose.Quorum;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads the fields and the parameters that releases, roll-outs, rollbacks, reviews and plans share. The caller refuses unknown fields. */
public final class ReleaseBody {
    private ReleaseBody() {}

    public static List<ConfigChange> changes(JsonObject body) {
        return body.objects("changes", Limits.CHANGES_PER_PROPOSAL_MAX).stream()
                .map(ReleaseBody::change)
                .toList();
    }

    /** Leaves out the stages, and the claim in {@code restores}, which roll-outs and reviews ignore. */
    public static ReleaseTerms terms(Request request, Params params, JsonObject body) {
        Optional<UnchangedSince> unchanged =
                body.has("unchanged") ? Optional.of(unchanged(body.object("unchanged"))) : Optional.empty();
        return terms(params, Conditions.of(request), comment(body))
                .onlyIf(unchanged)
                .from(sourceOf(request, body));
    }

    static ReleaseTerms terms(Params params, Conditions conditions, String comment) {
        return ReleaseTerms.of(
                params.text("quorum").map(ReleaseBody::quorum).orElseGet(Quorum.Majority::new),
                appliedBy(params),
                conditions.forWrite(),
                comment);
    }

    public static OptionalLong restores(JsonObject body) {
        return body.number("restores", 1, Numbers.MAX).map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    private static ChangeSource sourceOf(Request request, JsonObject body) {
        if (body.has("restores") || body.has("rollback")) {
            return ChangeSource.STORED;
        }
        if (!body.has("source")) {
            return sourceOf(request);
        }
        return switch (body.requiredText("source")) {
            case "files" -> ChangeSource.FILES;
            case "stored" -> ChangeSource.STORED;
            default -> throw Problem.field(body.pointer("source"), "The source must be files or stored.");
        };
    }

    /** The source that a request declares for its changes. It uses a header, because older nodes refuse unknown fields. */
    static ChangeSource sourceOf(Request request) {
        List<String> sources = request.headerLines("Parley-Source");
        if (sources.contains("stored")) {
            return ChangeSource.STORED;
        }
        return sources.contains("files") ? ChangeSource.FILES : ChangeSource.ENTRIES;
    }

    private static ConfigChange change(JsonObject object) {
        object.only(List.of("path", "value", "delete"));
        Key path = PathKeys.ofField(object.pointer("path"), object.requiredText("path"));
        if (object.flag("delete") == object.has("value")) {
            throw Problem.field(
                    object.pointer(), "Each change must have either \"value\" or \"delete\", but not both.");
        }
        return change(path, object.json("value"));
    }

    /** @throws Problem if no entry can hold the value */
    public static ConfigChange change(Key path, Optional<Bytes> value) {
        if (value.isPresent() && value.get().size() > Limits.VALUE_BYTES_MAX) {
            throw Problem.of(ProblemType.BODY_TOO_LARGE, "/changes", ReleaseTerms.TOO_LARGE);
        }
        return new ConfigChange(path, value);
    }

    private static UnchangedSince unchanged(JsonObject object) {
        object.only(List.of("prefixes", "since"));
        String pointer = object.pointer("prefixes");
        List<String> texts = object.texts("prefixes", Limits.UNCHANGED_PREFIXES_MAX);
        if (texts.isEmpty()) {
            throw Problem.field(pointer, "prefixes must list at least one prefix.");
        }
        List<Bytes> prefixes = new ArrayList<>(texts.size());
        for (String text : texts) {
            prefixes.add(PathKeys.prefixOfField(pointer + "/" + prefixes.size(), text));
        }
        long since = object.number("since", 0, Numbers.MAX).orElseThrow(() -> object.missing("since"));
        return new UnchangedSince(prefixes, since);
    }

    public static String comment(JsonObject body) {
        String comment = body.text("comment").orElse("");
        if (comment.length() > ConfigResource.COMMENT_CHARS_MAX) {
            throw Problem.field(
                    "/comment", "comment must be at most " + ConfigResource.COMMENT_CHARS_MAX + " characters long.");
        }
        return comment;
    }

    private static Quorum quorum(String text) {
        return switch (text) {
            case "majority" -> new Quorum.Majority();
            case "all" -> new Quorum.All();
            default ->
                new Quorum.Exactly(Numbers.parse(text)
                        .filter(votes -> votes >= 1 && votes <= Limits.MEMBERS_MAX)
                        .orElseThrow(() ->
                                Problem.parameter("quorum", "quorum must be majority, all or a number of members."))
                        .intValue());
        };
    }

    private static AppliedBy appliedBy(Params params) {
        return switch (params.text("applied").orElse("none")) {
            case "none" -> AppliedBy.NONE;
            case "majority" -> AppliedBy.MAJORITY;
            case "all" -> AppliedBy.ALL;
            default -> throw Problem.parameter("applied", "applied must be none, majority or all.");
        };
    }
}
