package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.view.Access;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Ownership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LeaseAdmissionTest {
    private final StateMap map = new TreeStateMap();
    private final LeaseAdmission admission = new LeaseAdmission(3_000);
    private final List<PendingRequest> inFlight = new ArrayList<>();

    private void enforce() {
        Access.putState(map, new Access.State(Access.Mode.ENFORCE, 1));
    }

    private void exist(String owner, int count) {
        Holdings.LEASES.add(map, owner, count);
        SystemKeys.putNumber(map, SystemKeys.LEASE_COUNT, Leases.count(map) + count);
    }

    private Optional<Refusal> ask(String user) {
        return ask(user, new LeaseCommand.GrantLease(Duration.ofHours(1)));
    }

    private Optional<Refusal> ask(String user, Command command) {
        Submission grant = Submission.of(command).by(user);
        var request =
                new PendingRequest(grant, EntryCodec.encodeSubmission(grant), PendingRequest.NO_DEADLINE, result -> {});
        return admission.admit(request, map, () -> {
            inFlight.add(request);
            return Optional.empty();
        });
    }

    /** Asks for leases until the first refusal, before any of them is granted. Returns how many were admitted. */
    private int leakAtOnce(String user) {
        int count = 0;
        while (count <= 3_000 && ask(user).isEmpty()) {
            count++;
        }
        exist(user, count);
        inFlight.forEach(request -> request.answer(new Replica.Result.Unknown()));
        inFlight.clear();
        return count;
    }

    @Test
    void withoutEnforcementAnybodyCanTakeAllLeasesThatFit() {
        exist("orders", 2_999);
        assertEquals(Optional.empty(), ask("orders"));
        exist("orders", 1);
        assertEquals(Optional.of(Refusal.LEASES_FULL), ask("billing"));
    }

    @Test
    void theLastTenthIsForUsersWithFewLeasesEvenIfAllGrantsAreInFlightTogether() {
        enforce();
        assertEquals(2_700, leakAtOnce("orders"));
        assertEquals(Optional.of(Refusal.LEASE_SHARE_USED), ask("orders"));
        assertEquals(100, leakAtOnce("billing"));
        assertEquals(200, leakAtOnce(Submission.OPERATOR));
        assertEquals(Optional.of(Refusal.LEASES_FULL), ask("shop"));
    }

    @Test
    void leasesWithoutAnOwnerCannotUseTheReserve() {
        enforce();
        exist("orders", 2_699);
        var unowned = new EtcdGrantLease(7, Duration.ofHours(1), true);
        assertEquals(Optional.empty(), ask("billing", unowned));
        assertEquals(Optional.of(Refusal.LEASES_FULL), ask("billing", unowned));
        assertEquals(Optional.empty(), ask("billing"));
    }

    @Test
    void aUserThatIsCreatedAnewGetsNoNewShare() {
        enforce();
        exist(Ownership.retired("orders"), 2_700);
        assertEquals(Optional.of(Refusal.LEASE_SHARE_USED), ask("orders"));
        exist(Ownership.retired("orders"), -1);
        assertEquals(1, leakAtOnce("orders"));
        assertEquals(Optional.empty(), ask("billing"));
    }
}
