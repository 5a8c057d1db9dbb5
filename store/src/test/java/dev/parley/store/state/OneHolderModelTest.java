package dev.parley.store.state;

import static dev.parley.store.state.SharedName.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.Tier;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.data.Lock.Claim;
import dev.parley.store.data.LockName.Kind;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Clients of all kinds, a process and its programs contend for one name. The test keeps its own line of all who wait, and checks after
 * each command that nobody was served too early, out of turn, or too late.
 */
final class OneHolderModelTest {
    private static final int SEEDS = Tier.seeds(300);
    private static final int COMMANDS = 200;
    private static final String PROCESS = "the process";
    private static final String PROGRAM = "program-";

    private final Set<String> reached = new TreeSet<>();

    @Test
    void aNameHasOneKindOfHolderAndItsWaitersAreServedInOrder() {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                new Run(seed).play();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
        assertEquals(
                Set.of("client served", "program served", "process held up", "process placed", "mixed at the upgrade"),
                reached);
    }

    private record Use(Kind kind, Claim claim, long ask, boolean holds) {
        String owner() {
            return claim.owner();
        }

        boolean isProgram() {
            return owner().startsWith(PROGRAM);
        }
    }

    private final class Run {
        private final SplittableRandom random;
        private final SharedName name = new SharedName();
        private final int upgradeAt;
        private boolean upgraded;
        private int owners;

        /** The owners who wait and the process, in the order in which they came. */
        private final List<String> line = new ArrayList<>();

        Run(int seed) {
            random = new SplittableRandom(seed);
            upgradeAt = seed % 3 == 0 ? 30 : 0;
        }

        void play() {
            for (int step = 0; step < COMMANDS; step++) {
                if (step == upgradeAt) {
                    upgrade();
                }
                Set<String> holders = new HashSet<>(name.holders());
                List<Placement> placements = name.placements();
                step();
                updateLine();
                if (upgraded) {
                    checkGrants(holders);
                    checkPlacements(placements);
                    checkNobodyIsLeftWaiting();
                }
            }
        }

        private void upgrade() {
            name.upgrade();
            upgraded = true;
            if (line.remove(PROCESS)) {
                line.addFirst(PROCESS);
            }
            if (uses().filter(Use::holds).map(Use::kind).distinct().count() > 1) {
                reached.add("mixed at the upgrade");
            }
        }

        private void step() {
            switch (random.nextInt(20)) {
                case 0, 1, 2 -> name.run(request("client-"));
                case 3, 4 ->
                    any(name.placements().stream())
                            .filter(instance -> upgraded)
                            .ifPresent(instance -> name.run(request(PROGRAM), SharedName.fenceOf(instance)));
                case 5, 6, 7 -> any(uses().filter(Use::holds)).ifPresent(use -> name.release(use.owner()));
                case 8 ->
                    any(uses())
                            .ifPresent(use -> name.script.run(
                                    new LeaseCommand.RevokeLease(use.claim().lease())));
                case 9 ->
                    any(uses())
                            .ifPresent(use -> name.run(new LockCommand.Abandon(
                                    SharedName.as(use.kind()), use.claim().lease(), use.owner(), use.ask(), true)));
                case 10 -> any(uses()).filter(use -> upgraded).ifPresent(this::askAgain);
                case 11 -> name.register(random.nextInt(3));
                case 12 -> name.steer(oneOf(Wish.values()));
                case 13 -> changeProcess();
                case 14, 15, 16 -> place(oneOf("n1", "n2"));
                case 17 -> {
                    if (random.nextBoolean()) {
                        name.enter("n2");
                    }
                    any(name.placements().stream()).ifPresent(name::forget);
                }
                default ->
                    any(name.placements().stream())
                            .ifPresent(instance -> name.report(
                                    instance,
                                    oneOf(
                                            new Report.Running(0),
                                            new Report.Finished(0),
                                            new Report.Failed(0, "failed"),
                                            new Report.Released(Optional.empty()))));
            }
        }

        private LockCommand request(String prefix) {
            return SharedName.request(oneOf(Kind.values()), prefix + owners++, random.nextInt(4) > 0);
        }

        private void askAgain(Use use) {
            var again = SharedName.request(use.kind(), use.owner(), true)
                    .under(use.claim().lease());
            if (use.isProgram()) {
                any(name.placements().stream()).ifPresent(instance -> name.run(again, SharedName.fenceOf(instance)));
            } else {
                name.run(again);
            }
        }

        private void changeProcess() {
            if (random.nextBoolean()) {
                name.script.run(
                        new ProcessCommand.UpdateProcess(NAME, ProcessHandlerTest.specification(random.nextInt(3))));
            } else if (upgraded) {
                name.script.run(new ProcessCommand.DeleteProcess(NAME));
            }
        }

        private void place(String node) {
            Outcome outcome = name.script.run(any(name.placements().stream().filter(Placement::awaitsRetry))
                    .<PlacementCommand>map(failed ->
                            new PlacementCommand.RetryInstance(failed.node(), failed.token(), name.placing(node)))
                    .orElseGet(() -> name.placing(node)));
            if (outcome instanceof Outcome.Superseded(String why) && why.endsWith("is held")) {
                assertTrue(upgraded && !name.holders().isEmpty());
                reached.add("process held up");
            }
        }

        private void updateLine() {
            List<String> present = new ArrayList<>(uses().map(Use::owner).toList());
            if (mayRun() || isWanted()) {
                present.add(PROCESS);
            }
            line.retainAll(present);
            present.stream().filter(owner -> !line.contains(owner)).forEach(line::add);
        }

        private boolean mayRun() {
            return name.placements().stream().anyMatch(each -> !each.stage().isOver());
        }

        private boolean isWanted() {
            long done = name.placements().stream()
                    .filter(each -> !each.awaitsRetry())
                    .count();
            return Processes.find(name.script.map, NAME)
                    .filter(process -> process.run()
                            && (done < name.placements().size()
                                    || done
                                            < Math.max(
                                                    1, process.specification().instances())))
                    .isPresent();
        }

        private void checkGrants(Set<String> before) {
            for (Use granted : uses().filter(use -> use.holds() && !before.contains(use.owner()))
                    .toList()) {
                reached.add(granted.isProgram() ? "program served" : "client served");
                assertFalse(isHeldByAnotherKind(granted), "two kinds hold the name");
                assertFalse(hasToWait(granted), () -> granted + " was served out of turn: " + line);
            }
        }

        private void checkPlacements(List<Placement> before) {
            Set<Long> tokens =
                    new HashSet<>(before.stream().map(Placement::token).toList());
            if (name.placements().stream().anyMatch(each -> !tokens.contains(each.token()))) {
                reached.add("process placed");
                boolean joins = before.stream().anyMatch(each -> each.isActive(name.script.map));
                assertTrue(joins || name.holders().isEmpty(), "a process began while its name was held");
            }
        }

        private void checkNobodyIsLeftWaiting() {
            uses().filter(use -> !use.holds()).forEach(waiter -> {
                int taken = name.lock(waiter.kind()).holders().stream()
                        .mapToInt(holder -> holder.claim().permits())
                        .sum();
                assertTrue(
                        taken + waiter.claim().permits() > SharedName.LIMIT
                                || isHeldByAnotherKind(waiter)
                                || hasToWait(waiter),
                        () -> waiter + " could be served: " + line);
            });
        }

        private boolean isHeldByAnotherKind(Use use) {
            return uses().anyMatch(other -> other.holds() && other.kind() != use.kind());
        }

        private boolean hasToWait(Use use) {
            List<String> ahead = line.subList(0, line.indexOf(use.owner()));
            Stream<Use> waiters = uses().filter(other -> !other.holds());
            if (use.isProgram()) {
                return waiters.anyMatch(other -> other.isProgram() && ahead.contains(other.owner()));
            }
            return mayRun()
                    || ahead.contains(PROCESS)
                    || waiters.anyMatch(other -> other.isProgram() || ahead.contains(other.owner()));
        }

        private Stream<Use> uses() {
            return Stream.of(Kind.values())
                    .flatMap(kind -> Stream.concat(
                            name.lock(kind).holders().stream()
                                    .map(holder -> new Use(kind, holder.claim(), holder.ask(), true)),
                            name.lock(kind).waiters().stream()
                                    .map(waiter -> new Use(kind, waiter.claim(), waiter.ask(), false))));
        }

        private <T> Optional<T> any(Stream<T> choices) {
            List<T> all = choices.toList();
            return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
        }

        @SafeVarargs
        private <T> T oneOf(T... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
