package dev.parley.http.node.integrity;

import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.peer.PeerClient.Question;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares, now and then, the digest of this node's live state with those of the others at the same revision. What
 * differs is logged, with the keys it lies between. Only a node that a majority contradicts gives its tables up.
 */
public final class DigestWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DigestWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(60);

    /** So many halvings tell keys apart in any state that fits a disk. */
    private static final int HALVINGS_MAX = 48;

    private static final int KEYS_CLOSE_ENOUGH = 8;

    private final String cluster;
    private final String node;
    private final Replica replica;
    private final BiFunction<String, Question, PeerClient.Reply> ask;
    private final Consumer<String> differs;
    private final BiConsumer<UUID, String> outvoted;

    /**
     * @param ask another node, by its URL
     * @param differs told, in a sentence, of each difference
     * @param outvoted told which tables cannot be right, and why
     */
    public DigestWatch(
            String cluster,
            String node,
            Replica replica,
            BiFunction<String, Question, PeerClient.Reply> ask,
            Consumer<String> differs,
            BiConsumer<UUID, String> outvoted) {
        this.cluster = cluster;
        this.node = node;
        this.replica = replica;
        this.ask = ask;
        this.differs = differs;
        this.outvoted = outvoted;
    }

    /** Until the node stops. */
    public void run(StopSignal pause) {
        while (pause.of(EVERY)) {
            try {
                look();
            } catch (StoreFailure | IllegalArgumentException | IllegalStateException unreadable) {
                LOG.atWarn()
                        .addKeyValue("why", unreadable.getMessage())
                        .log("could not compare this node's state digest with the other nodes");
            }
        }
    }

    /** @return a sentence for each node that differs */
    List<String> look() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return List.of();
        }
        try (StateView view = newest.get()) {
            List<Member> members = Members.all(view);
            long revision = view.position().revision();
            RevisionTree tree = new RevisionTree(view);
            if (members.size() < 2 || revision < tree.first()) {
                return List.of();
            }
            String mine = tree.digest(revision).hex();
            Map<String, String> others = new TreeMap<>();
            for (Member member : members) {
                if (!member.node().equals(node)) {
                    digest(member.url(), "revision=" + revision)
                            .filter(digest -> digest.equals(mine) || answersAtItsUrl(member))
                            .ifPresent(digest -> others.put(member.node(), digest));
                }
            }
            DigestVote vote = new DigestVote(members.size(), mine, others);
            List<String> differences = vote.differing().stream()
                    .map(other -> describe(view, revision, other, urlOf(members, other)))
                    .toList();
            for (String difference : differences) {
                LOG.atError().addKeyValue("what", difference).log("the state digest differs between nodes");
                differs.accept(difference);
            }
            if (vote.isOutvoted()) {
                outvoted.accept(view.store(), "a majority of the nodes has a different digest at revision " + revision);
            }
            return differences;
        }
    }

    private static String urlOf(List<Member> members, String name) {
        return members.stream()
                .filter(member -> member.node().equals(name))
                .map(Member::url)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Any node without access control serves its digest. The address of a member may have passed to a node of another cluster, or lead to
     * another member, whose vote would then count twice. A node reports no log until it has joined.
     */
    private boolean answersAtItsUrl(Member member) {
        if (!(ask.apply(member.url(), Question.FRESHNESS) instanceof PeerClient.Reply.Answer(var content))) {
            return false;
        }
        String log = content.path("log").asString("");
        return content.path("cluster").asString("").equals(cluster)
                && (log.isEmpty()
                        || replica.log().map(UUID::toString).orElse(log).equals(log))
                && HistoryReport.decode(content.path("history").asString(""))
                        .map(report -> report.sender().node().equals(member.node()))
                        .orElse(false);
    }

    private Optional<String> digest(String url, String query) {
        var question = new Question("/v1/digest?consistency=stale&timeout=2s&" + query, "digest");
        return ask.apply(url, question) instanceof PeerClient.Reply.Answer answer
                ? Optional.of(answer.content().path("digest").asString(""))
                : Optional.empty();
    }

    private String describe(StateView view, long revision, String other, String url) {
        String where = locate(view, revision, url)
                .map(range -> "between the keys \"" + range.start().utf8() + "\" and "
                        + range.end().map(end -> "\"" + end.utf8() + "\"").orElse("the last key"))
                .orElse("in data other than the keys");
        return "the live state of " + node + " and " + other + " differs at revision " + revision + ", " + where;
    }

    /** Halves the keys until few are left among which something differs; empty when all keys are the same. */
    private Optional<KeyRange> locate(StateView view, long revision, String url) {
        KeyRange range = KeyRange.ALL;
        if (isSame(view, revision, url, range)) {
            return Optional.empty();
        }
        for (int halvings = 0; halvings < HALVINGS_MAX; halvings++) {
            long count = RevisionTree.recompute(view, range, revision).count();
            Optional<Bytes> middle = keyAt(view, range, revision, count / 2);
            if (count <= KEYS_CLOSE_ENOUGH || middle.isEmpty()) {
                return Optional.of(range);
            }
            KeyRange lower = new KeyRange(range.start(), middle);
            range = isSame(view, revision, url, lower) ? new KeyRange(middle.get(), range.end()) : lower;
        }
        return Optional.of(range);
    }

    private boolean isSame(StateView view, long revision, String url, KeyRange range) {
        String query = "revision=" + revision + "&start=" + encode(range.start())
                + range.end().map(end -> "&end=" + encode(end)).orElse("");
        String mine = RevisionTree.recompute(view, range, revision).digest().hex();
        return digest(url, query).filter(mine::equals).isPresent();
    }

    private static Optional<Bytes> keyAt(StateView view, KeyRange range, long revision, long place) {
        long[] left = {place};
        Bytes[] found = {Bytes.EMPTY};
        view.scan(Keyspace.KV, range, revision, false, (key, live) -> {
            found[0] = key.bytes();
            return left[0]-- > 0;
        });
        return found[0].size() == 0 ? Optional.empty() : Optional.of(found[0]);
    }

    private static String encode(Bytes bytes) {
        return URLEncoder.encode(bytes.utf8(), StandardCharsets.UTF_8);
    }
}
