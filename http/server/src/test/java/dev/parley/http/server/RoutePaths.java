package dev.parley.http.server;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.Route.Handling;
import io.javalin.http.Context;
import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the route of a path independently of the server's routers, and calls its handler without a server. */
public final class RoutePaths {
    private final Map<Route, Pattern> patterns = new LinkedHashMap<>();

    public RoutePaths(List<Route> routes) {
        routes.stream()
                .sorted(Comparator.comparing(route -> !route.parameterNames().isEmpty()))
                .forEach(route -> patterns.put(route, patternOf(route)));
    }

    private static Pattern patternOf(Route route) {
        String parameter = route.takesRest() ? "(.*)" : "([^/]+)";
        return Pattern.compile(route.template().replace(".", "\\.").replaceAll("<[a-z]+>", parameter), Pattern.DOTALL);
    }

    public Optional<Route> routeOf(String path) {
        return find(path).map(RouteMatch::route);
    }

    private Optional<RouteMatch> find(String path) {
        for (Map.Entry<Route, Pattern> entry : patterns.entrySet()) {
            Matcher matcher = entry.getValue().matcher(path);
            if (matcher.matches()) {
                List<String> parameters = IntStream.rangeClosed(1, matcher.groupCount())
                        .mapToObj(matcher::group)
                        .toList();
                return Optional.of(new RouteMatch(entry.getKey(), parameters));
            }
        }
        return Optional.empty();
    }

    /** Serves the request on the calling thread. */
    void serve(ApiRequest request, RequestDispatcher.Exchange exchange) {
        Optional<RouteMatch> match = find(request.path());
        if (match.isEmpty()) {
            exchange.refuseUnknownPath();
        } else if (match.get().route().handlers().get(request.method()) instanceof Handling.Ordinary(var handler)) {
            try {
                exchange.authenticate(match);
                exchange.authorize(match.get().route().rights());
                exchange.respond(handler.handle(contextOf(request, match.get())));
            } catch (RuntimeException | Error failure) {
                exchange.fail(failure);
            }
        } else {
            exchange.serve(match.get());
        }
    }

    private static Context contextOf(ApiRequest request, RouteMatch match) {
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < match.parameters().size(); i++) {
            parameters.put(
                    match.route().parameterNames().get(i), match.parameters().get(i));
        }
        return (Context) Proxy.newProxyInstance(
                Context.class.getClassLoader(),
                new Class<?>[] {Context.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "attribute" -> request;
                    case "pathParam" -> parameters.get((String) arguments[0]);
                    case "pathParamMap" -> parameters;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
