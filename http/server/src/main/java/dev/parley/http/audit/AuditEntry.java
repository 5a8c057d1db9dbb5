package dev.parley.http.audit;

import dev.parley.http.message.JsonWriter;
import java.util.Optional;

/** What a line of the audit log tells. */
public sealed interface AuditEntry {
    /** Unix milliseconds. */
    long atMillis();

    /** Writes the members that only this kind of line has. */
    void writeTo(JsonWriter json);

    /**
     * The first line of a file.
     *
     * @param former what the file before it held at its end; empty for the first file
     */
    record Begun(long atMillis, String file, Optional<AuditRoot> former) implements AuditEntry {
        @Override
        public void writeTo(JsonWriter json) {
            json.name("begins").text(file);
            former.ifPresent(root -> {
                json.name("after");
                root.writeTo(json);
            });
        }
    }

    /** So many lines were lost, because the disk was full or too slow. */
    record Dropped(long atMillis, long count) implements AuditEntry {
        @Override
        public void writeTo(JsonWriter json) {
            json.name("dropped").number(count);
        }
    }

    /**
     * Something that happened in the cluster, with or without a request. Every node records it, so that no node's failure loses it.
     *
     * @param event the id of the cluster's event; together with the time, it tells readers that lines of several nodes are copies
     */
    record Happened(long atMillis, String event, String sentence) implements AuditEntry {
        public Happened {
            sentence = AuditText.sentence(sentence);
        }

        @Override
        public void writeTo(JsonWriter json) {
            // The console of version 1.0 expects a route and objects in every entry.
            json.name("event").text(event).name("route").text("");
            json.name("objects").array().endArray();
            json.name("sentence").text(sentence);
        }
    }

    /**
     * A request, and what became of it.
     *
     * @param user empty when nobody has said who asks
     * @param address of the client, or of the proxy before it
     * @param route as the reference writes it; empty when the path leads nowhere
     * @param status 499 when the client did not wait for the answer
     * @param revision that the answer reflects; 0 when it names none
     * @param comment the reason that the client gave for a write; may be empty
     * @param sentence what happened, for people
     */
    record Answered(
            long atMillis,
            String user,
            String address,
            String method,
            String route,
            AuditObjects objects,
            int status,
            long revision,
            String requestId,
            String comment,
            AuditOutcome outcome,
            String sentence)
            implements AuditEntry {
        /** Roughly what the entry takes in memory while it waits to be written. */
        long bytes() {
            long bytes = 300 + 2L * (user.length() + method.length() + requestId.length() + comment.length());
            bytes += 48 + 2L * sentence.length();
            return bytes + objects.heapBytes();
        }

        /** Whether the node turned the request away, as it does for anybody who lacks a permission or arrives while it is overloaded. */
        boolean wasRefused() {
            return status == 401 || status == 403 || status == 503;
        }

        @Override
        public void writeTo(JsonWriter json) {
            json.name("user").text(user).name("address").text(address);
            json.name("method").text(method).name("route").text(route);
            objects.writeTo(json);
            json.name("status").number(status).name("revision").number(revision);
            json.name("request_id").text(requestId);
            if (!comment.isEmpty()) {
                json.name("comment").text(comment);
            }
            json.name("outcome").text(outcome.text()).name("sentence").text(sentence);
        }
    }
}
