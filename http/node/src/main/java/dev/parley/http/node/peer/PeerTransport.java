package dev.parley.http.node.peer;

import dev.parley.coordination.OnDemandClient;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.failure.FailedConnection.Port;
import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.coordination.gossip.Transport;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.LinkResource;
import dev.parley.http.api.cluster.peer.PeerResponse;
import dev.parley.store.data.Malformed;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Links to other nodes as WebSockets below {@code /internal}: they need no port of their own. Any thread. */
public final class PeerTransport implements Transport, AutoCloseable {
    private static final String PATH = "/internal/v1/link?lane=";
    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(3);
    private static final Duration SEND_WITHIN = Duration.ofSeconds(10);

    private final String secret;
    private final PeerHttp peers;
    private final OnDemandClient client;
    private final BooleanSupplier enforcesRights;
    private final ConnectionFailures failures;

    public PeerTransport(String secret, PeerHttp peers, BooleanSupplier enforcesRights, ConnectionFailures failures) {
        this.failures = failures;
        this.enforcesRights = enforcesRights;
        this.secret = InternalAnswers.headerOf(secret);
        this.peers = peers;
        this.client = new OnDemandClient(CONNECT_WITHIN, peers);
    }

    @Override
    public Wire connect(PeerAddress peer, LinkType lane, Receiver receiver) {
        CompletableFuture<WebSocket> connecting;
        try {
            connecting = client.get()
                    .newWebSocketBuilder()
                    .header(InternalAnswers.SECRET_HEADER, secret)
                    .header(LinkResource.ENFORCES_HEADER, Boolean.toString(enforcesRights.getAsBoolean()))
                    .connectTimeout(CONNECT_WITHIN)
                    .buildAsync(
                            URI.create(socketUrl(peers.url(peer.url())) + PATH + lane.text()), new Reader(receiver));
        } catch (IllegalArgumentException malformed) {
            throw new LinkFailure("invalid peer URL: " + peer.url());
        }
        var unused = connecting.whenComplete((socket, failure) -> report(peers.url(peer.url()), failure));
        try {
            return new SocketWire(await(connecting, CONNECT_WITHIN));
        } catch (LinkFailure failure) {
            connecting.thenAccept(WebSocket::abort);
            throw failure;
        }
    }

    private void report(String url, @Nullable Throwable failure) {
        if (failure == null) {
            failures.succeeded(Port.HTTP, url);
        } else if (failure.getCause() instanceof WebSocketHandshakeException refusal) {
            HttpResponse<?> response = refusal.getResponse();
            byte[] body = Objects.toString(response.body(), "").getBytes(StandardCharsets.UTF_8);
            // A node that accepts a link switches protocols, so no body is a success.
            PeerClient.report(failures, url, PeerResponse.identify(response.statusCode(), body, json -> false, secret));
        } else {
            failures.failed(Port.HTTP, url, failure);
        }
    }

    private static String socketUrl(String url) {
        return url.startsWith("http") ? "ws" + url.substring("http".length()) : url;
    }

    private static <T> T await(CompletableFuture<T> future, Duration patience) {
        try {
            return future.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            Throwable cause = failure.getCause();
            throw new LinkFailure(
                    cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage()));
        } catch (TimeoutException silence) {
            throw new LinkFailure("no response within " + patience.toSeconds() + " s");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LinkFailure("interrupted");
        }
    }

    private record SocketWire(WebSocket socket) implements Wire {
        @Override
        public void send(byte[] message) {
            await(beginSend(message), SEND_WITHIN);
        }

        @Override
        public CompletableFuture<?> beginSend(byte[] message) {
            return socket.sendBinary(ByteBuffer.wrap(message), true);
        }

        @Override
        public void close() {
            socket.abort();
        }
    }

    /** Puts fragments together. */
    private static final class Reader implements WebSocket.Listener {
        private final Receiver receiver;
        private final ByteArrayOutputStream message = new ByteArrayOutputStream();

        Reader(Receiver receiver) {
            this.receiver = receiver;
        }

        @Override
        public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            byte[] part = new byte[data.remaining()];
            data.get(part);
            message.writeBytes(part);
            if (message.size() > LinkType.MESSAGE_BYTES_MAX) {
                end(socket);
                return null;
            }
            if (last) {
                byte[] whole = message.toByteArray();
                message.reset();
                try {
                    receiver.received(whole);
                } catch (Malformed malformed) {
                    end(socket);
                    return null;
                }
            }
            socket.request(1);
            return null;
        }

        private void end(WebSocket socket) {
            socket.abort();
            receiver.closed();
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            receiver.closed();
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            receiver.closed();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
