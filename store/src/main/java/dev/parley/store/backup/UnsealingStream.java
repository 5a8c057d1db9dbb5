package dev.parley.store.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.regex.Matcher;
import javax.crypto.Cipher;

/** Decrypts an archive while it is read. Shows nothing of a piece before all of it has proved to be as it was written. */
final class UnsealingStream extends InputStream {
    private static final int SEALED_BYTES = SealedFormat.PIECE_BYTES + SealedFormat.TAG_BYTES;

    private final InputStream in;
    private final ArchiveKey key;
    private final byte[] line;
    private byte[] next;
    private byte[] piece = {};
    private int at;
    private long pieces;

    /** Something is not as it was written, or was written with another key. */
    static final class Damage extends IOException {
        private static final long serialVersionUID = 1;
        private final String where;

        Damage(String where, String what) {
            super(what);
            this.where = where;
        }

        Archive.Verdict.Damaged verdict() {
            return new Archive.Verdict.Damaged(where, String.valueOf(getMessage()));
        }
    }

    UnsealingStream(InputStream in, ArchiveKey key) throws IOException {
        this.in = in;
        this.key = key;
        this.line = in.readNBytes(SealedFormat.lineBytes());
        Matcher parts = SealedFormat.LINE.matcher(new String(line, StandardCharsets.ISO_8859_1));
        if (!parts.matches() || !parts.group(3).equals(SealedFormat.sum(parts.group(1)))) {
            throw new Damage(
                    "the first line",
                    "the header was modified, or has a format that this version of Parley cannot read");
        }
        if (!parts.group(2).equals(key.fingerprint())) {
            throw new Damage(
                    "the key",
                    "the key file contains the key " + key.fingerprint()
                            + ", but the backup was encrypted with the key " + parts.group(2));
        }
        this.next = in.readNBytes(SEALED_BYTES);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (at == piece.length) {
            if (next.length == 0 && pieces > 0) {
                return -1;
            }
            open();
        }
        int part = Math.min(length, piece.length - at);
        System.arraycopy(piece, at, into, offset, part);
        at += part;
        return part;
    }

    private void open() throws IOException {
        byte[] sealed = next;
        next = in.readNBytes(SEALED_BYTES);
        boolean isLast = next.length == 0;
        long begin = line.length + pieces * SEALED_BYTES;
        String where = "bytes " + begin + " to " + (begin + sealed.length);
        try {
            piece = key.apply(Cipher.DECRYPT_MODE, line, pieces, isLast, sealed, sealed.length);
        } catch (GeneralSecurityException changed) {
            throw new Damage(where, isLast ? "the data was modified or truncated" : "the data was modified");
        }
        at = 0;
        pieces++;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
