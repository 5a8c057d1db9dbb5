package dev.parley.http.node.peer;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.SnapshotOffers;
import dev.parley.http.node.history.HistoryReport;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** What nodes of one cluster ask each other, below {@code /internal/v1}; who does not know the secret learns nothing. */
public final class InternalApi implements InternalAnswers {
    public static final String FRESHNESS = "/internal/v1/freshness";
    public static final String JOIN = "/internal/v1/join";

    private final PeerIdentity self;
    private final byte[] secret;

    /** That secret, and the others. */
    private final List<byte[]> admitted;

    private final String cluster;
    private final Supplier<String> connect;
    private final Supplier<BootstrapCheck> freshness;
    private final HistoryExchange histories;
    private final Supplier<SnapshotOffers> snapshots;

    public interface HistoryExchange {

        /** Takes the encoded report of a node that probes this one, and returns this node's report. May block until the tables are open. */
        HistoryReport exchange(Optional<String> callersReport);
    }

    /**
     * @param secret is sent, and signs
     * @param otherSecrets are admitted too, and so is what they signed
     * @param connect where ZooKeeper is, for a node that joins
     * @param freshness may block until it is known
     * @param snapshots answers at once
     */
    public InternalApi(
            PeerIdentity self,
            String secret,
            List<String> otherSecrets,
            String cluster,
            Supplier<String> connect,
            Supplier<BootstrapCheck> freshness,
            HistoryExchange histories,
            Supplier<SnapshotOffers> snapshots) {
        this.self = self;
        this.secret = bytesOf(secret);
        this.admitted = Stream.concat(Stream.of(secret), otherSecrets.stream())
                .map(InternalApi::bytesOf)
                .toList();
        this.cluster = cluster;
        this.connect = connect;
        this.freshness = freshness;
        this.histories = histories;
        this.snapshots = snapshots;
    }

    private static byte[] bytesOf(String secret) {
        return InternalAnswers.headerOf(secret).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<String> paths() {
        return List.of(FRESHNESS, JOIN);
    }

    @Override
    public SnapshotOffers snapshots() {
        return snapshots.get();
    }

    @Override
    public String secret() {
        return new String(secret, StandardCharsets.UTF_8);
    }

    /** In time that does not depend on how much of it is right. */
    @Override
    public boolean admits(Optional<String> shown) {
        return shown.map(text -> text.getBytes(StandardCharsets.UTF_8))
                .filter(bytes -> admitted.stream().anyMatch(known -> MessageDigest.isEqual(known, bytes)))
                .isPresent();
    }

    @Override
    public String sign(String text) {
        return sign(secret, text);
    }

    @Override
    public <T> Optional<T> withAnySecret(Function<UnaryOperator<String>, Optional<T>> check) {
        for (byte[] key : admitted) {
            Optional<T> found = check.apply(text -> sign(key, text));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** As {@link #sign(String)}. @param secret of the cluster */
    public static String sign(String secret, String text) {
        return sign(bytesOf(secret), text);
    }

    private static String sign(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public String answer(String path, Optional<String> history) {
        return switch (path) {
            case FRESHNESS -> {
                BootstrapCheck now = freshness.get();
                HistoryReport own = histories.exchange(history);
                yield "{\"cluster\":\"" + cluster + "\",\"follows_log\":" + now.followsLog() + ",\"zookeeper_empty\":"
                        + now.zookeeperBeganEmpty() + ",\"other_servers\":" + now.otherServerIds()
                        + ",\"disputed_servers\":" + now.disputedServerIds() + ",\"log\":\""
                        + now.log().map(UUID::toString).orElse("") + "\",\"history\":\"" + own.encode() + "\"}";
            }
            case JOIN ->
                "{\"cluster\":\"" + cluster + "\",\"zookeeper_connect\":\"" + connect.get() + "\",\"node\":\""
                        + self.node() + "\",\"incarnation\":\"" + self.incarnation() + "\"}";
            default -> throw new IllegalArgumentException("unknown internal path: " + path);
        };
    }
}
