package dev.parley.http.server;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Request;
import io.javalin.http.HandlerType;
import io.javalin.http.Header;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.List;
import org.eclipse.jetty.util.URIUtil;
import org.jspecify.annotations.Nullable;

/** A request as Javalin sees it. It differs from the servlet request wherever Javalin would otherwise change what the API means. */
final class JavalinRequest extends HttpServletRequestWrapper {
    /** Stands for every method, so that Javalin matches by the path alone. Handlers find the real one in the {@link ApiRequest}. */
    static final HandlerType METHOD = HandlerType.POST;

    /** Headers that Javalin would act on by itself. Handlers still find them in the {@link ApiRequest}. */
    private static final List<String> HIDDEN_HEADERS = List.of(
            // It would turn a GET into a write.
            Header.X_HTTP_METHOD_OVERRIDE,
            // It would divert the request to Javalin's WebSocket router, which has no routes.
            Header.SEC_WEBSOCKET_VERSION,
            // It would turn any answer with that ETag into a 304, even one whose tag does not cover the whole body.
            Header.IF_NONE_MATCH);

    private final Request request;
    private final String path;

    JavalinRequest(HttpServletRequest sent) {
        super(sent);
        request = (Request) sent.getAttribute(ApiRequest.ATTRIBUTE);
        path = URIUtil.encodePath(request.path());
    }

    /**
     * The path, encoded once more. Javalin's decoder throws on {@code %u0041} and turns {@code %FF} into a replacement character. This way it
     * only undoes the extra encoding, and handlers get each parameter exactly as it was sent.
     */
    @Override
    public String getRequestURI() {
        return path;
    }

    @Override
    public String getQueryString() {
        return request.query();
    }

    @Override
    public String getMethod() {
        return METHOD.name();
    }

    /**
     * No handler is asynchronous. Jetty reports an aborted request as asynchronous, and Javalin would then fail to complete the request and
     * log an error for each client that disconnects.
     */
    @Override
    public boolean isAsyncStarted() {
        return false;
    }

    @Override
    public @Nullable String getHeader(String name) {
        return HIDDEN_HEADERS.stream().anyMatch(name::equalsIgnoreCase) ? null : super.getHeader(name);
    }
}
