package dev.parley.http.message;

import java.util.ArrayList;
import java.util.List;

/**
 * How a page proves who asks where a browser sends no header of its own: by the parameter {@code ticket} of a stream of events or a
 * WebSocket. What serves the request sees the header {@code Authorization}.
 */
public final class Ticket {
    /** The scheme of the header. No client can send a line end there, so a ticket is good for streams alone. */
    public static final String SCHEME = "Ticket\n";

    private static final String HEADER = "Authorization";
    private static final String PARAMETER = "ticket=";

    private Ticket() {}

    /** The request with the header instead of the parameter. A header that was sent counts. */
    static Request.Head inHeader(Request.Head head) {
        if (!head.query().contains(PARAMETER)) {
            return head;
        }
        List<String> headers = new ArrayList<>(head.headers());
        List<String> others = new ArrayList<>();
        boolean proven = false;
        for (int i = 0; i < headers.size(); i += 2) {
            proven |= headers.get(i).equalsIgnoreCase(HEADER);
        }
        for (String piece : head.query().split("&")) {
            if (!piece.startsWith(PARAMETER)) {
                others.add(piece);
            } else if (!proven) {
                headers.addAll(List.of(HEADER, SCHEME + piece.substring(PARAMETER.length())));
                proven = true;
            }
        }
        return new Request.Head(head.method(), head.path(), String.join("&", others), head.hasFragment(), headers);
    }
}
