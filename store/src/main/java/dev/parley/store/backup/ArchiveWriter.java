package dev.parley.store.backup;

import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Attachments;
import dev.parley.store.table.Checkpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;

/** Writes a checkpoint as an archive, see {@link ArchiveFormat}. What it holds in memory does not grow with the state. */
public final class ArchiveWriter {
    private final DigestOutputStream out;

    private ArchiveWriter(OutputStream out) {
        this.out = new DigestOutputStream(out, Sha256.begin());
    }

    /**
     * Writes all of it. The archive has no end, and so never verifies, unless this returns.
     *
     * @param cluster the id of the cluster
     * @param takenAtMillis Unix ms, for people
     * @throws StoreFailure when a file cannot be read, or is not what the manifest says: a damaged one is not copied
     */
    public static void write(
            Checkpoint checkpoint, ChatCheckpoint chat, String cluster, long takenAtMillis, OutputStream out)
            throws IOException {
        List<Part> attached = partsOf(chat);
        byte[] manifest = Attachments.addTo(
                checkpoint.manifest(), attached.stream().map(Part::file).toList());
        var writer = new ArchiveWriter(out);
        writer.line(ArchiveFormat.FIRST_LINE);
        writer.line("cluster " + cluster);
        writer.line("taken " + takenAtMillis);
        for (Part part : partsOf(checkpoint, manifest, "")) {
            writer.part(part.file().name(), part);
        }
        for (int i = 0; i < attached.size(); i++) {
            writer.part(Attachments.name(i), attached.get(i));
        }
        writer.line("end sha256 " + Sha256.hex(writer.out.getMessageDigest()));
        writer.out.flush();
    }

    private interface Source {
        void copyTo(OutputStream out) throws IOException;
    }

    private record Part(Checkpoint.File file, Source source) {
        static Part of(String name, byte[] content) {
            MessageDigest digest = Sha256.begin();
            digest.update(content);
            return new Part(new Checkpoint.File(name, content.length, Sha256.hex(digest)), out -> out.write(content));
        }
    }

    private static List<Part> partsOf(ChatCheckpoint chat) {
        List<Part> parts = new ArrayList<>();
        if (chat.extent() != ChatExtent.NONE) {
            parts.add(Part.of(ArchiveFormat.CHAT_EXTENT, chat.extent().text().getBytes(StandardCharsets.US_ASCII)));
        }
        chat.tables().ifPresent(tables -> parts.addAll(partsOf(tables, tables.manifest(), ArchiveFormat.CHAT)));
        return parts;
    }

    private static List<Part> partsOf(Checkpoint tables, byte[] manifest, String prefix) {
        List<Part> parts = new ArrayList<>();
        parts.add(Part.of(ArchiveFormat.MANIFEST, manifest));
        tables.files().forEach(file -> parts.add(new Part(file, out -> copy(tables, file, prefix, out))));
        return parts;
    }

    private void line(String text) throws IOException {
        out.write((text + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void part(String name, Part part) throws IOException {
        line(ArchiveFormat.file(name, part.file().sizeBytes(), part.file().sha256()));
        part.source().copyTo(out);
    }

    private static void copy(Checkpoint checkpoint, Checkpoint.File file, String prefix, OutputStream out)
            throws IOException {
        MessageDigest digest = Sha256.begin();
        ByteBuffer chunk = ByteBuffer.allocate(ArchiveFormat.CHUNK_BYTES);
        long offset = 0;
        for (int read = checkpoint.read(file, 0, chunk);
                read > 0;
                read = checkpoint.read(file, offset, chunk.clear())) {
            digest.update(chunk.array(), 0, read);
            out.write(chunk.array(), 0, read);
            offset += read;
        }
        if (offset != file.sizeBytes() || !Sha256.hex(digest).equals(file.sha256())) {
            throw new StoreFailure(
                    prefix + file.name() + " is damaged: it does not match the checksum in the manifest");
        }
    }
}
