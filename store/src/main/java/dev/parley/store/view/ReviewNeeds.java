package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The permissions that opening, approving and rejecting a review require. */
public record ReviewNeeds(MapView view, long revision, String user) {

    List<Need> of(ReviewCommand command) {
        return switch (command) {
            case ReviewCommand.OpenReview open -> toOpen(ReviewedChange.of(open.change()));
            case ReviewCommand.OpenReviewOfEffect open -> toOpen(open.change());
            case ReviewCommand.ApproveReview approve -> ofReview(approve.review());
            case ReviewCommand.RejectReview reject -> ofReview(reject.review());
        };
    }

    /** The author needs what the change itself needs, so that two users who may only write values cannot change a schema together. */
    public List<Need> toOpen(ReviewedChange change) {
        List<Need> needs = new ArrayList<>();
        change.entries().map(new CommandNeeds(view, revision, user)::of).ifPresent(needs::addAll);
        Predicate<Need> may = permissions();
        change.schemas().forEach(schema -> needs.add(toRequest(schema, may)));
        return needs;
    }

    /** @param may tests the user's permissions */
    public static Need toRequest(SchemaEdit schema, Predicate<Need> may) {
        return CommandNeeds.toChangeSchema(schema.paths(), may);
    }

    /**
     * What it takes to read, write or manage everything that a review changes. A schema counts as written by whoever may write all its
     * paths, or may change the schema itself.
     *
     * @param may tests the user's permissions
     */
    public static List<Need> toAccess(ReviewedChange change, Verb verb, Predicate<Need> may) {
        List<Need> needs = new ArrayList<>();
        change.paths().forEach(path -> needs.add(Need.of(verb, AccessKind.CONFIG, path)));
        for (SchemaEdit schema : change.schemas()) {
            Need ofSchema = toRequest(schema, may);
            needs.add(
                    verb == Verb.WRITE && may.test(ofSchema)
                            ? ofSchema
                            : Need.of(verb, AccessKind.CONFIG, schema.paths()));
        }
        return needs;
    }

    /** Authors can withdraw their reviews even after losing the permission to write the paths. */
    private List<Need> ofReview(long id) {
        return Reviews.find(view, revision, id)
                .filter(review -> !review.author().equals(user))
                .map(review -> toAccess(Reviews.change(view, revision, review), Verb.WRITE, permissions()))
                .orElse(List.of());
    }

    /** Tests the user's permissions. */
    public Predicate<Need> permissions() {
        Rights rights = Access.rights(view, user, revision);
        return need -> rights.missing(need).isEmpty();
    }
}
