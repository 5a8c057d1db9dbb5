package dev.parley.http.server;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.Route.Handling;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Request;
import dev.parley.http.server.RequestDispatcher.Exchange;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.NotFoundResponse;
import io.javalin.http.servlet.JavalinServletContext;
import io.javalin.router.Endpoint;
import io.javalin.security.Roles;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletContextResponse;
import org.eclipse.jetty.server.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Javalin application, which serves every route that is not {@linkplain Route#direct direct}. Each request runs on its own virtual thread,
 * so a handler may block.
 *
 * <p>Javalin matches the path, the {@code beforeMatched} handlers authenticate the caller and check the route's role, and the endpoint calls
 * the resource. Whatever any of them throws reaches an exception mapper.
 */
final class JavalinRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(JavalinRoutes.class);
    private static final String EXCHANGE = Exchange.class.getName();

    /** Javalin allocates this buffer for every response. Jetty joins the pieces again before it writes to the socket. */
    private static final int COPY_BUFFER_BYTES = 2 << 10;

    private final List<Route> routes;
    private final RequestDispatcher dispatcher;
    private final AnswerWriter writer;

    JavalinRoutes(List<Route> routes, RequestDispatcher dispatcher, AnswerWriter writer) {
        // Javalin takes the first route that matches, and /v1/members/self:drain must win over /v1/members/{id}:drain.
        // Each attempt costs a regular expression, so the routes that whole fleets call come first.
        this.routes = routes.stream()
                .filter(route -> !route.isDirect())
                .sorted(Comparator.comparing((Route route) -> !route.template().startsWith("/spring/"))
                        .thenComparing(route -> !route.parameterNames().isEmpty()))
                .toList();
        this.dispatcher = dispatcher;
        this.writer = writer;
    }

    void configure(JavalinConfig config) {
        config.router.ignoreTrailingSlashes = false;
        config.router.handlerWrapper(endpoint -> reportingErrors(endpoint.handler));
        config.http.compressionStrategy = CompressionStrategy.NONE;
        config.http.responseBufferSize = COPY_BUFFER_BYTES;
        config.jetty.modifyServletContextHandler(JavalinRoutes::configure);

        config.routes.before(this::begin);
        config.routes.beforeMatched(JavalinRoutes::authenticate);
        config.routes.beforeMatched(JavalinRoutes::authorize);
        routes.forEach(route -> add(config.routes, route));
        config.routes.exception(
                NotFoundResponse.class, (notFound, ctx) -> exchange(ctx).refuseUnknownPath());
        config.routes.exception(Exception.class, (failure, ctx) -> exchange(ctx).fail(failure));
    }

    private static void configure(ServletContextHandler context) {
        context.getSessionHandler().setSessionTrackingModes(Set.of());
        Filter asSent = (request, response, chain) ->
                chain.doFilter(new JavalinRequest((HttpServletRequest) request), response);
        context.addFilter(asSent, "/*", EnumSet.of(DispatcherType.REQUEST));
    }

    /**
     * Adds one endpoint for all methods, including those that the route refuses. The path alone must select the route, or else
     * {@code GET /v1/processes/a:stop} would read a process named {@code a:stop} instead of being refused with 405. An endpoint for each
     * method would make Javalin compile every path seven times, which slows the start of a node.
     */
    private static void add(RoutesConfig javalin, Route route) {
        for (String path : pathsOf(route)) {
            javalin.addEndpoint(Endpoint.create(JavalinRequest.METHOD, path)
                    .addMetadata(new Roles(Set.of(route.rights())))
                    .addMetadata(route)
                    .handler(ctx -> serve(route, ctx)));
        }
    }

    private static void serve(Route route, Context ctx) {
        if (route.handlers().get(ApiRequest.of(ctx).method()) instanceof Handling.Ordinary(var resource)) {
            exchange(ctx).respond(resource.handle(ctx));
        } else {
            exchange(ctx).respondToOtherMethod();
        }
    }

    /** Javalin writes a parameter with slashes as {@code <name>}. It cannot be empty, so that case needs a path of its own. */
    private static List<String> pathsOf(Route route) {
        if (!route.takesRest()) {
            return List.of(route.pathPattern());
        }
        return List.of(
                route.template(), route.template().substring(0, route.template().indexOf('<')));
    }

    private void begin(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ctx.attribute(EXCHANGE, dispatcher.begin(request, new ContextSender(ctx, request, writer)));
    }

    private static void authenticate(Context ctx) {
        Endpoint endpoint = Objects.requireNonNull(ctx.endpoints().matchedHttpEndpoint());
        Route route = Objects.requireNonNull(endpoint.metadata(Route.class));
        if (!route.existsFor(ApiRequest.of(ctx))) {
            throw new NotFoundResponse();
        }
        List<String> names = route.parameterNames();
        if (route.takesRest() && ctx.pathParamMap().isEmpty()) {
            ((JavalinServletContext) ctx).update(ctx.endpoint(), Map.of(names.getFirst(), ""));
        }
        List<String> parameters = names.stream().map(ctx::pathParam).toList();
        exchange(ctx).authenticate(Optional.of(new RouteMatch(route, parameters)));
    }

    private static void authorize(Context ctx) {
        exchange(ctx).authorize((RouteRights) ctx.routeRoles().iterator().next());
    }

    /** Javalin answers an {@link Error} with a bare 500 and bypasses the exception mappers. */
    private static Handler reportingErrors(Handler handler) {
        return ctx -> {
            try {
                handler.handle(ctx);
            } catch (Error error) {
                throw new IllegalStateException(error);
            }
        };
    }

    private static Exchange exchange(Context ctx) {
        return Objects.requireNonNull(ctx.attribute(EXCHANGE));
    }

    /** Makes an answer the result of a context. Javalin writes it when the last handler has returned. */
    private record ContextSender(Context ctx, Request request, AnswerWriter writer)
            implements RequestDispatcher.Sender {
        @Override
        public void send(Answer made) {
            Answer answer = writer.affordable(request, made);
            ctx.res().setContentType(null); // Javalin's default
            // The servlet layer would respell the content type, so the headers are set beneath it.
            Response response =
                    ServletContextResponse.getServletContextResponse(ctx.res()).getWrapped();
            writer.begin(request, response, answer);
            ctx.status(answer.status());
            if (answer.status() == 304) {
                io(ctx.res()::flushBuffer); // otherwise Jetty adds Content-Length: 0
            } else if (answer.status() != 204) {
                ctx.res().setContentLength(answer.body().length);
                ctx.result(answer.body());
            }
        }

        @Override
        public void abort(Request.ClientGone gone) {
            io(() -> ctx.res().sendError(-1)); // Jetty's way to close the connection without a response
        }

        private interface Output {
            void run() throws IOException;
        }

        private static void io(Output output) {
            try {
                output.run();
            } catch (IOException gone) {
                LOG.atDebug().setCause(gone).log("The client disconnected.");
            }
        }
    }
}
