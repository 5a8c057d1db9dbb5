package dev.parley.http.cli.moving.etcd;

import java.io.IOException;
import java.util.Iterator;
import tools.jackson.databind.JsonNode;

/** The etcd API of a server, as JSON. Any thread. */
public interface Gateway {
    /** What becomes of the messages of an answer, which may come one by one. */
    @FunctionalInterface
    interface Reader<T> {
        T read(Iterator<JsonNode> messages) throws IOException;
    }

    /**
     * @param path such as {@code /v3/kv/range}
     * @param body one message, or several in a row
     * @throws MovingFailure when there is no answer, or a refusal
     */
    <T> T ask(String path, String body, Reader<T> reader);

    default JsonNode ask(String path, String body) {
        return ask(path, body, Iterator::next);
    }
}
