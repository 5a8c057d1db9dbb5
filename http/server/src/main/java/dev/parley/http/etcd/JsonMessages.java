package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.parley.coordination.json.ParserMessage;
import dev.parley.coordination.json.StrictJson;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.message.JsonWriter;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Messages as etcd's gateway writes and reads them: names in snake case, 64-bit numbers as text, bytes in base64, and nothing that has its
 * default. Protobuf's own {@code JsonFormat} reads only one message from a text.
 */
final class JsonMessages {
    private static final Map<Descriptor, Map<String, FieldDescriptor>> FIELDS = new ConcurrentHashMap<>();

    /** More than any request may have in one list. Three bytes of JSON would otherwise become an object, a million times over. */
    private static final int ELEMENTS_MAX = 1_024;

    private JsonMessages() {}

    // -- writing --------------------------------------------------------------------------------------------------

    static void write(JsonWriter json, Message message) {
        json.object();
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            writeField(json, field.getKey(), field.getValue());
        }
        json.end();
    }

    static void writeField(JsonWriter json, FieldDescriptor field, Object content) {
        json.name(field.getName());
        if (field.isRepeated()) {
            json.array();
            ((List<?>) content).forEach(value -> value(json, field, value));
            json.endArray();
        } else {
            value(json, field, content);
        }
    }

    private static void value(JsonWriter json, FieldDescriptor field, Object value) {
        switch (field.getType()) {
            case MESSAGE -> write(json, (Message) value);
            case BYTES -> json.base64(((ByteString) value).toByteArray());
            case BOOL -> json.bool((Boolean) value);
            case ENUM -> json.text(((EnumValueDescriptor) value).getName());
            case UINT64 -> json.text(Long.toUnsignedString((Long) value));
            case UINT32 -> json.number(Integer.toUnsignedLong((Integer) value));
            default -> json.text(value.toString());
        }
    }

    // -- reading --------------------------------------------------------------------------------------------------

    /** @throws EtcdFailure when it cannot be read */
    static JsonParser parser(byte[] body) {
        try {
            return StrictJson.FACTORY.createParser(ObjectReadContext.empty(), body);
        } catch (JacksonException malformed) {
            throw malformed(malformed);
        }
    }

    /**
     * Reads the next message; empty at the end of the text.
     *
     * @param type the default of the message
     * @throws EtcdFailure when the text is no such message
     */
    static Optional<Message> next(JsonParser in, Message type) {
        try {
            JsonToken token = in.nextToken();
            if (token == null) {
                return Optional.empty();
            }
            return Optional.of(message(in, type.newBuilderForType(), "the body"));
        } catch (JacksonException malformed) {
            throw malformed(malformed);
        }
    }

    private static Message message(JsonParser in, Message.Builder into, String place) {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            throw refused(place + " must be an object");
        }
        Map<String, FieldDescriptor> fields =
                FIELDS.computeIfAbsent(into.getDescriptorForType(), JsonMessages::fieldsByName);
        while (in.nextToken() != JsonToken.END_OBJECT) {
            FieldDescriptor field = fields.get(in.currentName());
            if (in.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            if (field == null) {
                in.skipChildren();
            } else if (!field.isRepeated()) {
                into.setField(field, value(in, into, field));
            } else if (in.currentToken() == JsonToken.START_ARRAY) {
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    if (into.getRepeatedFieldCount(field) == ELEMENTS_MAX) {
                        throw field.getType() == FieldDescriptor.Type.MESSAGE
                                ? EtcdFailure.tooManyOperations()
                                : EtcdFailure.tooLarge();
                    }
                    into.addRepeatedField(field, value(in, into, field));
                }
            } else {
                throw refused(field.getName() + " must be an array");
            }
        }
        return into.build();
    }

    /** In snake case, and in camel case. */
    private static Map<String, FieldDescriptor> fieldsByName(Descriptor message) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        for (FieldDescriptor field : message.getFields()) {
            fields.put(field.getName(), field);
            fields.put(field.getJsonName(), field);
        }
        return fields;
    }

    private static Object value(JsonParser in, Message.Builder into, FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE -> message(in, into.newBuilderForField(field), field.getName());
            case BYTES -> bytes(text(in, field), field);
            case BOOL -> {
                if (!in.currentToken().isBoolean()) {
                    throw refused(field.getName() + " must be true or false");
                }
                yield in.getBooleanValue();
            }
            case ENUM -> enumeration(in, field);
            case UINT64 -> number(in, field, true);
            case STRING -> text(in, field);
            default -> number(in, field, false);
        };
    }

    private static String text(JsonParser in, FieldDescriptor field) {
        if (in.currentToken() != JsonToken.VALUE_STRING) {
            throw refused(field.getName() + " must be a string");
        }
        return in.getString();
    }

    /** Protobuf's JSON mapping allows both alphabets of base64, with or without padding. */
    private static ByteString bytes(String text, FieldDescriptor field) {
        String plain =
                text.replace("\r", "").replace("\n", "").replace('-', '+').replace('_', '/');
        try {
            return UnsafeByteOperations.unsafeWrap(Base64.getDecoder().decode(plain));
        } catch (IllegalArgumentException malformed) {
            throw refused(field.getName() + " must be base64");
        }
    }

    private static Object enumeration(JsonParser in, FieldDescriptor field) {
        if (in.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            return field.getEnumType().findValueByNumberCreatingIfUnknown(in.getIntValue());
        }
        EnumValueDescriptor value = field.getEnumType().findValueByName(text(in, field));
        if (value == null) {
            throw refused(
                    field.getName() + " must be one of " + field.getEnumType().getValues());
        }
        return value;
    }

    private static Object number(JsonParser in, FieldDescriptor field, boolean unsigned) {
        JsonToken token = in.currentToken();
        if (token == JsonToken.VALUE_NUMBER_INT || token == JsonToken.VALUE_STRING) {
            try {
                return unsigned ? Long.parseUnsignedLong(in.getString()) : Long.parseLong(in.getString());
            } catch (NumberFormatException malformed) {
                // refused below
            }
        }
        throw refused(field.getName() + " must be a whole number");
    }

    private static EtcdFailure refused(String what) {
        return EtcdFailure.of(Code.INVALID_ARGUMENT, what);
    }

    private static EtcdFailure malformed(JacksonException cause) {
        String line = ParserMessage.of(cause).lines().findFirst().orElse("");
        return refused("the body is not well-formed JSON: " + line);
    }
}
