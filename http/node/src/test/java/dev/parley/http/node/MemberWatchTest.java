package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.directory.MemberFile;
import dev.parley.store.replica.MemoryDisk;
import dev.parley.store.replica.MemoryStateStore;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemberWatchTest {

    @TempDir
    Path directory;

    private boolean haveFoundersRegistered;
    private long nanos;

    private MemberWatch watchOfReadyNode() {
        return new MemberWatch(
                new MemberFile(directory),
                new ReadyReplica(new MemoryStateStore(new MemoryDisk(UUID.randomUUID()), Long.MAX_VALUE, 0)),
                members -> {},
                members -> haveFoundersRegistered,
                () -> nanos);
    }

    @Test
    void aFounderDoesNotTakeItselfForAloneBeforeTheOthersHaveRegistered() {
        try (MemberWatch watch = watchOfReadyNode()) {
            assertFalse(watch.knowsMembers());
            haveFoundersRegistered = true;
            assertTrue(watch.knowsMembers());
        }
    }

    @Test
    void aFounderThatNeverRegistersDoesNotBlockTheStart() {
        try (MemberWatch watch = watchOfReadyNode()) {
            assertFalse(watch.knowsMembers());
            nanos += MemberWatch.REGISTRATION_TIMEOUT.toNanos();
            assertTrue(watch.knowsMembers());
        }
    }
}
