package dev.parley.http.message;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Splits a stream into lines without copying them. Not thread-safe. */
public final class LineReader {
    public static final int BUFFER_BYTES = 128 << 10;

    private final InputStream in;
    private final int lineBytesMax;
    private final HeapShare.Part heap;
    private byte[] buffer = new byte[BUFFER_BYTES];
    private int lineStart;
    private int lineEnd;
    private int end;
    private boolean overlong;
    private boolean exhausted;

    /** @param heap lends the memory for lines longer than {@link #BUFFER_BYTES} */
    public LineReader(InputStream in, int lineBytesMax, HeapShare.Part heap) {
        this.heap = heap;
        this.in = in;
        this.lineBytesMax = lineBytesMax;
    }

    /** Goes to the next line. @return false at the end; text behind the last line feed is a line too */
    public boolean next() throws IOException {
        int from = Math.min(lineEnd + 1, end);
        lineStart = from;
        overlong = false;
        while (true) {
            for (int i = from; i < end; i++) {
                if (buffer[i] == '\n') {
                    lineEnd = i;
                    return true;
                }
            }
            if (exhausted) {
                lineEnd = end;
                return overlong || end > lineStart;
            }
            makeRoom();
            from = end;
            int read = in.read(buffer, end, buffer.length - end);
            exhausted = read < 0;
            end += Math.max(0, read);
        }
    }

    private void makeRoom() throws IOException {
        if (end < buffer.length) {
            return;
        }
        if (lineStart > 0) {
            System.arraycopy(buffer, lineStart, buffer, 0, end - lineStart);
            end -= lineStart;
            lineStart = 0;
        } else if (buffer.length <= lineBytesMax) {
            int larger = (int) Math.min(buffer.length * 2L, lineBytesMax + 1L);
            if (!heap.take(larger - buffer.length)) {
                throw new IOException("too many large requests are in progress");
            }
            buffer = Arrays.copyOf(buffer, larger);
        } else {
            overlong = true; // drops what was read of the line, as it will drop the rest
            end = 0;
        }
    }

    /** Whether the line is longer than allowed. Then {@link #bytes} does not hold it. */
    public boolean isOverlong() {
        return overlong || length() > lineBytesMax;
    }

    /** Holds the line, from {@link #start} on for {@link #length} bytes, until the next call of {@link #next}. */
    public byte[] bytes() {
        return buffer;
    }

    public int start() {
        return lineStart;
    }

    public int length() {
        int length = lineEnd - lineStart;
        return length > 0 && buffer[lineEnd - 1] == '\r' ? length - 1 : length;
    }
}
