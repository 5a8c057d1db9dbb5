package dev.parley.http.server.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Parses the messages of clients. Two bytes of input can become an object of a hundred bytes, so the reader asks for the number of objects
 * before it parses a large message, and unknown fields are dropped.
 */
final class GrpcMessages {
    /** A generous estimate for a parsed message, or an element of a list, and for what the call makes of it. */
    private static final int OBJECT_BYTES = 200;

    /** The parser's own limit. */
    private static final int DEPTH_MAX = 100;

    private GrpcMessages() {}

    @SuppressWarnings("unchecked") // the parser belongs to this very type
    static <M extends Message> M parse(byte[] bytes, M type) throws InvalidProtocolBufferException {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        in.enableAliasing(true); // a large value is not copied
        return (M) DiscardUnknownFieldsParser.wrap(type.getParserForType()).parseFrom(in);
    }

    /** The memory that the parsed message takes in addition to its bytes. */
    static long overheadBytes(byte[] bytes, Descriptor type) throws IOException {
        return OBJECT_BYTES * objects(CodedInputStream.newInstance(bytes), type, 0);
    }

    private static long objects(CodedInputStream in, Descriptor type, int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new InvalidProtocolBufferException("messages are nested too deeply");
        }
        long objects = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            boolean isDelimited = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (field != null && isDelimited && field.getType() == FieldDescriptor.Type.MESSAGE) {
                int outerLimit = in.pushLimit(in.readRawVarint32());
                objects += 1 + objects(in, field.getMessageType(), depth + 1);
                in.popLimit(outerLimit);
            } else {
                int before = in.getTotalBytesRead();
                in.skipField(tag);
                if (field != null && field.isRepeated()) {
                    objects += in.getTotalBytesRead() - before; // a packed list has up to one element a byte
                }
            }
        }
        return objects;
    }
}
