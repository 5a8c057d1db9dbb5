package dev.parley.coordination.zookeeper.log;

import dev.parley.store.log.ReplicaFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;

/** Fills the table of segments from ZooKeeper. On the strand. */
final class SegmentLoader {
    private final LogContext context;

    SegmentLoader(LogContext context) {
        this.context = context;
    }

    sealed interface Loaded {
        record Ready(RootRecord root) implements Loaded {}

        /** Nothing is known; ask again when connected. */
        record Failed(String why) implements Loaded {}

        record Broken(ReplicaFault problem, String detail) implements Loaded {}
    }

    /** Reads every segment's base, and the root last; {@code onLoaded} is not called when the link is gone by then. */
    void load(LogConnection link, Consumer<Loaded> onLoaded) {
        link.handle()
                .getChildren(
                        context.paths().root(),
                        false,
                        (rc, path, ctx, children) -> context.run(link, () -> {
                            List<Code> answers = new ArrayList<>(List.of(LogContext.code(rc)));
                            if (rc == Code.OK.intValue()) {
                                loadBases(link, children, answers);
                            }
                            loadRoot(link, root -> onLoaded.accept(unlessIncomplete(root, answers)));
                        }),
                        null);
    }

    /** Only NONODE proves that a segment is missing. After any other error, such as throttling, the table may have gaps. */
    private static Loaded unlessIncomplete(Loaded root, List<Code> answers) {
        if (!(root instanceof Loaded.Ready)) {
            return root;
        }
        return answers.stream()
                .filter(code -> code != Code.OK && code != Code.NONODE)
                .findFirst()
                .map(SegmentLoader::failure)
                .orElse(root);
    }

    private static Loaded failure(Code code) {
        return code == Code.NOAUTH
                ? new Loaded.Broken(ReplicaFault.NO_ACCESS, "ZooKeeper rejected the cluster secret")
                : new Loaded.Failed("ZooKeeper returned " + code);
    }

    private void loadBases(LogConnection link, List<String> children, List<Code> answers) {
        for (String child : children) {
            OptionalLong segment = LogPaths.segmentOf(child);
            if (segment.isEmpty()
                    || context.segments().baseOf(segment.getAsLong()).isPresent()) {
                continue;
            }
            link.handle()
                    .getData(
                            context.paths().segment(segment.getAsLong()),
                            false,
                            (rc, path, ctx, data, stat) -> context.run(link, () -> {
                                answers.add(LogContext.code(rc));
                                if (rc == Code.OK.intValue()) {
                                    SegmentRecord.decode(data).ifPresent(record -> context.segments()
                                            .learn(segment.getAsLong(), record.base()));
                                }
                            }),
                            null);
        }
    }

    private void loadRoot(LogConnection link, Consumer<Loaded> onLoaded) {
        link.handle()
                .getData(
                        context.paths().root(),
                        false,
                        (rc, path, ctx, data, stat) ->
                                context.run(link, () -> onLoaded.accept(root(context, rc, data))),
                        null);
    }

    static Loaded root(LogContext context, int rc, byte[] data) {
        Code code = LogContext.code(rc);
        if (code == Code.NONODE) {
            return new Loaded.Broken(
                    ReplicaFault.LOG_BEHIND_REPLICA,
                    "the log " + context.paths().log() + " does not exist in ZooKeeper");
        }
        if (code != Code.OK) {
            return failure(code);
        }
        Optional<RootRecord> root = RootRecord.decode(data);
        if (root.isEmpty()) {
            return new Loaded.Broken(
                    ReplicaFault.BAD_ROOT, context.paths().root() + " does not contain a valid root record");
        }
        return new Loaded.Ready(root.get());
    }
}
