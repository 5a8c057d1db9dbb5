package dev.parley.http.api.answer;

import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.TextEncoding;
import dev.parley.store.data.Version;

/** Writes a key with its version as JSON. */
public final class KeyJson {
    private KeyJson() {}

    public static void write(JsonWriter json, Key key, Version.Live version, boolean withValue, boolean base64) {
        json.object();
        fields(json, key, version, withValue, base64);
        json.end();
    }

    /** Writes {@code key}, and when it is no text the bytes as {@code key_base64}: those keys come from the etcd API. */
    public static void key(JsonWriter json, Key key) {
        json.name("key");
        text(json, key);
        if (!isUtf8(key)) {
            json.name("key_base64").base64(key.bytes().unsafeArray());
        }
    }

    /** Writes a string, with U+FFFD for bytes that are no UTF-8. */
    public static void text(JsonWriter json, Key key) {
        if (isUtf8(key)) {
            json.utf8(key.bytes().unsafeArray());
        } else {
            json.text(key.toString());
        }
    }

    private static boolean isUtf8(Key key) {
        return TextEncoding.isUtf8(key.bytes().unsafeArray());
    }

    /** Writes the members into an object that has begun. */
    public static void fields(JsonWriter json, Key key, Version.Live version, boolean withValue, boolean base64) {
        key(json, key);
        content(json, version, withValue, base64);
    }

    /** Writes the members without the key into an object that has begun. */
    public static void content(JsonWriter json, Version.Live version, boolean withValue, boolean base64) {
        if (withValue) {
            value(json, version.value().unsafeArray(), base64);
        }
        json.name("content_type").text(version.contentType());
        json.name("create_revision").number(version.createRevision());
        json.name("mod_revision").number(version.modRevision());
        json.name("version").number(version.version());
        if (version.lease() != LeaseId.NONE) {
            json.name("lease").text(Long.toString(version.lease()));
        }
    }

    /** Writes {@code value} when the bytes are well-formed UTF-8, otherwise or on request {@code value_base64}. */
    public static void value(JsonWriter json, byte[] value, boolean base64) {
        if (!base64 && TextEncoding.isUtf8(value)) {
            json.name("value").utf8(value);
        } else {
            json.name("value_base64").base64(value);
        }
    }
}
