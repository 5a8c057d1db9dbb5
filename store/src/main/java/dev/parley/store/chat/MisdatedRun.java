package dev.parley.store.chat;

import java.time.Duration;

/**
 * The oldest messages of a room, as far as they are dated in the future. A room drops only its oldest messages, so these would keep all
 * later ones from expiring. Their dates say nothing about their age, and they expire together with the message that follows them.
 *
 * <p>A message with a credible date never expires because of a later one, which may come from a clock that is behind, or from the other
 * side of a partition. Pure, except for where the messages lie. Not thread-safe.
 */
final class MisdatedRun {
    /** More than a wrong time zone explains, so that a clock that is set back by hours does not discredit correct dates. */
    static final long LEAD_MIN_MILLIS = Duration.ofDays(1).toMillis();

    // The run may be long, so each search continues where the previous one stopped.
    private ChatId last = ChatId.LOWEST;
    private long earliestMillis = Long.MAX_VALUE;

    /** Call this for a new message, which may have landed inside the run. */
    void added(ChatId id) {
        if (!id.isAfter(last)) {
            reset();
        }
    }

    private void reset() {
        last = ChatId.LOWEST;
        earliestMillis = Long.MAX_VALUE;
    }

    /**
     * Returns the last message of the run if an expired message follows it, and otherwise {@link ChatId#LOWEST}.
     *
     * @param stable as in {@link RoomState#retain}
     */
    ChatId expiredUpTo(Messages messages, ChatId floor, long nowMillis, long ageMillisMax, long stable) {
        long credibleMax = nowMillis + LEAD_MIN_MILLIS;
        if (earliestMillis <= credibleMax || !last.isAfter(floor)) {
            reset();
        }
        boolean[] isExpired = {false};
        int[] left = {RoomRetention.STEP_MAX};
        messages.ascending(last.isAfter(floor) ? last : floor, message -> {
            if (message.id().stamp() > stable) {
                return false;
            }
            if (message.atMillis() <= credibleMax) {
                isExpired[0] = message.atMillis() < nowMillis - ageMillisMax;
                return false;
            }
            last = message.id();
            earliestMillis = Math.min(earliestMillis, message.atMillis());
            return --left[0] > 0;
        });
        return isExpired[0] ? last : ChatId.LOWEST;
    }
}
