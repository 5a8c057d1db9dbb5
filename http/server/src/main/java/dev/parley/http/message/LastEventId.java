package dev.parley.http.message;

import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a client says where it left a stream of events: in the header {@code Last-Event-ID}. A page may not send that to every other origin,
 * so libraries that stand in for the browser's {@code EventSource} send a parameter instead.
 */
final class LastEventId {
    private static final String HEADER = "Last-Event-ID";
    private static final String PARAMETER = "lastEventId";

    private LastEventId() {}

    /** The request with the header instead of the parameter. When both were sent, the header counts. An empty id is none. */
    static Request.Head inHeader(Request.Head head) {
        List<String> headers = new ArrayList<>(head.headers().size() + 2);
        boolean sent = false;
        for (int i = 0; i < head.headers().size(); i += 2) {
            boolean isId = head.headers().get(i).equalsIgnoreCase(HEADER);
            if (!isId || !head.headers().get(i + 1).isBlank()) {
                headers.addAll(head.headers().subList(i, i + 2));
                sent |= isId;
            }
        }
        Optional<String> id = Optional.empty();
        List<String> others = new ArrayList<>();
        for (String piece : head.query().split("&")) {
            if (piece.startsWith(PARAMETER + "=")) {
                id = Optional.of(decoded(piece)); // the last one counts: libraries append theirs to any address
            } else {
                others.add(piece);
            }
        }
        if (!sent && id.isPresent() && !id.get().isBlank()) {
            headers.addAll(List.of(HEADER, id.get()));
        }
        return new Request.Head(head.method(), head.path(), String.join("&", others), head.hasFragment(), headers);
    }

    private static String decoded(String piece) {
        return Percent.ofQuery(piece.substring(PARAMETER.length() + 1))
                .map(bytes -> Bytes.wrap(bytes).utf8())
                .orElseThrow(() -> Problem.parameter(
                        PARAMETER, "A percent sign in a URL must be followed by two hexadecimal digits."));
    }
}
