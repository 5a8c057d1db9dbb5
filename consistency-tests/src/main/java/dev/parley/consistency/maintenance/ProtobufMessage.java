package dev.parley.consistency.maintenance;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An immutable message of Protocol Buffers. etcd's API needs only varints and length-delimited fields. */
final class ProtobufMessage {
    static final ProtobufMessage EMPTY = new ProtobufMessage(new byte[0]);

    private static final int VARINT = 0;
    private static final int DELIMITED = 2;

    /** @param value the varint, or the length of the bytes that begin at {@code offset} */
    private record Field(long value, int offset) {}

    private final byte[] bytes;

    ProtobufMessage(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns a message in which the field is repeated once for each item. */
    static ProtobufMessage repeated(int field, List<ProtobufMessage> items) {
        var out = new ByteArrayOutputStream();
        items.forEach(item -> out.writeBytes(EMPTY.with(field, item).bytes));
        return new ProtobufMessage(out.toByteArray());
    }

    ProtobufMessage with(int field, long number) {
        return append(field << 3 | VARINT, number, EMPTY);
    }

    ProtobufMessage with(int field, String text) {
        return with(field, new ProtobufMessage(text.getBytes(StandardCharsets.UTF_8)));
    }

    ProtobufMessage with(int field, ProtobufMessage nested) {
        return append(field << 3 | DELIMITED, nested.bytes.length, nested);
    }

    private ProtobufMessage append(int tag, long varint, ProtobufMessage payload) {
        var out = new ByteArrayOutputStream();
        out.writeBytes(bytes);
        writeVarint(out, tag);
        writeVarint(out, varint);
        out.writeBytes(payload.bytes);
        return new ProtobufMessage(out.toByteArray());
    }

    private static void writeVarint(ByteArrayOutputStream out, long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    /** Returns 0 for a missing field. */
    long number(int field) {
        return fields(field).stream().mapToLong(Field::value).findFirst().orElse(0);
    }

    String text(int field) {
        return new String(message(field).bytes, StandardCharsets.UTF_8);
    }

    ProtobufMessage message(int field) {
        return messages(field).stream().findFirst().orElse(EMPTY);
    }

    List<ProtobufMessage> messages(int field) {
        return fields(field).stream()
                .map(found -> Arrays.copyOfRange(bytes, found.offset(), found.offset() + (int) found.value()))
                .map(ProtobufMessage::new)
                .toList();
    }

    private List<Field> fields(int number) {
        List<Field> found = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining()) {
            long tag = readVarint(in);
            long value = readVarint(in);
            if (tag >>> 3 == number) {
                found.add(new Field(value, in.position()));
            }
            if ((tag & 7) == DELIMITED) {
                in.position(in.position() + (int) value);
            }
        }
        return found;
    }

    private static long readVarint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    InputStream stream() {
        return new ByteArrayInputStream(bytes);
    }
}
