package dev.parley.http.cli.app;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.api.access.AccessDoubt;
import dev.parley.http.api.access.LooseClaims;
import dev.parley.http.cli.access.AccessCommands;
import dev.parley.http.cli.access.ApplicationRole;
import dev.parley.http.cli.access.ClaimOptions;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.ProfileOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley service new}: a role, a user and a token for an application. */
@Command(
        name = "new",
        description = "Creates a user and a role for a service. The user may access the keys and configuration"
                + " with the prefix <name>/, and the locks, processes and other resources named <name> or"
                + " <name>-*. With --env, the user may only read the service's configuration and secrets"
                + " for that environment, and is named <name>.<environment>. Either user may use parley run"
                + " --max-restarting.")
public final class NewAppCommand extends AccessCommands.Saving {
    private static final String SHARED_NAME = "shared-name";

    @Parameters(paramLabel = "<name>", description = "The name of the service.")
    String name = "";

    @Option(
            names = "--out",
            paramLabel = "<file>",
            description =
                    "Write the user's token to this file, which must not exist yet. Required unless you use --issuer.")
    @Nullable
    Path out;

    @Option(
            names = "--coordinate",
            paramLabel = "<name>",
            split = ",",
            description =
                    "Also let the user hold the locks, singletons and jobs named <name>, <name>-*, <name>/* or <name>:*,"
                            + " write the keys below"
                            + " <name>/, register for discovery as <name>, and find all registered services. With --env, the user may"
                            + " also change the service's configuration for that environment. Usually <name> is that of the"
                            + " service; a name that the user of another environment coordinates is refused unless you add"
                            + " --allow shared-name.")
    List<String> coordinated = new ArrayList<>();

    @Mixin
    ClaimOptions claims = new ClaimOptions();

    @Mixin
    ProfileOption profiles = new ProfileOption();

    @Override
    public void run() {
        ObjectNode binding = claims.fields();
        if (out != null) {
            AccessFile.requireNew(out);
        } else if (binding.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "specify --out to create a token, or --issuer and --claim to accept JWTs");
        }
        ApplicationRole role = wantedRole();
        SharedNames.requireNone(name, role.name(), role.permissions());
        JsonNode roles = readIfAllowed("/v1/access/roles");
        List<ApplicationRole> existing = ApplicationRole.allIn(roles);
        requireNameFree(role, existing);
        requireStrictClaims(role, binding);
        for (ApplicationRole other : existing) {
            role = role.without(other);
        }
        for (String subject : coordinated) {
            requireOwnName(role, subject, existing);
        }
        if (!coordinated.isEmpty() && !roles.has("roles")) {
            warn(
                    "you may not read the roles, so it was not checked whether another environment coordinates these names");
        }
        for (ApplicationRole other : existing) {
            if (other.reaches(role)) {
                putRole(other.name(), other.without(role).permissionTexts());
                terminal.err()
                        .println("the role " + other.name() + " no longer grants access to the resources of " + name);
            }
        }
        putGrantable(role).json().path("warnings").forEach(warning -> note("warning: " + warning.asString("")));
        putUser(role.user(), List.of(role.name()), binding);
        claims.warnOfWildcards(terminal);
        if (out == null) {
            tell("user", role.user(), "user " + role.user() + ", for JWTs from " + claims.issuer);
            return;
        }
        makeToken(role.user(), "", out);
        tell("user", role.user(), "user " + role.user() + ", token in " + out);
    }

    @Override
    protected List<String> ownDoubts() {
        return List.of(SHARED_NAME);
    }

    /** The command does not choose another name itself: a renamed singleton would run beside the one with the former name. */
    private void requireOwnName(ApplicationRole role, String subject, List<ApplicationRole> existing) {
        Optional<ApplicationRole> rival = CoordinatedNames.rival(role, subject, existing);
        if (rival.isEmpty() || allows(SHARED_NAME)) {
            return;
        }
        String danger = "the names of --coordinate " + subject + " overlap with those that the user "
                + rival.get().user() + " coordinates, so " + role.user()
                + " and that user could take each other's singletons, jobs and addresses";
        if (CoordinatedNames.isKept(role, subject, existing)) {
            warn(danger);
            return;
        }
        String example = role.user().equals(subject) ? "" : ", such as --coordinate " + role.user();
        throw new CommandFailure(
                ExitCode.FAILED,
                danger + "; nothing was changed",
                List.of(
                        "Give this environment a name of its own" + example + ", and use that name in its programs.",
                        "To share the names anyway, add --allow " + SHARED_NAME + "."));
    }

    /** Nobody can grant a permission that they lack, and an application also works without the one for restarts. */
    private NodeAnswer putGrantable(ApplicationRole role) {
        try {
            return putRole(role.name(), role.permissionTexts());
        } catch (CommandFailure refused) {
            if (refused.status() != 403) {
                throw refused;
            }
        }
        List<String> granted = role.withoutRestarts(name).permissionTexts();
        NodeAnswer answer = putRole(role.name(), granted);
        String omitted = role.permissionTexts().stream()
                .filter(permission -> !granted.contains(permission))
                .collect(Collectors.joining("\" and \"", "\"", "\""));
        note("warning: you cannot grant " + omitted + ", so parley run --max-restarting will not limit restarts"
                + " until an administrator adds them to the role " + role.name());
        return answer;
    }

    private ApplicationRole wantedRole() {
        List<String> active = profiles.profiles();
        boolean onlyReads = hasOption("--env");
        if (!LayerNames.isApplication(name)
                || onlyReads && (active.isEmpty() || !active.stream().allMatch(LayerNames::isProfile))) {
            throw new CommandFailure(
                    ExitCode.USAGE, "the names of a service and its environments must be " + LayerNames.RULE);
        }
        if (!onlyReads && name.equals(LayerNames.SHARED)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "every service inherits the configuration below " + name + "/; choose another name");
        }
        ApplicationRole role = onlyReads ? ApplicationRole.reader(name, active) : ApplicationRole.writer(name);
        if (!hasOption("--coordinate")) {
            return role;
        }
        if (coordinated.isEmpty() || !coordinated.stream().allMatch(LayerNames::isApplication)) {
            throw new CommandFailure(ExitCode.USAGE, "the names in --coordinate must be " + LayerNames.RULE);
        }
        for (String subject : coordinated) {
            role = role.coordinating(subject);
        }
        return onlyReads ? role.writingLayers(name, active) : role;
    }

    /** Replacing somebody else's role or user would give their tokens this application's permissions. */
    private void requireNameFree(ApplicationRole role, List<ApplicationRole> existing) {
        for (ApplicationRole other : existing) {
            if (other.name().equals(role.name())
                    && other.application().filter(owner -> !owner.equals(name)).isPresent()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the role " + role.name() + " belongs to the service "
                                + other.application().orElseThrow() + "; choose another name");
            }
        }
        JsonNode roles =
                readIfAllowed("/v1/access/users/" + Percent.encode(role.user())).path("roles");
        if (!roles.isEmpty() && roles.valueStream().map(JsonNode::asString).noneMatch(role.name()::equals)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the user " + role.user()
                            + " already exists with other roles; choose another name, or delete the user");
        }
    }

    /**
     * The node would refuse only the user, after the roles have been saved. Every role of a service may write or read secrets. Claims that the
     * user has already are left to the node, which knows whether the role adds anything.
     */
    private void requireStrictClaims(ApplicationRole role, ObjectNode binding) {
        if (binding.isEmpty() || allowed().equals(Optional.of(AccessDoubt.LOOSE_CLAIMS))) {
            return;
        }
        JsonNode stored = readIfAllowed("/v1/access/users/" + Percent.encode(role.user()));
        if (stored.path("issuer").equals(binding.path("issuer"))
                && stored.path("claims").equals(binding.path("claims"))) {
            return;
        }
        Map<String, String> wanted = new HashMap<>();
        binding.path("claims").forEachEntry((claim, value) -> wanted.put(claim, value.asString("")));
        String url = readIfAllowed("/v1/access/issuers/"
                        + Percent.encodeName(binding.path("issuer").asString("")))
                .path("url")
                .asString("");
        List<String> gaps = LooseClaims.warnings(role.user(), url, wanted);
        if (!gaps.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the user " + role.user() + " would be able to write or to read secrets. " + String.join(" ", gaps)
                            + " To insist, add --allow " + AccessDoubt.LOOSE_CLAIMS.text() + ".");
        }
    }

    /** An administrator may be allowed to create users without being allowed to see them. */
    private JsonNode readIfAllowed(String path) {
        try {
            return get(path).json();
        } catch (CommandFailure refused) {
            if (refused.status() != 403 && refused.status() != 404) {
                throw refused;
            }
            return refused.problem();
        }
    }
}
