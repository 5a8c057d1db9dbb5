package dev.parley.http.server;

import dev.parley.coordination.text.Nearest;
import dev.parley.http.api.route.Route;
import dev.parley.http.message.LockPaths;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ResourceNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the request that a refused caller has probably meant, such as a newcomer who tries the paths of Consul or etcd. The advice depends
 * only on the request, so it reveals nothing about stored data.
 */
final class NextRequests {
    private static final String OVERVIEW =
            "GET /v1/openapi.json describes all endpoints, and the console for browsers is at /console/.";

    private static final Pattern ENTRY = Pattern.compile("/v1/(kv|config)/(.*)");

    /** The first match counts. */
    private static final List<Guess> GUESSES = List.of(
            new Guess(
                    "\\S+ /v1/(singletons?|crons?|jobs)\\b.*|POST /v1/processes",
                    "Singletons and jobs are processes: POST /v1/singletons or PUT /v1/processes/<name> registers one,"
                            + " GET /v1/processes lists them, POST /v1/processes/<name>:stop stops one, and"
                            + " DELETE /v1/processes/<name> deletes it. GET /v1/singletons also lists those of the libraries."),
            new Guess(
                    "(PUT|POST) /v1/kv|\\S+ (/v[12])?/(keys?|get|set)(/.*)?|\\S+ /v2/kv(/.*)?",
                    "PUT /v1/kv/<key> stores the request's body as a value, GET /v1/kv/<key> reads it, and"
                            + " GET /v1/kv?prefix=<prefix> lists keys."),
            new Guess(
                    "(PUT|POST|DELETE) /v1/config|\\S+ (/v1)?/(settings?|configs|configuration|set.cluster.wide)(/.*)?",
                    "PUT /v1/config/<path> sets one entry on all nodes, and POST /v1/config-releases sets or deletes"
                            + " several."),
            new Guess(
                    "(PUT|DELETE) /v1/locks/[^/]+",
                    "POST /v1/locks/<name> acquires a lock, and DELETE /v1/locks/<name>/holders/<token> releases it."),
            new Guess(
                    "\\S+ /v1/(watch/.*|subscribe.*)",
                    "GET /v1/watch?prefix=<prefix> watches keys, and GET /v1/config-watch?prefix=<prefix> watches the"
                            + " configuration."),
            new Guess(
                    "\\S+ /v1/(services?|apps?|applications?|catalog|agent/services?|health/service)(/.*)?",
                    "GET /v1/config-apps lists the services that have a configuration. For discovery, an instance"
                            + " registers with PUT /v1/kv/<key>?ttl=10s, and GET /v1/kv?prefix=<prefix> finds it."),
            new Guess("\\S+ /v1/sessions?(/.*)?", "Leases take the place of sessions; POST /v1/leases creates one."),
            new Guess(
                    "\\S+ /v1/(acl|auth|users|roles|tokens)(/.*)?",
                    "GET /v1/access/users lists the users, and" + " roles and tokens are beside them."),
            new Guess("\\S+ /v1/snapshots?", "GET /v1/backup downloads a backup."),
            new Guess(
                    "\\S+ (/v[12])?/(agent|nodes|cluster|status/.+|healthz|ping|info)(/.*)?",
                    "GET /v1/status describes this node, GET /v1/members lists all nodes, and GET /readyz is for health"
                            + " checks."));

    /** @param request matches the method and the path, with a space between them */
    private record Guess(Pattern request, String advice) {
        Guess(String request, String advice) {
            this(Pattern.compile(request), advice);
        }
    }

    private NextRequests() {}

    /** The detail for a path that no route matches. */
    static String ofUnknownPath(String method, String path, List<Route> routes) {
        String slashHint = ResourceNames.slashHint(path);
        String advice = slashHint.isEmpty()
                ? " "
                        + LockPaths.slashAdvice(path)
                                .or(() -> sibling(path, routes))
                                .or(() -> guess(method, path))
                                .or(() -> nearest(path, routes))
                                .orElse(OVERVIEW)
                : slashHint;
        return "The API has no endpoint " + path + "." + advice;
    }

    /** Adds advice to the refusal of a method or an action that a route lacks. */
    static Problem ofUnsupported(Problem problem, String method, String path) {
        return with(problem, guess(method, path));
    }

    /** Adds advice to the refusal of an empty key, or of a missing one whose name looks like a folder. */
    static Problem ofFolder(Problem problem, String method, String path) {
        boolean isFolder = path.endsWith("/") || path.endsWith("*");
        return isFolder ? with(problem, rangeAdvice(method, path)) : problem;
    }

    /** Explains a parameter that other stores take on a single key. The nearest name would be no help for those. */
    static Problem ofUnknownParameter(Problem problem, String method, String path) {
        if (!ENTRY.matcher(path).matches()) {
            return problem;
        }
        String name = problem.field().orElse("");
        Optional<String> advice =
                switch (name) {
                    case "recurse", "recursive", "prefix", "keys", "keys_only", "separator", "delimiter" ->
                        rangeAdvice(method, path);
                    case "raw" -> Optional.of("The body of the response is always the value itself.");
                    case "value" -> Optional.of("Send the value as the body of the request.");
                    case "cas", "prevIndex", "prevExist", "nx" ->
                        Optional.of(
                                "For a conditional write, send the ETag in the header If-Match, or If-None-Match: *.");
                    case "wait", "waitIndex", "index", "watch" ->
                        Optional.of("To wait for a change, send the ETag in the header If-None-Match, together with"
                                + " Prefer: wait=30.");
                    case "acquire", "release" -> Optional.of("POST /v1/locks/<name> acquires a lock.");
                    default -> Optional.empty();
                };
        return advice.map(sentence -> problem.withDetail("Unknown parameter \"" + name + "\". " + sentence))
                .orElse(problem);
    }

    private static Optional<String> rangeAdvice(String method, String path) {
        Matcher entry = ENTRY.matcher(path);
        if (!entry.matches()) {
            return Optional.empty();
        }
        boolean isKey = entry.group(1).equals("kv");
        // A path and a query differ in what they must encode, such as + and &.
        return Percent.ofPath(entry.group(2).replaceFirst("\\*$", ""))
                .map(prefix -> Percent.encode(prefix, "-._~/"))
                .flatMap(prefix -> switch (method) {
                    case "GET", "HEAD" ->
                        Optional.of("To list the " + (isKey ? "keys" : "entries") + " with a prefix, send GET /v1/"
                                + entry.group(1) + "?prefix=" + (prefix.isEmpty() ? "<prefix>" : prefix));
                    case "DELETE" ->
                        Optional.of(
                                isKey
                                        ? "To delete the keys with a prefix, send DELETE /v1/kv?prefix="
                                                + (prefix.isEmpty() ? "<prefix>" : prefix)
                                        : "To delete several entries, send POST /v1/config-releases");
                    default -> Optional.empty();
                })
                .map(advice -> advice + " instead.");
    }

    private static Optional<String> guess(String method, String path) {
        String request = method + " " + path;
        return GUESSES.stream()
                .filter(guess -> guess.request().matcher(request).matches())
                .map(Guess::advice)
                .findFirst();
    }

    /** The route that differs only in the version or in a slash at the end. */
    private static Optional<String> sibling(String path, List<Route> routes) {
        String meant = (path.startsWith("/v1/") ? path : "/v1" + path).replaceFirst("/$", "");
        String collection = collectionOf(meant);
        boolean lacksVersion = !path.startsWith("/v1/");
        boolean exists = collections(routes).contains(collection) && (lacksVersion || meant.equals(collection));
        return exists && !meant.equals(path) ? Optional.of("Did you mean " + meant + "?") : Optional.empty();
    }

    private static Optional<String> nearest(String path, List<Route> routes) {
        String collection = collectionOf(path);
        List<String> known = collections(routes);
        if (!path.startsWith("/v1/") || known.contains(collection)) {
            return Optional.empty();
        }
        List<String> names =
                known.stream().map(name -> name.substring("/v1/".length())).toList();
        return Nearest.to(collection.substring("/v1/".length()), names)
                .map(name -> "Did you mean /v1/" + name + path.substring(collection.length()) + "? " + OVERVIEW);
    }

    private static List<String> collections(List<Route> routes) {
        return routes.stream()
                .filter(Route::isDescribed)
                .map(Route::template)
                .filter(template -> template.startsWith("/v1/") && template.equals(collectionOf(template)))
                .toList();
    }

    /** The first two segments of a path, such as {@code /v1/locks}. */
    private static String collectionOf(String path) {
        int end = path.indexOf('/', "/v1/".length());
        return end < 0 ? path : path.substring(0, end);
    }

    private static Problem with(Problem problem, Optional<String> advice) {
        return advice.map(sentence -> problem.withDetail(problem.detail() + " " + sentence))
                .orElse(problem);
    }
}
