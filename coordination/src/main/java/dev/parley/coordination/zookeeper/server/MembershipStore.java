package dev.parley.coordination.zookeeper.server;

import java.util.Optional;

/** Keeps a server's knowledge of the voters across restarts. It takes the place of ZooKeeper's own files, which are not forced to disk. */
public interface MembershipStore {

    /** For a server that is only ever started with the list that founded its ensemble. */
    MembershipStore FOUNDING_ONLY = new MembershipStore() {
        @Override
        public Optional<Agreement> load() {
            return Optional.empty();
        }

        @Override
        public void save(Agreement state) {
            throw new IllegalStateException("this server cannot store a change of the voters");
        }
    };

    /** @param proposed a change that the server has acknowledged, but has not seen committed; elections need a majority of both */
    record Agreement(Membership committed, Optional<Membership> proposed) {

        public static Agreement of(Membership committed) {
            return new Agreement(committed, Optional.empty());
        }
    }

    /** Returns empty while the configured peers are the voters. */
    Optional<Agreement> load();

    /** Returns when the state would survive a loss of power. */
    void save(Agreement state);
}
