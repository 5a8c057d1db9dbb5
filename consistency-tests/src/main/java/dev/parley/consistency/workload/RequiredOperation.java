package dev.parley.consistency.workload;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * A kind of operation that must succeed after each recovery, because the checker has nothing to judge without it.
 *
 * @param matches whether a successful operation is of this kind
 */
public record RequiredOperation(String name, BiPredicate<Call, Completion> matches) {
    /** Matches the operations that have any of these names. */
    public static RequiredOperation named(String... names) {
        List<String> all = List.of(names);
        return new RequiredOperation(String.join(" or ", all), (call, completion) -> all.contains(call.f()));
    }
}
