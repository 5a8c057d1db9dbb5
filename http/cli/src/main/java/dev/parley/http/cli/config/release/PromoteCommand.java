package dev.parley.http.cli.config.release;

import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.LayerStack;
import dev.parley.http.cli.config.files.PlanReport;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley config promote}. */
@Command(
        name = "promote",
        description =
                "Copies values from one profile of an application to another. Prints the revision of the release, or the id of the roll-out or review.")
public final class PromoteCommand extends PlannedCommand {
    @Parameters(index = "0", paramLabel = "<application>", description = "The application, such as orders.")
    String application = "";

    @Parameters(
            index = "1..*",
            paramLabel = "<name>",
            description =
                    "The values to copy, such as db.pool, or sections, such as db. A secret is copied only if you give its full name.")
    List<String> names = new ArrayList<>();

    @Option(
            names = "--from",
            required = true,
            converter = OneLine.class,
            paramLabel = "<profile>",
            description = "Copy from this profile, such as staging.")
    String from = "";

    @Option(
            names = "--to",
            required = true,
            converter = OneLine.class,
            paramLabel = "<profile>",
            description = "Copy to this profile, such as prod.")
    String to = "";

    @Option(
            names = "--all",
            description = "Copy all values that the application sets for the source profile, except secrets.")
    boolean all;

    @Override
    public void run() {
        checkArguments();
        LayerStack source = read(from);
        LayerStack target = read(to);
        // A mistyped profile has the base values, which would otherwise replace the overrides of the target.
        if (!hasLayer(source, LayerNames::profileOf, from)
                || !hasLayer(source, LayerNames::applicationOf, application)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    application + " has no values for the profile " + from + "; check the spelling of both names");
        }
        if (!hasLayer(target, LayerNames::profileOf, to)) {
            warn(application + " has no values for the profile " + to + " yet; check its spelling");
        }
        String targetLayer = LayerNames.prefix(application, to);
        var promotion = new Promotion(LayerNames.prefix(application, from), source, targetLayer, target);
        names.forEach(promotion::select);
        if (all) {
            promotion.selectOwn("");
        }
        promotion
                .skippedSecrets()
                .forEach(name ->
                        warn("skipped " + PlanReport.shown(name) + ", because a secret is copied only if you name it"));
        ReleasePlan plan = promotion.plan((value, layer) -> resealed(value, layer, targetLayer));
        if (check(plan, List.of())) {
            publish(plan, "Promote from " + from + " to " + to);
        }
    }

    private void checkArguments() {
        requireApplication(application);
        if (!LayerNames.isProfile(from) || !LayerNames.isProfile(to) || from.equals(to)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--from and --to must name two different profiles, such as staging and prod");
        }
        if (names.isEmpty() && !all) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "name the values to promote, or add --all; to see which values differ, add --all --plan");
        }
    }

    private static boolean hasLayer(LayerStack stack, UnaryOperator<String> part, String name) {
        return stack.layers().stream().map(ConfigLayer::prefix).map(part).anyMatch(name::equals);
    }

    private LayerStack read(String profile) {
        try {
            return LayerStack.parse(get("/v1/config-apps/" + application + "?as=layers&profiles=" + profile)
                    .body());
        } catch (IOException malformed) {
            throw new CommandFailure(
                    ExitCode.FAILED, "the response contains no layers; check that the endpoint is a Parley node");
        }
    }
}
