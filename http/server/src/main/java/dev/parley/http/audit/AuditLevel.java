package dev.parley.http.audit;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Which requests are written down. Those that were refused for want of a right always are. */
public enum AuditLevel {
    /** What changes how the cluster works for others: rights, configuration, processes, hooks, members. */
    CHANGES,
    /** All that changes anything. */
    WRITES,
    /** Reads too. */
    ALL;

    public static Optional<AuditLevel> named(String name) {
        return Stream.of(values())
                .filter(level -> level.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst();
    }

    /** Whether a request that was not refused is recorded. */
    boolean covers(AuditClass subject, boolean writes) {
        return subject != AuditClass.NONE
                && switch (this) {
                    case CHANGES -> writes && subject != AuditClass.DATA && subject != AuditClass.PLANS;
                    case WRITES -> writes && subject != AuditClass.PLANS;
                    case ALL -> true;
                };
    }
}
