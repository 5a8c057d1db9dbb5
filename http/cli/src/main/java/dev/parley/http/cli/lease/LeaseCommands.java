package dev.parley.http.cli.lease;

import dev.parley.client.failover.LeaseRenewer;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.HoldingsRequest;
import dev.parley.http.cli.shared.request.PagedListing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import dev.parley.http.message.Percent;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley lease}: grants, renews, shows and revokes leases. */
public final class LeaseCommands {
    private LeaseCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "lease",
                "Grants, renews and revokes leases, which make keys and locks expire.",
                new Grant(),
                new ListLeases(),
                new Show(),
                new KeepAlive(),
                new Revoke());
    }

    @Command(name = "grant", description = "Grants a lease and prints its id.")
    static final class Grant extends AskingCommand {
        @Parameters(
                converter = OneLine.class,
                paramLabel = "<ttl>",
                description = "The lease's time to live, from 1s to 24h. A number without a unit means seconds.")
        String ttl = "";

        @Override
        public void run() {
            String withUnit = ttl.matches("\\d+") ? ttl + "s" : ttl;
            NodeAnswer lease =
                    post("/v1/leases", Endpoint.JSON.createObjectNode().put("ttl", withUnit));
            print(lease, lease.json().path("id").asString(""));
        }
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the leases, oldest first, with their id and time to live.")
    static final class ListLeases extends AskingCommand {
        private static final String PATH = "/v1/leases?limit=1000";

        @Option(
                names = "--owner",
                paramLabel = "<user>",
                description =
                        "List only the leases of this user and of deleted users of this name, with their keys and locks.")
        String owner = "";

        @Override
        public void run() {
            if (hasOption("--owner")) {
                listByOwner();
                return;
            }
            // A table in a pipe keeps its released columns.
            Listing leases = terminal.isOutTerminal()
                    ? Listing.table(ListLeases::line, "id", "ttl", "remaining", "owner")
                    : Listing.table(ListLeases::line, "id", "ttl", "remaining");
            PagedListing.read(this, PATH, items -> print(items, leases));
        }

        private void listByOwner() {
            Listing leases = Listing.table(
                    lease -> line(lease) + names(lease, "keys") + names(lease, "locks"),
                    "id",
                    "ttl",
                    "remaining",
                    "owner",
                    "keys",
                    "locks");
            PagedListing.read(this, PATH + "&owner=" + Percent.encode(owner), items -> {
                if (items.isEmpty()) {
                    HoldingsRequest.requireKnown(this, owner);
                }
                print(items, leases);
            });
        }

        private static String line(JsonNode lease) {
            return lease.path("id").asString("") + " " + lease.path("ttl").asString("");
        }

        /** The names are a JSON array, because a key can contain spaces and commas. */
        private static String names(JsonNode lease, String field) {
            return " " + field + "=" + (lease.has(field) ? lease.path(field).toString() : "[]");
        }
    }

    @Command(
            name = "show",
            aliases = {"get", "timetolive"},
            description = "Shows the remaining time of a lease, and the keys that are attached to it.")
    static final class Show extends AskingCommand {
        @Parameters(converter = OneLine.class, paramLabel = "<id>", description = "The id of the lease.")
        String id = "";

        @Override
        public void run() {
            print(get(LeaseKeeper.path(id)));
        }
    }

    @Command(
            name = "keep-alive",
            description = "Renews a lease until you stop the command. The lease then expires after its time"
                    + " to live. Exits with 1 if the lease has expired or was revoked.")
    static final class KeepAlive extends AskingCommand implements VerdictCommand {
        @Option(names = "--once", description = "Renew the lease once, and then exit.")
        boolean once;

        @Parameters(converter = OneLine.class, paramLabel = "<id>", description = "The id of the lease.")
        String id = "";

        @Override
        public String question() {
            return "whether the lease " + id + " is still alive";
        }

        @Override
        public void decide() {
            NodeAnswer lease = post(LeaseKeeper.path(id) + ":keepalive");
            String ttl = lease.json().path("ttl").asString("");
            print(lease, "renewed " + id + " for " + ttl);
            if (!once) {
                Duration life = LeaseKeeper.duration("the lease's ttl", ttl);
                new LeaseKeeper(terminal, new LeaseRenewer(endpoint.failover(terminal), id, life, ""), life)
                        .keepAlive();
            }
        }
    }

    @Command(name = "revoke", description = "Revokes a lease, which deletes its keys and releases its locks.")
    static final class Revoke extends AskingCommand {
        @Parameters(converter = OneLine.class, paramLabel = "<id>", description = "The id of the lease.")
        String id = "";

        @Override
        public void run() {
            delete(LeaseKeeper.path(id));
            print(Endpoint.JSON.createObjectNode().put("revoked", id), "revoked " + id);
        }
    }
}
