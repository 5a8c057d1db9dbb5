package dev.parley.http.node.history;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a node's ZooKeeper server out of another cluster's ensemble. ZooKeeper's servers know each other only by number, so they would
 * count any server with a voter's number, and send it all data.
 *
 * <p>A stranger is identified by its address, not by the number in a report: a node with another cluster's list of peers still hears from
 * its real peers, whose servers have the same numbers. Silence makes nobody a stranger.
 */
public final class StrangerRule {

    public record Stranger(String url, Estrangement why) {}

    private final HistoryReport own;
    private final Map<Integer, String> serverUrls;
    private final Map<String, Estrangement> estranged;

    /**
     * @param serverUrls the URLs of the nodes that run the other servers, as far as they are known
     * @param estranged by URL, for each node whose last answer was that of a stranger
     */
    public StrangerRule(HistoryReport own, Map<Integer, String> serverUrls, Map<String, Estrangement> estranged) {
        this.own = own;
        this.serverUrls = serverUrls;
        this.estranged = estranged;
    }

    /**
     * Returns one of the strangers if the remaining voters are no majority. The server then stays out of elections. It could not be part
     * of a quorum anyway, but it could win every election and so keep the others from forming one.
     */
    public Optional<Stranger> againstVoting() {
        List<Stranger> strangers = strangeVoters();
        int voters = own.voters().ids().size();
        return voters - strangers.size() > voters / 2
                ? Optional.empty()
                : strangers.stream().findFirst();
    }

    /**
     * Returns the stranger that keeps the server from leading or following after an election.
     *
     * @param reports the recent reports of other nodes
     */
    public Optional<Stranger> againstJoining(int leader, Collection<HistoryReport> reports) {
        return againstVoting().or(() -> own.runsServer(leader) ? Optional.empty() : asLeader(leader, reports));
    }

    private Optional<Stranger> asLeader(int leader, Collection<HistoryReport> reports) {
        List<HistoryReport> claimants = reports.stream()
                .filter(report -> report.runsServer(leader)
                        && Estrangement.between(own, report).isEmpty())
                .toList();
        if (!serverUrls.containsKey(leader)) {
            // The server has learned of this leader from the voters that it knows, so they have to vouch for it.
            boolean isVouchedFor = !claimants.isEmpty() || !estranged.keySet().containsAll(serverUrls.values());
            return isVouchedFor ? Optional.empty() : strangeVoters().stream().findFirst();
        }
        // A leader that was left out of a change of the secret rejects the new one, but still proves itself with the
        // old one. Nobody rejects that leader, so it would win each further election too.
        boolean hasProvedItself = claimants.stream()
                .anyMatch(report -> estranged.get(report.sender().url()) instanceof Estrangement.SecretRejected);
        return hasProvedItself ? Optional.empty() : strangerAt(leader);
    }

    public List<Stranger> strangeVoters() {
        return own.voters().ids().stream()
                .filter(server -> !own.runsServer(server))
                .sorted()
                .flatMap(server -> strangerAt(server).stream())
                .toList();
    }

    private Optional<Stranger> strangerAt(int server) {
        return Optional.ofNullable(serverUrls.get(server))
                .flatMap(url -> Optional.ofNullable(estranged.get(url)).map(why -> new Stranger(url, why)));
    }
}
