package dev.parley.http.cli.shared.child;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Finds the processes of a child in Linux's {@code /proc}. One thread uses an instance.
 *
 * <p>A process belongs to the tree if it has inherited a mark, or if its parent or the leader of its group or session belongs to the tree.
 * One mark is an environment variable. A child without a session of its own needs a second mark for orphans that have cleared their
 * environment: a unique value of {@code RLIMIT_LOCKS}, which Linux passes on and shows in {@code /proc}, but does not enforce. A cgroup
 * would be exact, but ordinary users cannot create one in a container or under cron.
 */
final class MarkedTree extends ProcessTree {
    private List<ProcessHandle> members = List.of();

    /** The id of the child if it leads a session, which keeps that id after the child has ended. */
    private OptionalLong session = OptionalLong.empty();

    /**
     * @param variable the child's mark, as {@code NAME=value}
     * @param limit the child's {@code RLIMIT_LOCKS}, if that is a mark too
     */
    MarkedTree(String shell, String variable, OptionalLong limit) throws IOException {
        super(shell, marks(variable, limit));
    }

    private static Map<String, String> marks(String variable, OptionalLong limit) {
        Map<String, String> marks = new HashMap<>(Map.of("TREE_VARIABLE", variable));
        limit.ifPresent(value -> marks.put("TREE_LIMIT", Long.toString(value)));
        return marks;
    }

    @Override
    void setRoot(long pid, CompletableFuture<Integer> exit, boolean leadsSession) {
        session = leadsSession ? OptionalLong.of(pid) : OptionalLong.empty();
        setMembers(Stream.of(pid));
    }

    @Override
    void refresh() {
        perform("list");
    }

    /** Searches only when all known processes have ended. */
    @Override
    public boolean isRunning() {
        if (members.stream().noneMatch(ProcessTree::isRunning)) {
            refresh();
        }
        return !members.isEmpty();
    }

    @Override
    public void signal(String name) {
        perform("signal " + name);
    }

    @Override
    public void kill() {
        List<ProcessHandle> known = members;
        perform("kill");
        Stream.concat(known.stream(), members.stream()).forEach(ProcessHandle::destroyForcibly);
    }

    private void perform(String action) {
        try {
            setMembers(runScript(action, knownIds()).stream());
        } catch (IOException noShell) {
            // The program may have used up the limit of processes. Descendants can be found without a new one.
            setMembers(withDescendants(members).stream().map(ProcessHandle::pid));
        }
    }

    private void setMembers(Stream<Long> ids) {
        members = ids.distinct().flatMap(id -> ProcessHandle.of(id).stream()).toList();
        watch(knownIds());
    }

    /** A handle knows when its process started, so an id that another process has since been given is left out. */
    private List<Long> knownIds() {
        return Stream.concat(
                        session.stream().boxed(),
                        members.stream().filter(ProcessHandle::isAlive).map(ProcessHandle::pid))
                .toList();
    }
}
