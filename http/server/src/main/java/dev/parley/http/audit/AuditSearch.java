package dev.parley.http.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.json.JsonLimits;
import dev.parley.http.audit.AuditPage.Cursor;
import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads one page of the audit log, from the newest line backwards. A page examines a bounded part of the log, so a selective query can
 * return few entries or none, together with a cursor to continue from.
 */
final class AuditSearch {
    /** Large enough for the longest line. */
    private static final int BLOCK_BYTES = AuditLine.BYTES_MAX;

    private static final int BLOCKS_MAX = 8;
    private static final int PAGE_BYTES_MAX = 1 << 20;
    private static final Duration FOLDED_WITHIN = Duration.ofMinutes(1);
    private static final ObjectReader JSON = JsonMapper.builder(
                    JsonLimits.factory().build())
            .configureForJackson2()
            .build()
            .reader();

    private final AuditQuery query;
    private final List<JsonNode> found = new ArrayList<>();

    /** For each user and sentence, the result entry that counts that user's older identical reads. */
    private final Map<List<String>, ObjectNode> folding = new HashMap<>();

    private int foundBytes;
    private int damaged;

    private AuditSearch(AuditQuery query) {
        this.query = query;
    }

    static AuditPage run(AuditFiles files, AuditQuery query) throws IOException {
        AuditSearch search = new AuditSearch(query);
        Cursor cursor = query.before().orElse(new Cursor(Integer.MAX_VALUE, 0));
        for (int blocks = 0; blocks < BLOCKS_MAX && !search.isFull(); blocks++) {
            Optional<AuditFiles.Block> block = files.readBefore(cursor, BLOCK_BYTES);
            if (block.isEmpty()) {
                return search.page(Optional.empty());
            }
            cursor = search.scan(block.get());
        }
        return search.page(Optional.of(cursor));
    }

    private AuditPage page(Optional<Cursor> next) {
        return new AuditPage(found.stream().map(JsonNode::toString).toList(), damaged, next);
    }

    private boolean isFull() {
        return found.size() >= query.limit() || foundBytes >= PAGE_BYTES_MAX;
    }

    /** @return the start of the oldest line that was examined */
    private Cursor scan(AuditFiles.Block block) {
        byte[] bytes = block.bytes();
        long offset = block.start().offset();
        int end = bytes.length;
        while (end > 0 && !isFull()) {
            int textEnd = bytes[end - 1] == '\n' ? end - 1 : end;
            int start = textEnd;
            while (start > 0 && bytes[start - 1] != '\n') {
                start--;
            }
            if (start == 0 && offset > 0 && end < bytes.length) {
                break; // this line begins before the block, so the next block has all of it
            }
            examine(AuditLine.plain(Arrays.copyOfRange(bytes, start, textEnd), offset + start == 0));
            end = start;
        }
        return new Cursor(block.start().file(), offset + end);
    }

    private void examine(byte[] line) {
        Turns.step(line.length);
        if (line.length == 0) {
            return;
        }
        if (AuditLine.frame(line).isEmpty()) {
            damaged++;
            return;
        }
        String text = new String(line, UTF_8);
        try {
            JsonNode entry = LegacySentences.complete(JSON.readTree(text));
            AuditQuery.Match match = query.match(entry);
            if (match == AuditQuery.Match.POSSIBLE && entry instanceof ObjectNode fields) {
                fields.put("possible_match", true);
            }
            if (match != AuditQuery.Match.NONE && !(query.folds() && fold(entry, match))) {
                found.add(entry);
                foundBytes += line.length;
            }
        } catch (JacksonException | DateTimeParseException notWrittenByNode) {
            damaged++;
        }
    }

    /**
     * After a change, thousands of instances read the same secrets. Folding those reads hides nobody, because each user keeps an entry.
     *
     * @return whether the entry was counted in a newer one
     */
    private boolean fold(JsonNode entry, AuditQuery.Match match) {
        if (!(entry instanceof ObjectNode read)
                || !entry.path("method").asString("").equals("GET")) {
            return false;
        }
        List<String> key =
                List.of(read.path("user").asString(""), read.path("sentence").asString(""), match.name());
        ObjectNode newer = folding.get(key);
        if (newer == null || timeOf(read).plus(FOLDED_WITHIN).isBefore(timeOf(newer))) {
            folding.put(key, read);
            return false;
        }
        newer.put("repeats", newer.path("repeats").asInt(1) + 1);
        return true;
    }

    private static Instant timeOf(JsonNode entry) {
        return Instant.parse(entry.path("time").asString(""));
    }
}
