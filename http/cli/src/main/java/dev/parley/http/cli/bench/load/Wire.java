package dev.parley.http.cli.bench.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A connection as a load loop uses it, with TLS or without. Nothing here waits. */
interface Wire {
    /** @return how many bytes came, which may be none; -1 at the end */
    int read(ByteBuffer into) throws IOException;

    /** Takes what there is room for. */
    void write(ByteBuffer from) throws IOException;

    /** @return whether all that was taken is on its way */
    boolean flush() throws IOException;

    static Wire plain(SocketChannel channel) {
        return new Wire() {
            @Override
            public int read(ByteBuffer into) throws IOException {
                return channel.read(into);
            }

            @Override
            public void write(ByteBuffer from) throws IOException {
                channel.write(from);
            }

            @Override
            public boolean flush() {
                return true;
            }
        };
    }
}
