package dev.parley.store.chat;

import dev.parley.store.table.TableConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;

/** A history whose owner is the test's thread, and whose time passes only when the test says so. */
public final class OwnedHistory implements AutoCloseable {
    private final Author author = new Author("n1", new Random().nextLong());
    private final Map<String, Long> sequences = new TreeMap<>();
    private final ChatHistory history;
    private long nanos;

    public OwnedHistory(Path directory) {
        history = ChatHistory.open(directory, TableConfig.DEFAULT, UUID::randomUUID);
        history.erasures().forEach(erasure -> room(erasure.name()).erase(erasure));
        maintain();
    }

    public ChatHistory history() {
        return history;
    }

    private RoomState room(String name) {
        return history.rooms().computeIfAbsent(name, absent -> new RoomState(history.messages(name)));
    }

    public void post(String room, String... texts) {
        List<ChatMessage> group = new ArrayList<>();
        for (String text : texts) {
            var id = new ChatId(history.clock() + group.size() + 1, author);
            group.add(new ChatMessage(
                    room, id, sequences.merge(room, 1L, Long::sum), "ann", text, System.currentTimeMillis()));
        }
        history.write(group.stream().<ChatEntry>map(ChatEntry.Posted::new).toList());
        group.forEach(room(room)::add);
        maintain();
    }

    public void delete(String room) {
        var newest = new TreeMap<Author, Long>();
        messages(room).forEach(message -> newest.put(message.author(), message.sequence()));
        var erasure = new Erasure(room, newest);
        history.write(List.of(new ChatEntry.Erased(erasure)));
        room(room).erase(erasure);
        maintain();
    }

    public void expireOldest(String room) {
        room(room).raiseFloor(messages(room).getFirst().id());
        maintain();
    }

    private List<ChatMessage> messages(String room) {
        List<ChatMessage> all = new ArrayList<>();
        history.messages(room).ascending(ChatId.LOWEST, all::add);
        return all;
    }

    public List<String> texts(String room) {
        return messages(room).stream().map(ChatMessage::text).toList();
    }

    /** Lets time pass, and finishes any purge that is due then. */
    void pass(Duration time) {
        nanos += time.toNanos();
        maintainUntil(() -> !history.isPurging());
    }

    void flush() {
        checkpoint(true).close();
        maintainUntil(() -> history.durable() == history.written());
    }

    public ChatCheckpoint checkpoint(boolean isComplete) {
        var taken = CompletableFuture.supplyAsync(
                () -> history.checkpoint(isComplete, Duration.ofMinutes(1), System::nanoTime));
        maintainUntil(taken::isDone);
        return taken.join();
    }

    private void maintainUntil(Callable<Boolean> condition) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    maintain();
                    return condition.call();
                });
    }

    private void maintain() {
        history.maintain(history.rooms(), nanos);
    }

    @Override
    public void close() {
        history.close();
    }
}
