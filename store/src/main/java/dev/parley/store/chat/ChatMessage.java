package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * One message of a room. Never changes.
 *
 * @param sequence of its author in this room, ascending; only the deletion of a room causes a gap
 * @param atMillis wall clock of its node, for people
 * @param authenticatedUser the user whose credentials sent the message; empty without credentials, and below format level 21
 * @param key see {@link PostKeys}; exists from format level 26
 */
public record ChatMessage(
        String room,
        ChatId id,
        long sequence,
        String user,
        String text,
        long atMillis,
        String authenticatedUser,
        long key) {
    private static final int USER_CHARS_MAX = 64;

    /** Of UTF-8. */
    private static final int TEXT_BYTES_MAX = 8 << 10;

    /** What is kept beside the text, roughly. */
    private static final int OVERHEAD_BYTES = 200;

    /** A message that was sent without credentials. */
    public ChatMessage(String room, ChatId id, long sequence, String user, String text, long atMillis) {
        this(room, id, sequence, user, text, atMillis, "");
    }

    /** A message that was sent without an idempotency key. */
    public ChatMessage(
            String room, ChatId id, long sequence, String user, String text, long atMillis, String authenticatedUser) {
        this(room, id, sequence, user, text, atMillis, authenticatedUser, PostKeys.NONE);
    }

    public boolean hasKey() {
        return key != PostKeys.NONE;
    }

    /** The rule that the name of a user breaks; empty when it is one. */
    public static Optional<String> ruleBrokenByUser(String user) {
        boolean shown = !user.isBlank()
                && user.codePointCount(0, user.length()) <= USER_CHARS_MAX
                && user.chars().noneMatch(Character::isISOControl);
        return shown ? Optional.empty() : Optional.of("user must be 1 to " + USER_CHARS_MAX + " printable characters.");
    }

    /** The rule that a text breaks; empty when it is one. */
    public static Optional<String> ruleBrokenByText(String text) {
        if (text.isBlank()) {
            return Optional.of("text must not be empty.");
        }
        return text.getBytes(StandardCharsets.UTF_8).length <= TEXT_BYTES_MAX
                ? Optional.empty()
                : Optional.of("text must be at most " + TEXT_BYTES_MAX + " bytes long.");
    }

    public Author author() {
        return id.author();
    }

    /** Whether it can be kept: a peer may send anything. */
    public boolean isSound() {
        return MessageKeys.isKey(this);
    }

    /** What it costs to keep it in memory, roughly. */
    public int bytes() {
        return OVERHEAD_BYTES + 2 * (text.length() + user.length() + authenticatedUser.length());
    }

    /** The format has no version, so a negated sequence number announces the authenticated user, and a negated stamp the key. */
    public void writeTo(BinaryWriter out) {
        (hasKey() ? new ChatId(-id.stamp(), id.author()) : id).writeTo(out.text(room));
        out.i64(authenticatedUser.isEmpty() ? sequence : -sequence)
                .text(user)
                .text(text)
                .i64(atMillis);
        if (!authenticatedUser.isEmpty()) {
            out.text(authenticatedUser);
        }
        if (hasKey()) {
            out.i64(key);
        }
    }

    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(64 + 3 * text.length());
        writeTo(out);
        return out.toBytes();
    }

    /** @throws Malformed when it is none */
    public static ChatMessage read(BinaryReader in) {
        String room = in.text();
        ChatId id = ChatId.read(in);
        long sequence = in.i64();
        ChatMessage message = new ChatMessage(
                room,
                new ChatId(Math.abs(id.stamp()), id.author()),
                Math.abs(sequence),
                in.text(),
                in.text(),
                in.i64(),
                sequence < 0 ? in.text() : "",
                id.stamp() < 0 ? in.i64() : PostKeys.NONE);
        if (message.id.stamp() <= 0 || message.sequence <= 0) {
            throw new Malformed("a message number must be at least 1");
        }
        return message;
    }
}
