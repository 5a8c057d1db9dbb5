package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.Access;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Ownership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Level 23 visits all tokens and leases when a user is deleted, and so serves as the model for the shortcuts of level 24. */
final class DeletedUserTest {
    private static final int FORMER = EntryCodec.LEVEL_OF_BOUNDED_WORK - 1;
    private static final List<String> USERS = List.of("ann", "bob");

    private final TeamCluster model = new TeamCluster(FORMER, EntryCodec.FORMAT_LEVEL);
    private final TeamCluster upgraded = new TeamCluster(FORMER, EntryCodec.FORMAT_LEVEL);
    private final List<Long> leases = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void tokensAndLeasesEndAsAtTheFormerLevel(long seed) {
        var random = new Random(seed);
        for (int step = 0; step < 300; step++) {
            if (step == 50) {
                upgraded.raise(EntryCodec.FORMAT_LEVEL);
            }
            step(random);
            assertEquals(describe(model), describe(upgraded), "step " + step);
        }
        leases.forEach(id -> upgraded.operate(new LeaseCommand.RevokeLease(id)));
        assertFalse(upgraded.script.map.cellNames().toString().contains("leases-retired/"));
    }

    private void step(Random random) {
        String user = USERS.get(random.nextInt(USERS.size()));
        String token = "t" + random.nextInt(12);
        long expiry = random.nextBoolean() ? 0 : model.script.clockMillis + 10_000L * random.nextInt(40);
        switch (random.nextInt(12)) {
            case 0 -> List.of(model, upgraded).forEach(cluster -> cluster.createAnew(user));
            case 1 -> both(user, new AccessCommand.DeleteTokens(user, ""));
            case 2 -> both(Submission.OPERATOR, new AccessCommand.DeleteToken(token));
            case 3, 4 -> List.of(model, upgraded).forEach(cluster -> cluster.tick(31));
            case 5, 6 ->
                leases.add(
                        ((Outcome.LeaseGranted) both(user, new LeaseCommand.GrantLease(Duration.ofHours(1)))).lease());
            case 7 -> {
                if (!leases.isEmpty()) {
                    both(
                            Submission.OPERATOR,
                            new LeaseCommand.RevokeLease(leases.remove(random.nextInt(leases.size()))));
                }
            }
            default -> both(Submission.OPERATOR, new AccessCommand.PutToken(token, user, Bytes.EMPTY, expiry));
        }
    }

    private Outcome both(String user, Command command) {
        Outcome expected = model.as(user, command);
        assertEquals(expected, upgraded.as(user, command));
        return expected;
    }

    private List<Object> describe(TeamCluster cluster) {
        var map = cluster.script.map;
        Function<String, List<Long>> owned = owner -> {
            List<Long> ids = new ArrayList<>();
            Leases.visitOwned(map, 0, owner::equals, lease -> ids.add(lease.id()));
            return ids;
        };
        return List.of(
                Access.all(map, Access.Family.TOKEN, cluster.script.revision()),
                leases.stream().map(id -> Access.ownerOfLease(map, id)).toList(),
                USERS.stream()
                        .flatMap(user -> Stream.of(user, Ownership.retired(user)))
                        .map(owned)
                        .toList(),
                Holdings.LEASES.all(map));
    }
}
