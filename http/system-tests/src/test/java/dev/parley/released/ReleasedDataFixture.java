package dev.parley.released;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Named;

/** The files that a released build wrote; README.md beside them says what each is. */
record ReleasedDataFixture(Path folder) {
    static Stream<Named<ReleasedDataFixture>> all() {
        return Recordings.RELEASES.stream().map(release -> Named.of(release, of(release)));
    }

    /** The release from which a rolling upgrade is promised. */
    static ReleasedDataFixture newest() {
        return of(Recordings.RELEASES.getLast());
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
     * The jar of the release. It is built from git's history, so only extended tests may call this method.
     * {@code -Dreleased.jar.RELEASE=/path/to/parley.jar} runs that jar instead.
     */
    String classPath() {
        String release = folder.getFileName().toString();
        return Objects.requireNonNullElseGet(
                System.getProperty("released.jar." + release), () -> ReleasedProgram.jarOf(release));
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
     * The settings that the fixture needs: the key of its secrets, and a list of hosts without the issuer and the
     * receivers that ran only while the fixture was made.
     */
    Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        if (Files.exists(folder.resolve("config.key"))) {
            settings.put("config.key-file", folder.resolve("config.key").toString());
        }
        if (hasTrialsAndReviews()) {
            settings.put("hooks.hosts", "127.0.0.1:9");
        }
        return settings;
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
