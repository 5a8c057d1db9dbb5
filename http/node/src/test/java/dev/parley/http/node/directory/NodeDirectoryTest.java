package dev.parley.http.node.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.node.runtime.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDirectoryTest {
    private static final List<String> FILES = List.of(
            "tables/MANIFEST",
            "tables.damaged-1/t1",
            "zookeeper/version-2/log.1",
            "gossip/chat/journal",
            "identity/secret",
            "processes/job/output.1",
            "parley.log",
            "parley.log.1");

    @TempDir
    private Path parent;

    private Path data;

    /** As releases left it that did not mind permissions. */
    @BeforeEach
    void open() throws IOException {
        data = Files.createDirectory(parent.resolve("data"), attribute("rwxr-xr-x"));
        write(FILES);
    }

    private static java.nio.file.attribute.FileAttribute<?> attribute(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    private void write(List<String> files) throws IOException {
        for (String file : files) {
            Files.createDirectories(data.resolve(file).getParent(), attribute("rwxr-xr-x"));
            Files.createFile(data.resolve(file), attribute("rw-r--r--"));
        }
    }

    /** What others may still do with something in the directory. */
    private List<String> exposed() throws IOException {
        try (Stream<Path> all = Files.walk(data)) {
            return all.filter(path -> !permissions(path).endsWith("------"))
                    .map(path -> data.relativize(path).toString())
                    .sorted()
                    .toList();
        }
    }

    private static String permissions(Path path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        } catch (IOException failure) {
            throw new java.io.UncheckedIOException(failure);
        }
    }

    @Test
    void onlyTheUserOfTheNodeReadsWhatOldReleasesAndLibrariesWrote() throws IOException {
        try (NodeDirectory directory = NodeDirectory.open(data)) {
            assertEquals(List.of(), exposed());
            write(List.of("zookeeper/version-2/snapshot.1", "tables/t2"));
            StopSignal ended = new StopSignal();
            ended.end();
            directory.keepPrivate(ended);
            assertEquals(List.of(), exposed());
            write(List.of("zookeeper/version-2/log.2"));
        }
        assertEquals(List.of(), exposed());
    }

    @Test
    void everyRoundShieldsTheOutputOfProcessesButFewRoundsVisitIt() throws IOException {
        try (NodeDirectory directory = NodeDirectory.open(data)) {
            write(List.of("tables/t2", "processes/job/output.2", "processes.access/token"));
            Files.setPosixFilePermissions(data.resolve("processes"), PosixFilePermissions.fromString("rwxr-xr-x"));

            directory.restrictInRound(1);
            assertEquals(List.of("processes/job/output.2"), exposed());

            directory.restrictInRound(60);
            assertEquals(List.of(), exposed());
        }
    }

    @Test
    void aDirectoryThatOthersUseTooStaysOpenForThem() throws IOException {
        write(List.of("other/file"));
        NodeDirectory.open(data).close();
        assertEquals(List.of("", "other", "other/file"), exposed());
    }
}
