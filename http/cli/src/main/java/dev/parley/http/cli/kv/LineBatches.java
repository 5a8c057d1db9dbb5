package dev.parley.http.cli.kv;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;

/** Cuts a text into batches of whole lines, so that an input of any size needs a bounded amount of memory. */
final class LineBatches {
    static final int BATCH_LINES = 10_000;
    private static final int BATCH_CHARS = 2 << 20;

    /** More than a node accepts. A longer line is cut off here, and the node then refuses it as too long. */
    private static final int LINE_CHARS_MAX = 9 << 20;

    private final Reader input;
    private final char[] buffer = new char[64 << 10];
    private int position;
    private int limit;
    private boolean hasEnded;
    private long lines;

    LineBatches(Reader input) {
        this.input = input;
    }

    /** The number of lines in all batches so far, including empty lines. */
    long lines() {
        return lines;
    }

    /** Returns the next batch in UTF-8, which is empty at the end of the input. */
    byte[] next() throws IOException {
        var batch = new StringBuilder();
        for (int count = 0; count < BATCH_LINES && batch.length() < BATCH_CHARS && fill(); count++) {
            copyLine(batch);
            lines++;
        }
        return batch.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void copyLine(StringBuilder batch) throws IOException {
        int room = LINE_CHARS_MAX;
        while (fill()) {
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            int kept = Math.min(room, position - start);
            batch.append(buffer, start, kept);
            room -= kept;
            if (position < limit) {
                position++;
                break;
            }
        }
        batch.append('\n');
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
