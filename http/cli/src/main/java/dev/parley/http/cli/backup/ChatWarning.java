package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.chat.ChatExtent;
import java.nio.file.Path;
import java.util.Optional;

/** What the commands say about a backup that should contain the whole chat, and may not. */
final class ChatWarning {
    private ChatWarning() {}

    /** A script that gets the exit code 0 would delete older backups, which may be the only ones with the chat. */
    static void requireAll(ChatExtent extent, Path backup) {
        of(extent).ifPresent(lack -> {
            throw new CommandFailure(ExitCode.FAILED, backup + " can be restored, but " + lack);
        });
    }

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
