package dev.parley.store.data;

/**
 * The limits on what a node keeps in its heap, in one place. Each limit covers all items of its kind together: a limit per channel, room
 * or request is not enough, because clients decide how many of those there are.
 *
 * <p>Each limit follows the size of the heap. In every heap from {@link #SMALL_HEAP} on, all limits fit at once, which
 * {@code MemoryBudgetTest} checks. Anything new that grows with client input needs a constant here. The figures are for default settings and
 * a cluster of three nodes.
 */
public enum MemoryBudget {
    /** Request bodies and responses in flight, including what streams have buffered for their clients: a quarter of the heap. */
    REQUESTS(0) {
        @Override
        public long bytes(long heapBytes) {
            return heapBytes / 4;
        }
    },

    /** Connections, with the requests and watches that are open on them. They can also borrow most of {@link #REQUESTS}. */
    CONNECTIONS(2, 4, 20, Integer.MAX_VALUE),

    /** The leader's timers of leases. Every node keeps this room free, because any node can become the leader. */
    LEASES(3, 7, 21, 140),

    /** Commands that wait to be sent to the log. */
    WRITE_QUEUE(8, 16),

    /** The untrimmed log, which an embedded ZooKeeper holds in memory. Clients can fill four fifths of {@code log.bytes-max}. */
    LOG(52),

    /** Recent transactions that an embedded ZooKeeper keeps for followers. */
    ZOOKEEPER_COMMIT_LOG(4, 8),

    /** Entries that were read from the log and are not applied yet. */
    LOG_READ_AHEAD(4),

    /** Applied entries kept for a continuous backup. */
    LOG_TAIL(8, 15, 10, 256),

    /** The active memtable and the one being flushed. */
    MEMTABLES(32, 48),

    /**
     * Key ranges that scans found empty, the recently written keys that invalidate them, the deleted ranges of the tables, and the counts of
     * key spans; a quarter each. Like the index of a table, the deleted ranges can always have one entry per page.
     */
    SCAN_SHORTCUTS(1, 6),

    /** The keys of recent changes, which new watches are compared with. A quarter holds the changes that resumed watches have found. */
    RECENT_CHANGES(1, 6),

    /** Encoded events that watches of the etcd API share. */
    SHARED_WATCH_EVENTS(1, 4),

    /** An allowance, not a limit: the JSON schema that a vote is checking. The checks of requests count toward {@link #REQUESTS}. */
    COMPILED_SCHEMAS(2, 4),

    /** Recent merges of configuration layers, which the instances of an application share. */
    MERGED_LAYERS(2, 3, 4, 128),

    /** Retained messages of all channels. */
    CHANNELS(4, 16),

    /** The memtables of the chat history. */
    CHAT_MEMTABLES(3, 8),

    /** Chat messages that wait to be written to disk. */
    CHAT_WRITE_QUEUE(1, 4),

    /** Recent messages of all chat rooms, kept for connected clients. */
    CHAT_RECENT(2, 4),

    /** Chat history that is being sent to clients that have just connected. */
    CHAT_CATCH_UP(3, 5),

    /** Group members; a third for each node through which they joined. A larger heap has room for the reserve above 3 MiB a node. */
    GROUP_MEMBERS(9, 9, 3, 12),

    /** Messages that wait to be sent to other nodes; a quarter for each of the two links to each of two peers. */
    PEER_OUTBOXES(8, 16),

    /** Output of all processes that waits to be written to disk. */
    PROCESS_OUTPUT(1, 4),

    /** Audit entries that wait to be written to disk. A change makes every connected instance read its secrets at once. */
    AUDIT_QUEUE(2, 2, 3, 32),

    /** Tickets that were used and have not expired yet. */
    USED_TICKETS(1, 2),

    /** Tokens and JWTs that have been verified. */
    VERIFIED_TOKENS(1, 4),

    /** The names of clients that have read a value of a roll-out from this node. */
    ROLLOUT_READERS(3),

    /** The instances of applications that have read from this node and are not waiting in a long poll now. */
    ABSENT_INSTANCES(1, 1, 1, 32),

    /** An allowance, not a limit: the idle node, and small records such as events, lease timers and cached passwords. */
    BASELINE(20);

    /** What a JVM can use of the heap that a node takes in a container of 512 MB. */
    static final long SMALL_HEAP = 240L << 20;

    /** What a JVM can use of the heap of {@code parley dev}. */
    static final long MEDIUM_HEAP = 368L << 20;

    private final long smallBytes;
    private final long mediumBytes;
    private final int growthPercent;
    private final long maxBytes;

    MemoryBudget(int mebibytes) {
        this(mebibytes, mebibytes);
    }

    MemoryBudget(int small, int medium) {
        this(small, medium, 0, medium);
    }

    /**
     * @param small the limit in {@link #SMALL_HEAP}, in MiB
     * @param medium the limit in {@link #MEDIUM_HEAP}, in MiB
     * @param growthPercent the limit's share of any further heap
     * @param max where that growth ends, in MiB
     */
    MemoryBudget(int small, int medium, int growthPercent, int max) {
        this.smallBytes = (long) small << 20;
        this.mediumBytes = (long) medium << 20;
        this.growthPercent = growthPercent;
        this.maxBytes = (long) max << 20;
    }

    /** The limit for a heap of the given size. */
    public long bytes(long heapBytes) {
        if (heapBytes >= MEDIUM_HEAP) {
            return Math.min(mediumBytes + (heapBytes - MEDIUM_HEAP) / 100 * growthPercent, maxBytes);
        }
        long aboveSmall = Math.max(0, heapBytes - SMALL_HEAP);
        return smallBytes + (mediumBytes - smallBytes) * aboveSmall / (MEDIUM_HEAP - SMALL_HEAP);
    }

    /** The limit in this JVM. */
    public long bytes() {
        return bytes(Runtime.getRuntime().maxMemory());
    }

    /** The limit on the cached blocks of all tables, including the chat's. They are outside the heap, but follow its size too. */
    public static long blockCacheBytes() {
        return Math.min(Runtime.getRuntime().maxMemory() / 16, 128L << 20);
    }
}
