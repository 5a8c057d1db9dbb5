package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Version;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.table.TableSalvage;
import dev.parley.store.table.file.IntactPages;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the intact pages of chat tables that were set aside, so that a damaged page costs only the messages on it. */
final class ChatSalvage {

    private static final int GROUP_MAX = 1_000;

    private ChatSalvage() {}

    /** The newest intact content of each cell. */
    static Map<Bytes, Bytes> cells(Path tables) {
        Map<Bytes, Bytes> cells = new HashMap<>();
        TableSalvage.read(tables, new IntactPages.Visitor() {
            @Override
            public void cell(Bytes name, Bytes content) {
                cells.putIfAbsent(name, content);
            }

            @Override
            public void removedCell(Bytes name) {
                cells.putIfAbsent(name, Bytes.EMPTY);
            }
        });
        cells.values().removeIf(Bytes.EMPTY::equals);
        return cells;
    }

    /** @return how many pages, values and whole files were skipped */
    static int messages(Path tables, Consumer<List<ChatMessage>> groups) {
        List<ChatMessage> group = new ArrayList<>();
        // Newer versions come first, so a deletion is known before the message that it deletes. After an
        // unfinished repair, the tables have that message twice.
        Set<Long> deleted = new HashSet<>();
        int skipped = TableSalvage.read(tables, new IntactPages.Visitor() {
            @Override
            public void version(Key key, Version version) {
                if (KeyIndex.isEntry(key)) {
                    return; // adding the messages builds the index again
                }
                if (!(version instanceof Version.Live live)) {
                    deleted.add(fingerprint(key));
                } else if (!deleted.contains(fingerprint(key))) {
                    group.add(ChatMessage.read(new BinaryReader(live.value())));
                }
                if (group.size() == GROUP_MAX) {
                    groups.accept(List.copyOf(group));
                    group.clear();
                }
            }
        });
        if (!group.isEmpty()) {
            groups.accept(List.copyOf(group));
        }
        return skipped;
    }

    /** Takes far less memory than the key. */
    private static long fingerprint(Key key) {
        return ByteBuffer.wrap(Sha256.begin().digest(key.bytes().unsafeArray())).getLong();
    }
}
