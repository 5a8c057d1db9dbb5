package dev.parley.http.server.origin;

import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.http.message.WebSocketHandshake;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.view.Members;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides from where requests may come. Of web pages, this node serves those of configured origins, of the members and of this node itself. A request of another
 * origin that changes something or opens a WebSocket is refused, because browsers send some of them without asking first.
 */
public final class Cors {
    private static final String EXPOSED =
            "ETag, Location, Age, Allow, Retry-After, Preference-Applied, Idempotent-Replay,"
                    + " Parley-Revision, Parley-Node, Parley-Request-Id, Parley-Create-Revision, Parley-Version, Parley-Lease,"
                    + " Parley-Consistency, Parley-Deleted, Parley-Stable, Parley-Missing, Parley-Log, Parley-Warnings,"
                    + " Parley-Left-Out, traceparent";

    private final List<String> origins;
    private final HostNames hosts;
    private final Replica replica;

    public Cors(List<String> origins, HostNames hosts, Replica replica) {
        this.origins = origins;
        this.hosts = hosts;
        this.replica = replica;
    }

    /** The origin of the request, when it has one that is allowed. @throws Problem when the request must not be served */
    public Optional<String> check(Request request) {
        hosts.check(request);
        if (request.hasHeader(OutgoingPost.HEADER)) {
            throw Problem.of(
                    ProblemType.SENT_BY_HOOK,
                    OutgoingPost.HEADER,
                    "This request was sent by a node on behalf of a hook or a process. Such requests"
                            + " may not call the cluster's API.");
        }
        if (!request.hasHeader("Origin")) {
            return Optional.empty();
        }
        Optional<String> origin = request.header("Origin");
        boolean allowed =
                origin.map(named -> allows(named) || isThisNode(named, request)).orElse(false);
        if (!allowed && (request.changes() || WebSocketHandshake.isIn(request))) {
            throw Problem.of(
                    ProblemType.ORIGIN_NOT_ALLOWED,
                    "Origin",
                    "The request's origin is not allowed. To allow it, add it to the setting cors.origins.");
        }
        return origin.filter(known -> allowed);
    }

    private boolean allows(String origin) {
        return origins.contains("*") || origins.contains(origin) || isMember(origin);
    }

    /** Whether the page came from this node, under a name that is known to be the node's. */
    private boolean isThisNode(String origin, Request request) {
        return request.header("Host")
                .filter(named -> origin.equals("http://" + named) || origin.equals("https://" + named))
                .filter(hosts::knows)
                .isPresent();
    }

    private boolean isMember(String origin) {
        return switch (replica.readStale(0, Duration.ZERO)) {
            case Reading.Ready(var view, long age) -> {
                try (view) {
                    yield Members.all(view).stream()
                            .anyMatch(member -> originOf(member.url()).equals(origin));
                }
            }
            case Reading.Unavailable unavailable -> false;
        };
    }

    private static String originOf(String url) {
        try {
            URI uri = URI.create(url);
            return uri.getScheme() + "://" + uri.getRawAuthority();
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }

    /** Adds the headers by which a browser lets the page read the answer. */
    public static void allow(Answer answer, String origin) {
        answer.header("Access-Control-Allow-Origin", origin)
                .header("Access-Control-Expose-Headers", EXPOSED)
                .header("Vary", "Origin");
    }

    /** Completes the answer to the request by which a browser asks for leave. @param allow the methods of the route */
    public static Answer preflight(Request request, Answer answer, String allow) {
        if (request.hasHeader("Access-Control-Request-Method")) {
            answer.header("Access-Control-Allow-Methods", allow).header("Access-Control-Max-Age", 600);
            request.header("Access-Control-Request-Headers")
                    .ifPresent(headers -> answer.header("Access-Control-Allow-Headers", headers));
        }
        return answer;
    }
}
