package dev.parley.http.cli.moving.consul;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.kv.InputFile;
import dev.parley.http.cli.moving.consul.KeyCopier.Write;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.LiteralOption;
import dev.parley.http.cli.shared.output.ProgressLine;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.OwnerOnlyFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley import consul}. */
@Command(
        name = "consul",
        description = "Copies the output of consul kv export into keys, or converts it to configuration files. An"
                + " interrupted import can be run again.")
public final class ImportConsulCommand extends AskingCommand {
    private static final String SPRING_PREFIX = "config/";

    @Mixin
    InputFile input = new InputFile();

    @Option(
            names = "--prefix",
            paramLabel = "<prefix>",
            description = "Import only the keys with this prefix. Default: all keys, or config/ with --to-files.")
    Optional<String> prefix = Optional.empty();

    @Option(names = "--replace", description = "Overwrite keys in Parley that differ from the export.")
    boolean replace;

    @Mixin
    LiteralOption literal = new LiteralOption();

    @Option(
            names = "--drop-flags",
            description = "Import keys that have flags, without their flags. Parley stores none.")
    boolean dropsFlags;

    @Option(
            names = "--to-files",
            paramLabel = "<directory>",
            description = "Store no keys, but write the configuration of Spring Cloud Consul into this new directory,"
                    + " as files for parley config apply.")
    Optional<Path> directory = Optional.empty();

    @Option(
            names = "--env-separator",
            paramLabel = "<text>",
            description =
                    "With --to-files, what separates a service from an environment, such as - or /. Commas and colons always do.")
    Optional<String> separator = Optional.empty();

    @Option(
            names = "--env",
            split = ",",
            paramLabel = "<environment>",
            description =
                    "The comma-separated environments that may follow --env-separator. Default: guessed from the keys.")
    List<String> profiles = new ArrayList<>();

    @Option(
            names = "--data-key",
            paramLabel = "<name>",
            description =
                    "With --to-files, the key that holds a YAML or properties document. May be repeated. Default: data.")
    List<String> dataKeys = new ArrayList<>();

    @Option(
            names = "--default-context",
            paramLabel = "<name>",
            description = "With --to-files, the folder that all services read. Default: application.")
    Optional<String> defaultContext = Optional.empty();

    private final ObjectNode result = Endpoint.JSON.createObjectNode();

    @Override
    public void run() {
        checkOptions();
        // As consul kv export does, since Consul's keys never begin with a slash.
        String selected =
                prefix.orElse(directory.isPresent() ? SPRING_PREFIX : "").replaceFirst("^/", "");
        if (directory.isPresent() && !selected.isEmpty() && !selected.endsWith("/")) {
            selected += "/";
        }
        List<ConsulEntry> all = read(selected);
        List<ConsulEntry> entries =
                all.stream().filter(entry -> !entry.isFolder()).toList();
        if (entries.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    input.name() + " has no keys" + (selected.isEmpty() ? "" : " with the prefix " + selected)
                            + "; check the prefix, and that Consul's token may read it");
        }
        if (directory.isPresent()) {
            var layout = new SpringConsulLayout(
                    selected,
                    separator,
                    profiles,
                    dataKeys.isEmpty() ? List.of(SpringConsulLayout.DATA_KEY) : dataKeys,
                    defaultContext.orElse(LayerNames.SHARED));
            writeFiles(directory.get(), SpringConsulFiles.of(entries, layout, warning -> warn(result, warning)));
        } else {
            if (replace) {
                literal.check(
                        selected,
                        typed -> Optional.of(
                                entries.stream().map(ConsulEntry::key).toList()));
            }
            copyKeys(entries, all.size() - entries.size());
        }
    }

    private void checkOptions() {
        if (directory.isPresent() && replace) {
            throw usageError("--replace cannot be combined with --to-files");
        }
        if (directory.isEmpty() && (separator.isPresent() || !dataKeys.isEmpty() || defaultContext.isPresent())) {
            throw usageError("--env-separator, --data-key and --default-context need --to-files");
        }
        if (separator.filter(text -> !text.matches("/|[^/]+")).isPresent()) {
            throw usageError("--env-separator must be one slash, or other characters than slashes");
        }
        if (!profiles.isEmpty() && separator.isEmpty()) {
            throw usageError("--env needs --env-separator");
        }
        if (!profiles.stream().allMatch(LayerNames::isProfile)) {
            throw usageError("each of --env must be " + LayerNames.RULE);
        }
    }

    private List<ConsulEntry> read(String selected) {
        try (InputStream stream = input.open(terminal, "the output of consul kv export")) {
            return new ConsulExportReader(input.name(), selected, ConsulExportReader.BYTES_MAX).read(stream);
        } catch (FileSystemException unreadable) {
            throw FileFailure.of(unreadable);
        } catch (IOException unreadable) {
            throw new CommandFailure(ExitCode.FAILED, "cannot read " + input.name() + ": " + unreadable.getMessage());
        }
    }

    private void copyKeys(List<ConsulEntry> entries, int folders) {
        List<ConsulEntry> flagged =
                entries.stream().filter(ConsulEntry::hasFlags).toList();
        if (!dropsFlags && !flagged.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "nothing was changed, because Parley cannot store the flags of " + ConsulEntry.summary(flagged)
                            + "; use --drop-flags to copy only the values");
        }
        var copier = new KeyCopier(
                transaction -> (ObjectNode) post("/v1/txn", transaction).json());
        List<Write> writes;
        List<ConsulEntry> differing;
        try (var progress = new ProgressLine(terminal)) {
            progress.keys("compared", entries::size, copier::compared);
            writes = copier.compare(entries);
            differing =
                    writes.stream().filter(Write::replaces).map(Write::entry).toList();
            if (!replace && !differing.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "nothing was changed, because Parley has other values for " + ConsulEntry.summary(differing)
                                + "; use --replace to overwrite them");
            }
            progress.keys("copied", writes::size, copier::written);
            write(copier, writes, progress);
        }
        int added = writes.size() - differing.size();
        int unchanged = entries.size() - writes.size();
        print(
                result.put("added", added)
                        .put("replaced", differing.size())
                        .put("unchanged", unchanged)
                        .put("folders_skipped", folders),
                added + " added, " + differing.size() + " replaced, " + unchanged + " unchanged"
                        + (folders == 0 ? "" : ", " + folders + (folders == 1 ? " folder" : " folders") + " skipped"));
    }

    /** Reports how far the writes have come if they fail, or if a signal ends the process. */
    private void write(KeyCopier copier, List<Write> writes, ProgressLine progress) {
        var isWriting = new AtomicBoolean(true);
        int total = writes.size();
        Runnable onSignal = () -> {
            if (isWriting.get()) {
                progress.end();
                note("parley: interrupted; " + progressText(copier, total));
            }
        };
        Runtime.getRuntime().addShutdownHook(new Thread(onSignal, "report-progress"));
        try {
            copier.write(writes);
        } catch (CommandFailure failure) {
            failure.problem().put("written", copier.written());
            throw failure.withAdvice(progressText(copier, total));
        } finally {
            isWriting.set(false);
        }
    }

    private static String progressText(KeyCopier copier, int total) {
        return "at least " + copier.written() + " of " + ConsulEntry.count(total)
                + " were written; run the command again to import the rest";
    }

    /** The files are private, because they may contain passwords. */
    private void writeFiles(Path target, Map<String, String> files) {
        if (files.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    input.name() + " has no configuration of Spring Cloud Consul; name its folder with --prefix");
        }
        requireEmpty(target);
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path path = target.resolve(file.getKey());
                Files.createDirectories(path.toAbsolutePath().resolve("..").normalize());
                Files.writeString(OwnerOnlyFile.create(path), file.getValue());
            }
        } catch (IOException failure) {
            throw FileFailure.ofWrite(target, failure)
                    .withAdvice(target + " is incomplete; delete it before you run the command again");
        }
        files.keySet().forEach(result.putArray("files")::add);
        print(result, List.copyOf(files.keySet()));
        note("seal the passwords in these files, and then run: parley config apply " + target
                + SpringConsulFiles.applyOptions(files.keySet()));
    }

    /** An earlier run's files may have been edited since, and stale ones would be applied with the new ones. */
    private static void requireEmpty(Path target) {
        if (!Files.exists(target)) {
            return;
        }
        try (Stream<Path> content = Files.list(target)) {
            if (content.findAny().isEmpty()) {
                return;
            }
        } catch (IOException noDirectory) {
            // Refused below.
        }
        throw new CommandFailure(
                ExitCode.FAILED, target + " already exists and is not an empty directory; nothing was written");
    }
}
