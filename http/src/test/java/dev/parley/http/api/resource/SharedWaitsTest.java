package dev.parley.http.api.resource;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.resource.SharedWaits.Member;
import dev.parley.http.api.resource.SharedWaits.Subject;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SharedWaitsTest {
    private static final Subject LAYERS = new Subject(Keyspace.CONFIG, List.of(KeyRange.ALL), true);

    private final SharedWaits waits = new SharedWaits();
    private final CompletableFuture<Boolean> change = new CompletableFuture<>();
    private final CompletableFuture<Boolean> endOfTest = new CompletableFuture<>();
    private final CompletableFuture<BooleanSupplier> periodicCheck = new CompletableFuture<>();

    /** Starts the group that {@link #change} ends. */
    private Member start(long seen) {
        SharedWaits.Observer observer = goesOn -> {
            periodicCheck.complete(goesOn);
            change.join();
        };
        return waits.join(LAYERS, seen, observer, () -> false);
    }

    private Member join(Subject subject, long seen, boolean givesUp) {
        return waits.join(subject, seen, goesOn -> endOfTest.join(), () -> givesUp);
    }

    @AfterEach
    void endObservers() {
        change.complete(true);
        endOfTest.complete(true);
    }

    @Test
    void aPollJoinsOnlyAGroupThatNoticesEveryChangeItHasNotSeen() {
        Member first = start(5);
        Member newer = join(LAYERS, 6, false);
        Member unnamed = join(new Subject(Keyspace.CONFIG, LAYERS.ranges(), false), 5, false);
        Member older = join(LAYERS, 4, false);
        assertFalse(first.await(0));

        change.complete(true);
        await().atMost(Duration.ofMinutes(1)).until(() -> first.await(0));

        assertTrue(newer.await(0));
        assertFalse(unnamed.await(0));
        assertFalse(older.await(0));
    }

    @Test
    void everyMemberOfALargeGroupGetsItsTurnToGiveUp() {
        Member patient = start(5);
        List<Member> others = IntStream.range(0, 1_500)
                .mapToObj(number -> join(LAYERS, 5, true))
                .toList();

        assertTrue(periodicCheck.join().getAsBoolean());
        assertTrue(periodicCheck.join().getAsBoolean());

        assertFalse(patient.hasGivenUp());
        assertTrue(others.stream().allMatch(Member::hasGivenUp));
    }

    @Test
    void aGroupEndsWithoutMembers() {
        start(5).close();

        assertFalse(periodicCheck.join().getAsBoolean());
    }
}
