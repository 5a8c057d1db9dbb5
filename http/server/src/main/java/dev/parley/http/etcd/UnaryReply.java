package dev.parley.http.etcd;

import com.google.protobuf.Message;

/** The response to a unary call. The transport closes it after sending it. */
public sealed interface UnaryReply extends AutoCloseable permits UnaryReply.Whole, StreamedReply {
    /** A response that is in memory. */
    record Whole(Message message) implements UnaryReply {
        @Override
        public void close() {}
    }

    @Override
    void close();
}
