package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.FenceText;
import dev.parley.http.message.Problem;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts fences on the writes of a command: those of {@code --fence}, and those that it {@linkplain InheritedFence inherits}.
 *
 * <p>A given fence is always sent. An inherited one is left out if it belongs to another cluster, if the node says that the request cannot
 * be fenced, or if the request only gives something up, which a job must be able to do after it has lost its lock.
 */
public final class CommandFences {
    /** Every user may watch an empty range, also on a node of version 1.5, and the response names the log. */
    private static final String LOG_REQUEST = "/v1/watch?start=a&end=a&wait=0s&consistency=stale";

    private static final Duration OPTIONAL_LOG_TIMEOUT = Duration.ofSeconds(5);

    private static final String CLEANUP =
            "DELETE /v1/((locks|semaphores|elections)/[^/]+/holders|leases|access/tokens)/[^/]+"
                    + "|POST /v1/leases/[^/]+:keepalive";

    final FenceOptions options = new FenceOptions();

    private final Endpoint endpoint;
    private volatile @Nullable String knownLog;

    CommandFences(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    /** The value of the header {@code Parley-Fence}. */
    public static String header(List<Fence> fences) {
        return fences.stream().map(FenceText::of).collect(Collectors.joining(","));
    }

    /** Reads one fence. @param source the option or the variable that has it */
    static Fence parse(String source, String text) {
        try {
            return FenceText.parse(text.strip());
        } catch (Problem malformed) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    source + " has \"" + text
                            + "\", which is not a fence such as nightly:7 or election/scheduler:7; the"
                            + " name must be percent-encoded, as in orders%2F7:12");
        }
    }

    /** The fences of {@code --fence}. */
    public List<Fence> given() {
        return options.given();
    }

    private List<InheritedFence> allInherited(Terminal terminal) {
        return options.omitsInherited ? List.of() : InheritedFence.allIn(terminal.environment());
    }

    /** The inherited fences with this name that belong to the command's cluster. */
    public List<Fence> inherited(Terminal terminal, String name) {
        return ofThisCluster(terminal, allInherited(terminal).stream().filter(each -> each.fence()
                .name()
                .equals(name)));
    }

    private List<Fence> ofThisCluster(Terminal terminal, Stream<InheritedFence> inherited) {
        return inherited
                .filter(each -> each.appliesTo(urls(terminal), () -> log(terminal, NodeRequest.ANSWERS_WITHIN)))
                .map(InheritedFence::fence)
                .toList();
    }

    private List<String> urls(Terminal terminal) {
        return endpoint.nodes(terminal).stream().map(NodeUrl::toString).toList();
    }

    private String log(Terminal terminal, Duration timeout) {
        String log = knownLog;
        if (log == null) {
            log = endpoint.ask(terminal, "GET", LOG_REQUEST, new byte[0], Map.of(), timeout)
                    .header("Parley-Log")
                    .orElse("");
            knownLog = log;
        }
        return log;
    }

    /**
     * Prepares the variables for a program that will run under a further lock of this cluster. All that can take time or fail happens here,
     * before the lock is acquired.
     *
     * @return makes the variables from the fence of that lock
     */
    public Function<Fence, Map<String, String>> variablesForProgram(Terminal terminal) {
        List<InheritedFence> outer = allInherited(terminal);
        List<Fence> given = given();
        List<String> urls = urls(terminal);
        String log = logIfAvailable(terminal);
        return own -> {
            List<InheritedFence> all = new ArrayList<>(outer);
            Stream.concat(given.stream(), Stream.of(own))
                    .forEach(fence -> all.add(new InheritedFence(fence, log, urls)));
            return Map.of(
                    InheritedFence.VARIABLE, InheritedFence.join(all), InheritedFence.INNERMOST, FenceText.of(own));
        };
    }

    private String logIfAvailable(Terminal terminal) {
        try {
            return log(terminal, OPTIONAL_LOG_TIMEOUT);
        } catch (CommandFailure unavailable) {
            return ""; // The acquisition that follows reports the cause, or outlasts it.
        }
    }

    /** @param request sends the request with the headers that it is given */
    NodeAnswer send(
            Terminal terminal,
            String method,
            String path,
            Map<String, String> headers,
            Function<Map<String, String>, NodeAnswer> request) {
        if (method.equals("GET")) {
            return request.apply(headers);
        }
        List<Fence> given = given();
        List<InheritedFence> inherited = allInherited(terminal);
        if (inherited.isEmpty()) {
            return send(given, headers, request);
        }
        if ((method + " " + path).matches(CLEANUP)) {
            try {
                return send(given, headers, request);
            } catch (CommandFailure failure) {
                // Revoking a lease deletes its keys, and a guard lets only the holder do that.
                if (!failure.type().equals("guarded")) {
                    throw failure;
                }
            }
        }
        List<Fence> all = Stream.concat(ofThisCluster(terminal, inherited.stream()).stream(), given.stream())
                .distinct()
                .toList();
        try {
            return send(all, headers, request);
        } catch (CommandFailure failure) {
            if (!cannotBeFenced(failure) || !given.isEmpty()) {
                throw failure;
            }
            return request.apply(headers);
        }
    }

    private NodeAnswer send(
            List<Fence> fences, Map<String, String> headers, Function<Map<String, String>, NodeAnswer> request) {
        if (fences.size() > Limits.FENCES_PER_COMMAND_MAX) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "this write needs " + fences.size() + " fences, but can carry at most "
                            + Limits.FENCES_PER_COMMAND_MAX
                            + ", so it was not sent; add --no-fence, and name the fences"
                            + " that matter with --fence");
        }
        Map<String, String> fenced = new HashMap<>(headers);
        if (!fences.isEmpty()) {
            fenced.put(FenceText.HEADER, header(fences));
        }
        try {
            return request.apply(fenced);
        } catch (CommandFailure failure) {
            throw explain(failure, fences);
        }
    }

    /** A malformed fence has the same type and field, and must never lead to a write without it. */
    private static boolean cannotBeFenced(CommandFailure failure) {
        return failure.status() == 400 && detail(failure).startsWith("This request cannot be fenced");
    }

    private static String detail(CommandFailure failure) {
        return failure.problem().path("detail").asString("");
    }

    /** Rewords a node's refusal, which speaks of a header that the user of a command does not set. */
    public CommandFailure explain(CommandFailure failure, List<Fence> sent) {
        if (cannotBeFenced(failure)) {
            return failure.withMessage("This request cannot be fenced, and changed nothing. (HTTP 400)")
                    .withAdvice("Run the command without --fence.");
        }
        if (failure.type().equals("guarded")) {
            return failure.withAdvice("To send the fence, run the command under parley lock, or add --fence.");
        }
        if (!failure.type().equals("fenced")) {
            return failure;
        }
        return sent.stream()
                .filter(fence -> detail(failure).contains(" token " + fence.token() + "."))
                .findFirst()
                .map(lost -> lost(failure, lost))
                .orElse(failure);
    }

    private CommandFailure lost(CommandFailure failure, Fence fence) {
        CommandFailure explained = failure.withMessage("The " + fence.kind() + " " + fence.name()
                + " was lost: it is no longer held with token " + fence.token()
                + ". This request changed nothing. (HTTP 409)");
        return given().contains(fence)
                ? explained
                : explained.withAdvice("This command was started under that " + fence.kind()
                        + ". If it is not part of that work, add --no-fence.");
    }
}
