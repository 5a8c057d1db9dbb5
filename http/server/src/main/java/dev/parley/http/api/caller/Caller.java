package dev.parley.http.api.caller;

import dev.parley.http.api.answer.PermissionProblems;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Ownership;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Who asks for something. What a request is found to take is remembered, so that an answer that lasts can end when the user may no longer
 * have it. Any thread.
 */
public final class Caller {
    /** Says what of a need the user lacks now; empty when it may go on. */
    public interface Judge {
        /** @param asks whether the user asks for it now, so that a refusal is worth remembering */
        Optional<Permission> missing(String user, Need need, boolean asks);

        /** What it judges by now. While that is the same object, users lack the same, and what they showed counts until it ends by itself. */
        default Object basis() {
            return this;
        }

        default boolean enforces() {
            return false;
        }

        /** Whether the wall clock has reached this Unix time. Never blocks. */
        default boolean hasPassed(long epochMillis) {
            return false;
        }

        /** As {@link Caller#claimant}. */
        default Claimant claimant(String user) {
            return Claimant.ANONYMOUS;
        }

        /** As {@link Caller#take}. */
        default Runnable take(String user, UserLimit limit) {
            return () -> {};
        }
    }

    /** The caller of a request that arrives while access control is off. Once it is enforced, this caller's requests are refused. */
    public static final Caller ANYBODY = new Caller("", (user, need, asks) -> Optional.empty());

    private final String user;
    private final boolean mistaken;
    private final Judge judge;
    private final Object firstBasis;
    private final BooleanSupplier known;
    private final long endsAtMillis;
    private final long expiresAtMillis;
    private final String instance;
    private final String passwordId;
    private final String address;
    private final Trail trail;
    private final Set<Need> needs = ConcurrentHashMap.newKeySet(2);

    /** See {@link #hold}. Two watches may take the same right, so each has a key of its own. */
    private final Map<Object, Need> held = new ConcurrentHashMap<>();

    private Caller(String user, Judge judge) {
        this(user, "", () -> true, 0, 0, "", "", judge, judge.basis(), Trail.NONE);
    }

    /**
     * @param user empty when nobody has said who asks
     * @param address of the client, or of the proxy before it; empty when nobody knows
     * @param known whether what the user showed still counts
     * @param endsAtMillis when it ends by itself, Unix; 0: never
     * @param expiresAtMillis see {@link #expiresAtMillis}
     * @param instance see {@link #instance}
     * @param passwordId see {@link #passwordId}
     * @param basis that of the judge before it was looked at what the user showed
     * @param trail of the request
     */
    public Caller(
            String user,
            String address,
            BooleanSupplier known,
            long endsAtMillis,
            long expiresAtMillis,
            String instance,
            String passwordId,
            Judge judge,
            Object basis,
            Trail trail) {
        this(user, address, false, known, endsAtMillis, expiresAtMillis, instance, passwordId, judge, basis, trail);
    }

    private Caller(
            String user,
            String address,
            boolean mistaken,
            BooleanSupplier known,
            long endsAtMillis,
            long expiresAtMillis,
            String instance,
            String passwordId,
            Judge judge,
            Object basis,
            Trail trail) {
        this.trail = trail;
        this.user = user;
        this.address = address;
        this.mistaken = mistaken;
        this.known = known;
        this.endsAtMillis = endsAtMillis;
        this.expiresAtMillis = expiresAtMillis;
        this.instance = instance;
        this.passwordId = passwordId;
        this.judge = judge;
        this.firstBasis = basis;
    }

    /** Somebody who showed a token that counts for nothing. */
    public static Caller mistaken(String address, Judge judge, Trail trail) {
        return new Caller("", address, true, () -> true, 0, 0, "", "", judge, judge.basis(), trail);
    }

    /** What the audit log is told of this caller's request. */
    public Trail trail() {
        return trail;
    }

    /** Whether a token was shown that counts for nothing. */
    public boolean isMistaken() {
        return mistaken;
    }

    public String user() {
        return user;
    }

    /** Whether what the user showed still counts. */
    public boolean isKnown() {
        return known.getAsBoolean();
    }

    /** When what the user showed ends by itself, Unix; 0: never. */
    public long endsAtMillis() {
        return endsAtMillis;
    }

    /** The Unix time at which the caller's open requests must end, or 0 if they may outlive {@link #endsAtMillis}. */
    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    /** Identifies the instance of a process whose token the caller has shown; empty for other credentials. */
    public String instance() {
        return instance;
    }

    /** Identifies the password that the caller has shown, or with which the caller's token was obtained; empty for other credentials. */
    public String passwordId() {
        return passwordId;
    }

    /** Reads only the clock, so any thread may call this at any rate. */
    public boolean hasExpired() {
        return expiresAtMillis != 0 && judge.hasPassed(expiresAtMillis);
    }

    /**
     * Checks the credential again once the request's body has arrived, which a client can delay.
     *
     * @throws Problem if the credential has expired or was revoked in the meantime
     */
    public void requireCredentialAfterBody() {
        // A thread that serves many connections takes only bodies that came with their heads, and must not read tables.
        if (Thread.currentThread().isVirtual()
                && !user.isEmpty()
                && (hasExpired() || ((judge.basis() != firstBasis || !instance.isEmpty()) && !isKnown()))
                && judge.enforces()) {
            throw credentialEnded();
        }
    }

    /** The refusal of a request whose credential was valid when the request began. */
    public static Problem credentialEnded() {
        return Problem.of(
                        ProblemType.UNAUTHENTICATED,
                        "Authorization",
                        "The token or certificate expired or was revoked while the request was waiting.")
                .withHeader("WWW-Authenticate", "Bearer");
    }

    public String address() {
        return address;
    }

    /**
     * Takes one more of what a user may have only so many of.
     *
     * @return gives it back; may be run twice
     * @throws Problem when the user has as many as there may be
     */
    public Runnable take(UserLimit limit) {
        boolean counts = !user.isEmpty() && !user.equals(Submission.OPERATOR);
        return counts ? judge.take(user, limit) : () -> {};
    }

    /** The caller's claim to the reserves of this node's limits. Nobody has one unless access control is enforced. */
    public Claimant claimant() {
        return user.isEmpty() ? Claimant.ANONYMOUS : judge.claimant(user);
    }

    /** The submission as this caller sends it. */
    public Submission sign(Submission submission) {
        return user.isEmpty() ? submission : submission.by(user);
    }

    /** Under what answers to this caller's idempotency key are remembered. */
    public String scoped(String idempotencyKey) {
        return user.isEmpty() ? idempotencyKey : Submission.keyOf(user, idempotencyKey);
    }

    /** @throws Problem when the user lacks the right */
    public void require(Need need) {
        if (this == ANYBODY) {
            return;
        }
        trail.about(need);
        Optional<Permission> missing = judge.missing(user, need, true);
        if (missing.isPresent()) {
            trail.refused(need);
            throw refusal(need, missing.get());
        }
        needs.add(need);
    }

    /** Whether the user was found to have this very right. */
    public boolean hasRequired(Need need) {
        return needs.contains(need);
    }

    /**
     * As {@link #require}, for one of the watches that come and go on a stream.
     *
     * @return to be run at the end of the watch, after which the stream does not depend on the right any more; may be run twice
     */
    public Runnable hold(Need need) {
        if (this == ANYBODY) {
            return () -> {};
        }
        Object watch = new Object();
        held.put(watch, need); // first, so that whoever withdraws the right from now on finds it
        Optional<Permission> missing = judge.missing(user, need, true);
        if (missing.isPresent()) {
            held.remove(watch);
            trail.refusedPart(need);
            throw refusal(need, missing.get());
        }
        trail.about(need);
        return () -> held.remove(watch);
    }

    private Problem refusal(Need need, Permission missing) {
        return user.isEmpty()
                ? Problem.of(
                                ProblemType.UNAUTHENTICATED,
                                "The request needs a token in the header Authorization: Bearer <token>.")
                        .withHeader("WWW-Authenticate", "Bearer")
                : PermissionProblems.of(user, need, missing);
    }

    /** Whether a list may show this name. */
    public boolean sees(AccessKind kind, String name) {
        return may(Need.of(Verb.READ, kind, name));
    }

    /**
     * Whether a lease may be shown: to its owner and to those who manage all keys, or, when it belongs to nobody, to those who may read
     * every key that ends with it. Of its keys they see those that they may read.
     */
    public boolean seesLease(MapView view, long lease) {
        if (may(Need.of(Verb.MANAGE, AccessKind.KEY, KeyRange.ALL))) {
            return true;
        }
        return Access.ownerOfLease(view, lease).map(user::equals).orElseGet(() -> Leases.keys(view, lease).stream()
                .allMatch(key -> may(Need.of(Verb.READ, AccessKind.KEY, key))));
    }

    /** Whether the caller may learn what a user holds: the caller's own holdings, and those of the users whom the caller may read. */
    public boolean seesHoldingsOf(String owner) {
        return owner.equals(user) || sees(AccessKind.ACCESS, Ownership.nameOf(owner));
    }

    public boolean may(Need need) {
        return this == ANYBODY || judge.missing(user, need, false).isEmpty();
    }

    /** As {@link #may}, for a decision that shapes the rest of the response, which therefore ends if the permission is revoked. */
    public boolean mayThroughout(Need need) {
        boolean isPermitted = may(need);
        if (isPermitted && this != ANYBODY) {
            needs.add(need);
        }
        return isPermitted;
    }

    /** Says in a list of names that it shows only those which the user may read. */
    public void markFiltered(JsonWriter json, AccessKind kind) {
        if (!may(Need.of(Verb.READ, kind, KeyRange.ALL))) {
            json.name("filtered").bool(true);
        }
    }

    /** Whether the user is still known, and has every right that was {@linkplain #require required} or is {@linkplain #hold held}. */
    public boolean isStillAllowed() {
        if (hasExpired()) {
            return false;
        }
        if (judge.basis() == firstBasis) {
            // The token of a process has no expiry here, but ends with its instance.
            return instance.isEmpty() || isKnown();
        }
        return isKnown()
                && Stream.concat(needs.stream(), held.values().stream())
                        .allMatch(need -> judge.missing(user, need, false).isEmpty());
    }
}
