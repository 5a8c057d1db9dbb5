package dev.parley.http.cli.kv;

import dev.parley.client.failover.NodeResponse;
import dev.parley.http.cli.lease.LeaseKeeper;
import dev.parley.http.cli.lease.ServiceRegistration;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.LiteralOption;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NothingFound;
import dev.parley.http.cli.shared.output.ColumnListing;
import dev.parley.http.cli.shared.output.KeyValueLines;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.PagedListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import dev.parley.store.data.TypedPrefix;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley kv}: keys, for people and scripts. */
public final class KvCommands {
    private KvCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "kv",
                "Reads and writes keys.",
                new Get(),
                new Put(),
                new Delete(),
                new ListKeys(),
                new Watch(),
                new KeyHistoryCommand(),
                new TxnCommand(),
                new KeyExportCommand(),
                new KeyLoadCommand(),
                new KeyRestoreCommand(),
                new CompactCommand());
    }

    private static String path(String key) {
        return "/v1/kv/" + Percent.encode(key);
    }

    @Command(
            name = "get",
            description = "Prints the value of a key exactly as it is stored. Exits with 1 if the key does not exist.")
    static final class Get extends AskingCommand {
        @Option(
                names = "--prefix",
                description = "Treat <key> as a prefix, and print each matching key with its value on the"
                        + " next line. The exit code is 0 even if no key matches.")
        boolean prefix;

        @Option(names = "--values-only", description = "With --prefix, print only the values.")
        boolean valuesOnly;

        @Option(
                names = "--stale",
                description =
                        "Read from the node's local replica, which works without a quorum but may miss recent writes.")
        boolean stale;

        @Option(
                names = "--revision",
                paramLabel = "<revision>",
                description = "Read the value as of this revision. Default: the current revision.")
        long revision;

        @Parameters(paramLabel = "<key>", description = "The key to read.")
        String key = "";

        @Override
        public void run() {
            String query = (stale ? "&consistency=stale" : "") + (revision > 0 ? "&revision=" + revision : "");
            if (prefix) {
                printPrefix(query);
                return;
            }
            var answer = PlainKvCommand.read(terminal, endpoint, path(key) + query.replaceFirst("&", "?"), key);
            if (form.isJson() || form.isTable()) {
                print(item(answer), "");
                return;
            }
            terminal.printBytes(answer.body());
        }

        private void printPrefix(String query) {
            Listing table = ColumnListing.of("key", "mod_revision", "version", "value");
            String range = key.isEmpty() ? "" : "&prefix=" + Percent.encode(key);
            PagedListing.read(this, "/v1/kv?limit=1000" + range + query, items -> {
                if (items.isEmpty()) {
                    NothingFound.refuseFinalStar(key);
                    report(NothingFound.KEY.ofPrefix(key));
                }
                if (form.isJson() || form.isTable()) {
                    print(items, table);
                } else if (valuesOnly) {
                    items.forEach(item -> KeyValueLines.printValue(terminal, item));
                } else {
                    items.forEach(item -> KeyValueLines.print(terminal, item));
                }
            });
        }

        private ObjectNode item(NodeAnswer answer) {
            ObjectNode item = Endpoint.JSON.createObjectNode().put("key", key);
            try {
                item.put(
                        "value",
                        StandardCharsets.UTF_8
                                .newDecoder()
                                .decode(ByteBuffer.wrap(answer.body()))
                                .toString());
            } catch (CharacterCodingException binary) {
                item.put("value_base64", Base64.getEncoder().encodeToString(answer.body()));
            }
            answer.header("Content-Type").ifPresent(type -> item.put("content_type", type));
            number(item, "create_revision", answer.header("Parley-Create-Revision"));
            number(item, "mod_revision", answer.header("ETag").map(NodeResponse::unquote));
            number(item, "version", answer.header("Parley-Version"));
            answer.header("Parley-Lease").ifPresent(lease -> item.put("lease", lease));
            return item;
        }

        private static void number(ObjectNode item, String field, Optional<String> value) {
            value.filter(text -> text.matches("\\d{1,18}")).ifPresent(text -> item.put(field, Long.parseLong(text)));
        }
    }

    @Command(name = "put", aliases = "set", description = "Sets the value of a key, and prints the new revision.")
    static final class Put extends AskingCommand {
        @Option(
                names = "--content-type",
                converter = OneLine.class,
                paramLabel = "<type>",
                description = "The content type to store with the value. Default: application/octet-stream.")
        String contentType = "";

        @Option(
                names = "--ttl",
                converter = OneLine.class,
                paramLabel = "<duration>",
                description = "Delete the key automatically after this time, such as 30s or 10m.")
        String ttl = "";

        @Option(
                names = "--keep-alive",
                description = "With --ttl, keep the key alive until you stop the command, and then delete the"
                        + " key. Use this to register a service.")
        boolean keepAlive;

        @Option(
                names = "--lease",
                converter = OneLine.class,
                paramLabel = "<id>",
                description = "Attach the key to this lease, so that the key is deleted when the lease expires or is"
                        + " revoked.")
        String lease = "";

        @Mixin
        IfRevision ifRevision = new IfRevision();

        @Parameters(index = "0", paramLabel = "<key>", description = "The key to write.")
        String key = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "<value>",
                description = "The value to store, or - for standard input. Default: standard input.")
        String value = "";

        @Override
        public void run() {
            Map<String, String> headers = new HashMap<>();
            headers.put("Content-Type", contentType.isEmpty() ? "application/octet-stream" : contentType);
            ifRevision.addTo(headers);
            if (!ttl.isEmpty() && !lease.isEmpty()) {
                throw new CommandFailure(ExitCode.USAGE, "--ttl and --lease cannot be combined");
            }
            if (keepAlive && ttl.isEmpty()) {
                throw new CommandFailure(ExitCode.USAGE, "--keep-alive requires --ttl");
            }
            Duration life = keepAlive ? LeaseKeeper.duration("--ttl", ttl) : Duration.ZERO;
            String query = (ttl.isEmpty() ? "" : "?ttl=" + Percent.encode(ttl))
                    + (lease.isEmpty() ? "" : "?lease=" + Percent.encode(lease));
            byte[] body = content(1, value);
            if (keepAlive) {
                new ServiceRegistration(endpoint, terminal, key, body, life)
                        .keep(headers, answer -> print(answer, revision(answer)));
            } else {
                var answer = ask("PUT", path(key) + query, body, headers);
                print(answer, revision(answer));
            }
        }

        private static String revision(NodeAnswer answer) {
            return answer.header("Parley-Revision").orElse("");
        }
    }

    @Command(
            name = "del",
            aliases = {"delete", "rm", "remove"},
            description = "Deletes a key or all keys with a prefix, and prints the number of deleted keys.")
    static final class Delete extends AskingCommand {
        @Option(names = "--prefix", description = "Treat <key> as a prefix, and delete all matching keys.")
        boolean prefix;

        @Mixin
        LiteralOption literal = new LiteralOption();

        @Parameters(paramLabel = "<key>", description = "The key to delete.")
        String key = "";

        @Override
        public void run() {
            if (prefix && key.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.USAGE, "the prefix must not be empty, because that would delete all keys");
            }
            if (prefix) {
                literal.check(key, typed -> KeyNames.now(this, typed));
            }
            String deleted = prefix
                    ? delete("/v1/kv?prefix=" + Percent.encode(key))
                            .json()
                            .path("deleted")
                            .asString("")
                    : delete(path(key)).header("Parley-Deleted").orElse("0");
            if (deleted.equals("0")) {
                literal.checkUnmatched(key);
            }
            print(Endpoint.JSON.createObjectNode().put("deleted", Long.parseLong(deleted)), deleted);
            if (!prefix && deleted.equals("0")) {
                report(NothingFound.ofDeletedKey(key));
            }
        }
    }

    @Command(
            name = "ls",
            aliases = "list",
            description = "Lists keys in sorted order, one per line. Use --output to include their values.")
    static final class ListKeys extends AskingCommand {
        private static final int PAGE = 1000;

        @Option(names = "--limit", paramLabel = "<count>", description = "List at most this many keys.")
        long limit = Long.MAX_VALUE;

        @Parameters(
                arity = "0..1",
                paramLabel = "<prefix>",
                description = "List only the keys with this prefix. Default: all keys.")
        String prefix = "";

        @Override
        public void run() {
            requireCount("--limit", limit);
            Listing keys =
                    Listing.lines(item -> item.path("key").asString(""), "key", "mod_revision", "version", "value");
            long left = limit;
            String after = "";
            boolean more = true;
            while (more) {
                JsonNode page = page(Math.min(left, PAGE), after);
                print(page.path("items"), keys);
                left -= page.path("items").size();
                after = page.path("next").asString("");
                more = page.path("more").asBoolean(false) && left > 0;
            }
            if (left == limit) {
                NothingFound.refuseFinalStar(prefix);
                report(NothingFound.KEY.ofPrefix(prefix));
            }
        }

        private JsonNode page(long size, String after) {
            String query = "?limit=" + size
                    + (prefix.isEmpty() ? "" : "&prefix=" + Percent.encode(prefix))
                    + (form.isJson() || form.isTable() ? "" : "&keys_only=true")
                    + (after.isEmpty() ? "" : "&after=" + Percent.encode(after));
            return get("/v1/kv" + query).json();
        }
    }

    @Command(name = "watch", description = "Watches a key or prefix, and prints each change as a line of JSON.")
    static final class Watch extends AskingCommand {
        @Option(names = "--prefix", description = "Treat <key> as a prefix, and watch all matching keys.")
        boolean prefix;

        @Option(
                names = "--from",
                paramLabel = "<revision>",
                description = "Start at this revision. Default: show only new changes.")
        long from;

        @Option(names = "--count", paramLabel = "<count>", description = "Exit after this many changes.")
        long count = Long.MAX_VALUE;

        @Option(
                names = "--literal",
                description = "Watch a key or prefix that ends with *, although no key matches it yet.")
        boolean isLiteral;

        @Parameters(paramLabel = "<key>", description = "The key to watch.")
        String key = "";

        @Override
        public void run() {
            requireCount("--count", count);
            var typed = new TypedPrefix(key);
            if (!isLiteral
                    && typed.endsWithStar()
                    && KeyNames.now(this, typed).filter(Collection::isEmpty).isPresent()) {
                throw new CommandFailure(ExitCode.USAGE, typed.unmatchedStar())
                        .withAdvice("To watch a prefix, use --prefix. To take the star as typed, add --literal.");
            }
            follow(
                    "/v1/watch?" + (prefix ? "prefix=" : "key=") + Percent.encode(key),
                    from,
                    count,
                    "mod_revision",
                    "type",
                    "key",
                    "value");
        }
    }
}
