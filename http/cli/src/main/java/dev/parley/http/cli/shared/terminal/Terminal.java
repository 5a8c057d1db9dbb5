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
 * <p>At a terminal, {@code out} and {@code err} escape all control characters, including line breaks, because names, comments and reasons
 * come from other users. A command therefore prints each line with a call of its own.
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

    public Terminal {
        out = EscapingWriter.around(out, bytesOut.kind());
        err = EscapingWriter.around(err, errKind);
    }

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

    /** Whether standard output is a terminal. */
    public boolean isOutTerminal() {
        return bytesOut.kind() == StreamKind.TERMINAL;
    }

    /** Standard output without escaping, for a value that the user asked for, a program's output, and Parley's own help and colors. */
    public PrintWriter rawOut() {
        return EscapingWriter.unwrap(out);
    }

    /** Standard error without escaping, for Parley's own control sequences. */
    public PrintWriter rawErr() {
        return EscapingWriter.unwrap(err);
    }

    /** Prints a text in which no line break can be a user's, such as JSON. A line break ends the text. */
    public void printDocument(String text) {
        if (isOutTerminal()) {
            text.lines().forEach(out::println);
        } else {
            out.print(text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
            out.flush();
        }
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
            if (isOutTerminal() && !endsLine) {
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
