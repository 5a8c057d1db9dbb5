package dev.parley.coordination.zookeeper.server;

import dev.parley.store.data.MemoryBudget;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Keeps few committed proposals in the heap for followers that lag. ZooKeeper limits their number alone, and by its system property to no
 * less than 500; but one may be a batch of small writes, or a single write as large as a packet. A follower that lags further
 * gets a snapshot.
 */
class ShortCommitLog extends ZKDatabase {
    private static final int PROPOSALS_MAX = 150;

    static final long BYTES_MAX = (int) MemoryBudget.ZOOKEEPER_COMMIT_LOG.bytes();

    /** Of the committed log, in its order. */
    private final Deque<Long> sizes = new ArrayDeque<>();

    private long bytes;

    private final WriteBacklog backlog = new WriteBacklog();
    private volatile long appendedZxid;

    ShortCommitLog(FileTxnSnapLog storage) {
        super(storage);
        commitLogCount = PROPOSALS_MAX;
    }

    WriteBacklog backlog() {
        return backlog;
    }

    @Override
    public boolean append(Request request) throws IOException {
        boolean appended = super.append(request);
        if (appended) {
            appendedZxid = request.getHdr().getZxid();
        }
        return appended;
    }

    /**
     * A server that has lost its leader applies the rest of its log before it votes. ZooKeeper reads the whole newest file to find that
     * rest, although usually nothing is left.
     */
    @Override
    public long fastForwardDataBase() throws IOException {
        long applied = getDataTreeLastProcessedZxid();
        return isInitialized() && appendedZxid == applied ? applied : super.fastForwardDataBase();
    }

    @Override
    public void commit() throws IOException {
        long zxid = appendedZxid;
        super.commit();
        backlog.written(zxid);
    }

    @Override
    public void addCommittedProposal(Request request) {
        logLock.writeLock().lock();
        try {
            int count = committedLog.size();
            long newest = maxCommittedLog;
            super.addCommittedProposal(agreedOf(request));
            if (committedLog.size() == count && maxCommittedLog == newest) {
                return; // it was known
            }
            long size = sizeOf(request);
            backlog.committed(request.zxid, size);
            sizes.add(size);
            bytes += size;
            while (sizes.size() > committedLog.size()) {
                bytes -= sizes.remove();
            }
            while (bytes > BYTES_MAX && committedLog.size() > 1) {
                committedLog.remove();
                bytes -= sizes.remove();
                minCommittedLog = committedLog.element().getZxid();
            }
        } finally {
            logLock.writeLock().unlock();
        }
    }

    /** Without what the client sent, which holds the content twice more. Followers get the transaction alone. */
    private static Request agreedOf(Request request) {
        TxnHeader header = request.getHdr();
        if (header == null) {
            return request;
        }
        Request agreed =
                new Request(request.sessionId, request.cxid, request.type, header, request.getTxn(), request.zxid);
        agreed.setTxnDigest(request.getTxnDigest());
        return agreed;
    }

    private static long sizeOf(Request request) {
        Record change = request.getTxn();
        if (change == null) {
            return 0;
        }
        Counter counter = new Counter();
        try {
            change.serialize(BinaryOutputArchive.getArchive(counter), "txn");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return counter.bytes;
    }

    private static final class Counter extends OutputStream {
        private long bytes;

        @Override
        public void write(int unit) {
            bytes++;
        }

        @Override
        public void write(byte[] more, int from, int length) {
            bytes += length;
        }
    }
}
