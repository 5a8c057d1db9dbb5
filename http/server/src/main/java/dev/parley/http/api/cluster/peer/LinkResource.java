package dev.parley.http.api.cluster.peer;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.Transport;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import dev.parley.store.data.Malformed;
import java.time.Duration;
import java.util.List;

/** {@code /internal/v1/link}: where other nodes open their links to this one. */
public final class LinkResource implements Resource {
    public static final String PATH = "/internal/v1/link";

    /** Whether the node that opens a link enforces rights. A node without data must know that before it is sent the first message of a chat. */
    public static final String ENFORCES_HEADER = "Parley-Enforces-Rights";

    /** Probes come every fraction of a second; a connection without them is half open. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(15);

    private final InternalAnswers internal;
    private final Mesh mesh;
    private final Runnable peerEnforces;

    /** @param peerEnforces runs when a node that enforces rights opens a link */
    public LinkResource(InternalAnswers internal, Mesh mesh, Runnable peerEnforces) {
        this.peerEnforces = peerEnforces;
        this.internal = internal;
        this.mesh = mesh;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local(PATH, RouteRights.NODES, AuditClass.NONE)
                .direct("GET", "open a link between nodes", this::open));
    }

    private Answer open(ApiRequest request, String rest) {
        InternalResource.requireSecret(request, internal);
        LinkType lane = request.params(List.of("lane"))
                .text("lane")
                .flatMap(LinkType::named)
                .orElseThrow(() -> Problem.parameter("lane", "lane must be control or data."));
        if (request.headerLines(ENFORCES_HEADER).contains("true")) {
            peerEnforces.run();
        }
        return Answer.socket(request, new Inbound(lane, mesh));
    }

    /** A link that another node opened. */
    private static final class Inbound implements WebSocketHandler, Mesh.Reply {
        private final LinkType lane;
        private final Mesh mesh;
        private volatile WebSocketSession session;
        private volatile Transport.Receiver receiver;

        Inbound(LinkType lane, Mesh mesh) {
            this.lane = lane;
            this.mesh = mesh;
        }

        @Override
        public Limits limits() {
            return new Limits(LinkType.MESSAGE_BYTES_MAX, IDLE_MAX);
        }

        /** Every linearizable read waits for two messages on the control lane. */
        @Override
        public boolean neverBlocks() {
            return lane == LinkType.CONTROL;
        }

        @Override
        public void opened(WebSocketSession opened) {
            session = opened;
            receiver = mesh.accept(lane, this);
        }

        @Override
        public void text(String message) {
            throw new WebSocketClosing(WebSocketClosing.POLICY, "links between nodes accept only binary messages");
        }

        @Override
        public void binary(byte[] message) {
            try {
                receiver.received(message);
            } catch (Malformed malformed) {
                throw new WebSocketClosing(WebSocketClosing.POLICY, "malformed");
            }
        }

        @Override
        public void closed() {
            receiver.closed();
        }

        @Override
        public void send(byte[] message) {
            session.offer(message);
        }

        @Override
        public void close() {
            session.cut();
        }
    }
}
