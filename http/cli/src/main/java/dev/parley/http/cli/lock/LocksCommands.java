package dev.parley.http.cli.lock;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.ColumnListing;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.PagedListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley locks}. The name is a plural because every word after {@code parley lock} is the name of a lock. */
public final class LocksCommands {
    private LocksCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "locks",
                "Lists, shows, acquires and releases locks and semaphores. To hold a lock while a program runs, use parley lock.",
                new ListLocks(),
                new Show(),
                new Acquire(),
                new Release());
    }

    /** Locks and semaphores have separate names, so a command has to be told which of them it is about. */
    static final class LockOrSemaphore {
        @Option(names = "--semaphore", description = "Operate on semaphores instead of locks.")
        boolean isSemaphore;

        String path() {
            return isSemaphore ? "/v1/semaphores" : "/v1/locks";
        }
    }

    /** Returns one row for each holder and each waiting client of a lock. */
    private static List<JsonNode> rows(JsonNode lock) {
        List<JsonNode> rows = new ArrayList<>();
        lock.path("holders").forEach(holder -> rows.add(row(lock, "holding", holder)));
        lock.path("waiting").forEach(waiter -> rows.add(row(lock, "waiting", waiter)));
        return rows;
    }

    private static JsonNode row(JsonNode lock, String role, JsonNode client) {
        ObjectNode row = (ObjectNode) client.deepCopy();
        return row.put("name", lock.path("name").asString("")).put("role", role);
    }

    private static Listing clients() {
        return ColumnListing.of("name", "role", "token", "lease", "owner");
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the holders and the waiting clients of all locks that are in use.")
    static final class ListLocks extends AskingCommand {
        private static final int SEMAPHORES_SHOWN_MAX = 10;

        @Mixin
        LockOrSemaphore kind = new LockOrSemaphore();

        @Override
        public void run() {
            Listing clients = clients();
            PagedListing.read(
                    this,
                    kind.path() + "?limit=1000",
                    locks -> print(
                            form.isJson()
                                    ? locks
                                    : locks.valueStream()
                                            .flatMap(lock -> rows(lock).stream())
                                            .toList(),
                            clients));
            if (!kind.isSemaphore && !form.isJson() && terminal.bytesOut().kind() == StreamKind.TERMINAL) {
                noteSemaphores();
            }
        }

        /** Without this note, a job under {@code parley lock --limit} would seem not to run. */
        private void noteSemaphores() {
            try {
                JsonNode page =
                        get("/v1/semaphores?limit=" + SEMAPHORES_SHOWN_MAX).json();
                List<String> names = page.path("items")
                        .valueStream()
                        .map(semaphore -> semaphore.path("name").asString(""))
                        .toList();
                if (!names.isEmpty()) {
                    note("semaphores in use: " + String.join(", ", names)
                            + (page.path("more").asBoolean(false) ? " and more" : "")
                            + "; --semaphore lists their holders");
                }
            } catch (CommandFailure failure) {
                note("cannot list the semaphores: " + failure.getMessage());
            }
        }
    }

    @Command(
            name = "show",
            aliases = "get",
            description = "Shows the holders of a lock with their fencing tokens and leases, and the waiting clients.")
    static final class Show extends AskingCommand {
        @Mixin
        LockOrSemaphore kind = new LockOrSemaphore();

        @Parameters(
                converter = OneLine.class,
                paramLabel = "<name>",
                description = "The name of the lock or semaphore.")
        String name = "";

        @Override
        public void run() {
            JsonNode lock = get(kind.path() + "/" + Percent.encodeName(name)).json();
            print(form.isJson() ? List.of(lock) : rows(lock), clients());
            if (!form.isJson() && lock.has("held_as")) {
                note("the " + lock.path("held_as").asString("") + " " + name + " holds this name");
            }
        }
    }

    @Command(
            name = "acquire",
            description =
                    "Acquires a lock, prints its fencing token and exits. The lock is held until it is released or its lease ends; this command does not renew the lease.")
    static final class Acquire extends AskingCommand {
        @Mixin
        LockAcquisition acquisition = new LockAcquisition();

        @Option(
                names = "--lease",
                converter = OneLine.class,
                paramLabel = "<id>",
                description = "Hold the lock under this lease. Default: a new lease.")
        String lease = "";

        @Option(
                names = "--limit",
                paramLabel = "<count>",
                description = "Instead of a lock, acquire one permit of a semaphore with this many permits.")
        @Nullable
        Long limit;

        @Parameters(
                converter = OneLine.class,
                paramLabel = "<name>",
                description = "The name of the lock or semaphore.")
        String name = "";

        @Override
        public void run() {
            JsonNode grant = acquisition.lock(endpoint, terminal, name, limit, lease);
            print(grant, grant.path("token").asString(""));
        }
    }

    @Command(name = "release", description = "Releases a lock, even if its holder is still running.")
    static final class Release extends AskingCommand {
        @Mixin
        LockOrSemaphore kind = new LockOrSemaphore();

        @Parameters(
                index = "0",
                converter = OneLine.class,
                paramLabel = "<name>",
                description = "The name of the lock or semaphore.")
        String name = "";

        @Parameters(
                index = "1",
                paramLabel = "<token>",
                description = "The holder's fencing token, as printed by parley locks show.")
        long token;

        @Override
        public void run() {
            delete(kind.path() + "/" + Percent.encodeName(name) + "/holders/" + token);
            print(Endpoint.JSON.createObjectNode().put("released", name).put("token", token), "released " + name);
        }
    }
}
