package dev.parley.coordination.zookeeper.server;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The voting servers of an ensemble: what ZooKeeper calls its dynamic configuration.
 *
 * @param version {@link #FOUNDING} until the voters change for the first time, and higher after each change
 * @param voters ordered by server id
 */
public record Membership(long version, List<Peer> voters) {

    public static final long FOUNDING = 0;

    /** How far {@link EmbeddedZooKeeper#beginAlone} advances the epoch, which is the upper half of a version. */
    static final long EPOCHS_SKIPPED = 1 << 16;

    private static final Pattern SERVER =
            Pattern.compile("server\\.(\\d{1,3})=(.+):(\\d{1,5}):(\\d{1,5}):participant(;.*)?");
    private static final Pattern VERSION = Pattern.compile("version=([0-9a-f]{1,15})");

    public Membership {
        voters = voters.stream().sorted(Comparator.comparingInt(Peer::id)).toList();
    }

    public Set<Integer> ids() {
        return voters.stream().map(Peer::id).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the voters are no longer simply the list that founded the cluster. */
    public boolean hasChanged() {
        return version != FOUNDING;
    }

    /** Whether the ensemble began with one voter after a restore or a recovery, and not with all of its listed servers. */
    public boolean beganAlone() {
        return (version >>> 32) >= EPOCHS_SKIPPED;
    }

    /**
     * The membership with which a server becomes an ensemble of one. Real changes have zxids as versions, which are higher, because the
     * first leader has a later epoch.
     */
    static Membership ofOnly(Peer server, long acceptedEpoch) {
        return new Membership(acceptedEpoch << 32 | 1, List.of(server));
    }

    /** The servers as ZooKeeper writes them, separated by commas. */
    static String serverList(List<Peer> voters) {
        return voters.stream()
                .map(peer -> "server." + peer.id() + "=" + peer.host() + ":" + peer.quorumPort() + ":"
                        + peer.electionPort() + ":participant")
                .collect(Collectors.joining(","));
    }

    /** One line that {@link #parse} reads. */
    public String text() {
        return serverList(voters) + ",version=" + Long.toHexString(version);
    }

    /** Reads ZooKeeper's format, with entries separated by commas or line breaks. Returns empty if the text is anything else. */
    public static Optional<Membership> parse(String text) {
        List<String> entries = List.of(text.strip().split("[,\n]", -1));
        Matcher version = VERSION.matcher(entries.getLast());
        if (entries.size() < 2 || !version.matches()) {
            return Optional.empty();
        }
        List<Peer> voters = new ArrayList<>();
        for (String entry : entries.subList(0, entries.size() - 1)) {
            Matcher server = SERVER.matcher(entry);
            if (!server.matches()) {
                return Optional.empty();
            }
            try {
                voters.add(new Peer(
                        Integer.parseInt(server.group(1)),
                        server.group(2),
                        Integer.parseInt(server.group(3)),
                        Integer.parseInt(server.group(4))));
            } catch (IllegalArgumentException outOfRange) {
                return Optional.empty();
            }
        }
        return Optional.of(new Membership(Long.parseLong(version.group(1), 16), voters));
    }
}
