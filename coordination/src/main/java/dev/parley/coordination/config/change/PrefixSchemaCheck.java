package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.PrefixSchema;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Texts;
import dev.parley.store.data.TypedPrefix;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Checks a schema before it is attached to a prefix, directly or through a review. */
public record PrefixSchemaCheck(ConfigChecker checker) {

    private static final int PATHS_LISTED_MAX = 100;
    private static final int PATHS_IN_DETAIL_MAX = 5;
    private static final int RULE_CHARS_MAX = 200;

    /** @param field where the request has the schema */
    public void requireWellFormed(Bytes schema, String field) {
        checker.malformation(schema).ifPresent(why -> {
            throw new RefusedChange(new ChangeRefusal.MalformedSchema(field, why));
        });
    }

    /** Whoever chooses a schema can find out any value by whether it passes. A manager of the prefix is trusted with that. */
    public static void requireReadable(ChangeContext context, Key prefix) {
        KeyRange paths = new SchemaScope(prefix).writtenRange();
        if (!context.may(Need.of(Verb.MANAGE, AccessKind.CONFIG, paths))) {
            context.require(Need.of(Verb.READ, AccessKind.CONFIG, paths));
        }
    }

    /**
     * Refuses a schema that existing values violate, or whose prefix ends with a star that was meant as a wildcard.
     *
     * @param replaced the entries that change together with the schema, whose present values therefore do not count
     */
    public void requireSatisfied(
            StateSnapshot read, ChangeContext context, Key prefix, Bytes schema, Set<Key> replaced) {
        var scope = new SchemaScope(prefix);
        if (scope.endsWithLiteralStar() && !matchesAny(read, scope, replaced)) {
            String detail = "The prefix " + new TypedPrefix(prefix.toString()).unmatchedStar()
                    + ". Only a whole segment * stands for any segment.";
            throw RefusedChange.foundIn(
                    read, new ChangeRefusal.Invalid(Flaw.BAD_PARAMETER, Optional.of("prefix"), detail));
        }
        Map<Key, String> violating = violations(read, context, scope, schema, replaced);
        if (!violating.isEmpty()) {
            violating.keySet().removeIf(path -> !context.may(Need.of(Verb.READ, AccessKind.CONFIG, path)));
            throw RefusedChange.foundIn(
                    read, new ChangeRefusal.SchemaViolated(List.copyOf(violating.keySet()), describe(violating)));
        }
    }

    private static boolean matchesAny(StateSnapshot read, SchemaScope scope, Set<Key> replaced) {
        boolean[] isMatched = {replaced.stream().anyMatch(path -> scope.matches(path.toString()))};
        read.scan(Keyspace.CONFIG, scope.writtenRange(), false, (path, live) -> {
            isMatched[0] |= scope.matches(path.toString());
            return !isMatched[0];
        });
        return isMatched[0];
    }

    /** The first broken rule of each entry whose stable value, or whose value in a roll-out, violates the schema. */
    private Map<Key, String> violations(
            StateSnapshot read, ChangeContext context, SchemaScope scope, Bytes schema, Set<Key> replaced) {
        Map<Key, String> rules = new TreeMap<>();
        PrefixSchema compiled = checker.prefixSchema(scope, schema, ClusterState.formatLevel(read.view()));
        BiConsumer<Key, Bytes> check = (path, json) -> compiled.brokenRules(path, json, context::mayOpen)
                .forEach(rule -> rules.putIfAbsent(path, Texts.shortened(rule, RULE_CHARS_MAX)));
        read.scan(Keyspace.CONFIG, scope.range(), false, (path, live) -> {
            if (!replaced.contains(path)) {
                check.accept(path, ConfigEntry.of(live).json());
            }
            return rules.size() < PATHS_LISTED_MAX;
        });
        read.scan(Keyspace.CONFIG_TRAIL, scope.range(), false, (path, trail) -> {
            // The state machine refuses a schema while a path with its literal prefix is being rolled out.
            if (!scope.matchesLiterally(path)) {
                Rollouts.stagedValue(read.view(), path, read.revision()).ifPresent(json -> check.accept(path, json));
            }
            return rules.size() < PATHS_LISTED_MAX;
        });
        return rules;
    }

    private static String describe(Map<Key, String> rules) {
        String named = rules.entrySet().stream()
                .limit(PATHS_IN_DETAIL_MAX)
                .map(rule -> rule.getKey() + ": " + rule.getValue() + "; ")
                .collect(Collectors.joining());
        return named + (rules.size() > PATHS_IN_DETAIL_MAX ? "and others; " : "")
                + "use force=true to attach the schema despite the existing values.";
    }
}
