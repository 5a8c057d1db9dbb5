package dev.parley.http.api.watch;

import dev.parley.http.message.Request;
import java.util.regex.Pattern;

/**
 * Recognises the polls of released clients that would end a watch with an error if an empty poll got 503 during a loss of the quorum. These
 * polls are stale reads. The clients send no version, so only the exact form of a request identifies them, and no form has the parameter
 * {@code consistency}.
 */
final class ReleasedPolls {
    /** The Python library leaves a node that is cut off by asking {@code /readyz}. */
    private static final Pattern PYTHON = Pattern.compile("prefix=[^&]*&base64&from=\\d+&wait=\\d+s");

    /** The Node.js library retries every poll of a watch except this first one. */
    private static final Pattern NODE_START = Pattern.compile("prefix=[^&]*&from=\\d+&wait=0ms");

    /** The commands {@code kv watch} and {@code config watch} of the first two releases. Later ones use a stream. */
    private static final Pattern COMMAND =
            Pattern.compile("(key|prefix)=[^&]*(&client=[^&]*)?&prev&wait=30s(&from=\\d+)?");

    private ReleasedPolls() {}

    static boolean includes(Request request) {
        String query = request.query();
        if (COMMAND.matcher(query).matches()) {
            return request.headerLines("User-Agent").stream().anyMatch(agent -> agent.startsWith("Java/"));
        }
        return request.path().equals("/v1/watch")
                && (NODE_START.matcher(query).matches()
                        || (PYTHON.matcher(query).matches() && request.hasHeader("Parley-Client")));
    }
}
