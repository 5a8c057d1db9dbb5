package dev.parley.http.api.cluster;

import dev.parley.coordination.gossip.chat.ChatHealth;
import dev.parley.coordination.gossip.chat.ChatStatus;
import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.cluster.Voters.ChangeResult;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.Members;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** {@code /v1/members/<id>:promote}, {@code :demote} and {@code :replace}: changes of the voters. */
public final class VoterResource implements Resource {

    private static final List<String> TIMEOUT = List.of("timeout");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final NodeFacts facts;
    private final ChatHealth chat;

    public VoterResource(NodeFacts facts, ChatHealth chat) {
        this.facts = facts;
        this.chat = chat;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local("/v1/members/<id>:promote", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .post("promote the member <id> to a voter", this::promote),
                Route.local("/v1/members/<id>:demote", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .post("demote the voter <id>", this::demote),
                Route.local("/v1/members/<id>:replace", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .post("replace the voter <id>", this::replace));
    }

    private Answer promote(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        return answer(request, request.params(TIMEOUT), VoterChange.promote(MemberResource.id(ctx.pathParam("id"))));
    }

    private Answer demote(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        return answer(request, request.params(TIMEOUT), VoterChange.demote(MemberResource.id(ctx.pathParam("id"))));
    }

    private Answer replace(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("by", "timeout"));
        String former = MemberResource.id(ctx.pathParam("id"));
        String successor = params.text("by")
                .filter(node -> MemberResource.NAME.matcher(node).matches() && !node.equals(former))
                .orElseThrow(() -> Problem.parameter(
                        "by", "The parameter \"by\" must be the id of another member, which will replace the voter."));
        request.trail().describe("replace the voter " + former + " with " + successor);
        return answer(request, params, VoterChange.replace(former, successor));
    }

    private Answer answer(ApiRequest request, Params params, VoterChange change) {
        apply(request, change, params.timeout());
        return Answer.of(204);
    }

    /**
     * Takes the vote of a member that is being removed. A cluster that still has its founding voters keeps the seat, so that an empty
     * node with the same server id can take it over.
     */
    void demoteBeforeRemoval(ApiRequest request, String node, Duration timeout) {
        if (facts.voters().haveChanged() && votes(node)) {
            if (request.hasHeader(WriteHeaders.FENCE)) {
                throw WriteHeaders.fenceRefused(); // ZooKeeper changes the voters, outside the log
            }
            // Demoting reads no state, so it works even while this member keeps the format level too low.
            change(VoterChange.demote(node), timeout);
        }
    }

    private boolean votes(String node) {
        return facts.voters().count().flatMap(count -> count.seatOf(node)).isPresent();
    }

    private void apply(ApiRequest request, VoterChange change, Duration timeout) {
        // A new node serves a moment before it has registered, and a script may promote it at once.
        Duration left = timeout.minus(waitWhile(
                () -> change.promoted()
                                .filter(node -> isRegistering(request.replica(), node))
                                .isPresent()
                        || unfinishedCopy(change).isPresent(),
                timeout.dividedBy(2)));
        unfinishedCopy(change).ifPresent(copy -> {
            throw Problem.of(
                    ProblemType.VOTER_CHANGE_REFUSED,
                    "The new voter is not ready, because " + copy.what() + ". Repeat the request later.");
        });
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), left).open(request.replica())) {
            change.promoted().ifPresent(node -> requireMember(read.view(), node));
            // A voter keeps its seat when its registration is removed.
            change.demoted().filter(node -> !votes(node)).ifPresent(node -> requireMember(read.view(), node));
        }
        change(change, left);
    }

    private void change(VoterChange change, Duration timeout) {
        switch (facts.voters().change(change, timeout)) {
            case ChangeResult.Committed committed -> {}
            case ChangeResult.Refused(String reason) ->
                throw Problem.of(ProblemType.VOTER_CHANGE_REFUSED, reason + ".");
            case ChangeResult.Unavailable unavailable ->
                throw Problem.of(
                        ProblemType.NO_QUORUM, "The voters were not changed, because this node cannot reach them.");
            case ChangeResult.Unknown(String reason) ->
                throw Problem.of(
                        ProblemType.UNKNOWN_OUTCOME,
                        "The change was not confirmed in time: " + reason + ". It is safe to repeat the request.");
        }
    }

    /** An operator discards the old voter's disk after a replacement, so the new voter must have the chat by then. */
    private Optional<ChatFinding> unfinishedCopy(VoterChange change) {
        return change.promoted()
                .filter(node -> change.demoted().isPresent())
                .map(chat::of)
                .filter(status -> status.state() == ChatStatus.State.COPYING)
                .flatMap(ChatFinding::of);
    }

    /** Returns the time spent waiting. */
    private static Duration waitWhile(BooleanSupplier condition, Duration limit) {
        Duration waited = Duration.ZERO;
        while (waited.plus(POLL_INTERVAL).compareTo(limit) <= 0 && condition.getAsBoolean()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            waited = waited.plus(POLL_INTERVAL);
        }
        return waited;
    }

    private boolean isRegistering(Replica replica, String node) {
        return facts.alive().contains(node)
                && replica.view()
                        .map(newest -> {
                            try (newest) {
                                return Members.find(newest, node).isEmpty();
                            }
                        })
                        .orElse(false);
    }

    private static void requireMember(MapView view, String node) {
        if (Members.find(view, node).isEmpty()) {
            throw Problem.of(ProblemType.NO_SUCH_MEMBER, "There is no member " + node + ".");
        }
    }
}
