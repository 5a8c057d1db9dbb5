package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LockPaths;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Command;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock.Claim;
import dev.parley.store.data.Lock.Holder;
import dev.parley.store.data.Lock.Waiter;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Locks;
import dev.parley.store.view.NameClaims;
import dev.parley.store.view.Processes;
import java.util.List;

/** How clients see locks, semaphores, elections and guards: the answers to commands about them, for {@link Outcomes}, and their JSON. */
public final class LockAnswers {
    private LockAnswers() {}

    /** @param revision of the store after the command */
    static Answer answer(Outcome.LockDone done, long revision, Command command) {
        return switch (done) {
            case Outcome.LockGranted granted -> granted(granted, revision, command);
            case Outcome.LockReleased(long at) -> Answer.of(204).revision(at);
            case Outcome.GuardStored(long at, boolean created) -> guard((LockCommand.PutGuard) command, at, created);
            case Outcome.LockAbandoned(List<Holder> holders, List<Waiter> waiting, String heldAs) ->
                throw held(kindOf(command), holders, waiting, heldAs).header(Answer.REVISION, revision);
            case Outcome.LockQueued queued -> throw new IllegalStateException("a queued request was answered");
        };
    }

    /** @param revision of the store after the command, or when the grant was seen */
    private static Answer granted(Outcome.LockGranted granted, long revision, Command command) {
        LockName name = granted.lock();
        Holder holder = granted.holder();
        int limit = command instanceof LockCommand.Acquire acquire ? acquire.limit() : 1;
        Answer answer = Answer.json(granted.fresh() ? 201 : 200, grant(name, holder, limit))
                .revision(granted.fresh() ? holder.token() : revision);
        return granted.fresh()
                ? answer.header(
                        "Location",
                        "/v1/" + name.kind().text() + "s/" + LockPaths.encode(name.name()) + "/holders/"
                                + holder.token())
                : answer;
    }

    private static Answer guard(LockCommand.PutGuard put, long revision, boolean created) {
        JsonWriter json = new JsonWriter(128);
        json.object().name("name").text(put.lock());
        json.name("id").text(put.id());
        json.name("prefix").utf8(put.prefix().unsafeArray());
        json.name("revision").number(revision);
        Answer answer = Answer.json(created ? 201 : 200, json.end()).revision(revision);
        return created
                ? answer.header("Location", "/v1/locks/" + LockPaths.encode(put.lock()) + "/guards/" + put.id())
                : answer;
    }

    static Problem problem(Outcome.LockRefused refused, Command command) {
        return switch (refused) {
            case Outcome.LockHeld(List<Holder> holders, List<Waiter> waiting, String heldAs) ->
                held(kindOf(command), holders, waiting, heldAs);
            case Outcome.NotHolder(LockName lock, long token) ->
                Problem.of(
                        ProblemType.NOT_HOLDER,
                        lock + " is not held with token " + token
                                + ". It may have been released, or its lease may have expired.");
            case Outcome.LimitDiffers(LockName lock, int limit) ->
                Problem.of(
                                ProblemType.NAME_TAKEN,
                                "/limit",
                                lock + " is already in use with a limit of " + limit
                                        + ". All of its clients must use the same limit.")
                        .with("limit", limit);
            case Outcome.Guarded guarded -> guarded(guarded);
            case Outcome.GuardUnknown(String lock, String id) ->
                Problem.of(ProblemType.NO_SUCH_GUARD, "Lock " + lock + " has no guard " + id + ".");
        };
    }

    private static Problem guarded(Outcome.Guarded guarded) {
        String fence = LockPaths.encode(guarded.lock()) + ":<token>";
        return Problem.of(
                        ProblemType.GUARDED,
                        "Parley-Fence",
                        "Keys with the prefix " + guarded.prefix() + " are guarded by the lock " + guarded.lock()
                                + ". Acquire the lock, and send Parley-Fence: " + fence
                                + ". While nobody holds the lock, the singleton of that name may send election/" + fence
                                + (Bounds.isName(guarded.lock()) ? " or process/" + fence : "") + " instead.")
                .with(json -> json.name("lock").text(guarded.lock()));
    }

    private static Problem held(LockName.Kind kind, List<Holder> holders, List<Waiter> waiting, String heldAs) {
        String detail = heldAs.isEmpty() ? "Another client holds the lock or is ahead in the queue." : inWords(heldAs);
        return Problem.of(ProblemType.LOCK_HELD, detail).with(json -> {
            queue(json, kind, holders, waiting);
            heldAs(json, heldAs);
        });
    }

    /** @param heldAs the other kind that holds the name; empty if there is none */
    public static Answer stillQueued(long lease, String heldAs) {
        JsonWriter json = new JsonWriter(64);
        json.object().name("lease").text(Long.toString(lease));
        if (!heldAs.isEmpty()) {
            heldAs(json, heldAs);
            json.name("detail").text(inWords(heldAs));
        }
        return Answer.json(202, json.end());
    }

    private static String inWords(String heldAs) {
        String holder =
                switch (heldAs) {
                    case "election" -> "an election, for example by a library's singleton or job";
                    case Processes.FENCE -> "a process, until that process is stopped or removed";
                    default -> "a " + heldAs;
                };
        return "The name is held as " + holder + ". A name is held as only one kind at a time.";
    }

    private static LockName.Kind kindOf(Command command) {
        return command instanceof LockCommand.Acquire acquire ? acquire.lock().kind() : LockName.Kind.LOCK;
    }

    // -- as JSON --------------------------------------------------------------------------------------------------

    /** @param limit permits of the semaphore */
    private static JsonWriter grant(LockName name, Holder holder, int limit) {
        JsonWriter json = new JsonWriter(256);
        json.object().name("name").text(name.name());
        fields(json, name.kind(), holder);
        if (name.kind() == LockName.Kind.SEMAPHORE) {
            json.name("limit").number(limit);
        }
        return json.end();
    }

    /** Writes {@code "holders":[…],"waiting":[…]} into an object that has begun. */
    public static void queue(JsonWriter json, LockName.Kind kind, List<Holder> holders, List<Waiter> waiting) {
        json.name("holders").array();
        for (Holder holder : holders) {
            json.object();
            fields(json, kind, holder);
            json.end();
        }
        json.endArray();
        waiting(json, kind, waiting);
    }

    /** Writes {@code held_as} if another kind holds the name. */
    public static void heldAs(JsonWriter json, MapView view, LockName name) {
        heldAs(json, NameClaims.around(view, name).heldAs(name.kind(), false));
    }

    private static void heldAs(JsonWriter json, String kind) {
        if (!kind.isEmpty()) {
            json.name("held_as").text(kind);
        }
    }

    /** Writes {@code returned} if the holder is a leader whose function has returned. */
    public static void returned(JsonWriter json, MapView view, LockName name, Holder holder) {
        if (Locks.hasReturned(view, name, holder)) {
            json.name("returned").bool(true);
        }
    }

    public static void waiting(JsonWriter json, LockName.Kind kind, List<Waiter> waiting) {
        json.name("waiting").array();
        for (Waiter waiter : waiting) {
            json.object();
            who(json, kind, waiter.claim());
            share(json, kind, waiter.claim());
            json.end();
        }
        json.endArray();
    }

    public static void fields(JsonWriter json, LockName.Kind kind, Holder holder) {
        who(json, kind, holder.claim());
        json.name("token").number(holder.token());
        json.name("lease").text(Long.toString(holder.claim().lease()));
        share(json, kind, holder.claim());
        if (kind == LockName.Kind.ELECTION) {
            KeyJson.value(json, holder.value().unsafeArray(), false);
        }
    }

    private static void who(JsonWriter json, LockName.Kind kind, Claim claim) {
        json.name(kind == LockName.Kind.ELECTION ? "candidate" : "owner").text(claim.owner());
    }

    private static void share(JsonWriter json, LockName.Kind kind, Claim claim) {
        switch (kind) {
            case LOCK -> json.name("mode").text(claim.permits() == Limits.PERMITS_MAX ? "exclusive" : "shared");
            case SEMAPHORE -> json.name("permits").number(claim.permits());
            case ELECTION -> {}
        }
    }
}
