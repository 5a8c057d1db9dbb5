package dev.parley.store.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class ChatFeedTest {
    private static final byte[] NAME = Bytes.utf8("café").unsafeArray();

    /** Asks about one message. */
    private static Bytes query(byte[] room, byte[] node) {
        var out = new BinaryWriter(64).flag(true).i32(1).shortBytes(room);
        ChatId.LOWEST.writeTo(out);
        out.i32(1).shortBytes(node).i64(7).i32(1).i64(1).i64(1);
        new Coverage().writeTo(out);
        return out.toBytes();
    }

    @Test
    void aQueryWithOrdinaryNamesIsDecoded() {
        assertEquals(query(NAME, NAME), ChatFeed.Query.decode(query(NAME, NAME)).encode());
    }

    @Test
    void aQueryWithANameThatNoMessageCanHaveIsMalformed() {
        // Each byte decodes to a replacement character, which takes three bytes in a reply.
        byte[] invalid = new byte[30_000];
        Arrays.fill(invalid, (byte) 0xFF);

        assertThrows(Malformed.class, () -> ChatFeed.Query.decode(query(invalid, NAME)));
        assertThrows(Malformed.class, () -> ChatFeed.Query.decode(query(NAME, invalid)));
    }
}
