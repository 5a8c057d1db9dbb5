package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Numbers;
import dev.parley.store.backup.continuous.LogPageCodec;
import dev.parley.store.log.LogPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The nodes from which a continuous backup reads the log. It stays with one node for as long as that node serves. */
final class LogSources {
    /** Short, because the other nodes go on dropping old entries while the follower waits for one that hangs. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private final Terminal terminal;
    private final List<NodeUrl> nodes;
    private volatile NodeUrl current;

    LogSources(Terminal terminal, List<NodeUrl> nodes) {
        this.terminal = terminal;
        this.nodes = nodes;
        this.current = nodes.getFirst();
    }

    NodeUrl current() {
        return current;
    }

    /** All nodes, the current one first. */
    List<NodeUrl> inOrder() {
        List<NodeUrl> order = new ArrayList<>(nodes);
        Collections.rotate(order, -nodes.indexOf(current));
        return order;
    }

    /**
     * Returns the page after an index. A page that leaves a gap is returned only if no node that answers has a better one.
     *
     * @param after 0 to begin anywhere
     * @throws CommandFailure if no node serves
     */
    LogPage next(long after) {
        Optional<LogPage> best = Optional.empty();
        List<CommandFailure> failures = new ArrayList<>();
        for (NodeUrl node : inOrder()) {
            try {
                LogPage page = read(node, after);
                if (best.isEmpty() || page.after() < best.get().after()) {
                    best = Optional.of(page);
                    current = node;
                }
                if (after == 0 || page.after() <= after) {
                    break;
                }
            } catch (CommandFailure failure) {
                failures.add(failure);
            }
        }
        return best.orElseThrow(failures::getFirst);
    }

    /** Any request makes a node keep a long tail of its log for some minutes, so that it can take over without a gap. */
    void prepareStandbys() {
        for (NodeUrl node : nodes) {
            try {
                if (!node.equals(current)) {
                    read(node, Numbers.MAX);
                }
            } catch (CommandFailure ignored) {
                // A standby that is down is asked again in the next round.
            }
        }
    }

    private LogPage read(NodeUrl node, long after) {
        byte[] body = Endpoint.at(node.toString())
                .ask(terminal, "GET", "/v1/backup/log?timeout=2s&after=" + after, new byte[0], Map.of(), READ_TIMEOUT)
                .body();
        return LogPageCodec.decode(body)
                .orElseThrow(() -> new CommandFailure(ExitCode.UNAVAILABLE, node + " sent a damaged page of the log"));
    }
}
