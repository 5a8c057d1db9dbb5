package dev.parley.coordination.zookeeper.server;

/** Runs after each election, before a leader can overwrite this server's log, or this server the logs of others. */
@FunctionalInterface
public interface QuorumCheck {

    QuorumCheck NONE = leader -> true;

    /**
     * May block for a few seconds.
     *
     * @param leader the id of the elected server, which may be this server
     * @return false if the server must return to the election
     */
    boolean mayJoin(int leader);

    /** Polled before each election, in which the server takes no part until this is true. Must not wait for other nodes. */
    default boolean mayVote() {
        return true;
    }
}
