package dev.parley.http.api.caller;

import dev.parley.coordination.event.EventLog;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestIds;
import dev.parley.store.command.LivenessCommand.Origin;

/** Ties the events that a request causes to that request. */
public final class EventOrigins {
    private static final int TRACE_BEGIN = 3;
    private static final int TRACE_END = 35;

    private EventOrigins() {}

    /** The trace id of the request when it has one, or else the id of the request. */
    public static String correlation(Request request) {
        return RequestIds.trace(request)
                .map(trace -> trace.substring(TRACE_BEGIN, TRACE_END))
                .orElse(request.id());
    }

    public static Origin of(Request request, EventLog events) {
        return new Origin(events.stamp(), correlation(request));
    }
}
