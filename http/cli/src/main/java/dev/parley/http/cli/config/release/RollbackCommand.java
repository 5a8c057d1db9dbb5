package dev.parley.http.cli.config.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code parley config rollback}. */
@Command(
        name = "rollback",
        description =
                "Reverts a path or prefix to an earlier revision or time. The rollback is a new release, whose revision is printed.")
public final class RollbackCommand extends RevertingCommand {
    @Parameters(
            index = "0",
            paramLabel = "<path>",
            description = "A path, or a prefix that ends with /. Use \"\" for the whole configuration.")
    String path = "";

    @Parameters(index = "1", paramLabel = "<revision|time>", description = "A revision, " + TimeArgument.FORMS + ".")
    String point = "";

    @Override
    public void run() {
        boolean isRevision = point.matches("[-+]?[0-9]{1,18}");
        long revision = isRevision ? Long.parseLong(point) : revisionAtTime();
        if (isRevision && !onlyPlans && (change.isReview() || !change.isStaged())) {
            rollBackOnNode(revision);
            return;
        }
        if (revision < 1) {
            throw new CommandFailure(ExitCode.USAGE, "the revision must be at least 1, but was " + revision);
        }
        JsonNode diff = get("/v1/config-diff?from=" + revision + "&prefix=" + Endpoint.encode(path))
                .json();
        List<ReleasePlan.Difference> differences = reversed(diff).stream()
                .filter(difference -> isPrefix() || difference.path().equals(path))
                .toList();
        revert(
                ReleasePlan.ofEntries(diff.path("to").asLong(), List.of(path), differences),
                "Roll back to revision " + revision);
    }

    /** Existing scripts expect a revision from every rollback. */
    @Override
    boolean printsRevisionIfUnchanged() {
        return true;
    }

    private boolean isPrefix() {
        return path.isEmpty() || path.endsWith("/");
    }

    private String scope() {
        return isPrefix() ? "prefix" : "path";
    }

    private long revisionAtTime() {
        HistoryCursor history = HistoryCursor.open(this, scope() + "=" + Endpoint.encode(path));
        Instant time = history.resolve(point, "the second argument must be a revision,");
        if (history.revision() == 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "'" + path + "' has no history; check its spelling"
                            + (isPrefix() ? "" : ", and end a prefix with /"));
        }
        for (long revision = history.revision();
                revision > 0 && revision >= history.completeSince();
                revision = history.revision()) {
            if (!HistoryCursor.timeOf(history.take(revision)).isAfter(time)) {
                note("the last change up to " + time + " is revision " + revision);
                return revision;
            }
        }
        // Reverting to the time before the first change would delete everything, which is rarely what was meant.
        throw new CommandFailure(
                ExitCode.FAILED,
                "the history of '" + path + "' does not go back to " + time + "; choose a later time or a revision");
    }

    /** The node computes the changes, so the user needs no permission to read them. */
    private void rollBackOnNode(long revision) {
        ObjectNode rollback =
                Endpoint.JSON.createObjectNode().put(scope(), path).put("revision", revision);
        ObjectNode body = change.body(
                change.isReview() ? Endpoint.JSON.createObjectNode().set("rollback", rollback) : rollback, comment);
        NodeAnswer answer =
                change.send(this, change.isReview() ? change.url() : "/v1/config-rollbacks", url -> send(url, body));
        answer.json()
                .path("secrets")
                .forEach(secret -> warn(secret.asText() + " has the secret of revision " + revision + " again"));
        if (change.isReview() || answer.json().has("proposal")) {
            change.printResult(this, answer);
        } else {
            terminal.err().println("nothing differs from revision " + revision);
            print(answer, change.result(answer.json()));
        }
    }
}
