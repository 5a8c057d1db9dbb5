package dev.parley.consistency.client;

import dev.parley.consistency.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that a node lists of a range of keys, as of one revision.
 *
 * @param items as the node sent them, in the order of their keys
 */
public record Contents(long revision, List<Json> items) {

    /**
     * Reads all pages, and returns nothing when one was not answered.
     *
     * @param query chooses range, consistency and revision, such as {@code prefix=a&consistency=stale}
     */
    public static Optional<Contents> read(NodeClient node, String query) {
        Pages pages = Pages.read(node, "/v1/kv?" + query, "after");
        long revision = pages.last().member("revision").asLong(-1);
        return pages.complete() ? Optional.of(new Contents(revision, pages.items())) : Optional.empty();
    }

    /**
     * Reads all keys with an ASCII prefix by the API of etcd, and returns nothing when the request was not answered.
     *
     * @param revision at which the node reads its own state; 0 for a linearizable read of the newest state
     */
    public static Optional<Contents> readByEtcd(NodeClient node, String prefix, long revision) {
        Json first = EtcdMessages.bytes(prefix.isEmpty() ? "\0" : prefix);
        Json end = EtcdMessages.bytes(prefix.isEmpty() ? "\0" : prefix + "\u007f");
        Json range = new Json.Obj(Map.of(
                "key", first, "range_end", end, "revision", Json.of(revision), "serializable", Json.of(revision > 0)));
        return Optional.of(node.send("POST", "/v3/kv/range", Map.of(), range.text()))
                .filter(Reply::success)
                .map(Reply::json)
                .map(answer -> new Contents(
                        revision > 0
                                ? revision
                                : EtcdMessages.number(answer.get("header").get("revision")),
                        answer.get("kvs").items().stream()
                                .map(EtcdMessages::item)
                                .toList()));
    }

    /** The SHA-256 of all items, in hexadecimal digits. */
    public String digest() {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            items.forEach(item -> sha.update(item.text().getBytes(StandardCharsets.UTF_8)));
            return HexFormat.of().formatHex(sha.digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Describes the first place where two contents differ. */
    public String difference(Contents other) {
        for (int i = 0; i < Math.max(items.size(), other.items.size()); i++) {
            Json left = i < items.size() ? items.get(i) : Json.NULL;
            Json right = i < other.items.size() ? other.items.get(i) : Json.NULL;
            if (!left.equals(right)) {
                return left.text() + " and " + right.text();
            }
        }
        return items.size() + " and " + other.items.size() + " items";
    }
}
