package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FrameParserTest {
    private static final String ACCEPTED = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n\r\n";

    private final List<String> frames = new ArrayList<>();

    /** As a server sends it, without a mask. */
    private static void write(ByteArrayOutputStream out, String text) {
        int length = text.length();
        out.write(0x81);
        if (length < 126) {
            out.write(length);
        } else if (length <= 0xFFFF) {
            out.write(126);
            out.writeBytes(ByteBuffer.allocate(2).putShort((short) length).array());
        } else {
            out.write(127);
            out.writeBytes(ByteBuffer.allocate(8).putLong(length).array());
        }
        out.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void read(byte[] stream, int pieceBytes) {
        FrameParser parser = new FrameParser();
        for (int at = 0; at < stream.length; at += pieceBytes) {
            parser.read(
                    ByteBuffer.wrap(stream, at, Math.min(pieceBytes, stream.length - at)),
                    (opcode, payload) -> frames.add(
                            opcode + StandardCharsets.US_ASCII.decode(payload).toString()));
        }
    }

    @Test
    void framesAreFoundWhereverTheNetworkCutsTheStream() {
        List<String> texts = List.of("", "a", "b".repeat(125), "c".repeat(126), "d".repeat(40_000), "e".repeat(70_000));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ACCEPTED.getBytes(StandardCharsets.US_ASCII));
        texts.forEach(text -> write(out, text));
        for (int pieceBytes : new int[] {1, 3, 1_000, 1_000_000}) {
            frames.clear();
            read(out.toByteArray(), pieceBytes);
            assertEquals(texts.stream().map(text -> "1" + text).toList(), frames, "in pieces of " + pieceBytes);
        }
    }

    @Test
    void aHandshakeThatIsRefusedIsSaid() {
        assertThrows(
                IllegalStateException.class,
                () -> read("HTTP/1.1 503 Service Unavailable\r\n\r\n".getBytes(StandardCharsets.US_ASCII), 100));
    }
}
