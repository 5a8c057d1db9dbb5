package dev.parley.released;

import dev.parley.fixture.TestProgram;
import dev.parley.store.Tier;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Named;

/** The files that a released build wrote; README.md beside them says what each is. */
record ReleasedDataFixture(Path folder) {
    static Stream<Named<ReleasedDataFixture>> all() {
        return Recordings.RELEASES.stream().map(release -> Named.of(release, of(release)));
    }

    /**
     * The newest release. Exhaustive runs add version 1.4, the last one without shares of limits, and version 1.3, the last one without
     * serializable changes and with the former formats of the chat.
     */
    static Stream<Named<ReleasedDataFixture>> recent() {
        return all().filter(release -> release.getPayload().isRecent());
    }

    boolean isRecent() {
        return folder.endsWith(Recordings.RELEASES.getLast())
                || (Tier.isExhaustive() && Stream.of("157ce3aa", "7f7f2fdb").anyMatch(folder::endsWith));
    }

    static ReleasedDataFixture of(String release) {
        try {
            return new ReleasedDataFixture(Path.of(Objects.requireNonNull(
                            ReleasedDataFixture.class.getResource("/released/" + release), "no fixture " + release)
                    .toURI()));
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * The released build itself. Up to version 1.1, that is its recorded classes and ZooKeeper, with today's other libraries. A library that
     * breaks the old classes shows as a node of the release that does not start. Every program comes from git's history, so only
     * extended tests may call this method. {@code -Dreleased.jar.RELEASE=/path/to/parley.jar} runs that jar instead.
     */
    String classPath() {
        String release = folder.getFileName().toString();
        String wholeJar = System.getProperty("released.jar." + release);
        if (wholeJar != null) {
            return wholeJar;
        }
        String classes = release + "/classes.jar";
        if (!ReleasedJars.RECORDED.contains(classes)) {
            return ReleasedJars.built(release).toString();
        }
        // The releases before d8884408 have no ZooKeeper of their own, and used the same minor version.
        return Stream.concat(
                        Stream.of(classes, "d8884408/zookeeper.jar")
                                .map(name -> ReleasedJars.recorded(name).toString()),
                        Arrays.stream(TestProgram.CURRENT.classPath().split(File.pathSeparator))
                                .filter(entry -> !isRecorded(Path.of(entry))))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static boolean isRecorded(Path entry) {
        try (var jar = new ZipFile(entry.toFile())) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .anyMatch(name -> name.startsWith("dev/parley/") || name.startsWith("org/apache/zookeeper/"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Whether the release had users and roll-outs; the first one had neither. */
    boolean hasUsersAndRollouts() {
        return !folder.endsWith("e7c9db6");
    }

    /** Whether the release had format level 11, and so trials, issuers, protections and reviews. */
    boolean hasTrialsAndReviews() {
        return Stream.of("e7c9db6", "7c754ca1", "cdb01ceb").noneMatch(folder::endsWith);
    }

    /**
     * Adds the settings that the fixture needs to a node's arguments: the key of its secrets, and a list of hosts without the issuer and the
     * receivers that ran only while the fixture was made.
     */
    String[] withSettings(String... arguments) {
        Stream<String> key =
                Stream.of(folder.resolve("config.key")).filter(Files::exists).map(file -> "--config.key-file=" + file);
        Stream<String> hosts = hasTrialsAndReviews() ? Stream.of("--hooks.hosts=127.0.0.1:9") : Stream.empty();
        return Stream.concat(Stream.of(arguments), Stream.concat(key, hosts)).toArray(String[]::new);
    }

    /** Puts a copy of the data there: the directory of a lone node, or the directories and settings of a cluster. */
    void unpackData(Path target) {
        try (var zip = new ZipInputStream(Files.newInputStream(folder.resolve("data.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = target.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Puts the backup there, as the release gave it out. */
    void unpackBackup(Path target) {
        try (InputStream backup = new GZIPInputStream(Files.newInputStream(folder.resolve("backup.gz")))) {
            Files.copy(backup, target);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** What the release answered when it was started on that data directory. */
    ReleasedDataAnswers dataAnswers() {
        return ReleasedDataAnswers.in(folder.resolve("data.jsonl"));
    }

    /** What it answered when the backup was restored into a new cluster. */
    ReleasedDataAnswers restoredAnswers() {
        return ReleasedDataAnswers.in(folder.resolve("restored.jsonl"));
    }
}
