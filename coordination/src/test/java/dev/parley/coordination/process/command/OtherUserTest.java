package dev.parley.coordination.process.command;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.TestProcesses;
import dev.parley.store.command.RestartPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs of another user, whom root makes for the test. Without root, that the node refuses to start. */
@Tag("extended")
class OtherUserTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final String NAME = "parley-" + ProcessHandle.current().pid();

    private static final String MAY_NOT =
            "but this node may not run programs as another user (setpriv: setresuid failed: Operation"
                    + " not permitted); start the node as root or with CAP_SETUID, CAP_SETGID, CAP_CHOWN and"
                    + " CAP_KILL, or remove the setting";

    @TempDir
    Path directory;

    private final List<String> said = new CopyOnWriteArrayList<>();

    @BeforeEach
    void makeData() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        Files.createDirectories(directory.resolve("data/identity"));
        Files.setPosixFilePermissions(directory.resolve("data"), PosixFilePermissions.fromString("rwx------"));
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor(), () -> String.join(" ", command));
    }

    private static String refusal(String given) {
        return String.valueOf(
                assertThrows(UnusableUser.class, () -> ProgramUser.find(given)).getMessage());
    }

    private ProgramAccess access(ProgramUser user) {
        return new ProgramAccess(directory.resolve("access"), Optional.of(user.ids()), assignment -> "secret");
    }

    private RunningProcess start(Programs programs, String script) {
        return programs.start(
                List.of("sh", "-c", script),
                TestProcesses.assignment("a", "command", "{}", 7, RestartPolicy.PERMANENT),
                Map.of(),
                (stream, line) -> said.add(line));
    }

    private static Programs programs(ProgramUser user, ProgramAccess access) {
        Map<String, String> environment = Map.of("PATH", System.getenv("PATH"), "HOME", "/root", "TMPDIR", "/root");
        return new Programs(
                Guarding.byThisProgram(() -> LONG, environment, UUID::randomUUID)
                        .as(user),
                Optional.of(access),
                () -> LONG,
                Optional::empty);
    }

    private static InstanceExit exit(RunningProcess process) {
        return process.exit()
                .toCompletableFuture()
                .orTimeout(LONG.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Test
    void whoIsUnknownIsRefusedWithWhatToDo() {
        assertEquals(
                "refers to the user no-such-user, who does not exist on this machine; correct the name,"
                        + " or create the user",
                refusal("no-such-user"));
        assertEquals(
                "refers to the group no-such-group, which does not exist on this machine; correct the"
                        + " name, or create the group",
                refusal("root:no-such-group"));
        assertEquals(
                "refers to the user 3999999999, who does not exist on this machine; add a group, as in"
                        + " 3999999999:3999999999",
                refusal("3999999999"));
        // Which would mean "no change", and so root.
        assertTrue(refusal("4294967295:1").startsWith("refers to the user 4294967295, who does not exist"));
    }

    @Test
    void whoCanReadTheDataOfTheNodeIsRefused() throws UnusableUser, IOException {
        assertEquals(
                "is root, who can read this node's data; choose a user other than root and the node's own user",
                refusal(ProgramUser.find("root")));
        Files.setPosixFilePermissions(directory.resolve("data"), PosixFilePermissions.fromString("rwxr-xr-x"));
        assertEquals(
                "is 3999999999:3999999999, "
                        + (IS_ROOT
                                ? "who can read " + directory.resolve("data")
                                        + "; make the node's user the owner of that directory"
                                : MAY_NOT),
                refusal(ProgramUser.find("3999999999:3999999999")));
    }

    private String refusal(ProgramUser user) {
        return String.valueOf(
                assertThrows(UnusableUser.class, () -> new UserTrial(user).run(access(user), directory.resolve("data")))
                        .getMessage());
    }

    @Test
    void aProgramRunsAsItsUserOrTheNodeRefusesToStart() throws UnusableUser, IOException, InterruptedException {
        if (!IS_ROOT) {
            assertEquals("is daemon, " + MAY_NOT, refusal(ProgramUser.find("daemon")));
            return;
        }
        String home = directory.resolve("home").toString();
        run("useradd", "--system", "--user-group", "--groups", "daemon", "--create-home", "--home-dir", home, NAME);
        try {
            hasItsUsersRightsAndATokenAndNothingOfTheNode(ProgramUser.find(NAME));
            said.clear();
            endsWithItsGuardAndAllThatItStarted(ProgramUser.find(NAME + ":daemon"));
        } finally {
            run("userdel", NAME);
        }
    }

    private void hasItsUsersRightsAndATokenAndNothingOfTheNode(ProgramUser user) throws UnusableUser {
        ProgramAccess access = access(user);
        new UserTrial(user).run(access, directory.resolve("data"));
        try (Programs programs = programs(user, access)) {
            String script = "id -un; id -Gn; echo $USER $HOME $TMPDIR; pwd; cat $PARLEY_ACCESS_FILE;"
                    + " stat -c '%U %a' $PARLEY_ACCESS_FILE; ls " + directory + "/data 2>/dev/null || echo closed;"
                    + " grep -c 'Cap.*[1-9a-f]$' /proc/self/status; echo more >/dev/stdout; exit 3";
            assertEquals(new InstanceExit.Failed("exit status 3"), exit(start(programs, script)));
            Path home = directory.resolve("home");
            assertEquals(
                    List.of(
                            NAME,
                            NAME + " daemon",
                            NAME + " " + home,
                            home.toString(),
                            "Authorization: Bearer secret",
                            NAME + " 600",
                            "closed",
                            "1", // what can be, not what is
                            "more"),
                    said);
        }
    }

    private void endsWithItsGuardAndAllThatItStarted(ProgramUser user) {
        try (Programs programs = programs(user, access(user))) {
            RunningProcess process =
                    start(programs, "id -gn; trap '' TERM; echo $$; setsid sleep 1000 & echo $!; wait; sleep 1000");
            await().atMost(LONG).until(() -> said.size() == 3);
            assertEquals("daemon", said.getFirst());
            List<ProcessHandle> family = said.stream()
                    .skip(1)
                    .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                    .toList();
            family.getFirst().parent().orElseThrow().destroyForcibly();
            assertEquals(new InstanceExit.Failed("terminated by signal 9"), exit(process));
            await().atMost(LONG).until(() -> family.stream().noneMatch(ProcessHandle::isAlive));
        }
    }
}
