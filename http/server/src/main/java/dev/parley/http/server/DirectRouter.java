package dev.parley.http.server;

import dev.parley.http.api.route.Route;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recognizes the paths of {@linkplain Route#direct direct routes}. It runs for every request on the thread that reads from all clients, so it
 * only compares prefixes and suffixes. Immutable.
 */
final class DirectRouter {
    /** A route with one placeholder, and the text before and after the placeholder. */
    private record Pattern(String prefix, String suffix, boolean takesRest, Route route) {
        boolean matches(String path) {
            if (!path.startsWith(prefix) || !path.endsWith(suffix)) {
                return false;
            }
            return takesRest
                    || (path.length() > prefix.length() + suffix.length()
                            && parameter(path).indexOf('/') < 0);
        }

        String parameter(String path) {
            return path.substring(prefix.length(), path.length() - suffix.length());
        }
    }

    private final Map<String, RouteMatch> byPath = new HashMap<>();
    private final List<Pattern> patterns = new ArrayList<>();

    /** @param routes those that are not direct are skipped */
    DirectRouter(List<Route> routes) {
        routes.stream().filter(Route::isDirect).forEach(this::add);
    }

    private void add(Route route) {
        String[] literals = route.template().split("<[a-z]+>", -1);
        switch (literals.length) {
            case 1 -> byPath.put(route.template(), new RouteMatch(route, List.of()));
            case 2 -> patterns.add(new Pattern(literals[0], literals[1], route.takesRest(), route));
            default ->
                throw new IllegalArgumentException("a direct route has at most one placeholder: " + route.template());
        }
    }

    Optional<RouteMatch> find(String path) {
        RouteMatch exact = byPath.get(path);
        if (exact != null) {
            return Optional.of(exact);
        }
        for (Pattern pattern : patterns) {
            if (pattern.matches(path)) {
                return Optional.of(new RouteMatch(pattern.route(), List.of(pattern.parameter(path))));
            }
        }
        return Optional.empty();
    }
}
