package dev.parley.http.api.route;

import dev.parley.http.message.Request;
import java.util.List;
import java.util.Optional;

/** An HTTP API that a node speaks. Its handlers also decide how errors look; a {@code Problem} that they throw is sent as RFC 9457. */
public interface Protocol {
    /** If several routes match a path, the first one serves it. */
    List<Route> routes();

    /**
     * Finds credentials that this protocol's clients send somewhere other than in the {@code Authorization} header.
     *
     * @return the credentials in the syntax of that header
     */
    default Optional<String> credentials(Request request) {
        return Optional.empty();
    }
}
