package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.RolloutPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The fields that the bodies of releases and roll-outs share.
 *
 * @param restores the revision whose values the changes claim to restore, see {@link RollbackClaim}
 * @param source decides the warnings
 */
public record ReleaseBody(
        List<ConfigChange> changes,
        String comment,
        Optional<UnchangedSince> unchanged,
        OptionalLong restores,
        ChangeSource source) {
    /** The comment and the stages are stored with every path. This bounds their sum for proposals of more than 1,000 changes. */
    private static final int REPEATED_BYTES_MAX = 16 << 20;

    public ReleaseBody onlyIf(UnchangedSince condition) {
        return new ReleaseBody(changes, comment, Optional.of(condition), restores, source);
    }

    /** A copy with the claim that every change gives its path the value that it had at the revision. */
    public ReleaseBody restoring(long revision) {
        return new ReleaseBody(changes, comment, unchanged, OptionalLong.of(revision), source);
    }

    /** A copy with the claim in the field {@code restores}, if there is one. Roll-outs and reviews ignore that field. */
    public ReleaseBody restoring(JsonObject body) {
        return body.number("restores", 1, Numbers.MAX).map(this::restoring).orElse(this);
    }

    /** @param body whose unknown fields the caller has refused */
    public static ReleaseBody read(Request request, JsonObject body) {
        List<ConfigChange> changes = body.objects("changes", Limits.CHANGES_PER_PROPOSAL_MAX).stream()
                .map(ReleaseBody::change)
                .toList();
        return read(request, body, changes);
    }

    /** Reads the other fields for changes that the server has worked out. */
    public static ReleaseBody read(Request request, JsonObject body, List<ConfigChange> changes) {
        check(request, changes);
        Optional<UnchangedSince> unchanged =
                body.has("unchanged") ? Optional.of(unchanged(body.object("unchanged"))) : Optional.empty();
        return new ReleaseBody(changes, comment(body), unchanged, OptionalLong.empty(), sourceOf(request, body));
    }

    /** A release that the server has worked out, such as a rollback. */
    public static ReleaseBody of(Request request, List<ConfigChange> changes, String comment) {
        check(request, changes);
        return new ReleaseBody(changes, comment, Optional.empty(), OptionalLong.empty(), ChangeSource.STORED);
    }

    /** The source that a request declares for its changes. It uses a header, because older nodes refuse unknown fields. */
    public static ChangeSource sourceOf(Request request, JsonObject body) {
        if (body.has("restores") || body.has("rollback")) {
            return ChangeSource.STORED;
        }
        return request.headerLines("Parley-Source").contains("files") ? ChangeSource.FILES : ChangeSource.ENTRIES;
    }

    public ResultWarnings warnings(ApiRequest request) {
        return new ResultWarnings(request, changes, source);
    }

    private static ConfigChange change(JsonObject object) {
        object.only(List.of("path", "value", "delete"));
        Key path = PathKeys.ofField(object.pointer("path"), object.requiredText("path"));
        if (object.flag("delete") == object.has("value")) {
            throw Problem.field(
                    object.pointer(), "Each change must have either \"value\" or \"delete\", but not both.");
        }
        Optional<Bytes> value = object.json("value");
        if (value.isPresent() && value.get().size() > Limits.VALUE_BYTES_MAX) {
            throw tooLarge();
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

    private static void check(Request request, List<ConfigChange> changes) {
        if (changes.isEmpty()) {
            throw Problem.field("/changes", "A release must contain at least one change.");
        }
        if (changes.stream().map(ConfigChange::path).distinct().count() < changes.size()) {
            throw Problem.field("/changes", "A release may change a path only once.");
        }
        if (changes.size() > 1) {
            request.requireUnconditional();
        }
        long valueBytes = changes.stream()
                .mapToLong(change -> change.json().map(Bytes::size).orElse(0))
                .sum();
        if (changes.size() > Limits.CHANGES_PER_PROPOSAL_MAX || valueBytes > Limits.VALUE_BYTES_MAX) {
            throw tooLarge();
        }
        if (changes.stream().mapToLong(change -> change.path().bytes().size()).sum() > Limits.PROPOSAL_PATH_BYTES_MAX) {
            throw Problem.of(
                    ProblemType.BODY_TOO_LARGE,
                    "/changes",
                    "The paths in a release must not exceed " + Limits.PROPOSAL_PATH_BYTES_MAX + " bytes in total.");
        }
    }

    private static Problem tooLarge() {
        return Problem.of(
                ProblemType.BODY_TOO_LARGE,
                "/changes",
                "A release can contain at most " + Limits.CHANGES_PER_PROPOSAL_MAX + " changes and "
                        + Limits.VALUE_BYTES_MAX + " bytes of values.");
    }

    /** @param plan of a roll-out; empty for a release */
    public ConfigProposer.Request proposal(Request request, Params params, Optional<RolloutPlan> plan) {
        BinaryWriter repeated = new BinaryWriter(256).text(comment);
        plan.ifPresent(stages -> stages.writeTo(repeated));
        int bytesMax = REPEATED_BYTES_MAX / changes.size();
        if (changes.size() > Limits.CHANGES_PER_SMALL_PROPOSAL_MAX
                && repeated.toBytes().size() > bytesMax) {
            throw Problem.of(
                    ProblemType.BODY_TOO_LARGE,
                    "/changes",
                    "In a release of " + changes.size() + " changes, the comment and the stages must not exceed "
                            + bytesMax + " bytes in total, because they are stored with every path.");
        }
        ConfigProposer.Request release = ConfigResource.change(params, changes, Conditions.of(request), comment)
                .onlyIf(unchanged);
        return plan.map(release::inStages).orElseGet(() -> release.restoring(restores));
    }
}
