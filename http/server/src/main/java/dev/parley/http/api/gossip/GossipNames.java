package dev.parley.http.api.gossip;

import dev.parley.coordination.gossip.Deletions;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.data.Claimant;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.LimitCheck;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;

/** What channels and chat rooms have in common: their number is limited, and deleting one frees its name. */
public final class GossipNames {
    private GossipNames() {}

    static Claimant claimant(Replica replica, Caller caller) {
        if (caller.user().isEmpty()) {
            return Claimant.ANONYMOUS;
        }
        return replica.view()
                .map(view -> {
                    try (view) {
                        return new LimitCheck(view, view.position().revision())
                                .claimant(caller.user(), ClusterState.formatLevel(view));
                    }
                })
                .orElse(Claimant.ANONYMOUS);
    }

    static Answer delete(Context ctx, Deletions deletions) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = ResourceNames.ofPath(ctx.pathParam("id"));
        Duration timeout = request.params(List.of("timeout")).timeout();
        Claimant claimant = claimant(request.replica(), request.caller());
        return switch (deletions.delete(name, claimant, timeout)) {
            case DELETED -> Answer.of(204);
            case TOO_MANY -> throw Outcomes.limitReached(deletions.shortage(claimant));
            case UNANSWERED ->
                throw Problem.of(
                        ProblemType.NOT_READY, "Another node did not respond in time, so nothing was deleted.");
            case UNCONFIRMED ->
                throw Outcomes.unknown("The deletion has begun, but not all reachable nodes confirmed it in time.");
        };
    }
}
