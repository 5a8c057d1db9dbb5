package dev.parley.http.etcd;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.etcd.message.ResponseOp;
import dev.parley.http.etcd.message.TxnResponse;
import dev.parley.http.message.JsonWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/**
 * A response to a range or a read-only transaction that is too large to build in memory. gRPC sends the length of a message first, so the
 * ranges are read twice at the same revision: once to measure them, and once to send them.
 */
public final class StreamedReply implements UnaryReply {
    private static final int BUFFER_BYTES = 64 << 10;

    private final Part root;
    private final PinnedView pinned;

    StreamedReply(Part root, PinnedView pinned) {
        this.root = root;
        this.pinned = pinned;
    }

    /** A message whose one large field is kept apart from its other fields. */
    sealed interface Part {
        /** The message without the large field. */
        Message rest();

        FieldDescriptor field();

        /** The length of the whole message in protobuf's encoding. */
        long size();
    }

    private record Keys(Message rest, FieldDescriptor field, StreamedRange range, long size) implements Part {}

    private record Parent(Message rest, FieldDescriptor field, List<Part> children, long size) implements Part {}

    /** Reads the range once to measure it. @param counted has the header and the count */
    static Part range(RangeResponse counted, StreamedRange range) {
        long[] size = {0};
        boolean more = range.forEachBatch(batch -> batch.forEach(
                key -> size[0] += CodedOutputStream.computeMessageSize(RangeResponse.KVS_FIELD_NUMBER, key)));
        RangeResponse rest = counted.toBuilder().setMore(more).build();
        return new Keys(rest, field(rest, RangeResponse.KVS_FIELD_NUMBER), range, rest.getSerializedSize() + size[0]);
    }

    /** @param responses ranges and nested transactions */
    static Part transaction(TxnResponse outcome, List<Part> responses) {
        return parent(
                outcome.toBuilder().clearResponses().build(),
                TxnResponse.RESPONSES_FIELD_NUMBER,
                responses.stream().map(StreamedReply::operation).toList());
    }

    private static Part operation(Part response) {
        int field = response instanceof Keys
                ? ResponseOp.RESPONSE_RANGE_FIELD_NUMBER
                : ResponseOp.RESPONSE_TXN_FIELD_NUMBER;
        return parent(ResponseOp.getDefaultInstance(), field, List.of(response));
    }

    private static Part parent(Message rest, int field, List<Part> children) {
        long size = rest.getSerializedSize();
        for (Part child : children) {
            size += CodedOutputStream.computeTagSize(field)
                    + CodedOutputStream.computeUInt64SizeNoTag(child.size())
                    + child.size();
        }
        return new Parent(rest, field(rest, field), children, size);
    }

    private static FieldDescriptor field(Message message, int number) {
        return message.getDescriptorForType().findFieldByNumber(number);
    }

    /** The number of bytes that {@link #writeProtobuf} writes. */
    public long size() {
        return root.size();
    }

    /** @throws EtcdFailure if the rest cannot be read; the message is incomplete then */
    public void writeProtobuf(OutputStream to) throws IOException {
        CodedOutputStream out = CodedOutputStream.newInstance(to, BUFFER_BYTES);
        writeProtobuf(root, out);
        out.flush();
    }

    /** Protobuf allows fields in any order, so the large one can come last. */
    private static void writeProtobuf(Part part, CodedOutputStream out) throws IOException {
        part.rest().writeTo(out);
        int field = part.field().getNumber();
        switch (part) {
            case Keys keys -> forEach(keys.range(), key -> out.writeMessage(field, key));
            case Parent parent -> {
                for (Part child : parent.children()) {
                    out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                    out.writeUInt64NoTag(child.size());
                    writeProtobuf(child, out);
                }
            }
        }
    }

    /** @throws EtcdFailure as {@link #writeProtobuf} */
    void writeJson(OutputStream out) throws IOException {
        JsonWriter json = new JsonWriter(BUFFER_BYTES);
        writeJson(root, json, out);
        json.drainTo(out);
    }

    private static void writeJson(Part part, JsonWriter json, OutputStream out) throws IOException {
        json.object();
        for (Map.Entry<FieldDescriptor, Object> field :
                part.rest().getAllFields().entrySet()) {
            JsonMessages.writeField(json, field.getKey(), field.getValue());
        }
        if (part.size() > part.rest().getSerializedSize()) { // etcd omits empty lists
            json.name(part.field().getName());
            if (part.field().isRepeated()) {
                writeJsonValues(part, json.array(), out);
                json.endArray();
            } else {
                writeJsonValues(part, json, out);
            }
        }
        json.end();
    }

    private static void writeJsonValues(Part part, JsonWriter json, OutputStream out) throws IOException {
        switch (part) {
            case Keys keys ->
                forEach(keys.range(), key -> {
                    JsonMessages.write(json, key);
                    if (json.size() >= BUFFER_BYTES) {
                        json.drainTo(out);
                    }
                });
            case Parent parent -> {
                for (Part child : parent.children()) {
                    writeJson(child, json, out);
                }
            }
        }
    }

    private interface KeyWriter {
        void write(KeyValue key) throws IOException;
    }

    private static void forEach(StreamedRange range, KeyWriter writer) throws IOException {
        try {
            range.forEachBatch(batch -> {
                try {
                    for (KeyValue key : batch) {
                        writer.write(key);
                    }
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            });
        } catch (UncheckedIOException failure) {
            throw new IOException(failure);
        }
    }

    @Override
    public void close() {
        pinned.close();
    }
}
