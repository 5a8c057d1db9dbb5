package dev.parley.http.cli.moving.etcd;

import dev.parley.http.cli.kv.KeyNames;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.LiteralOption;
import dev.parley.http.cli.shared.output.ProgressLine;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.PendingFile;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.etcd.snapshot.DamagedSnapshot;
import dev.parley.http.etcd.snapshot.SnapshotReader;
import dev.parley.store.data.TypedPrefix;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley import etcd} and {@code parley export etcd}. */
public final class EtcdCommands {
    private EtcdCommands() {}

    public static CommandLine importing() {
        return CommandGroup.of("import", "Imports keys from etcd or Consul.", new ImportEtcd());
    }

    public static CommandLine exporting() {
        return CommandGroup.of("export", "Exports keys as an etcd snapshot.", new ExportEtcd());
    }

    /** The access file is read for each request, so a token can be replaced during a long import. */
    private static Gateway parley(Endpoint endpoint, Terminal terminal) {
        endpoint.installTls(terminal);
        return new HttpGateway(
                "Parley", endpoint.nodes(terminal), Optional.empty(), () -> endpoint.credentials(terminal));
    }

    private static CommandFailure failure(MovingFailure failure) {
        String why = String.valueOf(failure.getMessage());
        return failure.mayPass()
                ? new CommandFailure(ExitCode.UNAVAILABLE, why + "; run the command again when the server is available")
                : new CommandFailure(ExitCode.FAILED, why);
    }

    @Command(
            name = "etcd",
            description = "Copies keys and leases from etcd to Parley, and verifies the copy. Exits with 1 if the two"
                    + " stores differ. An interrupted import can be run again.")
    static final class ImportEtcd extends AskingCommand {
        @Option(
                names = "--from",
                paramLabel = "<url>",
                description = "The URL of an etcd member, or a comma-separated list of URLs.")
        String from = "";

        @Option(
                names = "--file",
                paramLabel = "<file>",
                description =
                        "Import a file that was written by etcdctl snapshot save. Cannot be combined with --from.")
        Path file = Path.of("");

        @Option(names = "--prefix", paramLabel = "<prefix>", description = "Import only the keys with this prefix.")
        String prefix = "";

        @Option(
                names = "--follow",
                description = "Keep copying changes until you press Enter or Ctrl-C, and then verify the copy.")
        boolean follow;

        @Option(
                names = "--replace",
                description =
                        "Overwrite keys in Parley that differ from etcd, and delete keys that etcd does not have.")
        boolean replace;

        @Mixin
        final LiteralOption literal = new LiteralOption();

        @Mixin
        final EtcdOptions connection = new EtcdOptions();

        private LeftBehind leftBehind = new LeftBehind(List.of(), List.of(), true);

        @Override
        public void run() {
            boolean isFile = hasOption("--file");
            if (isFile == !from.isEmpty()) {
                throw usageError("specify either --from or --file");
            }
            if (isFile && follow) {
                throw usageError(
                        "--follow cannot be combined with --file; use --from to follow a running etcd cluster");
            }
            try (var shown = new ProgressLine(terminal)) {
                Import moving = new Import(parley(endpoint, terminal), new ToldOnScreen(shown), prefix);
                if (follow) {
                    follow(moving, source(), shown);
                } else {
                    SideBySide found = isFile ? copyFile(moving) : copyServer(moving, source());
                    shown.end();
                    tell(found);
                }
            } catch (MovingFailure failure) {
                throw failure(failure);
            } catch (DamagedSnapshot damaged) {
                throw new CommandFailure(ExitCode.FAILED, file + " cannot be read: " + damaged.getMessage());
            } catch (IOException failure) {
                throw FileFailure.of(failure);
            }
        }

        private Gateway source() {
            Gateway etcd = connection.connect(from, terminal.environment());
            leftBehind = LeftBehind.at(etcd);
            return etcd;
        }

        private SideBySide copyFile(Import moving) throws IOException {
            Path scratch = Path.of(System.getProperty("java.io.tmpdir"));
            try (SnapshotReader reader = SnapshotReader.open(file, scratch)) {
                leftBehind = LeftBehind.in(reader);
                SavedEtcd source = new SavedEtcd(reader);
                requireNothingToLose(moving, source);
                return moving.copy(source);
            }
        }

        private SideBySide copyServer(Import moving, Gateway etcd) throws IOException {
            requireNothingToLose(moving, etcd);
            return moving.copy(new RunningEtcd(etcd, prefix));
        }

        private void requireNothingToLose(Import moving, Gateway etcd) throws IOException {
            requireNothingToLose(moving, new RunningEtcd(etcd, prefix));
        }

        private void requireNothingToLose(Import moving, Source source) throws IOException {
            var typed = new TypedPrefix(prefix);
            if (typed.endsWithStar() && !Import.hasKeys(source, prefix)) {
                literal.checkUnmatched(prefix);
            }
            if (!replace) {
                moving.requireNothingToLose(source);
            } else if (typed.isDoubtful()) {
                // Only Parley's keys are at risk, but the folder that the user meant may not have been copied yet.
                List<String> names =
                        new ArrayList<>(Import.hasKeys(source, typed.folder()) ? List.of(typed.folder()) : List.of());
                literal.check(prefix, same -> {
                    KeyNames.now(this, typed).ifPresent(names::addAll);
                    return names.isEmpty() ? Optional.empty() : Optional.of(names);
                });
            }
        }

        /** The comparison is still to come when a signal ends the process, so the end waits for it. */
        private void follow(Import moving, Gateway etcd, ProgressLine shown) throws IOException {
            requireNothingToLose(moving, etcd);
            var over = new AtomicBoolean();
            var compared = new CompletableFuture<Integer>();
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                over.set(true);
                                Runtime.getRuntime().halt(compared.join());
                            },
                            "compare-last"));
            Thread.ofPlatform().daemon().name("await-enter").start(() -> awaitEnter(over));
            int exitCode = ExitCode.INTERNAL;
            try {
                SideBySide found = moving.follow(etcd, over::get);
                shown.end();
                tell(found);
                exitCode = ExitCode.OK;
            } catch (MovingFailure failure) {
                exitCode = told(failure(failure), shown);
            } catch (CommandFailure different) {
                exitCode = told(different, shown);
            } finally {
                terminal.out().flush();
                compared.complete(exitCode);
            }
            System.exit(exitCode);
        }

        /** At once, because nobody else can say it when the process is ending. */
        private int told(CommandFailure failure, ProgressLine shown) {
            shown.end();
            failure.printTo(terminal, form.isJson());
            return failure.exitCode();
        }

        private void awaitEnter(AtomicBoolean over) {
            try {
                int read = terminal.in().read();
                while (read >= 0 && read != '\n') {
                    read = terminal.in().read();
                }
                if (read == '\n') {
                    over.set(true);
                }
            } catch (IOException noInput) {
                // Then only a signal ends it.
            }
        }

        private void tell(SideBySide found) {
            leftBehind.note("Parley").ifPresent(text -> note("parley: " + text));
            if (!found.isEqual()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the stores differ: etcd has " + found.sourceText() + ", Parley has " + found.targetText()
                                + ": " + String.join(", ", found.differences()));
            }
            print(leftBehind.addTo(json(found)), "equal: " + found.targetText());
        }

        private static ObjectNode json(SideBySide found) {
            return Endpoint.JSON.createObjectNode().put("equal", true).put("both", found.targetText());
        }
    }

    @Command(
            name = "etcd",
            description = "Exports the keys, leases and history of a running cluster as an etcd snapshot.")
    static final class ExportEtcd extends AskingCommand {
        @Parameters(paramLabel = "<file>", description = "The snapshot file to write, which must not exist yet.")
        Path file = Path.of("");

        @Override
        public void run() {
            PendingFile.requireNew(file);
            Gateway parley = parley(endpoint, terminal);
            try (var progress = new ProgressLine(terminal);
                    var pending = PendingFile.create(file)) {
                Path partial = pending.path();
                progress.bytes("copying", 0, ProgressLine.sizeOf(partial));
                parley.ask("/v3/maintenance/snapshot", "{}", pieces -> {
                    write(pieces, partial);
                    return true;
                });
                progress.reading("verifying", Files.size(partial));
                SnapshotReader.verify(partial);
                try (FileChannel written = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                    written.force(true);
                }
                pending.publish();
                progress.end();
                long bytes = Files.size(file);
                LeftBehind leftBehind = LeftBehind.at(parley);
                leftBehind.note("etcd").ifPresent(text -> note("parley: " + text));
                print(
                        leftBehind.addTo(Endpoint.JSON
                                .createObjectNode()
                                .put("file", file.toString())
                                .put("bytes", bytes)),
                        "wrote " + bytes + " bytes; to restore the snapshot for etcd, run: etcdutl snapshot restore "
                                + file + " --data-dir DIRECTORY");
            } catch (MovingFailure failure) {
                throw failure(failure);
            } catch (IOException failure) {
                throw FileFailure.of(failure);
            }
        }

        /** Tells a disk that fails from a connection that does. */
        private static void write(Iterator<JsonNode> pieces, Path file) {
            try (OutputStream out = Files.newOutputStream(file)) {
                while (pieces.hasNext()) {
                    JsonNode message = pieces.next();
                    if (message.has("error")) {
                        throw new MovingFailure(message.at("/error/message").asString(""), false);
                    }
                    out.write(Base64.getDecoder()
                            .decode(message.at("/result/blob").asString("")));
                }
            } catch (IOException disk) {
                throw FileFailure.ofWrite(file, disk);
            }
        }
    }
}
