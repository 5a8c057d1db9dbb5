package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.ChangeFeed;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.StreamKind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A command that asks a running node and prints what it says. */
public abstract class AskingCommand extends PrintingCommand {
    public static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    /** A watch outlasts an election or the restart of its only node, and ends if the cluster stays away for longer. */
    private static final Duration RESUME_WITHIN = Duration.ofSeconds(30);

    @Mixin
    protected final Endpoint endpoint = new Endpoint();

    private final Set<String> warnings = new LinkedHashSet<>();

    /** @param path encoded already; @throws CommandFailure as {@link Endpoint#ask} */
    public final NodeAnswer get(String path) {
        return endpoint.get(terminal, path);
    }

    /** @param path encoded already; @throws CommandFailure as {@link Endpoint#ask} */
    public NodeAnswer ask(String method, String path, byte[] body, Map<String, String> headers) {
        return endpoint.ask(terminal, method, path, body, headers);
    }

    /** @param path encoded already; @throws CommandFailure as {@link Endpoint#ask} */
    public final NodeAnswer delete(String path) {
        return ask("DELETE", path, new byte[0], Map.of());
    }

    /** @param path encoded already; @throws CommandFailure as {@link Endpoint#ask} */
    public final NodeAnswer post(String path, ObjectNode body) {
        return ask("POST", path, body.toString().getBytes(StandardCharsets.UTF_8), JSON);
    }

    /** As {@link #post(String, ObjectNode)}, for a change of the configuration whose values come from this source. */
    public final NodeAnswer post(String path, ObjectNode body, ChangeSource source) {
        return ask("POST", path, body.toString().getBytes(StandardCharsets.UTF_8), jsonFrom(source));
    }

    /** The headers for such a change. */
    public static Map<String, String> jsonFrom(ChangeSource source) {
        return Map.of("Content-Type", "application/json", "Parley-Source", source.text());
    }

    /** Sends a POST without a body. The path must be encoded already. */
    public final NodeAnswer post(String path) {
        return ask("POST", path, new byte[0], Map.of());
    }

    /** Sends a PUT with a JSON body. The path must be encoded already. */
    public NodeAnswer put(String path, JsonNode body) {
        return ask("PUT", path, body.toString().getBytes(StandardCharsets.UTF_8), JSON);
    }

    /** The positional argument that holds a value, which may be missing or empty. */
    public final ValueArgument valueArgument(int position, String argument) {
        return new ValueArgument(hasArgument(position) ? Optional.of(argument) : Optional.empty());
    }

    /** Reads a {@link #valueArgument}. */
    public final byte[] content(int position, String argument) {
        return valueArgument(position, argument).read(terminal);
    }

    /**
     * Prints each change as it happens, as a line of JSON unless a table is asked for.
     *
     * @param path of a watch, encoded, with a query
     * @param from the first revision; 0: from now on
     * @param count ends after so many
     * @param columns of the table
     */
    @SuppressWarnings("try") // the first change ends the wait early
    public final void follow(String path, long from, long count, String... columns) {
        Listing changes = Listing.lines(JsonNode::toString, columns);
        long left = count;
        try (var notice = WaitNotice.start(terminal, "changes; press Ctrl-C to stop watching");
                var feed = new ChangeFeed(endpoint.failover(terminal), path + "&prev")) {
            feed.open(Math.max(from, 0), RequestTimeouts.onePass(NodeRequest.ANSWERS_WITHIN));
            onWatchOpened();
            while (left > 0) {
                terminal.requireWritten();
                JsonNode revision =
                        feed.next(RequestTimeouts.within(RESUME_WITHIN)).orElseThrow();
                List<JsonNode> events =
                        revision.path("events").valueStream().limit(left).toList();
                notice.close();
                print(events, changes);
                terminal.out().flush();
                left -= events.size();
            }
        } catch (RequestFailure failure) {
            throw FailureMessages.of(failure);
        }
    }

    /** Called by {@link #follow} once a node has accepted the watch. */
    protected void onWatchOpened() {}

    /** Tells a user at a terminal what a change did. Scripts get only the standard output. */
    public final void report(String sentence) {
        if (terminal.errKind() == StreamKind.TERMINAL) {
            note(sentence);
        }
    }

    /** Prints a line to standard error, unless JSON output reserves that stream for a problem. */
    public final void note(String line) {
        if (!form.isJson()) {
            terminal.err().println(line);
        }
    }

    /** Prints a warning once, however often the command comes across it. */
    public final void warn(String warning) {
        if (warnings.add(warning)) {
            note("warning: " + warning);
        }
    }

    /** The warnings so far, for a result in JSON. */
    protected final List<String> givenWarnings() {
        return List.copyOf(warnings);
    }

    protected final void requireCount(String flag, long count) {
        if (count < 1) {
            throw usageError(flag + " must be 1 or more, but was " + count);
        }
    }

    /** Prints what was answered. @param text for people, when no form was chosen */
    public final void print(NodeAnswer reply, String text) {
        print(reply, List.of(text));
    }

    /** Prints what was answered. @param lines for people, when no form was chosen */
    public final void print(NodeAnswer reply, List<String> lines) {
        print(reply::text, reply::json, lines);
    }

    /** Prints what was answered, for people a line for each field. */
    protected final void print(NodeAnswer reply) {
        print(reply::text, reply::json);
    }

    /** Prints the list that is in a field of an answer. With JSON it is the whole answer. */
    protected final void print(NodeAnswer reply, String field, Listing listing) {
        if (form.isJson()) {
            terminal.out().println(reply.text());
        } else {
            print(reply.json().path(field), listing);
        }
    }

    /** The flag by which a write depends on what was there. */
    public static final class IfRevision {
        private static final long NOT_GIVEN = -1;

        @Option(
                names = "--if-revision",
                paramLabel = "<revision>",
                description = "Make the change only if the entry was last modified at this revision. Use 0 to require"
                        + " that the entry does not exist.")
        Long revision = NOT_GIVEN;

        /** Negative if the flag is not given. */
        public long value() {
            return revision;
        }

        public void addTo(Map<String, String> headers) {
            if (revision == 0) {
                headers.put("If-None-Match", "*");
            } else if (revision > 0) {
                headers.put("If-Match", "\"" + revision + "\"");
            }
        }
    }
}
