package dev.parley.http.cli.shared.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * What a command reads from and writes to.
 *
 * @param errKind of the place where {@code err} goes
 * @param bytesOut where values go as they are; the same place as {@code out}, which must be flushed in between
 */
public record Terminal(
        InputStream in,
        StreamKind inKind,
        StandardOutput bytesOut,
        PrintWriter out,
        PrintWriter err,
        StreamKind errKind,
        Map<String, String> environment) {

    /** One whose standard error is no terminal. */
    public Terminal(
            InputStream in,
            StreamKind inKind,
            StandardOutput bytesOut,
            PrintWriter out,
            PrintWriter err,
            Map<String, String> environment) {
        this(in, inKind, bytesOut, out, err, StreamKind.OTHER, environment);
    }

    /** One whose standard error is no terminal. */
    public static Terminal of(
            InputStream in, StreamKind inKind, StandardOutput out, OutputStream err, Map<String, String> environment) {
        return of(in, inKind, out, err, StreamKind.OTHER, environment);
    }

    public static Terminal of(
            InputStream in,
            StreamKind inKind,
            StandardOutput out,
            OutputStream err,
            StreamKind errKind,
            Map<String, String> environment) {
        return new Terminal(
                in,
                inKind,
                out,
                new PrintWriter(out, true, StandardCharsets.UTF_8),
                new PrintWriter(err, true, StandardCharsets.UTF_8),
                errKind,
                environment);
    }

    /** @throws OutputLost when something that was printed did not arrive, for instance because the disk is full */
    public void requireWritten() {
        out.flush();
        if (bytesOut.failure().isPresent()) {
            throw new OutputLost();
        }
    }

    /** Writes a value as it is. On a screen a line end follows, so that the prompt does not stand behind the value. */
    public void printBytes(byte[] value) {
        out.flush();
        try {
            bytesOut.write(value);
            boolean endsLine = value.length > 0 && value[value.length - 1] == '\n';
            if (bytesOut.kind() == StreamKind.TERMINAL && !endsLine) {
                bytesOut.write('\n');
            }
            bytesOut.flush();
        } catch (IOException lost) {
            throw new OutputLost();
        }
    }

    /** All of standard input, which is {@code what}. Somebody at a terminal is told that it is waited for. */
    public byte[] readAll(String what) {
        if (inKind == StreamKind.TERMINAL) {
            err.println("reading " + what + " from standard input; press Ctrl-D to finish");
        }
        try {
            return in.readAllBytes();
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.FAILED, "standard input cannot be read: " + FileFailure.sentence(failure));
        }
    }
}
