package dev.parley.store.backup.continuous;

import dev.parley.store.backup.continuous.BackupCatalog.ChatPiece;
import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.backup.continuous.BackupCatalog.SegmentPiece;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The catalog on disk. It is replaced atomically, and that commits a change of the directory.
 *
 * <pre>
 *   parley-catalog 1
 *   log UUID
 *   key FINGERPRINT
 *   full INDEX REVISION TAKEN BYTES
 *   segment AFTER LAST REVISION COMPLETE-UNTIL BYTES
 *   chat INDEX TAKEN COMPLETE-UNTIL BYTES
 *   end CRC-32C
 * </pre>
 */
final class CatalogFile {
    static final String NAME = "CATALOG";
    static final String PARTIAL = NAME + ".partial";
    private static final String FIRST_LINE = "parley-catalog 1";

    private CatalogFile() {}

    static void write(Path directory, BackupCatalog catalog) throws IOException {
        List<String> lines = new ArrayList<>(List.of(FIRST_LINE));
        catalog.log().ifPresent(log -> lines.add("log " + log));
        catalog.keyFingerprint().ifPresent(key -> lines.add("key " + key));
        for (FullPiece full : catalog.fulls()) {
            lines.add(line("full", full.index(), full.revision(), full.takenAtMillis(), full.bytes()));
        }
        for (SegmentPiece piece : catalog.segments()) {
            lines.add(line(
                    "segment",
                    piece.after(),
                    piece.last(),
                    piece.revision(),
                    piece.completeUntilMillis(),
                    piece.bytes()));
        }
        for (ChatPiece chat : catalog.chats()) {
            lines.add(line("chat", chat.index(), chat.takenAtMillis(), chat.completeUntilMillis(), chat.bytes()));
        }
        String body = String.join("\n", lines) + "\n";
        Path partial = directory.resolve(PARTIAL);
        PrivateFiles.create(partial);
        Files.writeString(partial, body + lastLine(body), StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
        DurableDirectories.rename(partial, directory.resolve(NAME));
    }

    /** @throws BackupRefusal if the catalog is missing or damaged */
    static BackupCatalog read(Path directory) throws IOException {
        String text;
        try {
            text = Files.readString(directory.resolve(NAME), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException missing) {
            throw new BackupRefusal(NAME + " is missing");
        }
        String body = text.substring(0, text.lastIndexOf("\nend ") + 1);
        if (!text.equals(body + lastLine(body))) {
            throw new BackupRefusal(NAME + " does not match its checksum");
        }
        try {
            return parse(body.lines().toList());
        } catch (IllegalArgumentException | IndexOutOfBoundsException unknown) {
            throw new BackupRefusal(NAME + " has a format that this version cannot read");
        }
    }

    private static BackupCatalog parse(List<String> lines) {
        if (!lines.get(0).equals(FIRST_LINE)) {
            throw new IllegalArgumentException(lines.get(0));
        }
        Optional<UUID> log = Optional.empty();
        Optional<String> key = Optional.empty();
        List<FullPiece> fulls = new ArrayList<>();
        List<SegmentPiece> segments = new ArrayList<>();
        List<ChatPiece> chats = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "log" -> log = Optional.of(UUID.fromString(words[1]));
                case "key" -> key = Optional.of(words[1]);
                case "full" -> {
                    long[] field = numbers(words);
                    fulls.add(new FullPiece(field[0], field[1], field[2], field[3]));
                }
                case "segment" -> {
                    long[] field = numbers(words);
                    segments.add(new SegmentPiece(field[0], field[1], field[2], field[3], field[4]));
                }
                case "chat" -> {
                    long[] field = numbers(words);
                    chats.add(new ChatPiece(field[0], field[1], field[2], field[3]));
                }
                default -> throw new IllegalArgumentException(line);
            }
        }
        return new BackupCatalog(log, key, fulls, segments, chats);
    }

    private static long[] numbers(String[] words) {
        return Arrays.stream(words).skip(1).mapToLong(Long::parseLong).toArray();
    }

    private static String line(String kind, long... numbers) {
        var line = new StringBuilder(kind);
        Arrays.stream(numbers).forEach(number -> line.append(' ').append(number));
        return line.toString();
    }

    private static String lastLine(String body) {
        byte[] bytes = body.getBytes(StandardCharsets.ISO_8859_1);
        return "end " + HexFormat.of().toHexDigits(LogPageCodec.checksum(bytes, bytes.length)) + "\n";
    }
}
