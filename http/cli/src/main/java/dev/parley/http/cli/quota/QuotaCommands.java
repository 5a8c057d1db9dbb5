package dev.parley.http.cli.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.node.config.Units;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley quota}: how much may be stored under keys that begin alike. */
public final class QuotaCommands {
    private QuotaCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "quota",
                "Limits how much may be stored under keys that begin alike.",
                new Put(),
                new ListQuotas(),
                new Delete());
    }

    @Command(name = "put", aliases = "set", description = "Makes a quota, or changes it.")
    static final class Put extends AskingCommand {
        @Option(names = "--keys", paramLabel = "<count>", description = "At most so many keys.")
        Optional<Long> keys = Optional.empty();

        @Option(
                names = "--bytes",
                converter = OneLine.class,
                paramLabel = "<size>",
                description =
                        "At most so many bytes of keys and values together: a number, or with a unit, as in 64MiB.")
        String bytes = "";

        @Parameters(paramLabel = "<prefix>", description = "In quotes and with a star, as in 'orders/*'.")
        String prefix = "";

        @Override
        public void run() {
            ObjectNode body = Endpoint.JSON.createObjectNode();
            keys.ifPresent(count -> body.put("keys", count));
            if (!bytes.isEmpty()) {
                body.put("bytes", size());
            }
            if (body.isEmpty()) {
                throw usageError("--keys or --bytes is missing");
            }
            print(put("/v1/quotas/" + Endpoint.encode(prefix), body), "quota for " + prefix);
        }

        private long size() {
            return Units.bytes(bytes.matches("\\d+") ? bytes + "B" : bytes)
                    .orElseThrow(() -> usageError("--bytes must be a number or a size, such as 64MiB, was " + bytes));
        }
    }

    @Command(name = "list", aliases = "ls", description = "Prints each quota with what is used of it.")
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
                    quota.path("name").asText(),
                    used(quota, "keys"),
                    used(quota, "bytes"),
                    quota.path("counting").asBoolean() ? ", still counting" : "");
        }

        private static String used(JsonNode quota, String what) {
            String used = quota.path(what + "_used").asText();
            return (quota.has(what) ? used + " of " + quota.path(what).asText() : used) + " " + what;
        }
    }

    @Command(
            name = "delete",
            aliases = {"remove", "rm", "del"},
            description = "Deletes a quota; the keys stay.")
    static final class Delete extends AskingCommand {
        @Parameters(paramLabel = "<prefix>", description = "As in 'orders/*'.")
        String prefix = "";

        @Override
        public void run() {
            delete("/v1/quotas/" + Endpoint.encode(prefix));
            print(Endpoint.JSON.createObjectNode().put("removed", prefix), "removed the quota for " + prefix);
        }
    }
}
