package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.Answer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class OpenAnswersTest {
    private final AtomicBoolean allowed = new AtomicBoolean(true);
    private final OpenAnswers open = new OpenAnswers(caller -> allowed.get());

    private Answer.Stream endingAfter(Runnable work) {
        var stream = new Answer.Stream() {
            @Override
            public void writeTo(OutputStream out) {
                work.run();
            }

            @Override
            public void close() {}
        };
        return open.guard(Caller.ANYBODY, stream, () -> {});
    }

    /** The server would finish an answer that is no longer there. */
    @Test
    void aStreamThatWasCutOffDoesNotEndWellToo() throws IOException {
        assertFalse(endingAfter(() -> {}).writeNext(OutputStream.nullOutputStream(), () -> {}));
        Answer.Stream cut = endingAfter(() -> {
            allowed.set(false);
            open.endForbidden();
        });
        assertThrows(IOException.class, () -> cut.writeNext(OutputStream.nullOutputStream(), () -> {}));
    }
}
