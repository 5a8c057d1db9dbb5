package dev.parley.http.api.read;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import java.util.List;

/**
 * Implements the parameter {@code readable}, with which a listing omits the paths that the caller may not read. Without the parameter such a
 * request is refused, so that no program runs with half of its configuration.
 *
 * @param isPartial whether the caller asked for the filter and may not read the whole range
 */
public record ReadableFilter(Caller caller, boolean isPartial) {
    public static final String PARAMETER = "readable";

    /** A route with these rights must pass everything that it returns through the filter. */
    public static final RouteRights RIGHTS = RouteRights.of((request, subject) -> {
        KeyRange range = RouteRights.selectedRange(request);
        return List.of(
                request.someParams(List.of(PARAMETER)).flag(PARAMETER)
                        ? new Need.Somewhere(Verb.READ, AccessKind.CONFIG, range)
                        : toRead(range));
    });

    public static ReadableFilter of(Caller caller, Params params, KeyRange range) {
        if (params.flag(PARAMETER)) {
            if (!caller.may(toRead(range))) {
                return new ReadableFilter(caller, true);
            }
            // Nothing will be filtered, so a long poll has to end if this permission is revoked.
            caller.require(toRead(range));
        }
        return new ReadableFilter(caller, false);
    }

    private static Need toRead(KeyRange range) {
        return Need.of(Verb.READ, AccessKind.CONFIG, range);
    }

    public boolean includes(Key path) {
        return !isPartial || caller.may(toRead(KeyRange.single(path)));
    }

    /** Returns the read with its scans filtered. */
    public OpenRead apply(OpenRead read) {
        return isPartial ? read.through(entries -> new FilteredView(this, entries)) : read;
    }

    /** The mark is a header because the body of {@code /v1/config} consists of the user's own names. */
    public Answer mark(Answer answer) {
        return isPartial ? answer.header("Parley-Filtered", "true") : answer;
    }

    private record FilteredView(ReadableFilter filter, MapView source) implements ReadThrough {
        @Override
        public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, MapView.Visitor visitor) {
            source.scan(
                    keyspace,
                    range,
                    revision,
                    reverse,
                    (path, live) -> !filter.includes(path) || visitor.visit(path, live));
        }
    }
}
