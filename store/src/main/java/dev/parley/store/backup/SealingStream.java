package dev.parley.store.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;

/** Encrypts an archive while it is written. What was written is whole only after {@link #finish}. */
public final class SealingStream extends OutputStream {
    public static final int SALT_BYTES = 16;

    private final OutputStream out;
    private final ArchiveKey key;
    private final byte[] line;
    private final byte[] piece = new byte[SealedFormat.PIECE_BYTES];
    private int filled;
    private long pieces;

    /** @param salt {@value #SALT_BYTES} random bytes */
    public SealingStream(OutputStream out, ArchiveKey key, byte[] salt) throws IOException {
        if (salt.length != SALT_BYTES) {
            throw new IllegalArgumentException("the salt must have " + SALT_BYTES + " bytes");
        }
        this.out = out;
        this.key = key;
        this.line = SealedFormat.line(key, salt);
        out.write(line);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] content, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (filled == piece.length) { // only now is it known that another one follows
                seal(false);
            }
            int part = Math.min(length - done, piece.length - filled);
            System.arraycopy(content, offset + done, piece, filled, part);
            filled += part;
            done += part;
        }
    }

    /** Writes what is left, and that nothing follows. */
    public void finish() throws IOException {
        seal(true);
        out.flush();
    }

    private void seal(boolean isLast) throws IOException {
        try {
            out.write(key.apply(Cipher.ENCRYPT_MODE, line, pieces, isLast, piece, filled));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java runtime cannot encrypt with AES-256-GCM", impossible);
        }
        pieces++;
        filled = 0;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
