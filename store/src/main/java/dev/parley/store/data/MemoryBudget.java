package dev.parley.store.data;

/**
 * The limits on what a node keeps in its heap, in one place. Each limit covers all items of its kind together: a limit per channel, room
 * or request is not enough, because clients decide how many of those there are.
 *
 * <p>The limits must add up to less than the launcher's default heap, which {@code MemoryBudgetTest} checks. Anything new that grows with
 * client input needs a constant here. The figures are for default settings and a cluster of three nodes.
 *
 * <p>Connections and leases are limited by number only, and their maximums do not fit into the default heap on top of these limits. The sum
 * covers about 5,000 open requests. {@code docs/operating/memory.md} says how much heap to add for more.
 */
public enum MemoryBudget {
    /** Request bodies and responses in flight, including what streams have buffered for their clients: a quarter of the heap. */
    REQUESTS(0) {
        @Override
        public long bytes(long heapBytes) {
            return heapBytes / 4;
        }
    },

    /** The fixed cost of open requests, such as idle watches. Any excess reduces {@link #REQUESTS}, by half at most. */
    OPEN_REQUESTS(4),

    /** Commands that wait to be sent to the log. */
    WRITE_QUEUE(16),

    /** The untrimmed log, which an embedded ZooKeeper holds in memory. Clients can fill four fifths of {@code log.bytes-max}. */
    LOG(52),

    /** Recent transactions that an embedded ZooKeeper keeps for followers. */
    ZOOKEEPER_COMMIT_LOG(8),

    /** Entries that were read from the log and are not applied yet. */
    LOG_READ_AHEAD(4),

    /** Applied entries kept for a continuous backup: a sixteenth of the heap, up to 256 MiB. */
    LOG_TAIL(0) {
        @Override
        public long bytes(long heapBytes) {
            return Math.min(heapBytes / 16, 256L << 20);
        }
    },

    /** The active memtable and the one being flushed. */
    MEMTABLES(48),

    /** Key ranges that scans found empty, and the recently written keys that invalidate them; half each. */
    EMPTY_RANGES(6),

    /** The keys of recent changes, which new watches are compared with. */
    RECENT_CHANGES(6),

    /** Encoded events that watches of the etcd API share. */
    SHARED_WATCH_EVENTS(4),

    /** Compiled JSON schemas of the configuration. */
    COMPILED_SCHEMAS(4),

    /** Recent merges of configuration layers, which the instances of an application share. */
    MERGED_LAYERS(2),

    /** Retained messages of all channels. */
    CHANNELS(16),

    /** The memtables of the chat history. */
    CHAT_MEMTABLES(8),

    /** Chat messages that wait to be written to disk. */
    CHAT_WRITE_QUEUE(4),

    /** Recent messages of all chat rooms, kept for connected clients. */
    CHAT_RECENT(4),

    /** Chat history that is being sent to clients that have just connected. */
    CHAT_CATCH_UP(5),

    /** Group members; a third for each node through which they joined. */
    GROUP_MEMBERS(9),

    /** Messages that wait to be sent to other nodes; a quarter for each of the two links to each of two peers. */
    PEER_OUTBOXES(16),

    /** Output of all processes that waits to be written to disk. */
    PROCESS_OUTPUT(4),

    /** Audit entries that wait to be written to disk. */
    AUDIT_QUEUE(2),

    /** Tickets that were used and have not expired yet. */
    USED_TICKETS(2),

    /** Tokens and JWTs that have been verified. */
    VERIFIED_TOKENS(4),

    /** The names of clients that have read a value of a roll-out from this node. */
    ROLLOUT_READERS(3),

    /** The instances of applications that have read from this node and are not waiting in a long poll now. */
    ABSENT_INSTANCES(1),

    /** An allowance, not a limit: the idle node, and small records such as events, lease timers and cached passwords. */
    BASELINE(20);

    private final long fixedBytes;

    MemoryBudget(int mebibytes) {
        this.fixedBytes = (long) mebibytes << 20;
    }

    /** The limit for a heap of the given size. */
    public long bytes(long heapBytes) {
        return fixedBytes;
    }

    /** The limit in this JVM. */
    public long bytes() {
        return bytes(Runtime.getRuntime().maxMemory());
    }
}
