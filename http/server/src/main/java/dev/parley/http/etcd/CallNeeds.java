package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.audit.AuditAction;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Who may make a call of the etcd API, and the rights that its request takes. No {@link EtcdCall} is made without. What becomes a command
 * is judged with that, too, as it is for every other API.
 *
 * @param changes whether the call may change something, by which the audit log chooses what it keeps
 */
record CallNeeds<Q extends Message>(Callers callers, boolean changes, BiFunction<Caller, Q, List<Need>> of) {
    /** Nobody has it who has not said who asks, while rights are enforced. */
    private static final Need ANYTHING = new Need.Somewhere(Verb.READ, AccessKind.KEY);

    enum Callers {
        /** Also those whose token has ended. */
        ALL,
        /** Also those who show no token. */
        NOT_MISTAKEN,
        USERS
    }

    /** Of the call by which a client says who it is. */
    static <Q extends Message> CallNeeds<Q> login() {
        return new CallNeeds<>(Callers.ALL, true, (caller, request) -> List.of());
    }

    /** Of what clients ask before they say who they are, and etcd tells them. */
    static <Q extends Message> CallNeeds<Q> open() {
        return new CallNeeds<>(Callers.NOT_MISTAKEN, false, (caller, request) -> List.of());
    }

    /** Of what every user may know, even without a role. Clients need the members, for example, to find the other nodes. */
    static <Q extends Message> CallNeeds<Q> anyUser() {
        return toRead(request -> List.of());
    }

    static <Q extends Message> CallNeeds<Q> toRead(Function<Q, List<Need>> of) {
        return toReadAs((caller, request) -> of.apply(request));
    }

    /** For a read whose permissions depend on who the caller is. */
    static <Q extends Message> CallNeeds<Q> toReadAs(BiFunction<Caller, Q, List<Need>> of) {
        return new CallNeeds<>(Callers.USERS, false, of);
    }

    static <Q extends Message> CallNeeds<Q> toRead(Need need) {
        return toRead(request -> List.of(need));
    }

    static <Q extends Message> CallNeeds<Q> toChange(Function<Q, List<Need>> of) {
        return new CallNeeds<>(Callers.USERS, true, (caller, request) -> of.apply(request));
    }

    static <Q extends Message> CallNeeds<Q> toChange(Need need) {
        return toChange(request -> List.of(need));
    }

    /** Of a call that tells nothing but the outcome of its commands. */
    static <Q extends Message> CallNeeds<Q> ofCommands() {
        return toChange(request -> List.of());
    }

    /** Of a call that asks for its rights by itself, because they depend on the state or on later messages. */
    static <Q extends Message> CallNeeds<Q> askedWhileReading() {
        return toRead(request -> List.of());
    }

    /**
     * Refuses those who may not make the call whatever it asks for, and tells the audit log of it.
     *
     * @throws EtcdFailure or a problem when the caller may not
     */
    void admit(Caller caller, String rpc, AuditAction action) {
        caller.trail().declare(action, List.of());

        caller.trail().serve("/" + rpc, EtcdCall.auditClass(rpc), changes);
        if (callers != Callers.ALL && caller.isMistaken()) {
            throw EtcdFailure.wrongToken();
        }
        if (callers == Callers.USERS && caller.user().isEmpty() && !caller.may(ANYTHING)) {
            caller.trail().refused();
            throw EtcdFailure.invalid("user name is empty");
        }
    }

    /** @throws dev.parley.http.message.Problem when the caller lacks a right to the request */
    void require(Caller caller, Q request) {

        if (caller != Caller.ANYBODY) {
            of.apply(caller, request).forEach(caller::require);
        }
    }
}
