package dev.parley.http.node.ensemble;

import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The ensemble that a node's data belongs to. Each line of the stored form is a keyword and a value. Lines with an unknown keyword are
 * skipped, so that a later version can add some.
 *
 * <pre>
 *   server-id 2
 *   voter 1=10.0.0.1:2888:3888:2181/7070
 *   voter 2=10.0.0.2:2888:3888:2181/7070
 *   voter 3=10.0.0.3:2888:3888:2181/7070
 * </pre>
 *
 * @param voters including this node; empty for a standalone server, which has no address that other servers depend on
 */
record StoredEnsemble(int serverId, List<ZooKeeperPeer> voters) {
    private static final String SERVER_ID = "server-id";
    private static final String VOTER = "voter";

    static StoredEnsemble of(ZooKeeperSettings.Embedded settings) {
        return new StoredEnsemble(settings.serverId(), settings.others().isEmpty() ? List.of() : settings.peers());
    }

    boolean isStandalone() {
        return voters.isEmpty();
    }

    String text() {
        return SERVER_ID + " " + serverId + "\n"
                + voters.stream().map(voter -> VOTER + " " + voter + "\n").collect(Collectors.joining());
    }

    /** Returns empty if the text is damaged. */
    static Optional<StoredEnsemble> parse(String text) {
        List<String> ids = values(text, SERVER_ID);
        if (ids.size() != 1 || !ids.getFirst().matches("[0-9]{1,3}")) {
            return Optional.empty();
        }
        int serverId = Integer.parseInt(ids.getFirst());
        List<ZooKeeperPeer> voters = new ArrayList<>();
        for (String value : values(text, VOTER)) {
            Optional<ZooKeeperPeer> voter = ZooKeeperPeer.parse(value);
            if (voter.isEmpty()) {
                return Optional.empty();
            }
            voters.add(voter.get());
        }
        return voters.isEmpty() || voters.stream().anyMatch(voter -> voter.serverId() == serverId)
                ? Optional.of(new StoredEnsemble(serverId, List.copyOf(voters)))
                : Optional.empty();
    }

    private static List<String> values(String text, String keyword) {
        return text.lines()
                .map(line -> line.strip().split("\\s+", 2))
                .filter(words -> words[0].equals(keyword))
                .map(words -> words.length == 2 ? words[1] : "")
                .toList();
    }
}
