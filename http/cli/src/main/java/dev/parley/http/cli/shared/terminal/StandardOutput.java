package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Standard output, which keeps the first failure to write. A {@code PrintWriter} above it says nothing of one. */
public final class StandardOutput extends OutputStream {
    private final OutputStream target;
    private final StreamKind kind;
    private volatile Optional<IOException> failure = Optional.empty();

    public StandardOutput(OutputStream target, StreamKind kind) {
        this.target = target;
        this.kind = kind;
    }

    public StreamKind kind() {
        return kind;
    }

    /** Why something that was printed did not get where it should. */
    public Optional<IOException> failure() {
        return failure;
    }

    @Override
    public void write(int unit) throws IOException {
        write(new byte[] {(byte) unit}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            target.write(bytes, offset, length);
        } catch (IOException lost) {
            throw keep(lost);
        }
    }

    @Override
    public void flush() throws IOException {
        try {
            target.flush();
        } catch (IOException lost) {
            throw keep(lost);
        }
    }

    private IOException keep(IOException lost) {
        if (failure.isEmpty()) {
            failure = Optional.of(lost);
        }
        return lost;
    }
}
