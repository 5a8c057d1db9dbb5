package dev.parley.http.api.ledger;

import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.watch.LedgerFeed;
import dev.parley.http.api.watch.WatchFeed;
import dev.parley.http.api.watch.WatchService;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.data.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code /v1/ledgers/<context>/watch}: the entries of a ledger as they come, in their order, each once. */
record LedgerWatch(WatchService desk) {
    private static final List<String> PARAMETERS =
            List.of("key", "from", "base64", "wait", "consistency", "min_revision", "timeout");

    Answer get(ApiRequest request, String rest) {
        return prepare(request, rest).get();
    }

    private Supplier<Answer> prepare(ApiRequest request, String rest) {
        String ledger = ResourceNames.ofPath(rest);
        Params params = request.params(PARAMETERS);
        Optional<Key> key = LedgerResource.key(params);
        Optional<Duration> wait = WatchService.wait(request, params);
        Optional<Long> from = from(request, params);
        ReadLevel level = ReadLevel.of(params);
        try (OpenRead read = level.beginning(from.isPresent()).open(request.replica())) {
            WatchFeed feed = new LedgerFeed(ledger, key, params.flag("base64"), from, read);
            return desk.prepare(
                    request, params, read, WatchedRange.ofLedger(ledger, key), feed, wait, Optional.empty());
        }
    }

    private static Optional<Long> from(Request request, Params params) {
        Optional<Long> from = params.number("from", 0, Numbers.MAX);
        Optional<String> last = request.header("Last-Event-ID");
        return last.isEmpty()
                ? from
                : Optional.of(Numbers.parse(last.get())
                                .orElseThrow(() -> Problem.header(
                                        "Last-Event-ID",
                                        "Last-Event-ID must be the sequence number of a ledger entry."))
                        + 1);
    }
}
