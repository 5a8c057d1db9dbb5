package dev.parley.http.cli.bench.load;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Calls etcd's API over any number of connections, on the one thread that calls {@link #poll}. A round trip costs one write, one select and
 * one read, which all calls that are ready at that moment share.
 */
final class GrpcClient implements AutoCloseable {
    static final String RANGE = "/etcdserverpb.KV/Range";
    static final String PUT = "/etcdserverpb.KV/Put";
    static final String TXN = "/etcdserverpb.KV/Txn";
    static final String COMPACT = "/etcdserverpb.KV/Compact";
    static final String WATCH = "/etcdserverpb.Watch/Watch";
    static final String LEASE_GRANT = "/etcdserverpb.Lease/LeaseGrant";
    static final String LEASE_KEEP_ALIVE = "/etcdserverpb.Lease/LeaseKeepAlive";

    private static final int READ_BYTES = 256 << 10;
    private static final long POLL_MILLIS = 20;
    private static final long STALL_MILLIS = 30_000;
    private static final byte[] NO_BYTES = {};

    private final Selector selector = Selector.open();
    private final ByteBuffer incoming = ByteBuffer.allocateDirect(READ_BYTES);
    private final ArrayDeque<Connection> unflushed = new ArrayDeque<>();
    private int silentPolls;

    GrpcClient() throws IOException {}

    Connection connect(InetSocketAddress target) throws IOException {
        SocketChannel channel = SocketChannel.open(target);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        // Closing with a reset frees the port at once. Two fleets in a row would otherwise use up the ephemeral ports.
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        channel.configureBlocking(false);
        return new Connection(channel, new GrpcSession(target.getHostString() + ":" + target.getPort()));
    }

    /**
     * Sends what is waiting, and hands the responses that arrive within a moment to their callbacks.
     *
     * @throws IOException if a connection broke; that connection is closed, and the others can go on
     */
    void poll() throws IOException {
        for (Connection connection; (connection = unflushed.poll()) != null; ) {
            connection.isUnflushed = false;
            connection.transfer(false);
        }
        if (selector.selectedKeys().isEmpty()) {
            silentPolls = selector.select(POLL_MILLIS) == 0 ? silentPolls + 1 : 0;
        }
        for (var keys = selector.selectedKeys().iterator(); keys.hasNext(); ) {
            SelectionKey key = keys.next();
            keys.remove();
            if (key.isValid()) {
                ((Connection) key.attachment()).transfer(key.isReadable());
            }
        }
    }

    /** Whether nothing has arrived during half a minute of polling. */
    boolean isStalled() {
        return silentPolls * POLL_MILLIS > STALL_MILLIS;
    }

    boolean hasConnections() {
        return !selector.keys().isEmpty();
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
        }
    }

    /** Keys and values of the result point into the message, so that large responses are not copied again. */
    private static <T> T parse(Parser<T> parser, byte[] message) throws IOException {
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(message).newCodedInput();
        input.enableAliasing(true);
        return parser.parseFrom(input);
    }

    final class Connection {
        private final SocketChannel channel;
        private final GrpcSession session;
        private final SelectionKey key;
        private byte[] incompleteFrame = NO_BYTES;
        private boolean isUnflushed;

        private Connection(SocketChannel channel, GrpcSession session) throws IOException {
            this.channel = channel;
            this.session = session;
            this.key = channel.register(selector, SelectionKey.OP_READ, this);
        }

        /** @param completed gets the response when the call has ended, or nothing if the call failed */
        <T> void call(String path, MessageLite request, Parser<T> parser, Consumer<Optional<T>> completed) {
            session.call(path, request, new GrpcSession.Listener() {
                private Optional<T> response = Optional.empty();

                @Override
                public void message(byte[] message) throws IOException {
                    response = Optional.of(parse(parser, message));
                }

                @Override
                public void ended() {
                    completed.accept(response);
                }
            });
            flushLater();
        }

        <T> void stream(
                String path,
                List<? extends MessageLite> requests,
                Parser<T> parser,
                Consumer<T> responses,
                Runnable ended) {
            session.stream(path, requests, new GrpcSession.Listener() {
                @Override
                public void message(byte[] message) throws IOException {
                    responses.accept(parse(parser, message));
                }

                @Override
                public void ended() {
                    ended.run();
                }
            });
            flushLater();
        }

        private void flushLater() {
            if (!isUnflushed) {
                isUnflushed = true;
                unflushed.add(this);
            }
        }

        private void transfer(boolean isReadable) throws IOException {
            if (!key.isValid()) {
                return;
            }
            try {
                if (isReadable) {
                    read();
                    flushLater();
                } else {
                    write();
                }
            } catch (IOException broken) {
                channel.close();
                throw broken;
            }
        }

        private void read() throws IOException {
            if (channel.read(incoming.clear().put(incompleteFrame)) < 0) {
                throw new EOFException("the server closed the connection");
            }
            session.receive(incoming.flip());
            incompleteFrame = incoming.hasRemaining() ? new byte[incoming.remaining()] : NO_BYTES;
            incoming.get(incompleteFrame);
        }

        private void write() throws IOException {
            ByteBuffer outgoing = session.outgoing();
            if (outgoing.position() > 0) {
                channel.write(outgoing.flip());
                outgoing.compact();
            }
            key.interestOps(SelectionKey.OP_READ | (outgoing.position() > 0 ? SelectionKey.OP_WRITE : 0));
        }
    }
}
