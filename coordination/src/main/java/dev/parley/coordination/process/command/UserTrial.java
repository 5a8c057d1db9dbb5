package dev.parley.coordination.process.command;

import dev.parley.coordination.process.guard.OtherUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds out when a node starts whether it can run programs as another user, give them a token and end them, and whether they are kept from its
 * data. One thread.
 */
public final class UserTrial {
    private static final String TOKEN = "trial";
    private static final int KILLED = 128 + 9;

    private final String given;
    private final OtherUser user;

    /** @param user who is tried */
    public UserTrial(ProgramUser user) {
        this.given = user.given();
        this.user = user.ids();
    }

    /**
     * @param access for this user
     * @param data the node's directory
     */
    public void run(ProgramAccess access, Path data) throws UnusableUser {
        try {
            Object own = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            if (user.uid() == 0 || own.equals((int) user.uid())) {
                throw new UnusableUser(
                        "is " + given + ", who can read this node's data; choose a user other than root and the node's"
                                + " own user");
            }
            changes();
            getsTokenAndEnds(access);
            if (start("test", "-r", data.resolve("identity").toString()).waitFor() == 0) {
                throw new UnusableUser("is " + given + ", who can read " + data
                        + "; make the node's user the owner of that directory");
            }
        } catch (IOException failure) {
            throw new UnusableUser("cannot be used: " + failure.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new UnusableUser("cannot be checked because the node is stopping");
        }
    }

    private Process start(String... program) throws IOException {
        return new ProcessBuilder(user.line(List.of(program)))
                .redirectErrorStream(true)
                .start();
    }

    private void changes() throws UnusableUser, InterruptedException, IOException {
        Process nothing;
        try {
            nothing = start("true");
        } catch (IOException missing) {
            throw new UnusableUser("needs the program setpriv, which cannot be run; install the package util-linux");
        }
        String said = new String(nothing.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (nothing.waitFor() != 0) {
            throw new UnusableUser(mayNot(said));
        }
    }

    /** The program reads its token, and then waits for input that never comes. */
    private void getsTokenAndEnds(ProgramAccess access) throws UnusableUser, InterruptedException, IOException {
        Path file;
        try {
            file = access.write(TOKEN, TOKEN + "\n");
        } catch (FileSystemException failure) {
            if ("Operation not permitted".equals(failure.getReason())) {
                throw new UnusableUser(mayNot("chown: " + failure.getReason()));
            }
            throw new UnusableUser("needs a writable directory for the programs' tokens (" + failure
                    + "); set RUNTIME_DIRECTORY, or RuntimeDirectory= in the systemd unit");
        }
        try {
            Process reader = start("cat", file.toString(), "-");
            String line = reader.inputReader().readLine();
            reader.destroyForcibly();
            int status = reader.waitFor();
            if (!TOKEN.equals(line)) {
                throw new UnusableUser("is " + given + ", who cannot read the token files (" + line
                        + "); set RUNTIME_DIRECTORY to a directory that all users can access");
            }
            if (status != KILLED) {
                throw new UnusableUser(mayNot("kill: Operation not permitted"));
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private String mayNot(String why) {
        return "is " + given + ", but this node may not run programs as another user (" + why
                + "); start the node as root or with CAP_SETUID, CAP_SETGID, CAP_CHOWN and CAP_KILL, or remove"
                + " the setting";
    }
}
