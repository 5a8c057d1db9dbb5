package dev.parley.http.cli.kv;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Cuts a stream into batches of whole lines, so that an input of any size needs a bounded amount of memory. */
final class LineBatches {
    static final int BATCH_LINES = 10_000;
    private static final int BATCH_BYTES = 2 << 20;

    /** More than a node accepts. A longer line is cut off here, and the node then refuses it as too long. */
    private static final int LINE_BYTES_MAX = 9 << 20;

    private final InputStream input;
    private final byte[] buffer = new byte[64 << 10];
    private int position;
    private int limit;
    private boolean hasEnded;
    private long lines;

    LineBatches(InputStream input) {
        this.input = input;
    }

    /** The number of lines in all batches so far, including empty lines. */
    long lines() {
        return lines;
    }

    /** Returns the next batch, which is empty at the end of the input. */
    byte[] next() throws IOException {
        var batch = new ByteArrayOutputStream();
        for (int count = 0; count < BATCH_LINES && batch.size() < BATCH_BYTES && fill(); count++) {
            copyLine(batch);
            lines++;
        }
        return batch.toByteArray();
    }

    private void copyLine(ByteArrayOutputStream batch) throws IOException {
        int room = LINE_BYTES_MAX;
        while (fill()) {
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            int kept = Math.min(room, position - start);
            batch.write(buffer, start, kept);
            room -= kept;
            if (position < limit) {
                position++;
                break;
            }
        }
        batch.write('\n');
    }

    /** Returns false at the end of the input. */
    private boolean fill() throws IOException {
        if (position == limit && !hasEnded) {
            position = 0;
            limit = Math.max(0, input.read(buffer));
            hasEnded = limit == 0;
        }
        return position < limit;
    }
}
