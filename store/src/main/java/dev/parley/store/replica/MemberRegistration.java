package dev.parley.store.replica;

import dev.parley.store.command.Command.SystemCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what the cluster knows of this node true: that it is a member, and up to which entry its store is durable. It
 * compares the agreed state with the facts and proposes the difference, so it also corrects what a removal, or another
 * process with this node's name, has changed. Confined to the owner thread.
 */
final class MemberRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(MemberRegistration.class);

    /** A report is due as soon as so many more entries are durable than the last one said. */
    private static final long REPORT_ENTRIES = 64;

    /** A report of fewer entries waits so long after the one before it. It is an entry itself, so an idle node writes one each time. */
    private static final long REPORT_NANOS = Duration.ofSeconds(30).toNanos();

    /** The same while the log is at least a quarter full, because it is trimmed only up to what is reported. */
    private static final long REPORT_PRESSED_NANOS = Duration.ofMillis(200).toNanos();

    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    private final String node;
    private final String url;
    private final OptionalInt formatLevelMax;
    private final Supplier<UUID> store;
    private final LogQuota quota;
    private final NodeDuties.Proposer proposer;
    private OptionalLong retainedAbove = OptionalLong.empty();
    private boolean levelKnown;
    private boolean warnedOfHigherLevel;
    private int inFlight;
    private boolean reportedOnce;
    private long notBeforeNanos;
    private long lastReportNanos;

    /** @param store the id of the table directory in use */
    MemberRegistration(ReplicaConfig config, Supplier<UUID> store, LogQuota quota, NodeDuties.Proposer proposer) {
        this.node = config.node();
        this.url = config.url();
        this.formatLevelMax = config.formatLevelMax();
        this.store = store;
        this.quota = quota;
        this.proposer = proposer;
    }

    /** Reports no entry above this index as durable, so that the log keeps those entries. */
    void retainLog(OptionalLong above) {
        retainedAbove = above;
    }

    /** The state was replaced by one from another node, in a directory with another id. */
    void stateReplaced() {
        reportedOnce = false;
    }

    /** See {@link #isLevelKnown}. */
    void lookAtLevel(MapView state) {
        levelKnown = levelKnown
                || Members.find(state, node)
                        .map(member -> member.formatLevel() == levelToAnnounce(state))
                        .orElse(true);
    }

    /** False while this node is still registered with the level of its former version or settings. */
    boolean isLevelKnown() {
        return levelKnown;
    }

    /**
     * Proposes a registration and a report when they are due.
     *
     * @param durableIndex last entry whose effects are on disk
     */
    void perform(MapView state, long durableIndex, long nowNanos) {
        if (inFlight > 0 || nowNanos < notBeforeNanos) {
            return;
        }
        long reported = reportable(durableIndex);
        int level = levelToAnnounce(state);
        warnIfAboveMax(level);
        Optional<Member> known = Members.find(state, node).filter(member -> isCurrent(member, level));
        if (known.isEmpty()) {
            propose(new MemberCommand.RegisterMember(node, store.get(), url, level), nowNanos);
        }
        // The first report after a start is always due: an earlier one may describe tables that are gone.
        if (known.isEmpty() || !reportedOnce || isWorthReporting(known.get(), reported, nowNanos)) {
            reportedOnce = true;
            lastReportNanos = nowNanos;
            propose(new MemberCommand.ReportDurable(node, store.get(), reported), nowNanos);
        }
    }

    /**
     * The leader raises the agreed level to the lowest announced one, and all that a node stores follows the agreed level. A lower
     * announcement is therefore enough to hold the cluster. The agreed level never falls, so a maximum below it only prevents a further rise.
     */
    private int levelToAnnounce(MapView state) {
        if (formatLevelMax.isEmpty()) {
            return EntryCodec.FORMAT_LEVEL;
        }
        int held = Math.max(formatLevelMax.getAsInt(), ClusterState.formatLevel(state));
        return Math.min(held, EntryCodec.FORMAT_LEVEL);
    }

    private void warnIfAboveMax(int level) {
        if (!warnedOfHigherLevel && level > formatLevelMax.orElse(level)) {
            warnedOfHigherLevel = true;
            LOG.atWarn()
                    .addKeyValue("format_level", level)
                    .addKeyValue("format_level_max", formatLevelMax.getAsInt())
                    .log("the cluster already uses a level above cluster.format-level-max, and cannot go back;"
                            + " this node continues at the cluster's level");
        }
    }

    /** Once the log is half full, room for writes matters more than whoever needs its entries. */
    private long reportable(long durableIndex) {
        return retainedAbove.isPresent() && !quota.isHalfFull()
                ? Math.min(durableIndex, retainedAbove.getAsLong())
                : durableIndex;
    }

    private boolean isCurrent(Member member, int level) {
        return member.store().equals(store.get()) && member.url().equals(url) && member.formatLevel() == level;
    }

    private boolean isWorthReporting(Member known, long reported, long nowNanos) {
        long ahead = reported - known.durable();
        long pause = quota.isQuarterFull() ? REPORT_PRESSED_NANOS : REPORT_NANOS;
        return ahead < 0 || ahead >= REPORT_ENTRIES || ahead > 0 && nowNanos - lastReportNanos >= pause;
    }

    private void propose(SystemCommand command, long nowNanos) {
        inFlight++;
        proposer.propose(command, result -> {
            inFlight--;
            if (!(result instanceof Result.Decided(Outcome.Acknowledged done, long revision))) {
                notBeforeNanos = nowNanos + RETRY_NANOS;
            }
        });
    }
}
