package dev.parley.coordination.process.command;

import dev.parley.coordination.process.guard.OtherUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The user of the operating system as whom programs run, as this machine knows it when the node starts.
 *
 * @param given as the operator named it
 * @param name empty when only numbers are known
 */
public record ProgramUser(String given, OtherUser ids, Optional<String> name, String home, String shell) {
    private static final long LOOKUP_SECONDS = 30;
    private static final long NO_CHANGE = 0xffff_ffffL;
    private static final int PASSWD_FIELDS = 7;

    /**
     * Looks a user up, also where the machine has its users from a directory service.
     *
     * @param given {@code user} or {@code user:group}, each a name or a number
     */
    public static ProgramUser find(String given) throws UnusableUser {
        String[] parts = given.split(":", 2);
        Optional<Long> group = parts.length == 2 ? Optional.of(group(parts[1])) : Optional.empty();
        String entry = answer("getent", "passwd", parts[0]);
        String[] fields = entry.split(":", -1);
        if (fields.length != PASSWD_FIELDS) {
            if (group.isEmpty() || !isNumber(parts[0])) {
                throw new UnusableUser("refers to the user " + parts[0] + ", who does not exist on this machine; "
                        + (isNumber(parts[0])
                                ? "add a group, as in " + parts[0] + ":" + parts[0]
                                : "correct the name, or create the user"));
            }
            long uid = Long.parseLong(parts[0]);
            return new ProgramUser(
                    given, new OtherUser(uid, group.get(), List.of(group.get())), Optional.empty(), "/", "/bin/sh");
        }
        List<Long> groups = Arrays.stream(answer("id", "-G", "--", fields[0]).split(" "))
                .filter(ProgramUser::isNumber)
                .map(Long::parseLong)
                .toList();
        long gid = group.orElse(Long.parseLong(fields[3]));
        return new ProgramUser(
                given,
                new OtherUser(Long.parseLong(fields[2]), gid, groups.isEmpty() ? List.of(gid) : groups),
                Optional.of(fields[0]),
                fields[5].isEmpty() ? "/" : fields[5],
                fields[6].isEmpty() ? "/bin/sh" : fields[6]);
    }

    private static long group(String given) throws UnusableUser {
        if (isNumber(given)) {
            return Long.parseLong(given);
        }
        String[] fields = answer("getent", "group", given).split(":", -1);
        if (fields.length < 3) {
            throw new UnusableUser("refers to the group " + given
                    + ", which does not exist on this machine; correct the name, or create the group");
        }
        return Long.parseLong(fields[2]);
    }

    /** The largest one of 32 bits means "no change", by which programs would stay root. */
    private static boolean isNumber(String text) {
        return text.matches("\\d{1,10}") && Long.parseLong(text) < NO_CHANGE;
    }

    /** One line, or nothing when there is no such user or group. */
    private static String answer(String... command) throws UnusableUser {
        try {
            Process lookup = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!lookup.waitFor(LOOKUP_SECONDS, TimeUnit.SECONDS)) {
                lookup.destroyForcibly();
                throw new UnusableUser("cannot be looked up: " + String.join(" ", command) + " did not finish within "
                        + LOOKUP_SECONDS + " seconds");
            }
            return new String(lookup.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException missing) {
            throw new UnusableUser("needs Linux, with " + command[0] + " installed: " + missing.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new UnusableUser("cannot be looked up because the node is stopping");
        }
    }

    /** What programs expect to know of their user. */
    Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(Map.of("HOME", home, "SHELL", shell));
        name.ifPresent(known -> environment.putAll(Map.of("USER", known, "LOGNAME", known)));
        return environment;
    }
}
