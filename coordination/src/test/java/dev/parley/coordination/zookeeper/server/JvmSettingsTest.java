package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.store.FreshJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JvmSettingsTest {
    /** Some of Parley's settings equal ZooKeeper's defaults, and have an effect only against options like these. */
    private static final List<String> UNSAFE_OPTIONS = List.of(
            "-Djute.maxbuffer=1000000",
            "-Dzookeeper.db.autocreate=true",
            "-Dzookeeper.preAllocSize=1024",
            "-Dzookeeper.snapshotSizeFactor=0.5",
            "-Dzookeeper.forceSync=no",
            "-Dzookeeper.snapshot.trust.empty=true",
            "-Dzookeeper.txnLogSizeLimitInKb=1",
            "-Dzookeeper.admin.enableServer=true",
            "-Dzookeeper.4lw.commands.whitelist=*",
            // With fewer processors, one selector thread is ZooKeeper's default too.
            "-XX:ActiveProcessorCount=8");

    @Test
    void noLogIsLargeEnoughForASnapshotFromItsFirstByteOn() {
        assertEquals(32_768, JvmSettings.snapshotLimitKb(32_768));
        assertEquals(1_024, JvmSettings.snapshotLimitKb(1));
    }

    /** ZooKeeper divides by it. */
    @Test
    void noLimitIsNeverZero() {
        assertEquals(-1, JvmSettings.snapshotLimitKb(0));
    }

    /** A leader that once copied a snapshot has a gap in its log files, and a follower would silently miss those writes. */
    @Test
    void aLeaderDoesNotSendFollowersItsLogFiles(@TempDir File directory) throws IOException {
        JvmSettings.apply();
        assertFalse(SettingsProbe.sendsLogFiles(directory));
    }

    @Test
    void aServerThatHasLostItsDataDoesNotVote(@TempDir File directory) throws IOException {
        JvmSettings.apply();
        assertFalse(SettingsProbe.votesWithoutData(directory));
    }

    @Test
    @Tag("extended")
    void everySettingTakesEffectAndNoOptionOverridesTheSafeOnes(@TempDir Path directory) throws Exception {
        FreshJvm.run(directory, UNSAFE_OPTIONS, SettingsProbe.class, SettingsProbe.WITH_SETTINGS);
    }

    /** Otherwise the previous test would prove nothing about a name that ZooKeeper no longer reads, or a default that has changed. */
    @Test
    @Tag("extended")
    void withoutTheSettingsZooKeeperAnswersEveryQuestionDifferently(@TempDir Path directory) throws Exception {
        FreshJvm.run(directory, UNSAFE_OPTIONS, SettingsProbe.class);
    }
}
