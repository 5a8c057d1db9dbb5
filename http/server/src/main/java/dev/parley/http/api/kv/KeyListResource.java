package dev.parley.http.api.kv;

import dev.parley.http.api.answer.KeyJson;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Cursor;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.KeyRanges;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code /v1/kv}: ranges of keys. */
public final class KeyListResource implements Resource {
    private static final int LIMIT_DEFAULT = 100;

    /** A page ends early when its values measure this much, so that an answer stays bounded. */
    private static final long PAGE_BYTES_MAX = 8 << 20;

    /** A search ends a page, also an empty one, when it has looked at this much. */
    private static final long SEARCHED_BYTES_MAX = 16 << 20;

    /** What looking at a key costs beside its bytes. */
    private static final int SEARCHED_KEY_BYTES = 256;

    private static final List<String> GET_PARAMETERS = parameters();
    private static final List<String> DELETE_PARAMETERS = List.of("prefix", "start", "end", "all", "timeout");

    private final RangeDelete rangeDelete;

    public KeyListResource(RangeDelete rangeDelete) {
        this.rangeDelete = rangeDelete;
    }

    private static List<String> parameters() {
        List<String> parameters = new ArrayList<>(KeyRanges.PARAMETERS);
        parameters.addAll(
                List.of("limit", "after", "reverse", "keys_only", "count_only", "base64", "contains", "delimiter"));
        parameters.addAll(ReadLevel.PARAMETERS);
        return List.copyOf(parameters);
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/kv", RouteRights.range(AccessKind.KEY), AuditClass.DATA)
                .direct("GET", "list the keys[ in <object>]", this::get)
                .direct("DELETE", "delete the keys[ in <object>]", this::delete));
    }

    private record Page(
            KeyRange range,
            boolean reverse,
            int limit,
            boolean keysOnly,
            boolean base64,
            Optional<TextSearch> search,
            Optional<KeyFolders> folders) {
        static Page of(Params params) {
            if (params.has("contains") && params.has("delimiter")) {
                throw Problem.parameter(
                        "delimiter",
                        "The parameters \"contains\" and \"delimiter\" cannot be combined, because a"
                                + " search lists keys, not directories.");
            }
            return new Page(
                    KeyRanges.of(params),
                    params.flag("reverse"),
                    params.number("limit", 1, Limits.RANGE_ITEMS_MAX)
                            .map(Long::intValue)
                            .orElse(LIMIT_DEFAULT),
                    params.flag("keys_only"),
                    params.flag("base64"),
                    TextSearch.of(params),
                    KeyFolders.of(params));
        }

        /** What is left after a page. */
        KeyRange after(Cursor cursor) {
            return folders.flatMap(tree -> tree.of(cursor.lastKey()))
                    .map(folder -> KeyFolders.behind(folder, range, reverse))
                    .orElseGet(() -> cursor.rest(range, reverse));
        }
    }

    private Answer get(ApiRequest request, String rest) {
        Params params = request.params(GET_PARAMETERS);
        Page page = Page.of(params);
        boolean countOnly = params.flag("count_only");
        ReadLevel level = ReadLevel.of(params);
        Optional<Cursor> after = params.text("after").map(text -> cursor(text, page, level));
        if (countOnly && after.isPresent()) {
            throw Problem.parameter(
                    "after", "count_only counts the whole range, and cannot be combined with \"after\".");
        }
        params.firstOf(List.of("contains", "delimiter"))
                .filter(name -> countOnly)
                .ifPresent(name -> {
                    throw Problem.parameter(
                            name,
                            "count_only counts every key in the range, and cannot be combined with \"" + name + "\".");
                });
        ReadLevel at = after.map(cursor -> level.at(cursor.revision())).orElse(level);
        try (OpenRead read = at.open(request.replica())) {
            if (countOnly) {
                return count(read, page.range());
            }
            return list(
                    read,
                    new Filler(page, request.heap()),
                    page,
                    after.map(page::after).orElse(page.range()));
        }
    }

    private static Cursor cursor(String text, Page page, ReadLevel level) {
        Cursor cursor = Cursor.decode(text, page.range(), page.reverse())
                .orElseThrow(() -> Problem.parameter(
                        "after",
                        "after must be the unchanged value of \"next\" from a previous page with the"
                                + " same range and direction."));
        if (level.revision().map(revision -> revision != cursor.revision()).orElse(false)) {
            throw Problem.parameter(
                    "revision",
                    "All pages of this list are read at revision " + cursor.revision()
                            + ". Use that revision, or omit the parameter.");
        }
        return cursor;
    }

    private static Answer count(OpenRead read, KeyRange range) {
        JsonWriter json = new JsonWriter(64);
        json.object().name("revision").number(read.revision());
        // A count has the fields of a page, so that a generated client has one type for both.
        json.name("items")
                .array()
                .endArray()
                .name("more")
                .bool(false)
                .name("next")
                .nothing();
        json.name("count").number(read.count(range)).end();
        return read.mark(Answer.json(200, json));
    }

    private static Answer list(OpenRead read, Filler filler, Page page, KeyRange range) {
        KeyRange rest = range;
        do {
            filler.folder = Optional.empty();
            read.scan(rest, page.reverse(), filler::visit);
            if (filler.folder.isPresent()) {
                rest = KeyFolders.behind(filler.folder.get(), rest, page.reverse());
            }
        } while (filler.folder.isPresent());
        filler.json.endArray();
        filler.json.name("revision").number(read.revision());
        filler.json.name("more").bool(filler.more);
        filler.json.name("next");
        if (filler.more) {
            filler.json.text(new Cursor(read.revision(), filler.last).encode(page.range(), page.reverse()));
        } else {
            filler.json.nothing();
        }
        return read.mark(Answer.json(200, filler.json.end()));
    }

    /** Fills one page. */
    private static final class Filler {
        private final JsonWriter json;
        private final Page page;
        private int count;
        private long searchedBytes;
        private boolean more;
        private Bytes last = Bytes.EMPTY;

        /** The one that has just been written, whose other keys are passed over. */
        private Optional<Bytes> folder = Optional.empty();

        Filler(Page page, HeapShare.Part heap) {
            this.json = new JsonWriter(4 << 10, heap);
            this.page = page;
            json.object().name("items").array();
        }

        boolean visit(Key key, Version.Live version) {
            if (count == page.limit()
                    || count > 0 && json.size() >= PAGE_BYTES_MAX
                    || searchedBytes >= SEARCHED_BYTES_MAX) {
                more = true;
                return false;
            }
            last = key.bytes();
            folder = page.folders().flatMap(tree -> tree.of(key.bytes()));
            if (folder.isPresent()) {
                json.object().name("prefix").text(folder.get().utf8()).end();
                count++;
                return false;
            }
            if (page.search().isPresent()) {
                searchedBytes += SEARCHED_KEY_BYTES + version.value().size();
                if (!page.search().get().finds(key, version)) {
                    return true;
                }
            }
            write(key, version);
            count++;
            return true;
        }

        private void write(Key key, Version.Live version) {
            json.object();
            KeyJson.fields(json, key, version, !page.keysOnly(), page.base64());
            if (page.keysOnly()) {
                page.search()
                        .flatMap(search -> search.excerpt(version.value()))
                        .ifPresent(excerpt -> json.name("excerpt").text(excerpt));
            }
            json.end();
        }
    }

    private Answer delete(ApiRequest request, String rest) {
        Params params = request.params(DELETE_PARAMETERS);
        KeyRange range = KeyRanges.toDelete(params);
        return rangeDelete.run(range, WriteHeaders.of(request), request, params.timeout());
    }
}
