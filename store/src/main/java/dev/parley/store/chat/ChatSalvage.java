package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Version;
import dev.parley.store.table.TableSalvage;
import dev.parley.store.table.file.IntactPages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
        });
        return cells;
    }

    /** @return how many pages, values and whole files were skipped */
    static int messages(Path tables, Consumer<List<ChatMessage>> groups) {
        List<ChatMessage> group = new ArrayList<>();
        int skipped = TableSalvage.read(tables, new IntactPages.Visitor() {
            @Override
            public void version(Version version) {
                if (version instanceof Version.Live live) {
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
}
