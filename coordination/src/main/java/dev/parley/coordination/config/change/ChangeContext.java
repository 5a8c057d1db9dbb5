package dev.parley.coordination.config.change;

import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.RememberedAnswers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that the rules know of a request.
 *
 * @param replica acts on behalf of the requester
 * @param allowed the doubts despite which the requester wants the change
 * @param emergency the reason for overriding protections and freezes, as the requester gave it
 */
public record ChangeContext(
        Requester requester,
        Replica replica,
        Envelope envelope,
        ChangeAudit audit,
        Duration timeout,
        Set<Doubt> allowed,
        Optional<String> emergency) {
    public String user() {
        return requester.user();
    }

    public boolean may(Need need) {
        return requester.may(need);
    }

    public boolean mayRead(Key path) {
        return may(Need.of(Verb.READ, AccessKind.CONFIG, path));
    }

    /** Whether the requester may open the secrets of a layer. */
    public boolean mayOpen(String layer) {
        return may(HistoryRedactor.toOpen(layer));
    }

    /** Whether a message may show this name. */
    public boolean sees(AccessKind kind, String name) {
        return may(Need.of(Verb.READ, kind, name));
    }

    public void require(Need need) {
        requester.require(need);
    }

    public void reserve(long heapBytes) {
        requester.reserve(heapBytes);
    }

    public void release(long heapBytes) {
        requester.release(heapBytes);
    }

    public HistoryRedactor redactor() {
        return new HistoryRedactor(requester::may);
    }

    /** Opens a state that has every change that was acknowledged before this call. */
    public StateSnapshot readNewest() {
        return readNewest(timeout);
    }

    StateSnapshot readNewest(Duration within) {
        return opened(replica.readLinearizable(0, within));
    }

    /** Opens this node's state without asking the other nodes. */
    StateSnapshot readLocal(long revisionMin, Duration within) {
        return opened(replica.readStale(revisionMin, within));
    }

    private static StateSnapshot opened(Replica.Reading reading) {
        return switch (reading) {
            case Replica.Reading.Ready ready -> new StateSnapshot(ready.view());
            case Replica.Reading.Unavailable(Replica.Refusal why) ->
                throw new RefusedChange(new ChangeRefusal.Unavailable(why));
        };
    }

    /** Whether an earlier copy of the request has an outcome. The request then gets that outcome, whatever the checks would say now. */
    public boolean isRepeated(StateSnapshot read) {
        return envelope.idempotency(0)
                .filter(sent -> RememberedAnswers.has(read.view(), sent.key()))
                .isPresent();
    }

    /** Submits a command that needs neither a turn nor a vote. */
    public Submitted submit(Command command) {
        return new Submitted(command, replica.submit(envelope.enclose(command, 0), timeout));
    }

    /** Wraps the command in an override if the request declares an emergency. */
    public Command withEmergency(Command command) {
        if (emergency.isEmpty()) {
            return command;
        }
        // A client that mistakes the parameter for a flag must not declare an emergency with emergency=false.
        String reason = emergency.get();
        if (reason.isBlank() || reason.matches("(?i)true|false") || reason.length() > Limits.EMERGENCY_CHARS_MAX) {
            throw RefusedChange.of(
                    Flaw.BAD_PARAMETER,
                    "emergency",
                    "An emergency needs a reason of 1 to " + Limits.EMERGENCY_CHARS_MAX + " characters.");
        }
        audit.declaredEmergency(reason);
        return new EmergencyOverride(reason, (Command.ClientCommand) command);
    }

    /** The context of a further release that the same request makes. */
    public ChangeContext ofStep(int step, Duration left) {
        return new ChangeContext(requester, replica, envelope.ofStep(step), audit, left, allowed, emergency);
    }
}
