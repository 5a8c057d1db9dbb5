package dev.parley.store.backup;

import dev.parley.store.backup.Archive.Contents;
import dev.parley.store.backup.Archive.Verdict;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an archive once, from its first byte to its last, and believes nothing. One thread. */
final class ArchiveReader {
    /** Where the files go. */
    interface Sink {
        /** @param content ends where the file ends; what is not read of it is skipped */
        void file(String name, InputStream content) throws IOException;
    }

    private final InputStream in;
    private final Sink sink;
    private final MessageDigest all = Sha256.begin();
    private final List<Checkpoint.File> files = new ArrayList<>();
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
            where = "the header after " + files.getLast().name();
            end = lineOrEnd();
        }
        return new Contents(cluster, takenAtMillis, described(), bytes);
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
        if (isManifest && file.sizeBytes() > ArchiveFormat.MANIFEST_BYTES_MAX) {
            throw new Damage(ArchiveFormat.MANIFEST + " is too large");
        }
        where = file.name();
        files.add(file);
        Body body = new Body(file.sizeBytes());
        if (isManifest) {
            manifest = body.readAllBytes();
            sink.file(file.name(), new ByteArrayInputStream(manifest));
        } else {
            sink.file(file.name(), body);
        }
        body.end(file.sha256());
    }

    private Checkpoint.Description described() {
        where = ArchiveFormat.MANIFEST;
        try {
            Checkpoint.Description description = Checkpoint.describe(manifest);
            if (!description.files().equals(files.subList(1, files.size()))) {
                throw new Damage("the manifest does not match the files in the archive");
            }
            return description;
        } catch (StoreFailure damaged) {
            throw new Damage(String.valueOf(damaged.getMessage()));
        }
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
