package dev.parley.store.backup.continuous;

import dev.parley.store.chat.ChatInventory;
import dev.parley.store.chat.RoomChange;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A page of a {@link BackupCatalog.ChatPiece}. The first page of a piece has the inventory, and the others have changes or
 * {@linkplain #confirmsInventory confirm} it.
 *
 * @param takenAtMillis of the full backup, so that a page of another piece is noticed
 * @param receivedMillis by the follower's clock
 * @param completeUntilMillis of the piece before this page, which counts if the rest of the piece is damaged
 * @param inventory messages that the full backup is known to have
 */
record ChatSegmentPage(
        long takenAtMillis,
        long receivedMillis,
        long completeUntilMillis,
        Map<String, RoomState.Held> inventory,
        List<RoomChange> changes) {
    private static final int VERSION = 1;

    /** Whether the pages before this one list the whole chat. Until then, the full backup may have messages that they do not know of. */
    boolean confirmsInventory() {
        return receivedMillis != 0 && changes.isEmpty();
    }

    byte[] encode() {
        var out = new BinaryWriter(1 << 10)
                .u8(VERSION)
                .i64(takenAtMillis)
                .i64(receivedMillis)
                .i64(completeUntilMillis);
        ChatInventory.write(inventory, out);
        RoomChange.writeAll(changes, out);
        byte[] body = out.toBytes().unsafeArray();
        return out.i32(LogPageCodec.checksum(body, body.length)).toBytes().unsafeArray();
    }

    /** Empty if the bytes are damaged, incomplete or of another version. */
    static Optional<ChatSegmentPage> decode(byte[] encoded) {
        int length = encoded.length - Integer.BYTES;
        if (length < 1
                || encoded[0] != VERSION
                || ByteBuffer.wrap(encoded).getInt(length) != LogPageCodec.checksum(encoded, length)) {
            return Optional.empty();
        }
        try {
            var in = new BinaryReader(Bytes.wrap(encoded), 1, length);
            return Optional.of(
                    new ChatSegmentPage(in.i64(), in.i64(), in.i64(), ChatInventory.read(in), RoomChange.readAll(in)));
        } catch (Malformed damaged) {
            return Optional.empty();
        }
    }
}
