package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.continuous.BackupCatalog;
import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.backup.continuous.BackupRefusal;
import dev.parley.store.backup.continuous.BackupWriter;
import dev.parley.store.backup.continuous.FetchedPage;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.log.LogPage;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * {@code parley backup --follow}: four loops that copy the log, copy the chat, take full backups, and keep the other nodes ready to take
 * over.
 *
 * <p>The log is copied while a full backup is downloaded. Otherwise a long download would outlast the nodes' tails of the log, and each
 * full backup would cause the gap that calls for the next one.
 */
public final class BackupFollower {
    private static final Duration POLL = Duration.ofMillis(500);

    /** Under load the follower polls more often, to stay well within the nodes' tails. */
    private static final Duration BUSY_POLL = Duration.ofMillis(100);

    private static final long BUSY_BYTES = 256 << 10;
    private static final Duration STANDBY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration RETRY_MAX = Duration.ofMinutes(5);

    /**
     * @param keep how far back a restore must be able to go
     * @param fullEvery the time between full backups
     */
    public record Schedule(Duration keep, Duration fullEvery) {}

    private final Terminal terminal;
    private final LogSources sources;
    private final ChatFollower chat;
    private final Path directory;
    private final BackupWriter writer;
    private final Schedule schedule;
    private final LongSupplier epochMillis;
    private final FullBackupAge fullAge = new FullBackupAge();
    private volatile String logProblem = "";
    private volatile String fullProblem = "";
    private volatile String chatProblem = "";
    private volatile String fullChatProblem = "";
    private String clockProblem = "";

    /** How soon a full backup that lacks chat is repeated. It doubles, so that a lasting cause does not fill the disk. */
    private Duration chatRetry = RETRY_MAX;

    private volatile boolean connected;

    public BackupFollower(
            Terminal terminal,
            List<NodeUrl> nodes,
            Path directory,
            BackupWriter writer,
            Schedule schedule,
            LongSupplier epochMillis) {
        this.terminal = terminal;
        this.sources = new LogSources(terminal, nodes);
        this.chat = new ChatFollower(terminal, nodes, writer, epochMillis);
        this.directory = directory;
        this.writer = writer;
        this.schedule = schedule;
        this.epochMillis = epochMillis;
    }

    /**
     * Runs until the thread is interrupted, or until a failure that a retry cannot fix.
     *
     * @throws BackupRefusal if the directory belongs to another cluster
     */
    public void run() throws IOException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var loops = new ExecutorCompletionService<Void>(threads);
            try {
                var unusedLog = loops.submit(this::copyLog);
                var unusedChat = loops.submit(this::copyChat);
                var unusedFulls = loops.submit(this::takeFullBackups);
                var unusedStandbys = loops.submit(this::prepareStandbys);
                loops.take().get();
            } finally {
                threads.shutdownNow();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException failed) {
            switch (failed.getCause()) {
                case IOException disk -> throw disk;
                case RuntimeException refusal -> throw refusal;
                case null, default -> throw new IllegalStateException(failed);
            }
        }
    }

    private Void copyLog() throws IOException, InterruptedException {
        while (true) {
            Duration pause = POLL;
            try {
                pause = copyPage();
            } catch (CommandFailure failure) {
                // A refusal of the very first request is a mistake in the command, such as a missing permission.
                if (!connected && failure.exitCode() != ExitCode.UNAVAILABLE) {
                    throw failure;
                }
                logProblem = report(logProblem, "cannot read the log: " + failure.getMessage());
            }
            List<String> problems = Stream.of(logProblem, fullProblem, chatProblem, fullChatProblem, clockProblem)
                    .filter(problem -> !problem.isEmpty())
                    .toList();
            BackupStatusFile.write(
                    directory, writer.catalog(), chat, sources.current(), problems, epochMillis.getAsLong());
            Thread.sleep(pause);
        }
    }

    /** @return how long to wait before the next page */
    private Duration copyPage() throws IOException {
        NodeUrl previous = sources.current();
        long after = writer.catalog().lastIndex();
        long askedMillis = epochMillis.getAsLong();
        LogPage page = sources.next(after);
        var fetched = new FetchedPage(page, askedMillis, epochMillis.getAsLong());
        writer.append(fetched);
        checkClock(fetched);
        if (!connected || !logProblem.isEmpty() || !previous.equals(sources.current())) {
            terminal.err().println("following " + sources.current());
        }
        if (after > 0 && page.after() > after && !page.entries().isEmpty()) {
            terminal.err()
                    .println("the nodes no longer have the log entries " + (after + 1) + " to " + page.after()
                            + "; the backup has a gap until the next full backup");
        }
        connected = true;
        logProblem = "";
        return fetched.isBehind() ? Duration.ZERO : fetched.bytes() >= BUSY_BYTES ? BUSY_POLL : POLL;
    }

    private void checkClock(FetchedPage fetched) {
        String problem = fetched.showsClockSkew()
                ? "the clocks of this machine and of " + sources.current()
                        + " differ, so a restore to a time may be inexact or refused"
                : "";
        if (!problem.isEmpty() && !problem.equals(clockProblem)) {
            terminal.err().println("warning: " + problem);
        }
        clockProblem = problem;
    }

    private Void copyChat() throws IOException, InterruptedException {
        while (true) {
            if (connected) {
                chatProblem = chat.follow()
                        .map(problem -> report(chatProblem, problem))
                        .orElse("");
            }
            Thread.sleep(POLL);
        }
    }

    private Void takeFullBackups() throws IOException, InterruptedException {
        Duration pause = POLL;
        while (true) {
            Thread.sleep(pause);
            if (!connected || !logProblem.isEmpty()) {
                continue;
            }
            try {
                long began = epochMillis.getAsLong();
                if (isFullBackupDue()) {
                    takeFullBackup();
                }
                fullProblem = "";
                // A follower that keeps falling behind must not keep a node busy with full backups all the time.
                long took = epochMillis.getAsLong() - began;
                pause = Duration.ofMillis(Math.clamp(took, POLL.toMillis(), RETRY_MAX.toMillis()));
            } catch (CommandFailure failure) {
                fullProblem = report(fullProblem, "cannot take a full backup: " + failure.getMessage());
                pause = Duration.ofMillis(Math.min(2 * pause.toMillis(), RETRY_MAX.toMillis()));
            }
            // Both a node and this machine vouch for this time, so one clock that jumps ahead expires nothing.
            long completeUntil = writer.catalog()
                    .newestChain()
                    .map(BackupCatalog.RestoreChain::completeUntilMillis)
                    .orElse(0L);
            writer.retainSince(completeUntil - schedule.keep().toMillis());
        }
    }

    private boolean isFullBackupDue() throws IOException {
        BackupCatalog catalog = writer.catalog();
        if (catalog.fulls().isEmpty()
                || catalog.lacksFullBackup()
                || chat.needsSuccessor(catalog.fulls().getLast())) {
            return true;
        }
        List<String> lost = writer.lostPieces();
        lost.forEach(terminal.err()::println);
        long age = fullAge.millis(catalog.fulls().getLast().takenAtMillis(), epochMillis.getAsLong());
        return !lost.isEmpty()
                || age >= schedule.fullEvery().toMillis()
                || (!fullChatProblem.isEmpty() && age >= chatRetry.toMillis());
    }

    private void takeFullBackup() throws IOException {
        ArchiveFile archive = writer.download();
        try {
            PrivateFiles.create(archive.path());
            Optional<BackupWriter.ChatStart> start = download(archive);
            Archive.Contents contents = BackupDownload.complete(archive);
            boolean hasWholeChat = contents.chat() == ChatExtent.COMPLETE;
            FullPiece full =
                    writer.addFull(contents, start.map(known -> hasWholeChat ? known : BackupWriter.ChatStart.NOTHING));
            terminal.err().println("full backup of revision " + full.revision() + ", verified: " + full.name());
            checkChat(contents);
        } finally {
            Files.deleteIfExists(archive.path());
        }
    }

    /** The inventory of the chat must come from the node that then sends the backup, so both move to the next node together. */
    private Optional<BackupWriter.ChatStart> download(ArchiveFile archive) {
        List<CommandFailure> failures = new ArrayList<>();
        for (NodeUrl node : sources.inOrder()) {
            try {
                Optional<BackupWriter.ChatStart> start = chat.startAt(node);
                BackupDownload.fetch(Endpoint.at(node.toString()), terminal, "/v1/backup?timeout=30s", archive);
                return start;
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.UNAVAILABLE) {
                    throw failure;
                }
                failures.add(failure);
            }
        }
        throw failures.getFirst();
    }

    private void checkChat(Archive.Contents contents) {
        if (fullChatProblem.isEmpty()) {
            chatRetry = RETRY_MAX;
        } else if (chatRetry.compareTo(schedule.fullEvery()) < 0) {
            chatRetry = chatRetry.multipliedBy(2);
        }
        fullChatProblem = ChatWarning.of(contents.chat())
                .map(problem -> report(fullChatProblem, problem))
                .orElse("");
    }

    private Void prepareStandbys() throws InterruptedException {
        while (true) {
            sources.prepareStandbys();
            Thread.sleep(STANDBY_INTERVAL);
        }
    }

    /** Prints a problem unless it is the same as before, and returns it. */
    private String report(String previous, String problem) {
        if (!problem.equals(previous)) {
            terminal.err().println(problem + "; retrying");
        }
        return problem;
    }
}
