package dev.parley.coordination.process.guard;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A program and everything that came of it: its process group, and whatever left the group but still bears the mark of
 * the run in its environment. Needs Linux's {@code /proc}; without it only the group is reached. Any thread.
 */
public final class ProcessGroup {
    /** Environment variable that names one run of one instance, and nothing else. */
    public static final String MARK = "PARLEY_RUN";

    /** New children may come while the old ones are being ended. */
    private static final int ROUNDS_MAX = 50;

    private static final long ROUND_MILLIS = 20;
    private static final long SIGNAL_SECONDS = 5;

    private final long leader;
    private final String mark;
    private final Optional<OtherUser> user;

    /**
     * @param leader process id of the group's first process; 0: not known, only the mark counts
     * @param mark value of {@link #MARK}; empty: none
     * @param user as whom they run; empty: as this process
     */
    public ProcessGroup(long leader, String mark, Optional<OtherUser> user) {
        this.leader = leader;
        this.mark = mark;
        this.user = user;
    }

    /** SIGTERM to the group. */
    void terminate() {
        signal("TERM");
    }

    /** SIGKILL to the group and to everything marked, until nothing is left or a second has passed. */
    public void kill() {
        signal("KILL");
        for (int round = 0; round < ROUNDS_MAX; round++) {
            List<ProcessHandle> left = marked();
            if (left.isEmpty()) {
                return;
            }
            left.forEach(this::killWithItsGroup);
            pause();
        }
    }

    /** A marked process may lead a group whose other members have lost the mark. */
    private void killWithItsGroup(ProcessHandle process) {
        var led = new ProcessGroup(process.pid(), "", user);
        if (led.isRunningMember(process.pid())) {
            led.signal("KILL");
        }
        process.destroyForcibly();
    }

    /** Sends a signal, such as {@code TERM}, to the whole group. */
    public void signal(String name) {
        send(name, -leader);
    }

    /** Sends a signal to the group's first process only. */
    public void signalLeader(String name) {
        send(name, leader);
    }

    /** Whether any process of the group is still running. */
    public boolean isRunning() {
        return isRunningMember(leader)
                || ProcessHandle.allProcesses().anyMatch(process -> isRunningMember(process.pid()));
    }

    /** A zombie does not count: in a container without an init process, nobody reaps it. */
    private boolean isRunningMember(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), StandardCharsets.ISO_8859_1);
            // The state, the parent and the group follow the name, which is in parentheses and may contain any
            // character.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 4);
            return fields.length == 4 && !fields[0].equals("Z") && fields[2].equals(Long.toString(leader));
        } catch (IOException gone) {
            return false;
        }
    }

    /** A shell's built-in, because not every machine has kill as a program; its arguments are ours. */
    private void send(String name, long target) {
        if (leader <= 1) {
            return;
        }
        try {
            new ProcessBuilder("sh", "-c", "kill -s \"$0\" -- \"$1\" 2>/dev/null", name, Long.toString(target))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor(SIGNAL_SECONDS, TimeUnit.SECONDS);
        } catch (IOException noShell) {
            ProcessHandle.of(leader).ifPresent(ProcessHandle::destroyForcibly);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Everything alive that bears the mark, this process excepted. */
    List<ProcessHandle> marked() {
        if (mark.isEmpty()) {
            return List.of();
        }
        if (user.isPresent()) {
            return markedOf(user.get());
        }
        long self = ProcessHandle.current().pid();
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() != self && process.isAlive() && bearsMark(process.pid()))
                .toList();
    }

    private List<ProcessHandle> markedOf(OtherUser other) {
        try {
            return other.bearing(MARK + "=" + mark);
        } catch (IOException noSearch) {
            return List.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private boolean bearsMark(long pid) {
        try {
            byte[] environment = Files.readAllBytes(Path.of("/proc", Long.toString(pid), "environ"));
            String line = MARK + "=" + mark;
            return Arrays.asList(new String(environment, StandardCharsets.ISO_8859_1).split("\0"))
                    .contains(line);
        } catch (IOException goneOrNotOurs) {
            return false;
        }
    }

    private static void pause() {
        try {
            Thread.sleep(ROUND_MILLIS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
