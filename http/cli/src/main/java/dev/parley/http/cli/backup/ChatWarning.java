package dev.parley.http.cli.backup;

import dev.parley.store.chat.ChatExtent;
import java.util.Optional;

/** What the commands say about a backup that should contain the whole chat, and may not. */
final class ChatWarning {
    private ChatWarning() {}

    static Optional<String> of(ChatExtent extent) {
        return switch (extent) {
            case NONE, COMPLETE -> Optional.empty();
            case PARTIAL ->
                Optional.of("the backup may lack chat messages, because its node was still copying the chat or"
                        + " could not flush it in time; a backup of a healthy node has them");
            case DAMAGED ->
                Optional.of("the backup has no chat messages, because its node's chat history was damaged;"
                        + " a backup of a healthy node has them");
        };
    }
}
