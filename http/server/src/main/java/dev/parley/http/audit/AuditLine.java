package dev.parley.http.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * One line of a file, as JSON. It begins with its number in the file and the time, and ends with the CRC-32C of what stands before that, so that
 * a line that was changed by hand is found without the ledger.
 *
 * <pre>
 *   {"n":17,"time":"2026-01-31T12:00:00.000Z","node":"n1",…,"crc":"0a1b2c3d"}
 * </pre>
 */
final class AuditLine {
    private static final Pattern BEGIN =
            Pattern.compile("\\{\"n\":(\\d{1,18}),\"time\":\"([^\"]{1,40})\",\"node\":\"([^\"]*)\"");
    private static final Pattern ID = Pattern.compile(",\"begins\":\"([^\"]+)\"");
    private static final byte[] CRC = ",\"crc\":\"".getBytes(US_ASCII);
    private static final int CRC_BYTES = CRC.length + 8 + 2;

    /** No line that a node writes is longer. */
    static final int BYTES_MAX = 1 << 20;

    private AuditLine() {}

    /** What every line says. */
    record Frame(long number, String time, String node) {}

    static byte[] of(long number, String node, AuditEntry entry) {
        JsonWriter json = new JsonWriter(512);
        json.object().name("n").number(number);
        json.name("time").text(Times.format(entry.atMillis())).name("node").text(node);
        entry.writeTo(json);
        String crc = crc(json.toBytes(), json.size());
        return json.name("crc").text(crc).end().toBytes();
    }

    private static String crc(byte[] line, int size) {
        CRC32C sum = new CRC32C();
        sum.update(line, 0, size);
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /** Empty when the line is not as a node wrote it. */
    static Optional<Frame> frame(byte[] line) {
        int end = line.length - CRC_BYTES;
        if (end < 0
                || !Arrays.equals(line, end, end + CRC.length, CRC, 0, CRC.length)
                || !new String(line, end + CRC.length, 8, US_ASCII).equals(crc(line, end))) {
            return Optional.empty();
        }
        Matcher begin = BEGIN.matcher(new String(line, UTF_8));
        return begin.lookingAt()
                ? Optional.of(new Frame(Long.parseLong(begin.group(1)), begin.group(2), begin.group(3)))
                : Optional.empty();
    }

    /** The id of the file that a line begins; empty when it begins none. */
    static Optional<String> idIn(byte[] line) {
        Matcher id = ID.matcher(new String(line, UTF_8));
        return id.find() ? Optional.of(id.group(1)) : Optional.empty();
    }

    /** Told of the lines of a file, in order. */
    interface Visitor {
        /** @param end how many bytes of the file are read with it */
        void line(byte[] line, long end) throws IOException;
    }

    /**
     * Reads a file as nodes write it, or as an editor saved it: with carriage returns, empty lines and a byte order mark.
     *
     * @return what stands behind the last line end, which the visitor is not told of
     */
    static byte[] visit(Path file, Visitor visitor) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
            ByteArrayOutputStream line = new ByteArrayOutputStream(1 << 10);
            long read = 0;
            boolean isFirst = true;
            for (int next = in.read(); next >= 0; next = in.read()) {
                read++;
                if (next != '\n' && line.size() < BYTES_MAX) {
                    line.write(next);
                    continue;
                }
                byte[] plain = plain(line.toByteArray(), isFirst);
                if (plain.length > 0) {
                    visitor.line(plain, read);
                }
                line.reset();
                isFirst = false;
            }
            return plain(line.toByteArray(), isFirst);
        }
    }

    /** The line without a carriage return, and without the byte order mark of a first line. */
    static byte[] plain(byte[] line, boolean isFirst) {
        boolean marked = isFirst
                && line.length >= 3
                && line[0] == (byte) 0xEF
                && line[1] == (byte) 0xBB
                && line[2] == (byte) 0xBF;
        int end = line.length > 0 && line[line.length - 1] == '\r' ? line.length - 1 : line.length;
        return marked || end < line.length ? Arrays.copyOfRange(line, marked ? 3 : 0, end) : line;
    }
}
