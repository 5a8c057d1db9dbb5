package dev.parley.http.node.process;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.command.Guarding;
import dev.parley.coordination.process.command.ProgramAccess;
import dev.parley.coordination.process.command.ProgramUser;
import dev.parley.coordination.process.command.Programs;
import dev.parley.coordination.process.command.UnusableUser;
import dev.parley.coordination.process.command.UserTrial;
import dev.parley.http.api.access.ProcessToken;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ProcessSettings;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** As whom programs run on this node, and what they get of it. */
final class ProgramSetup {
    private static final Logger LOG = LoggerFactory.getLogger(ProgramSetup.class);

    /** Of the node's own environment, what programs may have: the rest may be secret. */
    private static final List<String> PASSED_ON = List.of("PATH", "HOME", "LANG", "TZ", "TMPDIR");

    /** Where systemd lets a service keep such files. */
    private static final String RUNTIME = "RUNTIME_DIRECTORY";

    private ProgramSetup() {}

    /**
     * @param session how long this node may be silent, as ZooKeeper granted it
     * @param untilDeadline how long programs may still run if the cluster does not answer again
     * @param sign makes a signature that only the cluster can make
     * @throws ConfigException when programs cannot run as the user that is configured
     */
    static Programs open(
            ProcessSettings config,
            Supplier<Duration> session,
            Supplier<Duration> untilDeadline,
            Supplier<Optional<UUID>> log,
            ProcessDirectories directories,
            UnaryOperator<String> sign,
            NodeEnvironment ambient) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().retainAll(PASSED_ON);
        var guarding = Guarding.byThisProgram(() -> config.guardTimeout(session.get()), environment, ambient.ids());
        Function<Assignment, String> token =
                assignment -> new ProcessToken(assignment.name(), assignment.token()).text(sign);
        if (config.user().isEmpty()) {
            var access = new ProgramAccess(directories.access(), Optional.empty(), token);
            clear(access);
            return new Programs(guarding, Optional.of(access), untilDeadline, log);
        }
        try {
            ProgramUser user = ProgramUser.find(config.user().get());
            var access = new ProgramAccess(outside(directories.data()), Optional.of(user.ids()), token);
            new UserTrial(user).run(access, directories.data());
            clear(access);
            return new Programs(guarding.as(user), Optional.of(access), untilDeadline, log);
        } catch (UnusableUser refused) {
            throw new ConfigException(Setting.PROCESSES_USER.key() + " " + refused.getMessage());
        }
    }

    /** Other users cannot reach anything in the directory of the node, so their tokens are elsewhere, by its name. */
    private static Path outside(Path data) {
        String base = System.getenv().getOrDefault(RUNTIME, "/run").split(":")[0];
        byte[] name = data.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        return Path.of(base, "parley-" + UUID.nameUUIDFromBytes(name));
    }

    private static void clear(ProgramAccess access) {
        try {
            access.clear();
        } catch (IOException failure) {
            LOG.atWarn()
                    .setCause(failure)
                    .log("could not delete the token files of programs that have exited; the tokens"
                            + " are no longer valid");
        }
    }
}
