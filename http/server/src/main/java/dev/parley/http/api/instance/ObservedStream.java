package dev.parley.http.api.instance;

import dev.parley.http.message.Answer;
import java.io.IOException;
import java.io.OutputStream;

/** A response stream that runs an action when it is closed. */
record ObservedStream(Answer.Stream stream, Runnable onClose) implements Answer.Stream {
    @Override
    public void writeTo(OutputStream out) throws IOException {
        stream.writeTo(out);
    }

    @Override
    public boolean writeNext(OutputStream out, Runnable again) throws IOException {
        return stream.writeNext(out, again);
    }

    @Override
    public void close() {
        onClose.run();
        stream.close();
    }
}
