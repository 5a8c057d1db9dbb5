package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.server.CommittedTree;
import dev.parley.coordination.zookeeper.server.ServingMember;
import dev.parley.coordination.zookeeper.server.ServingMember.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Id;

/**
 * One stretch of being connected. A reconnect of the same session is another link. Compared by identity. On the strand.
 *
 * <p>When the server is in this process, entries are handed to it and read from its memory. That is the server at the other end of the
 * connection only once it has answered something that was asked after its tree was taken: before, the connection may be
 * one to its predecessor, whose end is not known here yet.
 */
final class LogConnection {
    private final ZooKeeper handle;
    private final long session;
    private final Optional<ServingMember> member;
    private final Optional<CommittedTree> tree;
    private Optional<Watcher> watcher = Optional.empty();
    private boolean answered;

    /** @param member the server in this process, if that is the one connected to */
    LogConnection(ZooKeeper handle, long session, Optional<ServingMember> member) {
        this.handle = handle;
        this.session = session;
        this.member = member;
        this.tree = member.map(ServingMember::tree);
    }

    ZooKeeper handle() {
        return handle;
    }

    long session() {
        return session;
    }

    /** The server answered a question that was asked over this link. */
    void answered() {
        answered = true;
    }

    /**
     * Sends a transaction whose last operation creates a znode.
     *
     * @param ids as which the session has authenticated
     * @param then told on any thread; perhaps never when this link ends
     */
    void submit(List<Id> ids, List<Op> operations, Consumer<Outcome> then) {
        if (answered && member.isPresent() && member.get().submit(handle.getSessionId(), ids, operations, then)) {
            return;
        }
        handle.multi(
                operations,
                (rc, path, ctx, results) -> {
                    Code code = LogContext.code(rc);
                    then.accept(new Outcome(
                            code, code == Code.OK ? ((OpResult.CreateResult) results.getLast()).getPath() : ""));
                },
                null);
    }

    /** Where entries are read without waiting for an answer; empty when only the connection can tell. */
    Optional<CommittedTree> memory() {
        return answered ? tree : Optional.empty();
    }

    /**
     * Has the watcher told of every change below a path, without the connection. The server calls it in the middle of a transaction, so it
     * must not block.
     *
     * @return false when only the connection can tell
     */
    boolean watch(String path, Watcher changes) {
        tree.ifPresent(memory -> memory.watch(path, changes));
        watcher = Optional.of(changes);
        return tree.isPresent();
    }

    void unwatch() {
        tree.ifPresent(memory -> watcher.ifPresent(memory::unwatch));
    }
}
