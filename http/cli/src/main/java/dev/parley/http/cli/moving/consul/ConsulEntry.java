package dev.parley.http.cli.moving.consul;

import dev.parley.store.data.Texts;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.StringNode;

/**
 * One key of an export.
 *
 * @param number the position in the export, from 1
 * @param hasFlags whether Consul stores a number other than 0 beside the value
 */
record ConsulEntry(int number, String key, byte[] value, boolean hasFlags) {
    private static final int KEYS_SHOWN = 5;
    private static final int KEY_CHARS_SHOWN = 200;

    /** Consul's web interface creates such a key to show a folder. */
    boolean isFolder() {
        return key.endsWith("/") && value.length == 0;
    }

    /** For messages. The quotes make spaces and control characters visible. */
    static String quoted(String key) {
        return StringNode.valueOf(Texts.shortened(key, KEY_CHARS_SHOWN)).toString();
    }

    /** For messages: the number of the entries, and the first keys. */
    static String summary(List<ConsulEntry> entries) {
        return count(entries.size()) + " ("
                + entries.stream()
                        .limit(KEYS_SHOWN)
                        .map(entry -> quoted(entry.key()))
                        .collect(Collectors.joining(", "))
                + (entries.size() > KEYS_SHOWN ? ", …)" : ")");
    }

    static String count(int keys) {
        return keys + (keys == 1 ? " key" : " keys");
    }
}
