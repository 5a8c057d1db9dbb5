package dev.parley.coordination.gossip.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One read of a topic: finds the unread messages, notices missed ones, and keeps the position short.
 *
 * <p>Each start of a node adds a publisher, so a position cannot name them all. It names the running publishers, the most recent ones and
 * those that are partly read. A {@link PublisherSummary} stands for all others up to some start time, and a read visits none of those.
 *
 * <p>A summary could hide a message that arrives very late, or one from a node whose clock was far behind when it started. It therefore has
 * a checksum of what the reader really got. A node that computes another checksum reports a gap and issues a new summary, unless it is still
 * catching up. A gap is also reported for unread messages that were dropped, and for a publisher that the cluster no longer knows.
 */
final class TopicReader {
    /** Finished publishers stay named for a while, because their last messages may still be on their way. */
    private static final int RECENT_PUBLISHERS = 6;

    /**
     * What the node knows about the cluster.
     *
     * @param running the current process of each member, including this node
     * @param isCaughtUp whether this node has copied the old messages of the reachable members
     * @param isLost whether no member can still bring the messages of a publisher that this node does not know
     */
    record Peers(Set<Publisher> running, boolean isCaughtUp, Predicate<Publisher> isLost) {}

    private final Heads heads;
    private final MessageBuffer buffer;
    private final TopicKeys keys;
    private final Peers peers;
    private final SortedMap<Publisher, Long> named;
    private PublisherSummary summary;
    private boolean hasGap;

    TopicReader(Heads heads, MessageBuffer buffer, TopicKeys keys, Peers peers, Position position) {
        this.heads = heads;
        this.buffer = buffer;
        this.keys = keys;
        this.peers = peers;
        this.named = new TreeMap<>(position.seen());
        this.summary = position.summary();
    }

    Channels.Page read(int limit) {
        boolean isVerified = isSummaryTrue();
        hasGap = !isVerified && peers.isCaughtUp();
        boolean mayRewrite = isVerified || hasGap;
        if (peers.isCaughtUp()) {
            forgetVanished();
        }
        List<Publisher> candidates = new ArrayList<>(named.keySet());
        afterSummary().stream().filter(this::isUnnamed).forEach(candidates::add);
        candidates.forEach(this::skipDropped);
        Position start = position(mayRewrite);
        List<ChannelMessage> messages = new ArrayList<>();
        boolean hasAdvanced = false;
        // Repeats do not count toward the limit, so a short page still means that there is no more.
        for (int wanted = limit; wanted > 0; ) {
            List<ChannelMessage> unread =
                    buffer.unread(candidates, message -> hasPassed(message.publisher(), message.sequence()), wanted);
            for (ChannelMessage message : unread) {
                if (!isRepeat(message)) {
                    messages.add(message);
                }
                pass(message);
                hasAdvanced = true;
            }
            wanted = unread.size() < wanted ? 0 : limit - messages.size();
        }
        return new Channels.Page(start, messages, hasAdvanced ? position(mayRewrite) : start, hasGap);
    }

    private void pass(ChannelMessage message) {
        long seen = seen(message.publisher());
        hasGap |= message.sequence() > seen + 1 && seen < heads.dropped(message.publisher());
        named.put(message.publisher(), message.sequence());
    }

    /** Whether the reader has passed a twin, on this node or on another. */
    private boolean isRepeat(ChannelMessage message) {
        return keys.twinsOf(message).stream().anyMatch(twin -> hasPassed(twin.publisher(), twin.sequence()));
    }

    private boolean hasPassed(Publisher publisher, long sequence) {
        return isSummarized(publisher) || sequence <= seen(publisher);
    }

    private long seen(Publisher publisher) {
        return named.getOrDefault(publisher, 0L);
    }

    private boolean isUnnamed(Publisher publisher) {
        return !named.containsKey(publisher);
    }

    private boolean hasEnded(Publisher publisher) {
        return !peers.running().contains(publisher);
    }

    private Set<Publisher> afterSummary() {
        return heads.publishers().tailSet(Publisher.firstAt(summary.toMillis() + 1));
    }

    private boolean isSummaryTrue() {
        return summary.checksum() == heads.checksum(summary.fromMillis(), summary.toMillis(), named.keySet())
                && peers.running().stream().filter(this::isSummarized).allMatch(publisher -> heads.of(publisher) == 0)
                && heads.publishers().headSet(Publisher.firstAt(summary.fromMillis())).stream()
                        .filter(this::isSummarized)
                        .noneMatch(buffer::has);
    }

    private boolean isSummarized(Publisher publisher) {
        return summary.includes(publisher) && isUnnamed(publisher);
    }

    /** Another member may still bring the messages of an unknown publisher, which the reader must not get twice. */
    private void forgetVanished() {
        for (Publisher publisher : List.copyOf(named.keySet())) {
            if (hasEnded(publisher)
                    && heads.of(publisher) == 0
                    && (peers.isLost().test(publisher) || summary.includes(publisher))) {
                hasGap |= seen(publisher) > 0;
                named.remove(publisher);
            }
        }
    }

    private void skipDropped(Publisher publisher) {
        long seen = seen(publisher);
        long dropped = heads.dropped(publisher);
        if (seen < dropped
                && buffer.unread(List.of(publisher), message -> message.sequence() <= seen, 1).stream()
                        .allMatch(next -> next.sequence() > dropped)) {
            named.put(publisher, dropped);
            hasGap = true;
        }
    }

    private Position position(boolean mayRewrite) {
        if (mayRewrite) {
            long toMillis = summarizeFinished();
            if (toMillis >= 0) {
                peers.running().stream()
                        .filter(publisher -> publisher.startMillis() <= toMillis)
                        .forEach(publisher -> named.putIfAbsent(publisher, heads.of(publisher)));
                long fromMillis = Math.min(heads.checkedFromMillis(), toMillis + 1);
                summary = new PublisherSummary(
                        fromMillis, toMillis, heads.checksum(fromMillis, toMillis, named.keySet()));
            }
        }
        return new Position(summary, named);
    }

    /** Stops naming old publishers if that shortens the position, and returns the time up to which the summary must reach. */
    private long summarizeFinished() {
        // A start by a clock that was far ahead must not pull future publishers into the summary.
        long newestMillis =
                peers.running().stream().mapToLong(Publisher::startMillis).max().orElse(0);
        List<Publisher> finished = named.keySet().stream()
                .filter(publisher -> hasEnded(publisher) && publisher.startMillis() <= newestMillis)
                .filter(publisher -> heads.of(publisher) > 0 && seen(publisher) >= heads.of(publisher))
                .toList();
        if (finished.size() <= RECENT_PUBLISHERS) {
            return summary.toMillis();
        }
        List<Publisher> old = finished.subList(0, finished.size() - RECENT_PUBLISHERS);
        long toMillis = Math.max(summary.toMillis(), old.getLast().startMillis());
        List<Publisher> unread = afterSummary().stream()
                .takeWhile(publisher -> publisher.startMillis() <= toMillis)
                .filter(this::isUnnamed)
                .limit(old.size())
                .toList();
        if (unread.size() == old.size()) {
            return summary.toMillis();
        }
        unread.forEach(publisher -> named.put(publisher, 0L));
        old.forEach(named::remove);
        return toMillis;
    }
}
