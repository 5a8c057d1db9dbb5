package dev.parley.http.api.config;

import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.read.ReadableFilter;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.config.UncompactedHistory;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.view.ClusterState;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;

/** {@code /v1/config-history}: every version of an entry or of all with a prefix, newest first. */
public final class ConfigHistoryResource implements Resource {
    private static final int LIMIT_DEFAULT = 100;

    /** Revisions looked at for one page; then the client goes on from there. */
    private static final int REVISIONS_PER_PAGE_MAX = 100_000;

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/config-history", ReadableFilter.RIGHTS, AuditClass.CONTROL)
                .get("read the history of the configuration", this::get));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        List<String> known = new ArrayList<>(WatchedRange.CONFIG_PARAMETERS);
        known.addAll(List.of("limit", "before", ReadableFilter.PARAMETER, "consistency", "min_revision", "timeout"));
        Params params = request.params(known);
        KeyRange range = WatchedRange.ofConfig(params).range();
        long limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX).orElse((long) LIMIT_DEFAULT);
        long before = params.number("before", 1, Numbers.MAX).orElse(Numbers.MAX);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            var filter = ReadableFilter.of(request.caller(), params, range);
            return filter.mark(read.mark(Answer.json(200, page(filter, read, range, limit, before))));
        }
    }

    private static JsonWriter page(ReadableFilter filter, OpenRead read, KeyRange range, long limit, long before) {
        long compacted = ClusterState.compactionRevision(read.view());
        ConfigHistoryPage page = new ConfigHistoryPage(read, filter, new HistoryRedactor(filter.caller()::may), limit);
        long newest = Math.min(before - 1, read.revision());
        UncompactedHistory.visit(read.view(), range, newest, REVISIONS_PER_PAGE_MAX, page::add)
                .ifPresent(page::continueAt);
        if (compacted <= 1) {
            return page.end(1);
        }
        if (!page.hasMore()) {
            ArchivedHistory.visit(
                    read.view(), range, Math.min(before, Math.min(compacted, read.revision() + 1)), page::add);
        }
        long completeSince = Math.min(compacted, ArchivedHistory.completeSince(read.view(), range));
        if (page.isEmpty() && before < completeSince && completeSince > 1) {
            throw read.mark(Compaction.problem("before", completeSince));
        }
        return page.end(completeSince);
    }
}
