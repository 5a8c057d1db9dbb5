package dev.parley.http.api.cluster.metrics;

import dev.parley.store.data.CountedLimit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kinds of items of which an administrator can end all that one user holds. The other limits count what many users depend on, such
 * as schemas and protections, so those items are only ever removed one by one.
 */
public enum HoldingKind {
    LEASES(CountedLimit.LEASES),
    TOKENS(CountedLimit.TOKENS),
    PROCESSES(CountedLimit.PROCESSES),
    HOOKS(CountedLimit.HOOKS),
    GROUP_MEMBERS(CountedLimit.GROUP_MEMBERS);

    private final CountedLimit limit;

    HoldingKind(CountedLimit limit) {
        this.limit = limit;
    }

    public String text() {
        return limit.text();
    }

    /** The kind whose release makes room in a limit. */
    public static Optional<HoldingKind> of(CountedLimit limit) {
        return limit == CountedLimit.GROUP_MEMBER_BYTES ? Optional.of(GROUP_MEMBERS) : named(limit.text());
    }

    public static Optional<HoldingKind> named(String text) {
        return Stream.of(values()).filter(kind -> kind.text().equals(text)).findFirst();
    }

    public static List<String> texts() {
        return Stream.of(values()).map(HoldingKind::text).toList();
    }
}
