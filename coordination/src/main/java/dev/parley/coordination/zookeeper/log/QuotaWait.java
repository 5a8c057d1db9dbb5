package dev.parley.coordination.zookeeper.log;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until ZooKeeper's hard quota has room for a small entry. The replica has withdrawn the large one, and the small entries that trim
 * the log are what makes room. On the strand.
 */
final class QuotaWait {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaWait.class);
    private static final long TRIAL_EVERY_MILLIS = 1_000;
    private static final int SMALL_ENTRY_BYTES = 4 << 10;
    private static final int IMPOSSIBLE_VERSION = Integer.MAX_VALUE;

    private final LogContext context;

    /** Grows when a wait is cancelled, so that its late answers are ignored. */
    private long generation;

    QuotaWait(LogContext context) {
        this.context = context;
    }

    void begin(ZooKeeper handle, int bytes, Runnable onRoom) {
        LOG.atError()
                .addKeyValue("path", context.paths().root())
                .addKeyValue("bytes", bytes)
                .log("the next log entry would exceed ZooKeeper's hard quota; this node is not ready"
                        + " until space is freed or the quota is raised");
        tryLater(handle, Math.min(bytes, SMALL_ENTRY_BYTES), generation, onRoom);
    }

    void cancel() {
        generation++;
    }

    private void tryLater(ZooKeeper handle, int bytes, long begun, Runnable onRoom) {
        CompletableFuture.delayedExecutor(TRIAL_EVERY_MILLIS, TimeUnit.MILLISECONDS, context::run)
                .execute(() -> {
                    if (isWaiting(begun)) {
                        tryNow(handle, bytes, begun, onRoom);
                    }
                });
    }

    /** The transaction always fails, so it stores nothing. The result tells whether its first operation would have succeeded. */
    private void tryNow(ZooKeeper handle, int bytes, long begun, Runnable onRoom) {
        String root = context.paths().root();
        List<Op> trial = List.of(
                Op.create(root + "/trial", new byte[bytes], context.acl(), CreateMode.EPHEMERAL),
                Op.check(root, IMPOSSIBLE_VERSION));
        handle.multi(
                trial,
                (rc, path, ctx, results) -> context.run(() -> {
                    if (!isWaiting(begun)) {
                        return;
                    }
                    switch (LogContext.code(rc)) {
                        case QUOTAEXCEEDED, THROTTLEDOP, CONNECTIONLOSS, SESSIONEXPIRED ->
                            tryLater(handle, bytes, begun, onRoom);
                        default -> {
                            LOG.info("the log is within ZooKeeper's quota again");
                            onRoom.run();
                        }
                    }
                }),
                null);
    }

    private boolean isWaiting(long begun) {
        return begun == generation && !context.isClosed();
    }
}
