package dev.parley.http.cli.shared.client;

import dev.parley.http.message.FenceText;
import dev.parley.store.command.Submission.Fence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The fence of a lock or a process that a command runs under, together with the cluster that has issued it. Does no I/O.
 *
 * <p>{@code parley lock} and the nodes list these in the variable {@value #VARIABLE}, outermost first and separated by spaces, each as
 * {@code <fence>@<log>@<url>,<url>}. A cluster is recognized by its log, because most clusters have the default {@code cluster.id}.
 *
 * @param log the header {@code Parley-Log} of that cluster; empty if it is unknown
 * @param nodes the URLs at which the lock is renewed; empty for a process
 */
public record InheritedFence(Fence fence, String log, List<String> nodes) {
    public static final String VARIABLE = "PARLEY_HELD";

    /** Has only the innermost lock's fence, so that a script can take the token from it. */
    public static final String INNERMOST = "PARLEY_FENCE";

    /** Also returns the fences that only {@value #INNERMOST} has, as in a container that was given no other variable. */
    static List<InheritedFence> allIn(Map<String, String> environment) {
        List<InheritedFence> all = new ArrayList<>();
        for (String entry : items(environment.getOrDefault(VARIABLE, ""), " ")) {
            String[] parts = entry.split("@", 3);
            all.add(new InheritedFence(
                    CommandFences.parse(VARIABLE, parts[0]),
                    parts.length > 1 ? parts[1] : "",
                    parts.length > 2 ? items(parts[2], ",") : List.of()));
        }
        for (String item : items(environment.getOrDefault(INNERMOST, ""), ",")) {
            Fence fence = CommandFences.parse(INNERMOST, item);
            if (all.stream().noneMatch(listed -> listed.fence.equals(fence))) {
                all.add(new InheritedFence(fence, "", List.of()));
            }
        }
        return all;
    }

    private static List<String> items(String text, String separator) {
        return text.isBlank() ? List.of() : List.of(text.strip().split(separator + "+"));
    }

    /** The value of {@value #VARIABLE}. */
    static String join(List<InheritedFence> all) {
        return all.stream()
                .map(each -> FenceText.of(each.fence) + "@" + each.log + "@" + String.join(",", each.nodes))
                .collect(Collectors.joining(" "));
    }

    /**
     * Whether a request to these nodes must carry the fence. If either log is unknown it must, because a refusal can be corrected and a
     * stale write cannot. A shared address decides first: it saves a request, and still holds after a recovery has replaced the log.
     */
    boolean appliesTo(List<String> targets, Supplier<String> targetLog) {
        if (log.isEmpty() || !Collections.disjoint(nodes, targets)) {
            return true;
        }
        String other = targetLog.get();
        return other.isEmpty() || other.equals(log);
    }
}
