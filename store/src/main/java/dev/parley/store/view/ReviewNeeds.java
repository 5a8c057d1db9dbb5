package dev.parley.store.view;

import dev.parley.store.access.Need;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.data.MapView;
import java.util.List;

/** The permissions that opening, approving and rejecting a review require. */
record ReviewNeeds(MapView view, long revision, String user) {
    List<Need> of(ReviewCommand command) {
        return switch (command) {
            case ReviewCommand.OpenReview open -> CommandNeeds.ofChecked(open.change());
            case ReviewCommand.ApproveReview approve -> ofReview(approve.review());
            case ReviewCommand.RejectReview reject -> ofReview(reject.review());
        };
    }

    /** Authors can withdraw their reviews even after losing the permission to write the paths. */
    private List<Need> ofReview(long id) {
        return Reviews.find(view, revision, id)
                .filter(review -> !review.author().equals(user))
                .map(review -> CommandNeeds.write(Reviews.change(view, revision, review).proposal().paths().stream()))
                .orElse(List.of());
    }
}
