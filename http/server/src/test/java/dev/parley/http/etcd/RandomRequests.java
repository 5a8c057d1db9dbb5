package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.parley.http.server.TestServer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates requests from the descriptors of etcd's messages. Values come from small sets, so that requests refer to each other. */
public final class RandomRequests {
    private static final List<Long> NUMBERS = List.of(
            1L,
            2L,
            3L,
            7L,
            60L,
            -1L,
            -2L,
            1L << 31,
            9_000_000_001L,
            Long.MAX_VALUE,
            Long.MAX_VALUE - 1,
            Long.MIN_VALUE);
    private static final List<String> TEXTS = List.of(
            "a",
            "a",
            "a/",
            "a/1",
            "a0",
            "b",
            "b",
            "\0",
            "\u00ff\u00ff",
            "*",
            "a b\n",
            "k".repeat(1_024),
            "k".repeat(5_000));
    private static final int DEPTH_MAX = 6;

    private final Random random;

    public RandomRequests(Random random) {
        this.random = random;
    }

    /** Every call of the API, beginning with those of the service {@code KV}. */
    public static List<EtcdCall> calls(TestServer server) {
        EtcdNode node = TestEtcdNodes.of(server.node().replica());
        List<EtcdCall> all = new ArrayList<>(EtcdCalls.of(node));
        all.addAll(new HealthCalls(node).all());
        return all;
    }

    /** @param type the default instance of the message */
    public Message next(Message type) {
        return fill(type.newBuilderForType(), 0);
    }

    private Message fill(Message.Builder message, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean isEssential = field.getNumber() == 1 || field.getName().equals("key");
            if (depth == DEPTH_MAX || random.nextInt(10) >= (isEssential ? 9 : 4)) {
                continue;
            }
            if (field.isRepeated()) {
                for (int count = random.nextInt(4); count > 0; count--) {
                    message.addRepeatedField(field, value(message, field, depth));
                }
            } else {
                message.setField(field, value(message, field, depth));
            }
        }
        return message.build();
    }

    private Object value(Message.Builder message, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case MESSAGE -> fill(message.newBuilderForField(field), depth + 1);
            case LONG -> pick(NUMBERS);
            case BOOLEAN -> true;
            case STRING -> pick(TEXTS);
            case BYTE_STRING -> ByteString.copyFrom(pick(TEXTS), StandardCharsets.ISO_8859_1);
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(-1, 6));
            default -> throw new IllegalArgumentException("no generator for " + field);
        };
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
