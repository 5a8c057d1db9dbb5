package dev.parley.http.server;

import dev.parley.http.api.route.Route;
import java.util.List;

/**
 * The route that a request's path leads to.
 *
 * @param parameters the path parameters in their order, still percent-encoded
 */
record RouteMatch(Route route, List<String> parameters) {
    /** The first path parameter; empty if the route has none. */
    String subject() {
        return parameters.isEmpty() ? "" : parameters.getFirst();
    }
}
