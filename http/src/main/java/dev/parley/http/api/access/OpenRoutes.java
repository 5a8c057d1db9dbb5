package dev.parley.http.api.access;

import dev.parley.http.api.resource.Route;

/**
 * The routes that take no right.
 *
 * @param withMetrics whether the operator has opened {@code /metrics}, by {@code access.open}
 */
record OpenRoutes(boolean withMetrics) {
    /** Whether nothing is told but how the node fares, or what a page looks like that asks for a token. */
    boolean isForEverybody(Route route) {
        return switch (route.template()) {
            case "/livez", "/readyz", "/health", "/version", "/chat", "/", "/console", "/console/<path>" -> true;
            case "/metrics" -> withMetrics;
            default -> false;
        };
    }

    /** Whether users and their rights decide, for the route or for each of its calls. Nodes prove themselves by the cluster's secret. */
    boolean dependsOnRights(Route route) {
        return !isForEverybody(route) && !route.template().startsWith("/internal/");
    }

    /** Whether anybody may ask, whatever the rights: the route is for everybody, or the request has its own proof. */
    boolean isOpen(Route route) {
        return !dependsOnRights(route)
                || switch (route.template()) {
                    // Each call of the etcd API asks for its own rights.
                    case "/v3/<path>", "/v3alpha/<path>", "/v3beta/<path>", "/v3/watch" -> true;
                    default -> false;
                };
    }
}
