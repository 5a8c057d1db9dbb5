package dev.parley.http.server.grpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.GrpcClient;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http.compression.NBitStringEncoder;
import org.eclipse.jetty.http2.Flags;
import org.eclipse.jetty.http2.hpack.HpackDecoder;
import org.eclipse.jetty.http2.hpack.HpackException;
import org.junit.jupiter.api.Test;

class AuthorityMaskTest {
    private static final List<String> AUTHORITIES = List.of(
            "127.0.0.1:2379",
            "[::1]:1",
            "http://127.0.0.1:2379",
            "https://etcd.example.org:2379",
            "#initially=[" + "https://10.0.0.1:2379;".repeat(12) + "]",
            "/run/etcd.sock",
            "a");

    /** A part of a header block within the bytes of the connection. */
    private record Fragment(int from, int length) {}

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    @Test
    void jettyAcceptsEveryRequestHoweverItIsEncodedAndSplit() throws HpackException {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String authority = AUTHORITIES.get(seed % AUTHORITIES.size());
            sent.reset();
            sent.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            frame(4, 0, new byte[0]);
            List<List<Fragment>> requests = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                requests.add(headers(block(authority, random), random));
                frame(0, 0, block(authority, random)); // a message that looks like headers
            }
            byte[] original = sent.toByteArray();
            byte[] masked = mask(original, random);

            HpackDecoder decoder = new HpackDecoder(8_192, () -> 0);
            for (List<Fragment> fragments : requests) {
                ByteBuffer block = ByteBuffer.allocate(masked.length);
                for (Fragment fragment : fragments) {
                    block.put(masked, fragment.from(), fragment.length());
                    System.arraycopy(original, fragment.from(), masked, fragment.from(), fragment.length());
                }
                var request = (MetaData.Request) decoder.decode(block.flip());
                assertTrue(request.getHttpURI().getAuthority().length() <= authority.length(), "seed " + seed);
                assertEquals("/etcdserverpb.KV/Put", request.getHttpURI().getPath(), "seed " + seed);
                assertEquals(authority, request.getHttpFields().get("token"), "seed " + seed);
            }
            assertArrayEquals(original, masked, "bytes outside the header blocks, seed " + seed);
        }
    }

    @Test
    void otherProtocolsAreLeftAlone() {
        Random random = new Random(1);
        sent.writeBytes("PUT /v1/kv/a HTTP/1.1\r\n\r\n".substring(0, 24).getBytes(StandardCharsets.US_ASCII));
        frame(1, Flags.END_HEADERS, block("http://127.0.0.1:2379", random));
        assertArrayEquals(sent.toByteArray(), mask(sent.toByteArray(), random));
    }

    private static byte[] mask(byte[] original, Random random) {
        AuthorityMask mask = new AuthorityMask();
        ByteBuffer buffer = ByteBuffer.wrap(original.clone()).limit(0);
        while (buffer.limit() < original.length) {
            int filled = Math.min(1 + random.nextInt(40), original.length - buffer.limit());
            mask.apply(buffer.limit(buffer.limit() + filled), filled);
        }
        return buffer.array();
    }

    private static byte[] block(String authority, Random random) {
        ByteBuffer block = ByteBuffer.allocate(2_000);
        if (random.nextBoolean()) {
            block.put(new byte[] {0x3F, (byte) 0xE1, 0x1F}); // the table's size is 4096
        }
        block.put((byte) 0x83).put((byte) 0x86);
        field(block, 4, ":path", "/etcdserverpb.KV/Put", random);
        field(block, 1, ":authority", authority, random);
        field(block, 0, "token", authority, random);
        return Arrays.copyOf(block.array(), block.position());
    }

    private static void field(ByteBuffer block, int index, String name, String value, Random random) {
        int representation = List.of(0x40, 0x00, 0x10).get(random.nextInt(3));
        if (index > 0 && random.nextBoolean()) {
            block.put((byte) (representation | index));
        } else {
            NBitStringEncoder.encode(block.put((byte) representation), 8, name, random.nextBoolean());
        }
        NBitStringEncoder.encode(block, 8, value, random.nextBoolean());
    }

    /** Sends a HEADERS frame, perhaps with padding and a priority, and a CONTINUATION frame. */
    private List<Fragment> headers(byte[] block, Random random) {
        int first = random.nextInt(block.length);
        int flags = (random.nextBoolean() ? Flags.PADDING : 0) | (random.nextBoolean() ? Flags.PRIORITY : 0);
        int padding = (flags & Flags.PADDING) == 0 ? 0 : random.nextInt(9);
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        if ((flags & Flags.PADDING) != 0) {
            payload.write(padding);
        }
        payload.writeBytes(new byte[(flags & Flags.PRIORITY) == 0 ? 0 : 5]);
        payload.write(block, 0, first);
        payload.writeBytes(new byte[padding]);
        frame(1, flags, payload.toByteArray());
        Fragment start = new Fragment(sent.size() - padding - first, first);
        frame(9, Flags.END_HEADERS, Arrays.copyOfRange(block, first, block.length));
        return List.of(start, new Fragment(sent.size() - (block.length - first), block.length - first));
    }

    private void frame(int type, int flags, byte[] payload) {
        GrpcClient.frame(sent, type, flags, 1, payload);
    }
}
