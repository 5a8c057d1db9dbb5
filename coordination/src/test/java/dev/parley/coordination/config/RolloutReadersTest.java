package dev.parley.coordination.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.rollout.ConfigClient;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class RolloutReadersTest {
    private final RolloutReaders readers = new RolloutReaders(replicaThatAcceptsEverything());
    private final List<Consumer<Replica.Result>> unanswered = new ArrayList<>();
    private boolean holdsAnswers;
    private final Set<Long> noted = new HashSet<>();
    private int commands;

    @SuppressWarnings("unchecked")
    private Replica replicaThatAcceptsEverything() {
        return (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, submit, arguments) -> {
                    commands++;
                    if (((Submission) arguments[0]).command() instanceof RolloutCommand.NoteReaders note) {
                        noted.add(note.rollout());
                    }
                    unanswered.add((Consumer<Replica.Result>) arguments[2]);
                    if (!holdsAnswers) {
                        answerRound();
                    }
                    return null;
                });
    }

    private void answerRound() {
        var round = List.copyOf(unanswered);
        unanswered.clear();
        round.forEach(answered -> answered.accept(new Replica.Result.Decided(null, commands)));
    }

    /** Each client has a name of the greatest length. */
    private void read(int from, int to) {
        for (int i = from; i < to; i++) {
            readers.read(1, new ConfigClient("c".repeat(122) + (100_000 + i), List.of()), 1);
        }
    }

    @Test
    void allClientsThatARolloutCountsAreRecordedOnlyOnce() {
        read(0, 10_000);
        read(0, 10_000);

        assertEquals(10_000, commands);
    }

    @Test
    void aLargeFleetIsRecordedInAFewBoundedRounds() {
        holdsAnswers = true;
        read(0, 10_000);

        List<Integer> commandsPerRound = new ArrayList<>();
        while (!unanswered.isEmpty()) {
            commandsPerRound.add(unanswered.size());
            answerRound();
        }

        assertEquals(List.of(1, 64, 64, 29), commandsPerRound);
    }

    @Test
    void theNamesInOneRolloutDoNotPushOutThoseInAnother() {
        holdsAnswers = true;
        read(0, 1);
        readers.read(2, new ConfigClient("web-1", List.of()), 1);
        read(1, 30_000);

        while (!unanswered.isEmpty()) {
            answerRound();
        }

        assertEquals(Set.of(1L, 2L), noted);
    }

    @Test
    void clientsAreForgottenWhenTheirNamesExceedTheMemoryLimit() {
        read(0, 20_000);
        read(0, 1);

        assertEquals(20_001, commands);
    }
}
