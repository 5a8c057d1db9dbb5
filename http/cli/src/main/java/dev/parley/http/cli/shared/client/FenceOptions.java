package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.store.command.Submission.Fence;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options {@code --fence} and {@code --no-fence}. */
public final class FenceOptions {
    /** The commands that write nothing that could be fenced. Every other command that asks a node gets the options. */
    private static final String WITHOUT = ".* (get|ls|list|show|watch|history|export|explain|diff|plan|seal|secrets"
            + "|instances|acks|protections|freezes|leader|election observe|keep-alive|status|doctor|events|logs|can|holdings"
            + "|search|verify|prove|backup|login|logout|etcd)";

    @Option(
            names = "--fence",
            converter = OneLine.class,
            paramLabel = "<lock:token>",
            description = "Write only while this lock is held with this token. Can be repeated. The fences of the"
                    + " locks and the process that the command runs under are sent without this option.")
    private List<String> given = new ArrayList<>();

    @Option(
            names = "--no-fence",
            description = "Leave out the fences of the locks and the process that the command runs under.")
    boolean omitsInherited;

    FenceOptions() {}

    public static void addTo(CommandSpec spec) {
        if (spec.userObject() instanceof AskingCommand command && !Pattern.matches(WITHOUT, spec.qualifiedName())) {
            spec.addMixin("fences", CommandSpec.forAnnotatedObject(command.endpoint.fences().options));
        }
    }

    List<Fence> given() {
        return given.stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(text -> CommandFences.parse("--fence", text))
                .toList();
    }
}
