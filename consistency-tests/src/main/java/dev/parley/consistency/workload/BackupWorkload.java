package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.Contents;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.Archives.Archive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes unique elements, changes and deletes some of them later, and takes backups of any node meanwhile. At the end some archives are restored elsewhere:
 * each must hold everything acknowledged before the backup was asked for, and be the store at one revision.
 */
public final class BackupWorkload implements Workload {
    static final String GUARANTEE = "a restored backup is a consistent snapshot of one revision";

    private static final int SAVED_MAX = 6;
    private static final int RESTORED_MAX = 3;
    private static final int RESTORED_TRIES = 2;

    /** Operations until the first backup. Each further one is taken after twice as many as the one before. */
    private static final long FIRST_AFTER = 50;

    /** Operations until a backup that failed is tried again. */
    private static final long AGAIN_AFTER = 25;

    private static final Duration DOWNLOAD_IDLE_TIMEOUT = Duration.ofSeconds(15);
    private static final int COMPARED_TRIES = 3;

    private final String prefix;
    private final Restorer restorer;
    private final Archives archives = new Archives();
    private final AtomicLong operations = new AtomicLong();
    private final AtomicLong elements = new AtomicLong();
    private final AtomicLong backups = new AtomicLong();
    private final AtomicLong due = new AtomicLong(FIRST_AFTER);
    private final AtomicBoolean taking = new AtomicBoolean();
    private final AtomicBoolean chosen = new AtomicBoolean();
    private final Map<Integer, Integer> tries = new ConcurrentHashMap<>();

    /** @param restorer shows the content of archives */
    public BackupWorkload(String prefix, Restorer restorer) {
        this.prefix = prefix + "/backup/";
        this.restorer = restorer;
    }

    /** @param jar the release that restores */
    static BackupWorkload restoring(String prefix, Path jar) {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        return new BackupWorkload(prefix, new RestoredNode(NodeBuild.right(java, jar.toAbsolutePath())));
    }

    @Override
    public Call next(int client, Random random) {
        boolean wanted = operations.incrementAndGet() >= due.get() && archives.count() < SAVED_MAX;
        if (wanted && taking.compareAndSet(false, true)) {
            return new Call("backup", "", Json.NULL, this::backup);
        }
        long known = elements.get();
        int choice = random.nextInt(10);
        if (known == 0 || choice > 2) {
            long element = elements.incrementAndGet();
            return put("add", Json.of(element), Json.of(element));
        }
        Json key = Json.of(1 + random.nextLong(known));
        return choice == 0 ? delete(key) : put("change", key, Json.of(elements.incrementAndGet()));
    }

    private Call put(String f, Json key, Json value) {
        return new Call(f, key.text(), value, node -> {
            Reply reply = ParleyStore.put(node, prefix + key.text(), value, Map.of());
            return Completion.ofWrite(reply, value, "revision");
        });
    }

    private Call delete(Json key) {
        return new Call("delete", key.text(), Json.NULL, node -> {
            Reply reply = node.send("DELETE", NodeClient.key(prefix + key.text()));
            Completion completion = Completion.ofWrite(reply, Json.NULL);
            boolean deleted = reply.success() && reply.header("parley-deleted").equals(Optional.of("1"));
            return deleted ? completion.with("revision", Json.of(revision(reply))) : completion;
        });
    }

    private static long revision(Reply reply) {
        return reply.header("parley-revision")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElse(-1L);
    }

    private Completion backup(NodeClient node) {
        int number = (int) backups.incrementAndGet();
        Path file = archives.file(number);
        boolean saved = false;
        try {
            Reply reply = node.save("/v1/backup", file, DOWNLOAD_IDLE_TIMEOUT);
            if (reply.status() != 200) {
                return Completion.readFailed(reply);
            }
            saved = true;
            archives.keep(new Archive(number, file, revision(reply)));
            Map<String, Json> members = new LinkedHashMap<>();
            members.put("archive", Json.of(number));
            members.put("revision", Json.of(revision(reply)));
            return Completion.ok(Store.object(members));
        } finally {
            due.set(saved ? FIRST_AFTER << archives.count() : operations.get() + AGAIN_AFTER);
            taking.set(false);
            if (!saved) {
                remove(file);
            }
        }
    }

    private static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException left) {
            throw new UncheckedIOException(left);
        }
    }

    /** Archives are restored once, not once for every node. */
    @Override
    public List<Call> lastReads() {
        return chosen.compareAndSet(false, true)
                ? archives.some(RESTORED_MAX).stream().map(this::restored).toList()
                : List.of();
    }

    private Call restored(Archive archive) {
        return new Call("restored", "", Json.of(archive.number()), node -> {
            if (tries.merge(archive.number(), 1, Integer::sum) > RESTORED_TRIES) {
                return Completion.fail(Json.NULL, "could not be restored in " + RESTORED_TRIES + " attempts");
            }
            try {
                Restorer.Restored restored = restorer.restore(archive.file(), prefix, node);
                return Completion.ok(content(archive, restored, node));
            } catch (ClusterException noVerdict) {
                return Completion.fail(Json.NULL, String.valueOf(noVerdict.getMessage()));
            }
        });
    }

    private Json content(Archive archive, Restorer.Restored restored, NodeClient node) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("archive", Json.of(archive.number()));
        switch (restored) {
            case Restorer.Restored.Refused(String why) -> members.put("damage", Json.of(why));
            case Restorer.Restored.Found(Contents contents) -> {
                members.put("revision", Json.of(contents.revision()));
                members.put("items", items(contents));
                members.put("cluster", cluster(node, archive.revision()));
            }
        }
        return Store.object(members);
    }

    /** What the cluster shows at the revision; null when it has been compacted since. */
    private Json cluster(NodeClient node, long revision) {
        String query = "revision=" + revision + "&prefix=" + NodeClient.encode(prefix);
        for (int attempt = 0; attempt < COMPARED_TRIES; attempt++) {
            Optional<Contents> contents = Contents.read(node, query);
            if (contents.isPresent()) {
                return items(contents.get());
            }
        }
        return Json.NULL;
    }

    /** Returns {@code [value, revision, version]} by key. */
    private Json items(Contents contents) {
        Map<String, Json> items = new LinkedHashMap<>();
        contents.items()
                .forEach(item -> items.put(
                        item.get("key").asText().substring(prefix.length()),
                        Json.array(
                                Store.value(item.get("value").asText()),
                                item.get("mod_revision"),
                                item.get("version"))));
        return Store.object(items);
    }

    @Override
    public Optional<Trace> trace(HistoryEvent unanswered) {
        return unanswered.value().isNull()
                ? Optional.empty()
                : Optional.of(Trace.ofValue(prefix + unanswered.key(), unanswered.value(), 0));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("add", "change"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("backup").orElseThrow();
    }

    @Override
    public void close() {
        archives.close();
    }
}
