package dev.parley.coordination.zookeeper.server;

import java.util.Set;

/**
 * What a server says of itself.
 *
 * @param server its number
 * @param ensemble the numbers of all voting servers, as this one last saw them committed; it need not be among them
 * @param epoch the latest that it accepted; it takes nothing from the leader of an earlier one any more
 */
public record Voter(int server, Set<Integer> ensemble, long epoch) {
    public Voter {
        ensemble = Set.copyOf(ensemble);
    }

    public boolean votes() {
        return ensemble.contains(server);
    }
}
