package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.message.Percent;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The option {@code --comment} of the commands whose requests have no field for a comment. Each of their writes carries it as a header. */
public final class CommentOption {

    /** The commands that get the option. */
    public static final Set<String> COMMANDS = Set.of(
            "parley access off",
            "parley access observe",
            "parley access enforce",
            "parley admin",
            "parley service new",
            "parley config protect",
            "parley config unprotect",
            "parley config unfreeze",
            "parley config review approve",
            "parley config schema set",
            "parley config schema delete",
            "parley hook put",
            "parley hook delete",
            "parley issuer put",
            "parley issuer remove",
            "parley process start",
            "parley process update",
            "parley process run",
            "parley process stop",
            "parley process restart",
            "parley process migrate",
            "parley process rm",
            "parley quota put",
            "parley quota delete",
            "parley role put",
            "parley role remove",
            "parley token new",
            "parley token rotate",
            "parley token remove",
            "parley user put",
            "parley user release",
            "parley user remove");

    private static final String NAME = "--comment";

    @Option(
            names = NAME,
            converter = FreeText.class,
            paramLabel = "<text>",
            description = "The reason for the change, which is recorded in the audit log.")
    private String comment = "";

    CommentOption() {}

    /** Adds the option if the command is one of {@link #COMMANDS} and has no such option of its own. */
    public static void addTo(CommandSpec spec) {
        if (spec.userObject() instanceof AskingCommand command
                && COMMANDS.contains(spec.qualifiedName())
                && spec.findOption(NAME) == null) {
            spec.addMixin("comment", CommandSpec.forAnnotatedObject(command.endpoint.comment));
        }
    }

    /** Returns the headers of a request together with the comment, if the request is a write. */
    Map<String, String> addTo(String method, Map<String, String> headers) {
        if (comment.isEmpty() || method.equals("GET")) {
            return headers;
        }
        Map<String, String> all = new HashMap<>(headers);
        all.put("Parley-Comment", Percent.encode(comment));
        return all;
    }
}
