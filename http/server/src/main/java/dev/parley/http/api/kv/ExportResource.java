package dev.parley.http.api.kv;

import dev.parley.http.api.read.FinalStar;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.KeyRanges;
import dev.parley.http.message.Params;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.TextEncoding;
import dev.parley.store.data.TypedPrefix;
import dev.parley.store.view.Leases;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** {@code /v1/export}: a range as lines that {@code /v1/bulk} takes, all of one snapshot. A line has no lease, so keys with a lease are left out unless the request asks for them: loading them would make them permanent. */
public final class ExportResource implements Resource {
    private static final int CHUNK_BYTES = 64 << 10;

    private static final List<String> PARAMETERS = parameters();

    private static List<String> parameters() {
        List<String> parameters = new ArrayList<>(KeyRanges.PARAMETERS);
        parameters.addAll(List.of("base64", "include_leased"));
        parameters.addAll(ReadLevel.PARAMETERS);
        return List.copyOf(parameters);
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/export", RouteRights.range(AccessKind.KEY), AuditClass.CONTROL)
                .direct("GET", "start an export of keys[ in <object>]", this::get));
    }

    private Answer get(ApiRequest request, String rest) {
        Params params = request.params(PARAMETERS);
        KeyRange range = KeyRanges.of(params);
        boolean base64 = params.flag("base64");
        boolean includesLeased = params.flag("include_leased");
        OpenRead read = ReadLevel.of(params).open(request.replica());
        try {
            params.bound("prefix")
                    .filter(prefix -> TextEncoding.isUtf8(prefix.unsafeArray()))
                    .ifPresent(prefix -> FinalStar.requireMatch(read, new TypedPrefix(prefix.utf8()), "prefix"));
            long leftOut = includesLeased ? 0 : countLeased(read, range);
            Answer answer = leftOut > 0 ? Answer.of(200).header("Parley-Left-Out", leftOut) : Answer.of(200);
            return read.mark(answer).stream(Answer.NDJSON, new Lines(read, range, base64, includesLeased));
        } catch (RuntimeException failure) {
            read.close();
            throw failure;
        }
    }

    /** The leases list only their current keys, so an earlier revision costs a second pass over the range. */
    private static long countLeased(OpenRead read, KeyRange range) {
        if (!read.isHistorical()) {
            return Leases.countKeys(read.view(), range);
        }
        long[] count = {0};
        read.scan(range, false, (key, version) -> {
            count[0] += version.lease() == LeaseId.NONE ? 0 : 1;
            return true;
        });
        return count[0];
    }

    /** Holds the snapshot until it is written or given up. */
    private record Lines(OpenRead read, KeyRange range, boolean base64, boolean includesLeased)
            implements Answer.Stream {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            JsonWriter json = new JsonWriter(CHUNK_BYTES + (8 << 10));
            try {
                read.scan(range, false, (key, version) -> {
                    if (includesLeased || version.lease() == LeaseId.NONE) {
                        BulkLine.write(json, key, version, base64);
                        flushWhenFull(json, out);
                    }
                    return true;
                });
                json.writeTo(out);
            } catch (UncheckedIOException failure) {
                throw failure.getCause();
            }
        }

        @Override
        public void close() {
            read.close();
        }

        private static void flushWhenFull(JsonWriter json, OutputStream out) {
            if (json.size() >= CHUNK_BYTES) {
                try {
                    json.writeTo(out);
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
                json.clear();
            }
        }
    }
}
