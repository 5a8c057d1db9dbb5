package dev.parley.http.api.access;

import dev.parley.coordination.outgoing.Egress;
import dev.parley.http.api.access.Authenticator.Proof;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.api.cluster.metrics.LimitMeters;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.PublishedSecret;
import dev.parley.http.api.route.RouteRights.Openness;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.AuditLog;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.Answer;
import dev.parley.http.message.ClientCertificate;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.http.message.Ticket;
import dev.parley.http.oidc.InvalidJwt;
import dev.parley.http.oidc.ProviderClient;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.view.Access.Mode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets those who ask have what they may. What this node has applied of the agreed rights counts at once, for open answers too. While the
 * cluster enforces none, it costs a request nothing. Any thread.
 */
public final class AccessControl implements Caller.Judge, AutoCloseable {
    /** One periodic check for all open requests. It reads the wall clock anew, and so also follows a clock that is set. */
    private static final Executor EXPIRY_CHECK =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final AgreedRights rights;

    private final Authenticator authenticator;
    private final InternalAnswers secrets;
    private final AuditLog audit;
    private final boolean auditsAlways;
    private final LongSupplier epochMillis;
    private final OpenAnswers open = new OpenAnswers(this::isStillAllowed);
    private final ObservedRefusals observed = new ObservedRefusals();
    private final UserShares shares = new UserShares(this::enforces);
    private final Tickets tickets;
    private final Issuers issuers;
    private final LockoutCheck lockout;
    private volatile boolean closed;

    private AccessControl(
            AgreedRights rights,
            Issuers issuers,
            Authenticator authenticator,
            Tickets tickets,
            InternalAnswers secrets,
            AuditLog audit,
            LockoutCheck lockout,
            LongSupplier epochMillis) {
        this.lockout = lockout;
        this.audit = audit;
        this.auditsAlways = audit.isAlwaysOn();
        this.epochMillis = epochMillis;
        this.rights = rights;
        this.issuers = issuers;

        this.authenticator = authenticator;
        this.tickets = tickets;
        this.secrets = secrets;
    }

    /**
     * Begins to follow the agreed rights.
     *
     * @param secrets knows the secret of the cluster; whoever shows that may do everything
     */
    public static AccessControl follow(
            Replica replica,
            Environment environment,
            HttpConfig config,
            InternalAnswers secrets,
            Egress egress,
            AuditLog audit,
            EnforcementMark mark) {
        AgreedRights rights = new AgreedRights(replica, environment.nanos(), mark);
        var provider = new ProviderClient(egress, config.hookHosts(), environment.nanos());
        var issuers = new Issuers(rights, replica, provider, environment, config.node(), config.sealingKeys());
        AccessControl control = new AccessControl(
                rights,
                issuers,
                new Authenticator(
                        rights,
                        issuers,
                        new LoginRenewals(replica, environment.epochMillis()),
                        environment,
                        config.cluster(),
                        secrets),
                new Tickets(environment.secrets(), environment.epochMillis(), secrets),
                secrets,
                audit,
                new LockoutCheck(config, replica, secrets),
                environment.epochMillis());
        rights.follow(() -> {
            control.endForbidden();
            issuers.refreshDueKeys();
        });
        EXPIRY_CHECK.execute(control::endExpired);
        EXPIRY_CHECK.execute(control::endOrphaned);
        return control;
    }

    private void endExpired() {
        if (!closed) {
            EXPIRY_CHECK.execute(this::endExpired);
            open.endExpired();
        }
    }

    /** Apart from {@link #endExpired}, because this check reads the tables, and a stalled disk must not delay an expiry. */
    private void endOrphaned() {
        if (closed) {
            return;
        }
        try {
            open.endOrphaned();
        } catch (DamagedTables reported) {
            // The next check may find the tables replaced.
        } finally {
            EXPIRY_CHECK.execute(this::endOrphaned);
        }
    }

    /** Makes the changes that this node has applied count for the next request. */
    public void refresh() {
        rights.refresh();
    }

    /** Whether the state that this node has applied by now takes away the caller's credential, or a permission that the request needs. */
    public boolean isRevoked(Caller caller) {
        if (caller == Caller.ANYBODY) {
            return false;
        }
        rights.refresh();
        return !caller.isStillAllowed() && enforces();
    }

    /** Returns why a request that was admitted earlier may not go on, if it may not. */
    public Optional<Replica.Refusal> lateRefusal(Caller caller) {
        // In the other order, a node that catches up in between would turn an outdated denial into a 403.
        Replica.Refusal reason = denial();
        return caller.isStillAllowed() || !enforces() ? Optional.empty() : Optional.of(reason);
    }

    /**
     * Returns what a missing permission means now. A node that replays the log passes through the permissions of the past, and must not deny
     * anything for good: after a 403, a client gives up and deletes its cached configuration.
     */
    public Replica.Refusal denial() {
        return rights.areCurrent() ? Replica.Refusal.NO_RIGHT : Replica.Refusal.NOT_READY;
    }

    /** Has this node know of a change before whoever asked for it hears of it. */
    <T> Consumer<T> beforeNext(Consumer<T> answered) {
        return answer -> {
            try {
                rights.refresh();
            } catch (DamagedTables reported) {
                // The command has been decided all the same. The rights are read again from the new tables.
            }
            answered.accept(answer);
        };
    }

    public LockoutCheck lockout() {
        return lockout;
    }

    public Issuers issuers() {
        return issuers;
    }

    /** Whether a request needs its own thread, because checking its credentials may wait for the disk, the cluster or an issuer. */
    public boolean mayBlockOn(Optional<String> authorization, Supplier<Optional<ClientCertificate>> certificate) {
        if (isOff()) {
            return false;
        }
        if (authorization.isPresent()) {
            return authenticator
                    .cached(authorization.get())
                    .filter(proof -> rights.remembersRightsOf(proof.user()))
                    .isEmpty();
        }
        return certificate
                .get()
                .map(ClientCertificate::commonName)
                .filter(user -> !rights.remembersCertificateOf(user) || !rights.remembersRightsOf(user))
                .isPresent();
    }

    /** Whether the caller was authenticated by a JWT that has since expired. */
    public boolean hasJwtExpired(Caller caller, Supplier<Optional<String>> authorization) {
        return caller.hasExpired()
                && authorization.get().filter(authenticator::isUnverifiedJwt).isPresent();
    }

    public AuditLog auditLog() {
        return audit;
    }

    /** Whether an answer waits until the disk has its line of the audit log. */
    public boolean isAuditWaitedFor() {
        return audit.isWaitedFor();
    }

    /** Whether requests need rights now. */
    @Override
    public boolean enforces() {
        return rights.are(Mode.ENFORCE);
    }

    /** Whether it makes no difference who asks: the cluster has no rights, and this node writes nobody down but those who change them. */
    public boolean isOff() {
        return !auditsAlways && rights.are(Mode.OFF);
    }

    /** See {@link AgreedRights#presumeEnforced}. */
    public void presumeEnforced() {
        rights.presumeEnforced();
        endForbidden();
    }

    private void endForbidden() {
        if (enforces()) {
            open.endForbidden();
        }
    }

    /** Those who came while nothing was enforced have to come again. */
    private boolean isStillAllowed(Caller caller) {
        return !enforces()
                || caller != Caller.ANYBODY
                        && caller.isStillAllowed()
                        && (rights.areCurrent() || caller.user().equals(Submission.OPERATOR));
    }

    // -- who asks ---------------------------------------------------------------------------------------------------

    /**
     * Starts the audit trail of a request. Returns {@link Trail#NONE} if it makes no difference who the caller is.
     *
     * @param name see {@link Trail#serve}
     */
    public Trail trail(String name, AuditClass subject, boolean changes, Supplier<Trail.From> from) {
        return trail(name, subject, changes, false, from);
    }

    /** @param isCommented whether the request has a comment, which for a hook or a quota is kept only in the audit log */
    public Trail trail(
            String name, AuditClass subject, boolean changes, boolean isCommented, Supplier<Trail.From> from) {
        return subject.isAlwaysTraced(changes) || !isOff() || (isCommented && changes && subject == AuditClass.CONTROL)
                ? new Trail(audit, epochMillis, name, subject, from.get())
                : Trail.NONE;
    }

    /**
     * Authenticates the caller of a route.
     *
     * @param authorization the request's credentials, in the syntax of the {@code Authorization} header
     * @throws Problem when rights are enforced and nobody known asks for something that is not open
     */
    public Caller identify(Request request, Optional<String> authorization, Openness openness, Trail trail) {
        Object basis = rights.basis();
        if (rights.are(Mode.OFF)) {
            return anybody(request.address(), basis, trail, proofOf(request, authorization, Reported.NOTHING));
        }
        boolean isPreflight = request.method().equals("OPTIONS");
        boolean isOpen = isPreflight || openness != Openness.USERS;
        boolean dependsOnRights = openness == Openness.USERS || openness == Openness.PER_CALL;
        if (!isPreflight && dependsOnRights && !isOperator(request)) {
            requireCurrent(); // first, because a token that this node does not know yet is not a wrong one
        }
        // Whoever asks whether the node lives must hear that, whatever else they show.
        Reported reported = openness == Openness.PUBLIC ? Reported.NOTHING : isOpen ? Reported.TEMPORARY : Reported.ALL;
        Optional<Proof> proof = proofOf(request, authorization, reported);
        boolean shown = proof.isPresent() || authorization.isPresent();
        if (shown && proof.isEmpty()) {
            trail.by(authenticator.claimed(authorization.orElseThrow()));
        }
        if (proof.isEmpty() && !isOpen && enforces()) {
            String detail = shown
                    ? whyInvalid(authorization.orElseThrow())
                    : request.certificate().isPresent()
                            ? "The client certificate has expired, or its common name does not match a user."
                            : "The request needs a token in the header Authorization: Bearer <token>.";
            throw unauthenticated(detail);
        }
        return isOpen && shown && proof.isEmpty()
                ? Caller.mistaken(request.address(), this, trail)
                : caller(proof, request.address(), basis, trail);
    }

    private static Problem unauthenticated(String detail) {
        return Problem.of(ProblemType.UNAUTHENTICATED, "Authorization", detail)
                .withHeader("WWW-Authenticate", "Bearer");
    }

    private static String whyInvalid(String authorization) {
        return Authenticator.isBasic(authorization)
                ? "Basic authentication failed: the password is neither the user's password nor a valid token."
                : "The token has expired, was revoked, or does not belong to this cluster.";
    }

    /** The fence of the instance whose token this header carries, whether or not access control is enforced. */
    public Optional<Fence> fenceOfToken(String authorization) {
        return authenticator.processTokenIn(authorization).map(ProcessToken::fence);
    }

    /** Whether this is basic authentication that neither names a user with a password nor carries a valid token. */
    public boolean isForeignLogin(String authorization) {
        return authenticator.isForeignLogin(authorization);
    }

    /**
     * Says who makes a call that has no route.
     *
     * @param authorization the token that was shown
     * @param certificate counts only without a token
     * @param address of the client
     */
    public Caller identify(
            Optional<String> authorization, Optional<ClientCertificate> certificate, String address, Trail trail) {
        Object basis = rights.basis();
        if (rights.are(Mode.OFF)) {
            return trail == Trail.NONE
                    ? Caller.ANYBODY
                    : anybody(
                            address,
                            basis,
                            trail,
                            authorization.isEmpty()
                                    ? certificate.flatMap(authenticator::ofCertificate)
                                    : check(authorization.get(), address, Reported.NOTHING));
        }
        requireCurrent();
        Optional<Proof> proof = authorization.isEmpty()
                ? certificate.flatMap(authenticator::ofCertificate)
                : check(authorization.get(), address, Reported.TEMPORARY);
        return authorization.isPresent() && proof.isEmpty()
                ? Caller.mistaken(address, this, trail)
                : caller(proof, address, basis, trail);
    }

    /** Without rights it makes no difference who asks, but the audit log names those who say so. */
    private Caller anybody(String address, Object basis, Trail trail, Optional<Proof> proof) {
        proof.ifPresent(known -> trail.by(known.user()));
        return new Caller("", address, () -> !enforces(), 0, 0, "", "", this, basis, trail);
    }

    private Caller caller(Optional<Proof> proof, String address, Object basis, Trail trail) {
        if (proof.isEmpty()) {
            return new Caller("", address, () -> true, 0, 0, "", "", this, basis, trail);
        }
        Proof known = proof.get();
        trail.by(known.user());
        return new Caller(
                known.user(),
                address,
                known.counts(),
                known.endsAtMillis(),
                known.expiresAtMillis(),
                known.instance(),
                known.passwordId(),
                this,
                basis,
                trail);
    }

    /** @throws Problem when this node has not known for too long whether rights have changed */
    private void requireCurrent() {
        if (enforces() && !rights.areCurrent()) {
            throw Problem.of(
                    ProblemType.NOT_READY,
                    "This node cannot check permissions, because it is still starting or has been"
                            + " disconnected from the cluster for an hour.");
        }
    }

    private Optional<Proof> proofOf(Request request, Optional<String> authorization, Reported reported) {
        if (isOperator(request)) {
            return Optional.of(Proof.OPERATOR);
        }
        return authorization.isEmpty()
                ? request.certificate().flatMap(authenticator::ofCertificate)
                : proofOf(authorization.get(), request.address(), reported);
    }

    private boolean isOperator(Request request) {
        Optional<String> secret = request.firstHeader(InternalAnswers.SECRET_HEADER);
        return secret.isPresent() && secrets.admits(secret);
    }

    private Optional<Proof> proofOf(String authorization, String address, Reported reported) {
        return authorization.startsWith(Ticket.SCHEME)
                ? redeem(authorization.substring(Ticket.SCHEME.length()), reported)
                : check(authorization, address, reported);
    }

    private Optional<Proof> redeem(String ticket, Reported reported) {
        try {
            return tickets.redeem(ticket, credential -> authenticator
                            .again(credential)
                            .map(proof -> claimant(proof.user()))
                            .orElse(Claimant.ANONYMOUS))
                    .flatMap(authenticator::again);
        } catch (Problem full) {
            if (reported != Reported.NOTHING && enforces()) {
                throw full;
            }
            return Optional.empty();
        }
    }

    /** What a page puts into the address of a stream, see {@link Tickets}. While no rights count, it stands for nobody. */
    String ticketFor(Request request) {
        return tickets.make(proofOf(request, request.firstHeader("Authorization"), Reported.NOTHING)
                .map(Proof::credential)
                .orElse(""));
    }

    /** Which failures of authentication end the request with their own problem. After any other, the caller is treated as unknown. */
    private enum Reported {
        NOTHING,
        /** Too many failed attempts, or an issuer that is unavailable. */
        TEMPORARY,
        /** Also the reason why a JWT is invalid. */
        ALL
    }

    private Optional<Proof> check(String authorization, String address, Reported reported) {
        try {
            return authenticator.check(authorization, address);
        } catch (InvalidJwt invalid) {
            if (reported == Reported.ALL && enforces()) {
                throw unauthenticated(invalid.getMessage());
            }
            return Optional.empty();
        } catch (Problem temporary) {
            if (reported != Reported.NOTHING && enforces()) {
                throw temporary;
            }
            return Optional.empty();
        }
    }

    /**
     * A {@link LoginToken} for whoever knows the password; empty when that is wrong.
     *
     * @throws Problem when too many were wrong
     */
    public Optional<String> logIn(Caller caller, String user, String password) {
        caller.trail().by(authenticator.known(user));
        return authenticator.logIn(user, password, caller.address());
    }

    /** What the cluster keeps of a password. @throws Problem when it is too long */
    public String hash(String user, String password) {
        return authenticator.hash(user, password);
    }

    /** Whether anybody can act as this cluster's operator, with the secret from the Compose files. */
    public boolean acceptsPublishedSecret() {
        return PublishedSecret.isAdmittedBy(secrets);
    }

    // -- what they may do -------------------------------------------------------------------------------------------

    @Override
    public Optional<Permission> missing(String user, Need need, boolean asks) {
        Mode mode = rights.mode();
        if (mode == Mode.OFF) {
            return Optional.empty();
        }
        Optional<Permission> missing = rights.of(user).missing(need);
        if (mode == Mode.OBSERVE) {
            missing.filter(permission -> asks).ifPresent(permission -> observed.add(user, permission));
            return Optional.empty();
        }
        return missing;
    }

    @Override
    public boolean hasPassed(long atMillis) {
        return atMillis <= epochMillis.getAsLong();
    }

    @Override
    public Object basis() {
        return rights.basis();
    }

    @Override
    public Claimant claimant(String user) {
        return enforces() ? new Claimant(user, rights.of(user).isUnlimited()) : Claimant.ANONYMOUS;
    }

    /** Reports the limit on used tickets. */
    public void reportTo(LimitMeters limits) {
        limits.track(CountedLimit.USED_TICKETS, tickets::usedCount, () -> Tickets.USED_MAX)
                .heldBy(tickets::largestHolders);
    }

    @Override
    public Runnable take(String user, UserLimit limit) {
        return shares.take(user, limit);
    }

    List<ObservedRefusals.Refusal> observed() {
        return observed.all();
    }

    void forgetObserved() {
        observed.clear();
    }

    /** Has an answer that lasts end when the caller loses a right that it took. @param end cuts it off */
    public Answer guard(Caller caller, Answer answer, Runnable end) {
        return answer.guarded(stream -> open.guard(caller, stream, end), socket -> open.guard(caller, socket));
    }

    /**
     * As {@link #guard}, for what is no answer of HTTP.
     *
     * @return to be run at its end
     */
    public Runnable whileAllowed(Caller caller, Runnable end) {
        return open.add(caller, end);
    }

    @Override
    public void close() {
        closed = true;
        rights.close();
        issuers.close();
    }
}
