package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RestorationTest {
    private static Optional<String> verify(int exit, String output) {
        return Restoration.refusal("verify", new Shell.Ended(exit, output));
    }

    @Test
    void aSoundArchiveThatLacksChatIsNotRefused() {
        assertEquals(
                Optional.empty(),
                verify(1, "sound: a backup\nparley: a can be restored, but the backup may lack chat messages\n"));
    }

    @Test
    void aDamagedArchiveIsRefusedAndACrashSaysNothingAboutIt() {
        assertEquals(Optional.of("verify printed: damaged: MANIFEST"), verify(1, "damaged: MANIFEST\n"));
        assertThrows(ClusterException.class, () -> verify(137, "sound: a backup\n"));
    }
}
