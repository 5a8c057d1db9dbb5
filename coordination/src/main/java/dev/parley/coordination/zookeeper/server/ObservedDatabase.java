package dev.parley.coordination.zookeeper.server;

import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.jute.Record;
import org.apache.zookeeper.DigestWatcher;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/** ZooKeeper's database, which also says when it has applied a transaction. */
final class ObservedDatabase extends ShortCommitLog {
    private record Waiting(long zxid, Runnable task) {}

    private record RequestId(long session, int number) {}

    /** For the whole process, because a session may outlive a database. */
    private static final AtomicInteger LAST_REQUEST = new AtomicInteger();

    private final DigestWatcher digestWatcher;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final Map<RequestId, Consumer<DataTree.ProcessTxnResult>> expected = new ConcurrentHashMap<>();

    private volatile LongConsumer loadListener = zxid -> {};
    private volatile Runnable beforeReplay = () -> {};

    /** @param digestWatcher is notified of every digest mismatch */
    ObservedDatabase(FileTxnSnapLog storage, DigestWatcher digestWatcher) {
        super(storage);
        this.digestWatcher = digestWatcher;
    }

    /** ZooKeeper replaces the tree whenever it loads a snapshot. */
    @Override
    public DataTree createDataTree() {
        DataTree tree = super.createDataTree();
        // The superclass creates the first tree before the field is assigned, so the field must be read later.
        tree.addDigestWatcher(zxid -> digestWatcher.process(zxid));
        return tree;
    }

    /** @param listener is given the last zxid whenever the database has been read from the disk */
    void onLoad(LongConsumer listener) {
        loadListener = listener;
    }

    /** @param task runs before a server that has stopped serving applies the rest of its transaction log */
    void beforeReplay(Runnable task) {
        beforeReplay = task;
    }

    @Override
    public long fastForwardDataBase() throws IOException {
        beforeReplay.run();
        return super.fastForwardDataBase();
    }

    @Override
    public long loadDataBase() throws IOException {
        long zxid = super.loadDataBase();
        loadListener.accept(zxid);
        return zxid;
    }

    @Override
    public DataTree.ProcessTxnResult processTxn(TxnHeader header, Record transaction, TxnDigest digest) {
        DataTree.ProcessTxnResult result = super.processTxn(header, transaction, digest);
        if (header.getCxid() < 0) {
            Consumer<DataTree.ProcessTxnResult> asking =
                    expected.remove(new RequestId(header.getClientId(), header.getCxid()));
            if (asking != null) {
                asking.accept(result);
            }
        }
        runDue();
        return result;
    }

    /**
     * Runs a task once the transaction and all before it are applied: at once, or on the thread that applies them, which it must not
     * block.
     */
    void whenApplied(long zxid, Runnable task) {
        waiting.add(new Waiting(zxid, task));
        runDue();
    }

    /**
     * Numbers a request that comes over no connection. Clients count upwards from 1 and give a few numbers just below 0 a meaning, so these
     * lie far below.
     *
     * @param then told of its result on the thread that applies transactions, which it must not block
     */
    int expect(long session, Consumer<DataTree.ProcessTxnResult> then) {
        int number = Integer.MIN_VALUE + Math.floorMod(LAST_REQUEST.incrementAndGet(), 1 << 30);
        expected.put(new RequestId(session, number), then);
        return number;
    }

    /** Forgets the tasks that wait, and the results that are expected. */
    void forgetWaiting() {
        expected.clear();
        waiting.clear();
    }

    private void runDue() {
        if (waiting.isEmpty()) {
            return;
        }
        long applied = getDataTreeLastProcessedZxid();
        for (Waiting each : waiting) {
            if (each.zxid() <= applied && waiting.remove(each)) {
                each.task().run();
            }
        }
    }
}
