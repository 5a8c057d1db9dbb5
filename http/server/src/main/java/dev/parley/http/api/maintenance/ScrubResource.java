package dev.parley.http.api.maintenance;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.log.LogIndex;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.MaintenanceLock;
import dev.parley.store.table.MaintenanceLock.Permit;
import dev.parley.store.table.Scrub;
import dev.parley.store.table.Scrub.Damage;
import dev.parley.store.view.Members;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/** {@code /v1/scrub}: this node reads all it has and compares it with what it wrote. One run at a time, and one node after the other. */
public final class ScrubResource implements Resource {
    private static final String DUTY = "scrub";

    /** After that it is done all the same: somebody asked for it. */
    private static final Duration TURN_WITHIN = Duration.ofMinutes(10);

    private static final Run NONE = new Run(false, 0, 0, List.of(), Optional.empty(), Optional.empty());

    private final Checkpoints checkpoints;
    private final AtomicReference<Run> last = new AtomicReference<>(NONE);

    public ScrubResource(Checkpoints checkpoints) {
        this.checkpoints = checkpoints;
    }

    /**
     * How far a run has come, or came.
     *
     * @param store whose files were read
     */
    private record Run(
            boolean running,
            int files,
            long bytes,
            List<Damage> damaged,
            Optional<String> digest,
            Optional<UUID> store) {
        static Run begun() {
            return new Run(true, 0, 0, List.of(), Optional.empty(), Optional.empty());
        }

        Run of(UUID read) {
            return new Run(running, files, bytes, damaged, digest, Optional.of(read));
        }

        Run read(long more) {
            return new Run(running, files + 1, bytes + more, damaged, digest, store);
        }

        Run found(List<Damage> damage) {
            return new Run(running, files, bytes, damage, digest, store);
        }

        Run ended(Optional<String> compared) {
            return new Run(false, files, bytes, damaged, compared, store);
        }
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/scrub", RouteRights.CLUSTER, AuditClass.CONTROL)
                .post("start a scrub", this::start)
                .get("read the last scrub", this::get));
    }

    private Answer start(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        StateView view = request.replica()
                .view()
                .orElseThrow(() -> Problem.of(
                        ProblemType.NOT_READY, "The node has not loaded its data yet, so there is nothing to scrub."));
        Run before = last.get();
        boolean mine = !before.running() && last.compareAndSet(before, Run.begun());
        if (!mine) {
            view.close();
        } else {
            Thread.ofPlatform().daemon().name("parley-scrub").start(() -> run(view));
        }
        return Answer.json(202, json());
    }

    private void run(StateView view) {
        Optional<String> digest = Optional.of("unreadable");
        var turn = new AtomicReference<>(turn());
        try (view) {
            boolean isAlone = Members.all(view).size() < 2;
            if (isAlone) {
                view.keepTablesOnDamage();
            }
            Optional<Checkpoint> newest = newest();
            if (newest.isPresent()) {
                try (Checkpoint checkpoint = newest.get()) {
                    last.updateAndGet(run -> run.of(checkpoint.store()));
                    List<Damage> damage = Scrub.of(checkpoint, bytes -> {
                        last.updateAndGet(run -> run.read(bytes));
                        turn.updateAndGet(this::keep);
                    });
                    last.updateAndGet(run -> run.found(damage));
                    if (isAlone && !damage.isEmpty()) {
                        // The background scrub keeps its finding for the health and the alerts.
                        checkpoints.requestScrub();
                    }
                }
            }
            long revision = view.position().revision();
            RevisionTree tree = new RevisionTree(view);
            boolean matches = revision < tree.first()
                    || RevisionTree.recompute(view, revision).equals(tree.digest(revision));
            digest = Optional.of(matches ? "matches" : "differs");
            // A node that is alone keeps what it has: there is nobody to get it from.
            if (!isAlone) {
                giveUpWhatIsWrong(view, matches);
            }
        } catch (StoreFailure damaged) {
            // Which file it is stands in the list already; unless the node is alone, the view has told the replica.
        } finally {
            turn.get().close();
            Optional<String> compared = digest;
            last.updateAndGet(run -> run.ended(compared));
        }
    }

    private Permit turn() {
        return checkpoints.turns().acquire(DUTY, TURN_WITHIN).join().orElse(Permit.FREE);
    }

    /** Waits for another one before the next file when this one is lost. */
    private Permit keep(Permit turn) {
        if (turn.state() != MaintenanceLock.State.LOST) {
            return turn;
        }
        turn.close();
        return turn();
    }

    private Optional<Checkpoint> newest() {
        return checkpoints.durable(LogIndex.BEFORE_FIRST, Duration.ZERO);
    }

    private void giveUpWhatIsWrong(StateView view, boolean digestMatches) {
        Run run = last.get();
        if (!run.damaged().isEmpty()) {
            Damage first = run.damaged().getFirst();
            checkpoints.giveUp(run.store().orElseThrow(), "a scrub found damage in " + first.describe());
        } else if (!digestMatches) {
            checkpoints.giveUp(view.store(), "a scrub found that the current data does not match its digest");
        }
    }

    /** Whether the files that were read are gone, replaced by those of another node. */
    private boolean isReplaced(Run run) {
        Optional<Checkpoint> newest = run.damaged().isEmpty() ? Optional.empty() : newest();
        if (newest.isEmpty()) {
            return false;
        }
        try (Checkpoint checkpoint = newest.get()) {
            return !run.store().equals(Optional.of(checkpoint.store()));
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        return Answer.json(200, json());
    }

    private JsonWriter json() {
        Run run = last.get();
        boolean repaired = isReplaced(run);
        JsonWriter json = new JsonWriter(512);
        json.object().name("running").bool(run.running());
        json.name("files").number(run.files()).name("bytes").number(run.bytes());
        json.name("damaged").array();
        for (Damage damage : run.damaged()) {
            json.object().name("file").text(damage.file()).name("page");
            if (damage.page().isPresent()) {
                json.number(damage.page().get());
            } else {
                json.nothing();
            }
            json.name("repaired")
                    .bool(repaired)
                    .name("what")
                    .text(damage.what())
                    .end();
        }
        json.endArray().name("digest");
        if (run.digest().isPresent()) {
            json.text(run.digest().get());
        } else {
            json.nothing();
        }
        return json.end();
    }
}
