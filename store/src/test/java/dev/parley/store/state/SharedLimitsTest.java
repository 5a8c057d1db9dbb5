package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.access.IssuerSettings;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.LimitReached;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.LimitCheck;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reserves and evictions that begin at {@link EntryCodec#LEVEL_OF_SHARES}. Each test upgrades from below to the newest level. */
final class SharedLimitsTest {
    private final TeamCluster cluster = new TeamCluster(EntryCodec.LEVEL_OF_SHARES - 1, EntryCodec.FORMAT_LEVEL);
    private final StateScript script = cluster.script;
    private int names;

    private void upgrade() {
        cluster.raise(EntryCodec.FORMAT_LEVEL);
    }

    private LimitCheck limits() {
        return new LimitCheck(script.map, script.revision());
    }

    private Command creation(CountedLimit limit, String user) {
        String name = "n" + names++;
        return switch (limit) {
            case ROLES -> TeamCluster.role(name);
            case USERS -> new AccessCommand.PutUser(name, List.of(), "");
            case TOKENS -> new AccessCommand.PutToken(name, user, Bytes.EMPTY, 0);
            case LEASES -> new LeaseCommand.GrantLease(Duration.ofHours(1));
            case OPEN_REVIEWS -> TeamCluster.review(name);
            case PENDING_PROPOSALS -> ConfigProposalFixtures.release(ConfigProposalFixtures.put(name, "1"));
            default -> throw new IllegalArgumentException(limit.text());
        };
    }

    private void create(int count, CountedLimit limit, String user) {
        for (int i = 0; i < count; i++) {
            cluster.done(user, creation(limit, user));
        }
    }

    /** Stands for the items of many other users, which would take too long to create. */
    private void setTotal(CountedLimit limit, long total) {
        Bytes cell = limit == CountedLimit.LEASES
                ? SystemKeys.LEASE_COUNT
                : SystemKeys.accessCount(limit.text().replaceFirst("s$", ""));
        SystemKeys.putNumber(script.map, cell, total);
    }

    private void assertRefused(CountedLimit limit, String user, long max, boolean isOwnShare) {
        long revision = script.revision();
        List<String> cells = script.map.cellNames().stream()
                .filter(name -> !name.startsWith("log/"))
                .toList();
        assertEquals(new LimitReached(limit.text(), max, isOwnShare), cluster.as(user, creation(limit, user)));
        assertEquals(revision, script.revision());
        assertEquals(
                cells,
                script.map.cellNames().stream()
                        .filter(name -> !name.startsWith("log/"))
                        .toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"ROLES", "USERS", "LEASES"})
    void aUserWithItsShareLeavesTheReserveToOthersEvenWhenCreatedAnew(CountedLimit limit) {
        int max = limit.max();
        setTotal(limit, max);
        assertRefused(limit, "admin", max, false);

        upgrade();
        if (limit == CountedLimit.LEASES) {
            Holdings.LEASES.add(script.map, "greedy", limit.share() - 1);
            create(1, limit, "greedy");
        } else {
            create(limit.share(), limit, "greedy");
        }
        assertRefused(limit, "greedy", max, true);
        cluster.createAnew("greedy");
        assertRefused(limit, "greedy", max, true);
        assertEquals(List.of(new Holding("greedy (deleted)", limit.share())), limits().largestHolders(limit, 1));

        setTotal(limit, max + max / 5 - 1);
        create(1, limit, "ann");
        assertRefused(limit, "ann", max + max / 5, false);
        assertRefused(limit, "greedy", max, false);
        setTotal(limit, limit.ceiling() - 1);
        create(1, limit, "admin");
        assertRefused(limit, "admin", limit.ceiling(), false);

        setTotal(limit, max);
        cluster.setMode(Access.Mode.OBSERVE);
        assertRefused(limit, "ann", max, false);
    }

    @Test
    void aRoleCountsForItsCreatorUntilItIsDeleted() {
        upgrade();
        cluster.done("ann", TeamCluster.role("own"));
        cluster.done("bob", TeamCluster.role("own"));
        assertEquals(List.of(new Holding("ann", 1)), limits().largestHolders(CountedLimit.ROLES, 5));

        cluster.done("bob", new AccessCommand.DeleteRole("own"));
        assertEquals(List.of(), limits().largestHolders(CountedLimit.ROLES, 5));
    }

    @Test
    void aSignInUsesTheReserveOfUsersButNotThatOfAdministrators() {
        upgrade();
        var groups = List.of(new IssuerSettings.GroupRole("/t", "team"));
        var settings = new IssuerSettings("https://id.example", "parley", "", "", groups, "groups", "", List.of(), "");
        cluster.operate(new IssuerCommand.PutIssuer("corp", settings, true, Bytes.EMPTY));
        setTotal(CountedLimit.USERS, 11_999);

        cluster.operate(new IssuerCommand.SignIn("corp", "1", "fay", List.of("team"), "t1", Bytes.EMPTY, 1));
        var late = new IssuerCommand.SignIn("corp", "2", "gus", List.of("team"), "t2", Bytes.EMPTY, 1);
        assertEquals(new LimitReached("users", 12_000), cluster.as(Submission.OPERATOR, late));
    }

    @Test
    void theRoleRootHasAReserveOfTokensBelowThatOfTheClusterSecret() {
        upgrade();
        create(CountedLimit.TOKENS.share(), CountedLimit.TOKENS, "greedy");
        setTotal(CountedLimit.TOKENS, 100_000);
        assertRefused(CountedLimit.TOKENS, "greedy", 100_000, true);

        setTotal(CountedLimit.TOKENS, 124_999);
        assertRefused(CountedLimit.TOKENS, "ann", 120_000, false);
        create(1, CountedLimit.TOKENS, "admin");
        assertRefused(CountedLimit.TOKENS, "admin", 125_000, false);
        cluster.operate(creation(CountedLimit.TOKENS, "admin"));
    }

    @Test
    void aTeamThatFillsTheOpenReviewsLeavesTheReserveToOthers() {
        for (int i = 0; i < 10; i++) {
            cluster.addUser("member" + i);
            create(10, CountedLimit.OPEN_REVIEWS, "member" + i);
        }
        assertRefused(CountedLimit.OPEN_REVIEWS, "admin", 100, false);

        upgrade();
        assertRefused(CountedLimit.OPEN_REVIEWS, "member0", 100, true);
        create(5, CountedLimit.OPEN_REVIEWS, "ann");
        assertRefused(CountedLimit.OPEN_REVIEWS, "ann", 100, true);
        List.of("bob", "cem", "dana").forEach(user -> create(5, CountedLimit.OPEN_REVIEWS, user));
        assertRefused(CountedLimit.OPEN_REVIEWS, "eli", 120, false);
        create(10, CountedLimit.OPEN_REVIEWS, "admin");
        assertRefused(CountedLimit.OPEN_REVIEWS, "admin", 130, false);
    }

    @Test
    void outdatedReviewsMakeRoomOnlyIfTheyMakeEnough() {
        upgrade();
        for (int i = 0; i < 10; i++) {
            cluster.addUser("member" + i);
            cluster.done("member" + i, TeamCluster.review("app" + i + "/prod/pool"));
            for (int more = 0; more < 9; more++) {
                cluster.done("member" + i, TeamCluster.review("stable/prod/k" + names++));
            }
        }
        cluster.done("ann", TeamCluster.review("stable/prod/ann"));
        cluster.operate(ConfigProposalFixtures.release(ConfigProposalFixtures.put("app0/prod/pool", "2")));
        assertRefused(CountedLimit.OPEN_REVIEWS, "member9", 100, true);

        cluster.operate(ConfigProposalFixtures.release(ConfigProposalFixtures.put("app1/prod/pool", "2")));
        create(1, CountedLimit.OPEN_REVIEWS, "member9");
        assertEquals(100, limits().used(CountedLimit.OPEN_REVIEWS).orElseThrow());
    }

    @Test
    void pendingProposalsCountForTheirAuthorUntilTheyEnd() {
        for (int i = 2; i <= 3; i++) {
            script.run(new MemberCommand.RegisterMember("n" + i, new UUID(i, i), "http://n", EntryCodec.FORMAT_LEVEL));
        }
        CountedLimit limit = CountedLimit.PENDING_PROPOSALS;
        create(1, limit, "bob");
        upgrade();
        create(limit.share(), limit, "greedy");
        var own = (Outcome.Proposed) cluster.done("ann", creation(limit, "ann"));
        assertEquals(List.of(new Holding("greedy", 500), new Holding("ann", 1)), limits().largestHolders(limit, 5));
        cluster.done("ann", new ConfigCommand.AbortProposal(own.proposal()));
        assertEquals(List.of(new Holding("greedy", 500)), limits().largestHolders(limit, 5));

        var full = script.map.copy();
        full.putCell(SystemKeys.PENDING, Bytes.wrap(new byte[Long.BYTES * limit.max()]));
        var check = new LimitCheck(full, script.revision());
        int level = EntryCodec.LEVEL_OF_SHARES;
        assertEquals(
                Optional.of(new LimitReached(limit.text(), 10_000, true)), check.refusal(limit, 1, "greedy", level));
        assertEquals(Optional.empty(), check.refusal(limit, 1, "ann", level));
        assertEquals(Optional.of(new LimitReached(limit.text(), 10_000)), check.refusal(limit, 1, "ann", level - 1));

        RestoreCleanup.begin(script.map);
        assertEquals(List.of(), limits().largestHolders(limit, 5));
    }

    @Test
    void theLeasesOfAUserDeletedBeforeTheUpgradeAreCountedUntilTheyEnd() {
        var lease = (Outcome.LeaseGranted) cluster.done("greedy", creation(CountedLimit.LEASES, "greedy"));
        create(2, CountedLimit.LEASES, "greedy");
        cluster.createAnew("greedy");
        create(1, CountedLimit.LEASES, "greedy");
        upgrade();
        cluster.tick(1);
        cluster.operate(new LeaseCommand.RevokeLease(lease.lease()));

        assertEquals(
                List.of(new Holding("greedy (deleted)", 2), new Holding("greedy", 1)),
                limits().largestHolders(CountedLimit.LEASES, 5));
    }

    @Test
    void aFullListOfRolloutsTakesFromItsLargestAuthor() {
        assertTakesFromLargest(
                CountedLimit.LISTED_ROLLOUTS, cluster::finishedRollout, id -> Rollouts.find(script.map, id)
                        .isPresent());
        List<Long> indexed = new ArrayList<>();
        script.map.cells(
                SystemKeys.ROLLOUT_AUTHORS,
                (name, author) -> indexed.add(SystemKeys.numberOf(SystemKeys.ROLLOUT_AUTHORS, name)));
        List<Long> listed = new ArrayList<>();
        Rollouts.visit(script.map, script.revision(), rollout -> listed.add(rollout.id()));
        assertEquals(listed.reversed(), indexed);
    }

    @Test
    void aFullListOfReviewsTakesFromItsLargestAuthor() {
        assertTakesFromLargest(
                CountedLimit.KEPT_REVIEWS, cluster::closedReview, id -> Reviews.find(script.map, script.revision(), id)
                        .isPresent());
    }

    private void assertTakesFromLargest(CountedLimit limit, ToLongFunction<String> add, LongPredicate isKept) {
        long lost = add.applyAsLong("ann");
        long kept = add.applyAsLong("ann");
        List<Long> flood = new ArrayList<>();
        while (flood.size() < 199) {
            flood.add(add.applyAsLong("greedy"));
        }
        assertFalse(isKept.test(lost));

        upgrade();
        while (flood.size() < 220) {
            flood.add(add.applyAsLong("greedy"));
        }
        assertTrue(isKept.test(kept));
        assertEquals(flood.subList(21, 220), flood.stream().filter(isKept::test).toList());
        assertEquals(List.of(new Holding("greedy", 199), new Holding("ann", 1)), limits().largestHolders(limit, 5));
        assertEquals(limit.max(), limits().used(limit).orElseThrow());
    }

    @Test
    void amongEqualHoldersTheOldestItemGoes() {
        assertEquals(
                "cem", ListEviction.oldestOfLargestHolder(List.of("dana", "cem", "bob", "bob", "cem"), name -> name));
    }
}
