package dev.parley.http.cli.quota;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import dev.parley.http.node.config.Units;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley quota}: how much may be stored under keys that begin alike. */
public final class QuotaCommands {
    private QuotaCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "quota", "Sets storage quotas for key prefixes.", new Put(), new ListQuotas(), new Delete());
    }

    @Command(name = "put", aliases = "set", description = "Creates or replaces the quota for a key prefix.")
    static final class Put extends AskingCommand {
        @Option(names = "--keys", paramLabel = "<count>", description = "The maximum number of keys.")
        Optional<Long> keys = Optional.empty();

        @Option(
                names = "--bytes",
                converter = OneLine.class,
                paramLabel = "<size>",
                description =
                        "The maximum total size of the keys and values, in bytes or with a unit, such" + " as 64MiB.")
        String bytes = "";

        @Parameters(
                paramLabel = "<prefix>",
                description = "The key prefix, followed by * and quoted for the shell, such as 'orders/*'.")
        String prefix = "";

        @Override
        public void run() {
            ObjectNode body = Endpoint.JSON.createObjectNode();
            keys.ifPresent(count -> body.put("keys", count));
            if (!bytes.isEmpty()) {
                body.put("bytes", size());
            }
            if (body.isEmpty()) {
                throw usageError("specify --keys, --bytes or both");
            }
            print(put("/v1/quotas/" + Percent.encode(prefix), body), "quota for " + prefix);
        }

        private long size() {
            return Units.bytes(bytes.matches("\\d+") ? bytes + "B" : bytes)
                    .orElseThrow(
                            () -> usageError("--bytes must be a number or a size, such as 64MiB, but was " + bytes));
        }
    }

    @Command(name = "list", aliases = "ls", description = "Lists the quotas and their current usage.")
    static final class ListQuotas extends AskingCommand {
        @Override
        public void run() {
            Listing quotas =
                    Listing.table(ListQuotas::line, "name", "keys_used", "keys", "bytes_used", "bytes", "counting");
            print(get("/v1/quotas"), "quotas", quotas);
        }

        private static String line(JsonNode quota) {
            return String.format(
                    "%-16s %s, %s%s",
                    quota.path("name").asString(""),
                    used(quota, "keys"),
                    used(quota, "bytes"),
                    quota.path("counting").asBoolean(false) ? ", still counting" : "");
        }

        private static String used(JsonNode quota, String what) {
            String used = quota.path(what + "_used").asString("");
            return (quota.has(what) ? used + " of " + quota.path(what).asString("") : used) + " " + what;
        }
    }

    @Command(
            name = "delete",
            aliases = {"remove", "rm", "del"},
            description = "Deletes a quota. The keys are not affected.")
    static final class Delete extends AskingCommand {
        @Parameters(paramLabel = "<prefix>", description = "The key prefix of the quota, such as 'orders/*'.")
        String prefix = "";

        @Override
        public void run() {
            delete("/v1/quotas/" + Percent.encode(prefix));
            print(Endpoint.JSON.createObjectNode().put("removed", prefix), "removed the quota for " + prefix);
        }
    }
}
