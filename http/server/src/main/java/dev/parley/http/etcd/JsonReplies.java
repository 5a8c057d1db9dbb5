package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.api.settings.EtcdCompatibility;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import java.io.IOException;
import java.io.OutputStream;

/** Converts the replies of etcd calls to HTTP responses of the JSON gateway. */
final class JsonReplies {
    private JsonReplies() {}

    /** Takes ownership of the reply. */
    static Answer answer(UnaryReply reply) {
        return switch (reply) {
            case UnaryReply.Whole(Message message) -> {
                JsonWriter json =
                        new JsonWriter(1 << 10); // a read has reserved its memory, and other responses are small
                JsonMessages.write(json, message);
                yield Answer.json(200, json);
            }
            case StreamedReply streamed -> Answer.of(200).stream(Answer.JSON, new Body(streamed));
        };
    }

    /** The response to {@code GET /version}. */
    static Answer version(EtcdCompatibility options) {
        JsonWriter json = new JsonWriter(96);
        json.object().name("etcdserver").text(options.version());
        json.name("etcdcluster").text(options.clusterVersion());
        if (options.reportsStorageVersion()) {
            json.name("storage").text(options.clusterVersion());
        }
        return Answer.json(200, json.end());
    }

    private record Body(StreamedReply reply) implements Answer.Stream {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            try {
                reply.writeJson(out);
            } catch (EtcdFailure failure) {
                throw new IOException(failure); // the status is already sent, so only an aborted body can report it
            }
        }

        @Override
        public void close() {
            reply.close();
        }
    }
}
