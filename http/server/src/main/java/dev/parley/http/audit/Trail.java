package dev.parley.http.audit;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.Need;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the audit log is told of one request. Values and secrets never come here: of what was sent it knows only names and comments. Any thread.
 */
public final class Trail {
    /** Of a request that nobody writes down. */
    public static final Trail NONE = new Trail(AuditLog.NONE, () -> 0, "", AuditClass.NONE, new From("", "", ""));

    /** These are refusals as much as a missing permission is, although their status is 409. */
    private static final Set<ProblemType> RESTRICTIONS =
            Set.of(ProblemType.FROZEN, ProblemType.NEEDS_REVIEW, ProblemType.NEEDS_ROLLOUT);

    /** The sentence of a refusal already says what these would. */
    private static final Set<ProblemType> IMPLIED = Set.of(ProblemType.UNAUTHENTICATED, ProblemType.FORBIDDEN);

    /** What is known of a request before it is looked at. */
    public record From(String address, String method, String requestId) {}

    private final AuditLog log;
    private final LongSupplier epochMillis;
    private final AuditClass routeClass;
    private final From from;

    // Guarded by this.
    private final AuditObjects.Builder needs = new AuditObjects.Builder();
    private boolean hasEnded;
    private String route;
    private boolean isServed;
    private boolean isCovered;
    private boolean refused;
    private String user = "";
    private String comment = "";
    private long revision;
    private Optional<AuditAction> action = Optional.empty();
    private List<String> arguments = List.of();
    private Optional<Supplier<String>> description = Optional.empty();
    private String changeComment = "";
    private Optional<String> emergency = Optional.empty();
    private boolean usedIncidentPermission;
    private Optional<ProblemType> problem = Optional.empty();

    /** The outcome of the request, should it end with success. */
    private AuditOutcome success = AuditOutcome.DONE;

    /** What is known about the effect of the request, should it end with an error. */
    private AuditOutcome effect = AuditOutcome.FAILED;

    public Trail(AuditLog log, LongSupplier epochMillis, String route, AuditClass routeClass, From from) {
        this.routeClass = routeClass;
        this.log = log;
        this.epochMillis = epochMillis;
        this.route = route;
        this.from = from;
    }

    /**
     * Says what is served, before it is.
     *
     * @param name a route as the reference writes it, or the name of a remote procedure call
     * @throws Problem when it cannot be written down, and must be
     */
    public void serve(String name, AuditClass subject, boolean changes) {
        if (this == NONE) {
            return;
        }
        boolean covered = log.covers(subject, changes);
        synchronized (this) {
            route = name;
            isServed = true;
            isCovered = covered;
        }
        if (covered) {
            requireRoom();
        }
    }

    /**
     * Has the request recorded at every audit level, because it discloses a secret.
     *
     * @throws Problem when the audit log is full and the node is set to refuse such requests
     */
    public void requireRecord() {
        if (this == NONE) {
            throw new IllegalStateException("a request that discloses a secret has no audit trail");
        }
        synchronized (this) {
            isCovered = true;
        }
        requireRoom();
    }

    private void requireRoom() {
        if (!log.hasRoom()) {
            throw Problem.of(
                    ProblemType.AUDIT_LOG_FULL,
                    "The node refused the request because it cannot write its audit log, and"
                            + " audit.when-full is set to refuse.");
        }
    }

    /** @param parameters the path parameters, still percent-encoded */
    public synchronized void declare(AuditAction declared, List<String> parameters) {
        if (this != NONE) {
            action = Optional.of(declared);
            arguments = parameters;
        }
    }

    /**
     * Replaces the declared action with one that names what the handler has learned since.
     *
     * @param phrase as for {@link AuditAction}, but without placeholders; must not contain a value
     */
    public void describe(String phrase) {
        describe(() -> phrase);
    }

    /** As {@link #describe(String)}, for frequent requests of which few are recorded. */
    public void describe(Supplier<String> phrase) {
        if (this != NONE) {
            synchronized (this) {
                description = Optional.of(phrase);
            }
        }
    }

    /** The request has taken effect, even if the node then fails to build the response. */
    public void completed() {
        note(AuditOutcome.DONE);
    }

    /** One of several steps has taken effect. */
    public void progressed() {
        note(AuditOutcome.PARTIAL);
    }

    /** A command of the request may or may not have been applied. */
    public void undecided() {
        note(AuditOutcome.UNKNOWN);
    }

    private void note(AuditOutcome known) {
        if (this != NONE) {
            synchronized (this) {
                effect = known;
            }
        }
    }

    /** The request overrides protections and freezes. */
    public synchronized void declaredEmergency(String reason) {
        if (this != NONE) {
            emergency = Optional.of(reason);
        }
    }

    /** A rollback has passed a protection or a freeze. */
    public synchronized void usedIncidentPermission() {
        if (this != NONE) {
            usedIncidentPermission = true;
        }
    }

    /** Notes the comment of a change, review, freeze or roll-out, which the sentence quotes. */
    public synchronized void quote(String text) {
        if (this != NONE) {
            changeComment = text;
        }
    }

    /** Notes why the request fails. The log gets only the type, because a problem's detail can quote a value. */
    public synchronized void failed(ProblemType type) {
        if (this != NONE) {
            problem = Optional.of(type);
        }
    }

    /** @param name who asks, or claims to */
    public synchronized void by(String name) {
        if (this != NONE) {
            user = name;
        }
    }

    /** Notes the reason that the client gives for a write. */
    public synchronized void commented(String text) {
        if (this != NONE) {
            comment = text;
        }
    }

    /** Remembers what the request is about. */
    public synchronized void about(Need need) {
        if (this != NONE && !hasEnded) {
            needs.add(need);
        }
    }

    /** A right was missing. */
    public synchronized void refused() {
        if (this != NONE) {
            refused = true;
        }
    }

    /** As {@link #refused()}; on a WebSocket, whose request is over, as {@link #refusedPart}. */
    public void refused(Need need) {
        boolean isOver;
        synchronized (this) {
            refused();
            isOver = hasEnded;
        }
        if (isOver) {
            refusedPart(need);
        }
    }

    /** One message of a stream was refused. That is a line of its own, because the stream may go on for days. May wait for the disk. */
    public void refusedPart(Need need) {
        if (this != NONE) {
            AuditObjects objects = AuditObjects.of(AuditObjects.text(need));
            String phrase = AuditAction.of("make a request[ for <object>] on an open stream")
                    .fill(List.of(), objects.first());
            log.add(entry(objects, 403, AuditOutcome.REFUSED, AuditOutcome.REFUSED.sentence(phrase, 403)));
        }
    }

    /** @param reached the revision of the state after a command */
    public synchronized void reached(long reached) {
        if (this != NONE) {
            revision = reached;
        }
    }

    /** Where a change of rights comes from, as the ledger of these has it. Empty when nobody knows. */
    public synchronized String origin() {
        if (this == NONE) {
            return "";
        }
        JsonWriter json = new JsonWriter(256).object().name("user").text(user);
        json.name("address").text(from.address()).name("node").text(log.node());
        json.name("request_id").text(from.requestId()).end();
        return new String(json.toBytes(), java.nio.charset.StandardCharsets.UTF_8);
    }

    /** As {@link #answered(int)}, with the revision that the answer names. */
    public boolean answered(Answer answer) {
        if (this == NONE || !endsKept(answer.status())) {
            return true;
        }
        answer.header(Answer.REVISION).flatMap(Numbers::parse).ifPresent(this::reached);
        synchronized (this) {
            if (answer.header("Parley-Deleted").equals(Optional.of("0"))) {
                success = AuditOutcome.UNCHANGED;
            } else if (answer.header("Idempotent-Replay").isPresent()) {
                success = AuditOutcome.REPEATED;
            }
        }
        return log.add(entry(answer.status()));
    }

    /**
     * The answer is known, or begins. Only the first call counts.
     *
     * @return false when it must not be sent, because it is not written down
     */
    public boolean answered(int status) {
        return this == NONE || !endsKept(status) || log.add(entry(status));
    }

    /** Ends the request. @return whether this is its first end, and is to be written down */
    private synchronized boolean endsKept(int status) {
        if (hasEnded) {
            return false;
        }
        hasEnded = true;
        return refused || status == 401 || status == 403 || (isServed ? isCovered : log.covers(routeClass, false));
    }

    private synchronized AuditEntry.Answered entry(int status) {
        AuditObjects objects = needs.build();
        String phrase = description
                .map(Supplier::get)
                .or(() -> action.map(declared -> declared.fill(arguments, objects.first())))
                .orElseGet(() -> undeclared(from.method(), route));
        AuditOutcome outcome = outcome(status);
        return entry(objects, status, outcome, outcome.sentence(phrase, status) + circumstances(outcome));
    }

    /** The end of the sentence. It is bounded separately, so that long names cannot push it out. */
    private synchronized String circumstances(AuditOutcome outcome) {
        StringBuilder text = new StringBuilder();
        if (!changeComment.isEmpty() && !changeComment.equals(comment)) {
            text.append(" (").append(AuditText.quoted(changeComment)).append(')');
        }
        emergency.ifPresent(reason -> text.append(" as an emergency (" + AuditText.quoted(reason) + ")"));
        if (outcome == AuditOutcome.DONE && emergency.isPresent()) {
            text.append(", overriding any protection or freeze");
        } else if (usedIncidentPermission) {
            text.append(", overriding a protection or freeze with the incident permission");
        }
        if (outcome != AuditOutcome.DONE && outcome != AuditOutcome.UNKNOWN) {
            problem.filter(type -> !IMPLIED.contains(type)).ifPresent(type -> text.append(". " + type.title()));
        }
        return text.toString();
    }

    /** The phrase for a request that no action was declared for. An unknown path is left out, because it could contain anything. */
    static String undeclared(String method, String route) {
        return "send " + AuditText.name(method) + " to " + (route.isEmpty() ? "an unknown path" : route);
    }

    private synchronized AuditOutcome outcome(int status) {
        AuditOutcome told = AuditOutcome.of(status);
        if (told == AuditOutcome.DONE) {
            return success;
        }
        if (effect == AuditOutcome.DONE || (effect != AuditOutcome.FAILED && told != AuditOutcome.UNKNOWN)) {
            return effect;
        }
        if (problem.filter(RESTRICTIONS::contains).isPresent()) {
            return AuditOutcome.REFUSED;
        }
        return refused ? AuditOutcome.REFUSED : told; // the etcd API refuses some callers with 400
    }

    private synchronized AuditEntry.Answered entry(
            AuditObjects objects, int status, AuditOutcome outcome, String sentence) {
        return new AuditEntry.Answered(
                epochMillis.getAsLong(),
                user,
                from.address(),
                from.method(),
                route,
                objects,
                status,
                revision,
                from.requestId(),
                comment,
                outcome,
                sentence);
    }
}
