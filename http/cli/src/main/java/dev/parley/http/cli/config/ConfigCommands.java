package dev.parley.http.cli.config;

import dev.parley.http.cli.config.files.ApplyCommand;
import dev.parley.http.cli.config.files.ConfigExportCommand;
import dev.parley.http.cli.config.files.PlanCommand;
import dev.parley.http.cli.config.protection.ProtectionCommands;
import dev.parley.http.cli.config.release.ConfigHistoryCommand;
import dev.parley.http.cli.config.release.PromoteCommand;
import dev.parley.http.cli.config.release.RollbackCommand;
import dev.parley.http.cli.config.release.UndoCommand;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.request.ConfigNames;
import dev.parley.http.cli.shared.request.ReadableListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.message.Percent;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley config}: the configuration that the members agree on, for people and scripts. */
public final class ConfigCommands {
    private ConfigCommands() {}

    public static CommandLine line() {
        CommandLine config = CommandGroup.of(
                "config",
                "Reads and changes the configuration. To rename or delete a whole service, see parley service.",
                new PlanCommand(),
                new ApplyCommand(),
                new ConfigExportCommand(),
                new ConfigGetCommand(),
                new ConfigListCommand(),
                new ConfigExplainCommand(),
                new ConfigDiffCommand(),
                new Watch(),
                new ConfigSetCommand(),
                new ConfigDeleteCommand(),
                new PromoteCommand(),
                new ConfigHistoryCommand(),
                new UndoCommand(),
                new RollbackCommand(),
                new ConfigSealCommand(),
                new ConfigSecretsCommand(),
                new InstancesCommand(),
                new ConfigAckCommands.List(),
                new ConfigAckCommands.Report(),
                RolloutCommands.rollout(),
                SchemaCommands.line(),
                ReviewCommands.line());
        return ProtectionCommands.addTo(config);
    }

    /** Which field names it: {@code db/port} is one entry and not {@code db/portal}, {@code db/} all below. */
    static String scope(String path) {
        return path.isEmpty() || path.endsWith("/") ? "prefix" : "path";
    }

    @Command(name = "watch", description = "Prints changes as they happen. Each change is one line of JSON.")
    static final class Watch extends AskingCommand {
        @Option(
                names = "--from",
                paramLabel = "<revision>",
                description = "Start at this revision. Default: the next change.")
        long from;

        @Option(names = "--count", paramLabel = "<count>", description = "Exit after this many changes.")
        long count = Long.MAX_VALUE;

        @Mixin
        SeenBy seenBy = new SeenBy();

        @Parameters(
                arity = "0..1",
                paramLabel = "<prefix>",
                description = "Watch only the paths with this prefix. Default: all paths.")
        String prefix = "";

        /** Starting over after a later refusal would repeat or miss changes. */
        private boolean wasOpened;

        @Override
        protected void onWatchOpened() {
            wasOpened = true;
        }

        @Override
        public void run() {
            requireCount("--count", count);
            ConfigNames.refuseUnmatchedStar(this, prefix);
            String target = "/v1/config-watch?prefix=" + Percent.encode(prefix) + seenBy.query();
            try {
                watch(target);
            } catch (CommandFailure refusal) {
                if (wasOpened
                        || refusal.status() != 403
                        || form.isJson()
                        || !seenBy.query().isEmpty()) {
                    throw refusal;
                }
                // This listing says that it is partial, or fails if the user may read nothing below the prefix.
                ReadableListing.get(endpoint, terminal, form, "/v1/config?as=flat", prefix, "");
                watch(target + "&readable=true");
            }
        }

        private void watch(String target) {
            follow(target, from, count, "mod_revision", "type", "path", "value");
        }
    }
}
