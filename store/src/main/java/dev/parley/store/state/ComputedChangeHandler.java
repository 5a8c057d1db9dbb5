package dev.parley.store.state;

import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReservationCommand;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.ChangeReservation;
import dev.parley.store.config.CommitGuard;
import dev.parley.store.config.RecentNames;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Keeps the reservation, the compared scope and the new names of a {@link ComputedChange} until that change has ended. */
final class ComputedChangeHandler {
    private ComputedChangeHandler() {}

    static Outcome decide(BatchContext run, ReservationCommand command) {
        switch (command) {
            case ReservationCommand.ReserveTurn reserve -> reserve(run, reserve);
            case ReservationCommand.CancelReservation(long number) -> cancel(run, numbered(run, number));
        }
        return new Outcome.Acknowledged();
    }

    /** If the list is full, the change goes without a reservation, and merely waits for those that exist. */
    private static void reserve(BatchContext run, ReservationCommand.ReserveTurn reserve) {
        List<ChangeReservation> all = new ArrayList<>(ChangeReservation.all(run.map()));
        if (all.size() < ChangeReservation.COUNT_MAX) {
            all.add(new ChangeReservation(
                    new ChangeReservation.Id(run.node(), reserve.number()),
                    new ChangeFootprint(Set.copyOf(reserve.reads()), Set.copyOf(reserve.invalidates())),
                    reserve.turnMillis(),
                    ClusterClock.ageMillis(run.map(), run.atMillis()) + reserve.lifetimeMillis(),
                    0));
            ChangeReservation.replaceAll(run.map(), all);
        }
    }

    /** @param enclosed applies the enclosed command */
    static Outcome decide(BatchContext run, ComputedChange change, Supplier<Outcome> enclosed) {
        return switch (change) {
            case ComputedChange.ComparedWith compared -> applyCompared(run, compared, enclosed);
            case ComputedChange.WithNewNames named -> applyNamed(run, named, enclosed);
            case ComputedChange.UnderReservation reserved ->
                applyReserved(run, numbered(run, reserved.number()), enclosed);
        };
    }

    private static Outcome applyCompared(
            BatchContext run, ComputedChange.ComparedWith compared, Supplier<Outcome> enclosed) {
        Outcome outcome = CommitGuard.comparisonRefusal(
                        run.map(), run.revision(), compared.scope(), compared.revision())
                .orElseGet(enclosed);
        if (outcome instanceof Outcome.Proposed(long id) && isPending(run, id)) {
            var scope = new BinaryWriter(64);
            compared.scope().writeTo(scope);
            run.map().putCell(SystemKeys.compared(id), scope.toBytes());
        }
        return outcome;
    }

    private static Outcome applyNamed(BatchContext run, ComputedChange.WithNewNames named, Supplier<Outcome> enclosed) {
        Outcome outcome =
                RecentNames.refusal(run.map(), named.names(), named.revision()).orElseGet(enclosed);
        if (outcome instanceof Outcome.Proposed(long id)) {
            if (isPending(run, id)) {
                run.map().putCell(SystemKeys.newNames(id), named.names());
            } else {
                // The proposer's own vote was enough.
                RecentNames.recordCommit(run.map(), named.names(), run.revision());
            }
        }
        return outcome;
    }

    private static Outcome applyReserved(
            BatchContext run, Predicate<ChangeReservation> isOwn, Supplier<Outcome> enclosed) {
        Outcome outcome = enclosed.get();
        if (outcome instanceof Outcome.Proposed(long id) && isPending(run, id)) {
            ChangeReservation.replaceAll(
                    run.map(),
                    ChangeReservation.all(run.map()).stream()
                            .map(reservation -> isOwn.test(reservation) ? reservation.withProposal(id) : reservation)
                            .toList());
        } else if (!CommitGuard.isOvertaken(outcome)) {
            cancel(run, isOwn);
        }
        return outcome;
    }

    /** Refuses the commit of a proposal whose compared scope has changed during the vote, or whose new names have got a rival. */
    static Optional<Outcome> commitRefusal(BatchContext run, long proposal) {
        return run.map()
                .cell(SystemKeys.compared(proposal))
                .flatMap(scope -> CommitGuard.comparisonRefusal(
                        run.map(), run.revision(), ConfigScope.read(new BinaryReader(scope)), proposal))
                .or(() -> newNames(run, proposal).flatMap(names -> RecentNames.refusal(run.map(), names, proposal)));
    }

    private static Optional<Bytes> newNames(BatchContext run, long proposal) {
        return run.map().cell(SystemKeys.newNames(proposal));
    }

    /** An overtaken change keeps its reservation. Otherwise a change that started just before each new reservation could always win. */
    static void proposalEnded(BatchContext run, ConfigProposal ended) {
        if (run.map().cell(SystemKeys.compared(ended.id())).isPresent()) {
            run.map().removeCell(SystemKeys.compared(ended.id()));
        }
        newNames(run, ended.id()).ifPresent(names -> {
            run.map().removeCell(SystemKeys.newNames(ended.id()));
            if (ended.verdict() instanceof ConfigProposal.Verdict.Committed(long revision)) {
                RecentNames.recordCommit(run.map(), names, revision);
            }
        });
        if (!(ended.verdict() instanceof ConfigProposal.Verdict.Refused(Outcome why) && CommitGuard.isOvertaken(why))) {
            cancel(run, reservation -> reservation.proposal() == ended.id());
        }
    }

    private static void cancel(BatchContext run, Predicate<ChangeReservation> selected) {
        List<ChangeReservation> all = new ArrayList<>(ChangeReservation.all(run.map()));
        if (all.removeIf(selected)) {
            ChangeReservation.replaceAll(run.map(), all);
        }
    }

    private static Predicate<ChangeReservation> numbered(BatchContext run, long number) {
        var id = new ChangeReservation.Id(run.node(), number);
        return reservation -> reservation.id().equals(id);
    }

    private static boolean isPending(BatchContext run, long proposal) {
        return ConfigProposals.pending(run.map()).contains(proposal);
    }
}
