package dev.parley.http.api.resource;

import dev.parley.http.message.Answer;
import dev.parley.http.message.Request;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A path of the API and the handler of each method.
 *
 * @param template the path as the reference writes it. A placeholder such as {@code <id>} stands for one segment; {@code <key>},
 *     {@code <path>} and {@code <prefix>} stand at the end and take everything that follows
 * @param agreed whether it shows or changes the replicated state, so that every answer names a store revision
 * @param conditional whether its writes heed {@code If-Match} and {@code If-None-Match}; other routes refuse them
 * @param events whether {@code GET} may answer with a stream of events, which a client can go on with later
 * @param handlers by method
 */
public record Route(
        String template, boolean agreed, boolean conditional, boolean events, Map<String, Handling> handlers) {
    private static final List<String> TAKES_REST = List.of("<key>", "<path>", "<prefix>");

    /** Serves one method of one resource. */
    @FunctionalInterface
    public interface Handler {
        /** @param rest what the placeholders matched, raw and joined by slashes; empty when the template has none */
        Answer answer(Request request, String rest);
    }

    /** Serves one method of one resource without a thread that waits, because so many requests are of this kind. */
    @FunctionalInterface
    public interface PromptHandler {
        /**
         * Reads the request and returns at once.
         *
         * @return what makes the answer, as soon as that is possible; it may wait only when the request is a read
         */
        CompletionStage<Supplier<Answer>> answer(Request request, String rest);
    }

    /** How a method is served. */
    public sealed interface Handling {
        record Waiting(Handler handler) implements Handling {}

        /** Never waits, unless for the body. */
        record Prompt(PromptHandler handler) implements Handling {}
    }

    public static Route of(String template, boolean agreed) {
        return new Route(template, agreed, false, false, new TreeMap<>());
    }

    /** A route with a stream of events. */
    public static Route ofEvents(String template, boolean agreed) {
        return new Route(template, agreed, false, true, new TreeMap<>());
    }

    /** A route whose writes heed preconditions. */
    public static Route ofConditional(String template) {
        return new Route(template, true, true, false, new TreeMap<>());
    }

    /** Whether the last placeholder takes everything that follows, slashes and colons included. */
    public boolean takesRest() {
        return TAKES_REST.stream().anyMatch(template::endsWith);
    }

    /** Adds the handler of a method. That of GET also serves HEAD. */
    public Route on(String method, Handler handler) {
        return add(method, new Handling.Waiting(handler));
    }

    /** As {@link #on}, for a handler that never waits. */
    public Route onPrompt(String method, PromptHandler handler) {
        return add(method, new Handling.Prompt(handler));
    }

    private Route add(String method, Handling handler) {
        handlers.put(method, handler);
        if (method.equals("GET")) {
            handlers.put("HEAD", handler);
        }
        return this;
    }

    /** The value of the header {@code Allow}. */
    public String allow() {
        return String.join(", ", handlers.keySet()) + ", OPTIONS";
    }
}
