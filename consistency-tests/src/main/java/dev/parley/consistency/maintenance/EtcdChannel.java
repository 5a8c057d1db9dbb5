package dev.parley.consistency.maintenance;

import dev.parley.consistency.cluster.Machine;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.okhttp.OkHttpChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A gRPC channel with the options of etcd's Go client: calls go to the connected nodes in turn, and wait while there is none. The gRPC
 * library handles GOAWAY, and repeats a call that provably never reached a node. Thread-safe.
 */
final class EtcdChannel implements AutoCloseable {
    static final Duration RETRY_PAUSE = Duration.ofMillis(25);

    private static final int ATTEMPTS_MAX = 100;
    private static final CallOptions WAITING = CallOptions.DEFAULT.withWaitForReady();
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final MethodDescriptor.Marshaller<ProtobufMessage> MESSAGES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ProtobufMessage message) {
            return message.stream();
        }

        @Override
        public ProtobufMessage parse(InputStream bytes) {
            try {
                return new ProtobufMessage(bytes.readAllBytes());
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
    };

    private final ManagedChannel channel;
    private final String token;
    private final Duration timeout;

    /** @param timeout of a {@link #call} with all its attempts */
    EtcdChannel(List<Machine> nodes, String token, Duration timeout) {
        this.token = token;
        this.timeout = timeout;
        this.channel = OkHttpChannelBuilder.forTarget(FixedAddresses.target(nodes))
                .sslSocketFactory(
                        nodes.getFirst().credentials().tls().orElseThrow().getSocketFactory())
                .tlsConnectionSpec(new String[] {"TLSv1.3"}, new String[] {"TLS_AES_128_GCM_SHA256"})
                .defaultLoadBalancingPolicy("round_robin")
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .directExecutor()
                .build();
    }

    /** Returns the first response, or throws {@link FailedCall}. */
    ProtobufMessage call(EtcdRpc rpc) {
        CallOptions options = WAITING.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        for (int attempt = 1; ; attempt++) {
            try (var call = new OpenCall(rpc, options)) {
                return call.receive();
            } catch (FailedCall failure) {
                if (attempt == ATTEMPTS_MAX || !rpc.isRetriedAfter(failure)) {
                    throw failure;
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    /** Sends the request once, without a deadline. */
    OpenCall open(EtcdRpc rpc) {
        return new OpenCall(rpc, WAITING);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /** A call in progress, for use by one thread. Closing cancels it. */
    final class OpenCall implements AutoCloseable {
        private final ClientCall<ProtobufMessage, ProtobufMessage> call;
        private final boolean stream;

        /** An empty item marks the end of the call. */
        private final BlockingQueue<Optional<ProtobufMessage>> responses = new LinkedBlockingQueue<>();

        private volatile Status status = Status.UNKNOWN;

        private OpenCall(EtcdRpc rpc, CallOptions options) {
            stream = rpc.isStream();
            call = channel.newCall(
                    MethodDescriptor.newBuilder(MESSAGES, MESSAGES)
                            .setFullMethodName(rpc.method())
                            .setType(
                                    stream
                                            ? MethodDescriptor.MethodType.BIDI_STREAMING
                                            : MethodDescriptor.MethodType.UNARY)
                            .build(),
                    options);
            var headers = new Metadata();
            headers.put(TOKEN, token);
            call.start(new Receiver(), headers);
            call.request(Integer.MAX_VALUE);
            send(rpc);
            if (!stream) {
                call.halfClose();
            }
        }

        void send(EtcdRpc rpc) {
            call.sendMessage(rpc.request());
        }

        /** Returns the next response, or throws {@link FailedCall}. A unary call succeeds only with its status. */
        ProtobufMessage receive() {
            try {
                Optional<ProtobufMessage> response = responses.take();
                if (response.isPresent() && (stream || responses.take().isEmpty() && status.isOk())) {
                    return response.get();
                }
                throw FailedCall.of(status);
            } catch (InterruptedException interrupted) {
                throw FailedCall.interrupted();
            }
        }

        @Override
        public void close() {
            call.cancel("the caller has gone", null);
        }

        private final class Receiver extends ClientCall.Listener<ProtobufMessage> {
            @Override
            public void onMessage(ProtobufMessage message) {
                responses.add(Optional.of(message));
            }

            @Override
            public void onClose(Status end, Metadata trailers) {
                status = end;
                responses.add(Optional.empty());
            }
        }
    }
}
