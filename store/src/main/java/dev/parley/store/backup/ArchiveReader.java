package dev.parley.store.backup;

import dev.parley.store.backup.Archive.Contents;
import dev.parley.store.backup.Archive.Verdict;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Attachments;
import dev.parley.store.table.Checkpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads an archive once, from its first byte to its last, and believes nothing. One thread. */
final class ArchiveReader {
    /** Where the files go. */
    interface Sink {
        /** @param content ends where the file ends; what is not read of it is skipped */
        void file(String name, InputStream content) throws IOException;
    }

    private static final List<String> CHAT_HEADERS = List.of(ArchiveFormat.CHAT_EXTENT, ArchiveFormat.CHAT_MANIFEST);

    private final InputStream in;
    private final Sink sink;
    private final MessageDigest all = Sha256.begin();
    private final List<Checkpoint.File> files = new ArrayList<>();
    private final List<Checkpoint.File> attached = new ArrayList<>();
    private List<Checkpoint.File> chatFiles = List.of();
    private ChatExtent chat = ChatExtent.NONE;
    private byte[] manifest = {};
    private String where = "the first line";
    private long bytes;

    ArchiveReader(InputStream in, Sink sink) {
        this.in = in;
        this.sink = sink;
    }

    /** Something is not as it was written. */
    private static final class Damage extends RuntimeException {
        private static final long serialVersionUID = 1;

        Damage(String what) {
            super(what);
        }
    }

    Verdict read() throws IOException {
        try {
            return new Verdict.Sound(contents());
        } catch (Damage damage) {
            return new Verdict.Damaged(where, String.valueOf(damage.getMessage()));
        }
    }

    private Contents contents() throws IOException {
        if (!line().equals(ArchiveFormat.FIRST_LINE)) {
            throw new Damage("the file is not a backup, or has a format that this version of Parley cannot read");
        }
        where = "the cluster header";
        String cluster = match(ArchiveFormat.CLUSTER, line()).group(1);
        where = "the timestamp header";
        long takenAtMillis = Long.parseLong(match(ArchiveFormat.TAKEN, line()).group(1));
        where = "the header of " + ArchiveFormat.MANIFEST;
        String end = line();
        while (!end.startsWith("end ")) {
            file(match(ArchiveFormat.FILE, end));
            where = "the header after " + where;
            end = lineOrEnd();
        }
        return new Contents(cluster, takenAtMillis, described(), chat, bytes);
    }

    // -- lines ------------------------------------------------------------------------------------------------------

    private String line() throws IOException {
        byte[] line = rawLine();
        all.update(line);
        return text(line);
    }

    /** The end's own line is covered by itself: it must be what the hash of all before it makes of it. */
    private String lineOrEnd() throws IOException {
        byte[] line = rawLine();
        String text = text(line);
        if (!text.startsWith("end ")) {
            all.update(line);
            return text;
        }
        where = "the last line";
        String expected = Sha256.hex(all);
        if (!match(ArchiveFormat.END, text).group(1).equals(expected)) {
            throw new Damage("the archive does not match its checksum");
        }
        if (in.read() >= 0) {
            throw new Damage("unexpected data follows the end of the archive");
        }
        return text;
    }

    private byte[] rawLine() throws IOException {
        byte[] line = new byte[ArchiveFormat.LINE_BYTES_MAX];
        for (int length = 0; length < line.length; ) {
            int next = in.read();
            if (next < 0) {
                throw new Damage("the archive is truncated");
            }
            bytes++;
            line[length++] = (byte) next;
            if (next == '\n') {
                return java.util.Arrays.copyOf(line, length);
            }
        }
        throw new Damage("the line is too long");
    }

    private static String text(byte[] line) {
        return new String(line, 0, line.length - 1, StandardCharsets.ISO_8859_1);
    }

    private static Matcher match(Pattern form, String line) {
        Matcher matcher = form.matcher(line);
        if (!matcher.matches()) {
            throw new Damage("the line is malformed");
        }
        return matcher;
    }

    // -- files ------------------------------------------------------------------------------------------------------

    private void file(Matcher line) throws IOException {
        var file = new Checkpoint.File(line.group(1), Long.parseLong(line.group(2)), line.group(3));
        boolean isManifest = file.name().equals(ArchiveFormat.MANIFEST);
        if (isManifest != files.isEmpty()) {
            throw new Damage(ArchiveFormat.MANIFEST + " must be the first file and must appear only once");
        }
        if (files.stream().anyMatch(earlier -> earlier.name().equals(file.name()))) {
            throw new Damage(file.name() + " appears twice");
        }
        files.add(file);
        where = file.name().equals(Attachments.name(attached.size())) ? attach(file) : file.name();
        switch (where) {
            case ArchiveFormat.MANIFEST -> {
                manifest = whole(file);
                sink.file(where, new ByteArrayInputStream(decode(manifest, Attachments::removeFrom)));
            }
            case ArchiveFormat.CHAT_EXTENT -> chat = extent(new String(whole(file), StandardCharsets.US_ASCII));
            case ArchiveFormat.CHAT_MANIFEST -> {
                byte[] content = whole(file);
                chatFiles = decode(content, Checkpoint::describe).files();
                sink.file(where, new ByteArrayInputStream(content));
            }
            default -> {
                Body body = new Body(file.sizeBytes());
                sink.file(where, body);
                body.end(file.sha256());
            }
        }
    }

    /** Returns the real name of a chat file, such as {@code chat/MANIFEST}. The archive only numbers these files, in a fixed order. */
    private String attach(Checkpoint.File file) {
        int index = attached.size();
        attached.add(file);
        if (index < CHAT_HEADERS.size()) {
            return CHAT_HEADERS.get(index);
        }
        return chatFiles.stream()
                .skip(index - CHAT_HEADERS.size())
                .findFirst()
                .filter(listed -> listed.sha256().equals(file.sha256()))
                .map(listed -> ArchiveFormat.CHAT + listed.name())
                .orElseThrow(() -> new Damage("the file is not listed in " + ArchiveFormat.CHAT_MANIFEST));
    }

    private byte[] whole(Checkpoint.File file) throws IOException {
        if (file.sizeBytes() > ArchiveFormat.MANIFEST_BYTES_MAX) {
            throw new Damage("the file is too large");
        }
        Body body = new Body(file.sizeBytes());
        byte[] content = body.readAllBytes();
        body.end(file.sha256());
        return content;
    }

    private static ChatExtent extent(String text) {
        return Stream.of(ChatExtent.values())
                .filter(extent -> extent.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new Damage("the file has a format that this version of Parley cannot read"));
    }

    private static <T> T decode(byte[] manifest, Function<byte[], T> decoder) {
        try {
            return decoder.apply(manifest);
        } catch (StoreFailure damaged) {
            throw new Damage(String.valueOf(damaged.getMessage()));
        }
    }

    private Checkpoint.Description described() {
        where = ArchiveFormat.MANIFEST;
        if (!decode(manifest, Checkpoint::describe).files().equals(files.subList(1, files.size()))) {
            throw new Damage("the manifest does not match the files in the archive");
        }
        where = ArchiveFormat.CHAT_MANIFEST;
        if (chat.hasTables() && attached.size() != CHAT_HEADERS.size() + chatFiles.size()) {
            throw new Damage("the manifest does not match the files in the archive");
        }
        return Checkpoint.describe(Attachments.removeFrom(manifest));
    }

    /** The bytes of one file. */
    private final class Body extends InputStream {
        private final MessageDigest own = Sha256.begin();
        private long left;

        Body(long sizeBytes) {
            left = sizeBytes;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (left == 0) {
                return -1;
            }
            int read = in.read(into, offset, (int) Math.min(length, left));
            if (read < 0) {
                throw new Damage("the archive is truncated in the middle of this file");
            }
            own.update(into, offset, read);
            all.update(into, offset, read);
            left -= read;
            bytes += read;
            return read;
        }

        void end(String sha256) throws IOException {
            transferTo(java.io.OutputStream.nullOutputStream());
            if (!Sha256.hex(own).equals(sha256)) {
                throw new Damage("the file does not match the checksum in its header");
            }
        }
    }
}
