package dev.parley.client.instance;

import dev.parley.client.instance.Poll.Verdict;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the next request of an instance says. It has no clock, I/O or threads. The caller sends one request at a time, and passes
 * in the responses and what has become of the program.
 *
 * <ul>
 *   <li>A new verdict is sent without waiting, so that the response confirms its delivery. The polls after that repeat it, and wait.
 *   <li>Rejections go first. Until they are delivered, new values are ignored, because they may still contain what was rejected.
 *   <li>Values that are not stable are {@code healthy} only if a check has passed since the previous request ended.
 * </ul>
 */
final class InstanceMachine {
    private static final int OVERRIDES_MAX = 256;

    private enum Check {
        NEEDED,
        PASSED,
        FAILED
    }

    /** Stays short, because the program gets no further version while this has an element. */
    private final Deque<Rejection> undelivered;

    private final Set<String> overrides = new TreeSet<>();
    private @Nullable ConfigVersion newest;
    private @Nullable ConfigVersion running;
    private @Nullable ConfigVersion reportedHealthy;
    private @Nullable Rejection lastRejection;
    private Check check = Check.NEEDED;
    private String delayReason = "";
    private boolean isLeaving;
    private boolean isOrderly;
    private boolean hasLeft;

    /** @param inherited the rejections that an earlier process could not deliver */
    InstanceMachine(List<Rejection> inherited) {
        undelivered = new ArrayDeque<>(inherited);
    }

    /** Returns the request to send now, which is none once the instance has left. Changes nothing. */
    Optional<Poll> next() {
        if (!undelivered.isEmpty()) {
            return rejecting(undelivered.element(), false);
        }
        boolean isHealthy = newest != null && newest == running && (newest.isStable || check == Check.PASSED);
        if (isHealthy && reportedHealthy != newest) {
            return saying(Verdict.HEALTHY, false);
        }
        if (isLeaving) {
            return hasLeft ? Optional.empty() : saying(Verdict.LEAVING, false);
        }
        if (lastRejection != null && lastRejection.version() == newest) {
            return rejecting(lastRejection, true);
        }
        return saying(isHealthy ? Verdict.HEALTHY : Verdict.TRYING, newest != null);
    }

    private Optional<Poll> saying(Verdict verdict, boolean waits) {
        String reason = verdict == Verdict.TRYING ? delayReason : "";
        boolean saysOrderly = verdict == Verdict.LEAVING && isOrderly;
        return Optional.of(new Poll(verdict, newest, running, reason, new TreeSet<>(overrides), waits, saysOrderly));
    }

    private Optional<Poll> rejecting(Rejection it, boolean waits) {
        return Optional.of(
                new Poll(Verdict.REJECTED, it.version(), it.running(), it.reason(), new TreeSet<>(overrides), waits));
    }

    /** Whether a waiting poll must be cancelled. A failed check is no reason, because the node asks again before it relies on one. */
    boolean isOutdated(Poll sent) {
        return next().filter(due -> due.verdict() != Verdict.TRYING && !due.equals(sent))
                .isPresent();
    }

    /** Whether the program runs values of an unfinished roll-out, and should be checked regularly. */
    boolean isOnTrial() {
        return !isLeaving && running != null && !running.isStable && newest != null && !newest.isStable;
    }

    /** Whether the next request should wait for a check. */
    boolean needsCheck() {
        return isOnTrial() && newest == running && check == Check.NEEDED && undelivered.isEmpty();
    }

    /** Whether the cluster would miss something if the process ended now. */
    boolean owesReport() {
        return next().filter(due -> due.verdict() != Verdict.LEAVING || (newest != null && !newest.isStable))
                .isPresent();
    }

    List<Rejection> undelivered() {
        return List.copyOf(undelivered);
    }

    /**
     * A node has responded with 200.
     *
     * @param overridden the variables of these values for which the program's own environment wins
     * @return whether the program should be given the values
     */
    boolean received(Poll sent, ConfigVersion version, Set<String> overridden) {
        delivered(sent);
        for (String name : overridden) {
            if (overrides.size() < OVERRIDES_MAX) {
                overrides.add(name);
            }
        }
        if (!undelivered.isEmpty()) {
            return false;
        }
        newest = version;
        return !isLeaving;
    }

    /** A node has responded with 304, so the version in the request is the current one. */
    void unchanged(Poll sent, String etag) {
        delivered(sent);
        ConfigVersion version = sent.version();
        // This process does not have the values of an inherited rejection.
        if (version != null && newest != null) {
            version.etag = etag;
            newest = version;
        }
    }

    private void delivered(Poll sent) {
        if (sent.verdict() == Verdict.REJECTED && !sent.waits()) {
            undelivered.remove();
            reportedHealthy = null;
        } else if (sent.verdict() == Verdict.HEALTHY) {
            reportedHealthy = sent.version();
        }
        hasLeft = sent.verdict() == Verdict.LEAVING && sent.isOrderly() == isOrderly;
        expireCheck();
    }

    /** The caller calls this before it retries after a failure. A check that failed stands until another one passes. */
    void expireCheck() {
        if (check == Check.PASSED) {
            check = Check.NEEDED;
        }
    }

    /** The program runs these values. Only the rejection of a stable version can be withdrawn in this way. */
    void accepted(ConfigVersion version) {
        if (lastRejection != null && lastRejection.version() == version) {
            if (!version.isStable) {
                return;
            }
            lastRejection = null;
        }
        running = version;
        check = Check.NEEDED;
    }

    void checked(ConfigVersion version, boolean passed) {
        if (version == running) {
            check = passed ? Check.PASSED : Check.FAILED;
        }
    }

    /** @return false if the version had been rejected already */
    boolean rejected(ConfigVersion version, String reason) {
        if (lastRejection != null && lastRejection.version() == version) {
            return false;
        }
        lastRejection = new Rejection(version, running, reason);
        undelivered.add(lastRejection);
        if (running == version) {
            running = null;
        }
        return true;
    }

    void delayed(String reason) {
        delayReason = reason;
    }

    void leave() {
        isLeaving = true;
    }

    /** An instance that has left without knowing why says so again. */
    void leaveOrderly() {
        hasLeft &= isOrderly;
        isLeaving = true;
        isOrderly = true;
    }

    boolean isLeaving() {
        return isLeaving;
    }
}
