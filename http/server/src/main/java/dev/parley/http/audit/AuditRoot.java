package dev.parley.http.audit;

import dev.parley.http.message.JsonWriter;
import dev.parley.store.merkle.Hash;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a file of the audit log held at some time.
 *
 * @param file the id in its first line
 * @param root of the tree whose leaves are its lines, without line ends
 */
public record AuditRoot(String file, long lines, Hash root) {
    private static final Pattern TEXT =
            Pattern.compile("\\{\"file\":\"([^\"]*)\",\"lines\":(\\d{1,18}),\"root\":\"([0-9a-f]{64})\"}");

    void writeTo(JsonWriter json) {
        json.object().name("file").text(file).name("lines").number(lines);
        json.name("root").text(root.hex()).end();
    }

    /** JSON, as it stands in the ledger and in the first line of the next file. */
    public byte[] toBytes() {
        JsonWriter json = new JsonWriter(192);
        writeTo(json);
        return json.toBytes();
    }

    /** The first one in a text. */
    public static Optional<AuditRoot> in(String text) {
        Matcher found = TEXT.matcher(text);
        return found.find()
                ? Optional.of(new AuditRoot(found.group(1), Long.parseLong(found.group(2)), Hash.ofHex(found.group(3))))
                : Optional.empty();
    }
}
