package dev.parley.coordination.process.command;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.guard.OtherUser;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files by which programs prove to the cluster for which process they run. Each run has one of its own, which only its user can read. Any
 * thread.
 */
public final class ProgramAccess {
    /** The variable that names the file, also for the command line of Parley. */
    public static final String VARIABLE = "PARLEY_ACCESS_FILE";

    private final Path directory;
    private final Optional<OtherUser> user;
    private final Function<Assignment, String> token;

    /**
     * @param directory of this object alone; it is made when it is needed
     * @param user as whom programs run, and who must be able to reach the directory; empty: the node's own
     * @param token proves who asks, as long as the assignment holds
     */
    public ProgramAccess(Path directory, Optional<OtherUser> user, Function<Assignment, String> token) {
        this.directory = directory;
        this.user = user;
        this.token = token;
    }

    /** Deletes what a node left behind that did not end in order. */
    public void clear() throws IOException {
        if (Files.exists(directory)) {
            List<Path> left;
            try (Stream<Path> files = Files.list(directory)) {
                left = files.toList();
            }
            for (Path file : left) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Writes a header that {@code curl -H @file} takes as it is. @param run names it */
    Path write(Assignment assignment, String run) throws IOException {
        String header = "Authorization: Bearer " + token.apply(assignment) + "\n";
        return DiskMonitor.callsAt(directory).call(() -> write(run, header));
    }

    Path write(String name, String content) throws IOException {
        Files.createDirectories(directory);
        if (user.isPresent()) {
            open();
        }
        Path file = directory.resolve(name);
        PrivateFiles.create(file);
        Files.writeString(file, content);
        if (user.isPresent()) {
            user.get().own(file);
        }
        return file.toAbsolutePath();
    }

    /** Lets the user pass, not look around. Somebody else's directory could have a link in place of the file that is given away. */
    private void open() throws IOException {
        Object owner = Files.getAttribute(directory, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        if (!owner.equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))) {
            throw new IOException(directory + " is not owned by the user that runs the node");
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }
}
