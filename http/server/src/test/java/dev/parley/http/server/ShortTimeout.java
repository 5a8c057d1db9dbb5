package dev.parley.http.server;

import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sends a request whose timeout must run out at a certain step, such as the wait for a silent member. On a busy machine, a short timeout can
 * run out at an earlier step, so the timeout grows until the request gets far enough.
 */
public final class ShortTimeout {
    private static final int MILLIS_MAX = 30_000;

    private ShortTimeout() {}

    /**
     * @param request gets the parameter, such as {@code timeout=100ms}
     * @return the first response that shows the step, or the last one
     */
    public static HttpReply until(Predicate<HttpReply> reachedStep, Function<String, HttpReply> request) {
        for (int millis = 100; ; millis *= 4) {
            HttpReply reply = request.apply("timeout=" + millis + "ms");
            boolean ranOut = reply.status() == 503 || reply.status() == 504;
            if (!ranOut || reachedStep.test(reply) || millis * 4 > MILLIS_MAX) {
                return reply;
            }
        }
    }

    /** For a request that gets neither 503 nor 504 when its timeout runs out at the right step. */
    public static HttpReply untilDecided(Function<String, HttpReply> request) {
        return until(reply -> false, request);
    }
}
