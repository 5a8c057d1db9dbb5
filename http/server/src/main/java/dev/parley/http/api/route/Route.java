package dev.parley.http.api.route;

import dev.parley.http.audit.AuditAction;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Request;
import io.javalin.http.Context;
import io.javalin.router.EndpointMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A path of the API: who may use it, how it is audited, and the handler of each method. A route cannot be created without its rights and its
 * audit class, nor a method without the {@linkplain AuditAction action} that the audit log reports. A route does not change once its resource has
 * returned it.
 *
 * <p>Javalin serves the handlers that are added with {@link #get}, {@link #put}, {@link #post} and {@link #delete}. Only keys, streams, an
 * application's layers and etcd's API are {@linkplain #direct direct}.
 */
public final class Route implements EndpointMetadata {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");
    private static final List<String> TAKES_REST = List.of("<key>", "<path>", "<prefix>");

    private final String template;
    private final String pathPattern;
    private final List<String> parameterNames;
    private final boolean agreed;
    private final boolean conditional;
    private final RouteRights rights;
    private final Function<Request, AuditClass> auditClass;
    private final Map<String, Handling> handlers = new TreeMap<>();
    private final Map<String, AuditAction> actions = new HashMap<>();
    private Fencing fencing;
    private boolean events;
    private boolean described = true;
    private Predicate<Request> exists = request -> true;

    /**
     * Serves one method in Javalin and returns a complete answer, never a stream. Path parameters are still percent-encoded, for {@code PathKeys}
     * and {@code ResourceNames} to decode strictly.
     */
    @FunctionalInterface
    public interface Handler {
        Answer handle(Context ctx);
    }

    /** Serves one method in front of Javalin. */
    @FunctionalInterface
    public interface DirectHandler {
        /** @param rest what the placeholder matched, still percent-encoded; empty when the template has none */
        Answer answer(ApiRequest request, String rest);
    }

    /** Serves one method of one resource without a thread that waits, because so many requests are of this kind. */
    @FunctionalInterface
    public interface PromptHandler {
        /**
         * Reads the request and returns at once.
         *
         * @return what makes the answer, as soon as that is possible; it may wait only when the request is a read
         */
        CompletionStage<Supplier<Answer>> answer(ApiRequest request, String rest);
    }

    /** Serves one method in front of Javalin, and gives up its thread while the request waits for a change. */
    @FunctionalInterface
    public interface PollHandler {
        /** @return what makes the answer; the thread that completes the stage sends the answer, and may block in doing so */
        CompletionStage<Supplier<Answer>> answer(ApiRequest request, String rest);
    }

    /** What the writes of a route do with the header {@code Parley-Fence}. */
    public enum Fencing {
        /** Every command that the request submits carries the fence. This is the default of a replicated route. */
        HONORED,
        /** The server refuses the request before its handler runs. This is the default of all other routes. */
        REFUSED,
        /** The request changes nothing, so it ignores the fence as a read does. */
        NEEDLESS
    }

    /** How a method is served. */
    public sealed interface Handling {
        record Ordinary(Handler handler) implements Handling {}

        record Direct(DirectHandler handler) implements Handling {}

        /** Never waits, unless for the body. */
        record Prompt(PromptHandler handler) implements Handling {}

        record Poll(PollHandler handler) implements Handling {}
    }

    private Route(
            String template,
            boolean agreed,
            boolean conditional,
            RouteRights rights,
            Function<Request, AuditClass> auditClass) {
        this.template = template;
        this.pathPattern = pathPatternOf(template);
        this.parameterNames = PLACEHOLDER
                .matcher(pathPattern)
                .results()
                .map(name -> name.group(1))
                .toList();
        this.agreed = agreed;
        this.conditional = conditional;
        this.fencing = agreed ? Fencing.HONORED : Fencing.REFUSED;
        this.rights = rights;
        this.auditClass = auditClass;
    }

    /** A route that reads or changes the replicated state. Every response names a store revision. */
    public static Route replicated(String template, RouteRights rights, AuditClass audit) {
        return new Route(template, true, false, rights, request -> audit);
    }

    /** As {@link #replicated}, and its writes honor {@code If-Match} and {@code If-None-Match}. Other routes refuse these headers. */
    public static Route conditional(String template, RouteRights rights, AuditClass audit) {
        return new Route(template, true, true, rights, request -> audit);
    }

    /** A route whose responses do not belong to a store revision, such as the status of one node. */
    public static Route local(String template, RouteRights rights, AuditClass audit) {
        return new Route(template, false, false, rights, request -> audit);
    }

    /** A route that carries remote procedure calls. Each call checks its own permissions and reports itself to the audit log. */
    public static Route ofCalls(String template, Function<Request, AuditClass> audit) {
        return new Route(template, false, false, RouteRights.perCall(), audit);
    }

    /** Declares that {@code GET} may respond with a stream of events, which a client can resume later. */
    public Route withEvents() {
        events = true;
        return this;
    }

    public Route fencing(Fencing declared) {
        fencing = declared;
        return this;
    }

    /** Leaves the route out of the OpenAPI document. */
    public Route undescribed() {
        described = false;
        return this;
    }

    /** Hides the route from other requests, which are answered as if the path did not exist. */
    public Route onlyFor(Predicate<Request> requests) {
        exists = requests;
        return this;
    }

    /** The handler also serves {@code HEAD}. */
    public Route get(String action, Handler handler) {
        return add("GET", action, new Handling.Ordinary(handler));
    }

    public Route put(String action, Handler handler) {
        return add("PUT", action, new Handling.Ordinary(handler));
    }

    public Route post(String action, Handler handler) {
        return add("POST", action, new Handling.Ordinary(handler));
    }

    public Route delete(String action, Handler handler) {
        return add("DELETE", action, new Handling.Ordinary(handler));
    }

    /**
     * Serves a method on the Jetty handler in front of Javalin. That is for answers that are streams or WebSockets, and for the requests on keys,
     * whose rate matters most. All methods of such a route must be direct, and its template has at most one placeholder.
     */
    public Route direct(String method, String action, DirectHandler handler) {
        return add(method, action, new Handling.Direct(handler));
    }

    /** As {@link #direct}, for a handler that never waits. */
    public Route directPrompt(String method, String action, PromptHandler handler) {
        return add(method, action, new Handling.Prompt(handler));
    }

    /** As {@link #direct}, for a long poll in which thousands of clients wait at once. */
    public Route directPoll(String action, PollHandler handler) {
        return add("GET", action, new Handling.Poll(handler));
    }

    private Route add(String method, String action, Handling handler) {
        if (!handlers.isEmpty() && isDirect() == handler instanceof Handling.Ordinary) {
            throw new IllegalArgumentException(template + " mixes direct handlers with Javalin's");
        }
        handlers.put(method, handler);
        actions.put(method, new AuditAction(action, parameterNames));
        if (method.equals("GET")) {
            handlers.put("HEAD", handler);
        }
        return this;
    }

    /**
     * The path as the reference, the metrics and the audit log write it. A placeholder such as {@code <id>} stands for one segment.
     * {@code <key>}, {@code <path>} and {@code <prefix>} come last and match the rest of the path.
     */
    public String template() {
        return template;
    }

    /** The path as Javalin and OpenAPI write it. They need distinct names, so two ids are named after the segments before them. */
    public String pathPattern() {
        return pathPattern;
    }

    /** The names of the parameters in {@link #pathPattern}, in their order. */
    public List<String> parameterNames() {
        return parameterNames;
    }

    private static String pathPatternOf(String template) {
        boolean twice = template.indexOf("<id>") != template.lastIndexOf("<id>");
        String named = twice ? template.replaceAll("/([a-z]+)s/<id>", "/$1s/<$1>") : template;
        return named.replace('<', '{').replace('>', '}');
    }

    public boolean isDirect() {
        return handlers.values().stream().noneMatch(Handling.Ordinary.class::isInstance);
    }

    /** Whether the last placeholder takes everything that follows, slashes and colons included. */
    public boolean takesRest() {
        return TAKES_REST.stream().anyMatch(template::endsWith);
    }

    /** Whether every response names a store revision. */
    public boolean agreed() {
        return agreed;
    }

    public boolean conditional() {
        return conditional;
    }

    public Fencing fencing() {
        return fencing;
    }

    public boolean events() {
        return events;
    }

    /** Whether the OpenAPI document lists the route. */
    public boolean isDescribed() {
        return described && rights.openness() != RouteRights.Openness.NODES;
    }

    public boolean existsFor(Request request) {
        return exists.test(request);
    }

    public RouteRights rights() {
        return rights;
    }

    public AuditClass auditClass(Request request) {
        return auditClass.apply(request);
    }

    /** Empty if the route does not support the method. */
    public Optional<AuditAction> action(String method) {
        return Optional.ofNullable(actions.get(method.equals("HEAD") ? "GET" : method));
    }

    /** The handlers by method. */
    public Map<String, Handling> handlers() {
        return handlers;
    }

    /** The value of the header {@code Allow}. */
    public String allow() {
        return String.join(", ", handlers.keySet()) + ", OPTIONS";
    }
}
