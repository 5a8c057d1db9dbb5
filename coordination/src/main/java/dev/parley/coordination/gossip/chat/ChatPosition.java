package dev.parley.coordination.gossip.chat;

import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.ReadPosition;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where somebody goes on reading a room. */
public sealed interface ChatPosition {
    /** A stamp and a node's name are not longer. */
    int ID_CHARS_MAX = 200;

    /** Means the same on every node. */
    String text();

    /** See {@link ReadPosition#after}. */
    ChatPosition after(List<ChatMessage> messages, ChatId settled);

    /** Behind everything it covers; also shows what is merged in later with an older stamp. Opaque to clients. */
    record Seen(ReadPosition read) implements ChatPosition {

        @Override
        public String text() {
            BinaryWriter out = new BinaryWriter(256);
            if (read.isCompact()) {
                read.writeTo(out);
            } else {
                read.listed().writeTo(out);
            }
            // Released nodes ignore the checksum. The position before all messages is a constant, which clients may
            // know.
            if (read.isCompact() || read.count() > 0) {
                out.checksum();
            }
            return (read.isCompact() ? "q" : "p")
                    + Base64.getUrlEncoder()
                            .withoutPadding()
                            .encodeToString(out.toBytes().toArray());
        }

        @Override
        public ChatPosition after(List<ChatMessage> messages, ChatId settled) {
            return new Seen(read.after(messages, settled));
        }
    }

    /** Behind one message, in the order of the room. */
    record Behind(ChatId id) implements ChatPosition {

        @Override
        public String text() {
            return id.text();
        }

        @Override
        public ChatPosition after(List<ChatMessage> messages, ChatId settled) {
            return messages.isEmpty() ? this : new Behind(messages.getLast().id());
        }
    }

    /** Of {@link Seen#text()}, or a message's id; empty when it is neither. */
    static Optional<ChatPosition> parse(String text) {
        if (text.startsWith("p") || text.startsWith("q")) {
            try {
                byte[] content = Base64.getUrlDecoder().decode(text.substring(1));
                var in = new BinaryReader(Bytes.wrap(content));
                ReadPosition read = text.startsWith("q") ? ReadPosition.read(in) : ReadPosition.of(Coverage.read(in));
                // Positions of released nodes have no checksum. A damaged position could silently skip messages.
                boolean isIntact = in.isAtEnd() ? !read.isCompact() : endsWithChecksum(content);
                boolean namesNodes = Stream.concat(
                                Stream.of(read.upTo().author()), read.listed().numbers().keySet().stream())
                        .allMatch(author -> author.node().length() <= ID_CHARS_MAX);
                return isIntact && namesNodes ? Optional.of(new Seen(read)) : Optional.empty();
            } catch (IllegalArgumentException | Malformed broken) {
                return Optional.empty();
            }
        }
        return id(text, Long.MAX_VALUE).map(Behind::new);
    }

    /** What stands before {@code <stamp>-<node>}, of whichever incarnation; empty when that is no id. */
    static Optional<Chat.Reading> before(String text) {
        return id(text, Long.MIN_VALUE).map(Chat.Reading.Before::new);
    }

    private static boolean endsWithChecksum(byte[] content) {
        byte[] body = Arrays.copyOf(content, content.length - Integer.BYTES);
        return new BinaryWriter(content.length).raw(body).checksum().toBytes().equals(Bytes.wrap(content));
    }

    private static Optional<ChatId> id(String text, long incarnation) {
        int dash = text.indexOf('-');
        if (dash <= 0
                || dash > 18
                || !text.substring(0, dash).matches("[0-9]+")
                || dash + 1 == text.length()
                || text.length() > ID_CHARS_MAX) {
            return Optional.empty();
        }
        return Optional.of(
                new ChatId(Long.parseLong(text.substring(0, dash)), new Author(text.substring(dash + 1), incarnation)));
    }
}
