package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.view.Access;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class QueueSharesTest {
    private final MemoryStateStore store = MemoryStateStore.empty(new UUID(1, 1));
    private final ProposeQueue queue =
            new ProposeQueue(new ReplicaConfig.Waiting(8, 10_000, 8, 8), 1 << 20, store, new LogQuota(1 << 30));

    private Optional<Refusal> offer(String user, int valueBytes) {
        var put = new Command.Put(
                Key.of("k"),
                Bytes.wrap(new byte[valueBytes]),
                "",
                new Command.LeaseChoice.None(),
                Command.Precondition.NONE);
        Submission submission =
                user.isEmpty() ? Submission.of(put) : Submission.of(put).by(user);
        return queue.offer(new PendingRequest(
                submission, EntryCodec.encodeSubmission(submission), PendingRequest.NO_DEADLINE, result -> {}));
    }

    private void enforce(Access.Mode mode) {
        SystemKeys.putNumber(store.map(), SystemKeys.FORMAT_LEVEL, EntryCodec.FORMAT_LEVEL);
        Access.putState(store.map(), new Access.State(mode, 1));
    }

    @Test
    void aUserFillsHalfTheQueueAndLeavesTheRestToOthers() {
        enforce(Access.Mode.ENFORCE);
        for (int i = 0; i < 4; i++) {
            assertEquals(Optional.empty(), offer("ann", 1));
        }
        assertEquals(Optional.of(Refusal.QUEUE_FULL), offer("ann", 1));
        assertEquals(Optional.empty(), offer("eve", 1));
        assertEquals(Optional.empty(), offer("", 1));

        queue.take(1 << 20);
        assertEquals(Optional.empty(), offer("ann", 4_500));
        assertEquals(Optional.of(Refusal.QUEUE_FULL), offer("ann", 1_000), "half of the bytes are taken");
        assertEquals(Optional.empty(), offer("eve", 1_000));
        queue.refuseAll(Refusal.STOPPING);
        assertEquals(Optional.empty(), offer("ann", 4_500));
    }

    @Test
    void whileRightsAreObservedAUserMayFillIt() {
        enforce(Access.Mode.OBSERVE);
        for (int i = 0; i < 8; i++) {
            assertEquals(Optional.empty(), offer("ann", 1));
        }
        assertEquals(Optional.of(Refusal.QUEUE_FULL), offer("eve", 1), "the queue is full");
    }
}
