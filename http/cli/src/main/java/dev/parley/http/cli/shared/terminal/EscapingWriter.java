package dev.parley.http.cli.shared.terminal;

import dev.parley.store.data.ControlCharacters;
import java.io.PrintWriter;

/**
 * Writes to a terminal, and escapes every control character on the way. Only {@link #println()} ends a line. No command has to know which
 * part of a line another user wrote, and a command that does not think of it is safe.
 */
final class EscapingWriter extends PrintWriter {
    private final PrintWriter target;

    private EscapingWriter(PrintWriter target) {
        super(target, true);
        this.target = target;
    }

    /** Pipes and files keep their bytes. */
    static PrintWriter around(PrintWriter target, StreamKind kind) {
        return kind == StreamKind.TERMINAL ? new EscapingWriter(unwrap(target)) : target;
    }

    static PrintWriter unwrap(PrintWriter writer) {
        return writer instanceof EscapingWriter escaping ? escaping.target : writer;
    }

    @Override
    public void write(String text, int offset, int length) {
        target.write(ControlCharacters.escape(text.substring(offset, offset + length)));
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(int unit) {
        write(String.valueOf((char) unit));
    }

    @Override
    public void println() {
        target.println();
    }
}
