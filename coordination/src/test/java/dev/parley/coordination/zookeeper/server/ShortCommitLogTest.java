package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShortCommitLogTest {
    @BeforeAll
    static void settings() {
        JvmSettings.apply();
    }

    private static Request create(long id, int bytes) {
        var change = new CreateTxn("/entry", new byte[bytes], List.of(), false, 0);
        Request request = new Request(new TxnHeader(1, 1, id, 0, OpCode.create), change, null);
        request.zxid = id;
        return request;
    }

    @Test
    void theLogIsReplayedExactlyWhenATransactionIsUnapplied(@TempDir Path directory) throws IOException {
        var replays = new AtomicInteger();
        var storage = new FileTxnSnapLog(directory.toFile(), directory.toFile()) {
            @Override
            public long fastForwardFromEdits(DataTree tree, Map<Long, Integer> sessions, PlayBackListener listener)
                    throws IOException {
                replays.incrementAndGet();
                return super.fastForwardFromEdits(tree, sessions, listener);
            }
        };
        ShortCommitLog log = new ShortCommitLog(storage);
        log.loadDataBase();
        log.append(create(1, 100));
        log.commit();
        replays.set(0);

        assertEquals(1, log.fastForwardDataBase());
        assertEquals(1, log.fastForwardDataBase());

        assertEquals(100, log.getNode("/entry").getData().length);
        assertEquals(1, replays.get());
        storage.close();
    }

    /** Large writes in a row would otherwise fill the heap. */
    @Test
    void itHoldsAsManyAsFitIntoItsShareOfTheHeap(@TempDir Path directory) throws IOException {
        var storage = new FileTxnSnapLog(directory.toFile(), directory.toFile());
        ShortCommitLog log = new ShortCommitLog(storage);
        for (long id = 1; id <= 300; id++) {
            log.addCommittedProposal(create(id, 100));
        }
        assertEquals(150, log.getCommittedLog().size());
        for (long id = 301; id <= 400; id++) {
            log.addCommittedProposal(create(id, 1 << 20));
            log.addCommittedProposal(create(id, 1 << 20)); // has no effect
        }
        assertEquals(7, log.getCommittedLog().size());
        assertEquals(394, log.getminCommittedLog());
        assertEquals(400, log.getmaxCommittedLog());
        storage.close();
    }

    /** What a client sent holds the content of a write twice more than the transaction that it became. */
    @Test
    void itHoldsWhatFollowersGetAndNotWhatClientsSent(@TempDir Path directory) throws IOException {
        var storage = new FileTxnSnapLog(directory.toFile(), directory.toFile());
        ShortCommitLog log = new ShortCommitLog(storage);
        Request sent = new Request(null, 1, 1, OpCode.create, RequestRecord.fromBytes(new byte[100]), List.of());
        Request agreed = create(7, 100);
        sent.setHdr(agreed.getHdr());
        sent.setTxn(agreed.getTxn());
        sent.zxid = 7;

        log.addCommittedProposal(sent);

        Leader.Proposal kept = log.getCommittedLog().iterator().next();
        assertNull(kept.getRequest().readRequestBytes());
        assertArrayEquals(agreed.getSerializeData(), kept.getQuorumPacket().getData());
        storage.close();
    }
}
