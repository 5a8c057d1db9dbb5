package dev.parley.http.cli.bench.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;

/** TLS over a channel that does not block. The handshake goes on with each read and write, and takes nothing to send until it is done. */
final class TlsWire implements Wire {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel channel;
    private final SSLEngine engine;

    /** What came and was not decrypted yet, ready to be added to. */
    private final ByteBuffer incoming;

    /** What was encrypted and not sent yet, ready to be sent. */
    private final ByteBuffer outgoing;

    /** @param engine of a client, with the name of the server that it must see */
    TlsWire(SocketChannel channel, SSLEngine engine) {
        this.channel = channel;
        this.engine = engine;
        int packet = engine.getSession().getPacketBufferSize();
        this.incoming = ByteBuffer.allocate(packet);
        this.outgoing = ByteBuffer.allocate(packet).limit(0);
    }

    /** @param into has room for the content of two packets */
    @Override
    public int read(ByteBuffer into) throws IOException {
        int before = into.position();
        boolean ended = channel.read(incoming) < 0;
        incoming.flip();
        Status status = Status.OK;
        boolean goesOn = true;
        while (goesOn && incoming.hasRemaining()) {
            SSLEngineResult result = engine.unwrap(incoming, into);
            status = result.getStatus();
            if (result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                handshake();
            }
            goesOn = status == Status.OK && (result.bytesConsumed() > 0 || result.bytesProduced() > 0);
        }
        incoming.compact();
        int came = into.position() - before;
        return came == 0 && (ended || status == Status.CLOSED) ? -1 : came;
    }

    /** Does what the handshake wants of this side. */
    private void handshake() throws IOException {
        while (true) {
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && flush()) {
                encrypt(NOTHING);
            } else {
                return;
            }
        }
    }

    @Override
    public void write(ByteBuffer from) throws IOException {
        handshake();
        while (from.hasRemaining() && flush() && engine.getHandshakeStatus() != HandshakeStatus.NEED_UNWRAP) {
            encrypt(from);
            handshake();
        }
    }

    private void encrypt(ByteBuffer from) throws IOException {
        outgoing.clear();
        SSLEngineResult result = engine.wrap(from, outgoing);
        outgoing.flip();
        if (result.getStatus() == Status.CLOSED) {
            throw new IOException("the node closed the TLS connection");
        }
        flush();
    }

    @Override
    public boolean flush() throws IOException {
        if (outgoing.hasRemaining()) {
            channel.write(outgoing);
        }
        return !outgoing.hasRemaining();
    }
}
