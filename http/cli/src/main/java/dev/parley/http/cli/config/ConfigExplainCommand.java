package dev.parley.http.cli.config;

import com.google.common.base.Strings;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.ProfileOption;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley config explain}: shows where each value of an application comes from. */
@Command(
        name = "explain",
        description = "Shows where each value of a service comes from. Also lists the entries that each"
                + " value overrides.")
public final class ConfigExplainCommand extends AskingCommand {
    /** A longer value is printed whole, but does not widen the column for the others. */
    private static final int VALUE_COLUMN_MAX = 40;

    @Parameters(converter = OneLine.class, paramLabel = "<service>", description = "The service, such as orders.")
    String application = "";

    @Mixin
    ProfileOption profiles = new ProfileOption();

    @Mixin
    SeenBy seenBy = new SeenBy();

    @Override
    public void run() {
        NodeAnswer answer = profiles.read(this, application, "explain", seenBy.query());
        if (form.isJson()) {
            terminal.out().println(answer.text());
            return;
        }
        List<JsonNode> values = answer.json().path("values").valueStream().toList();
        int nameWidth =
                values.stream().mapToInt(value -> name(value).length()).max().orElse(1);
        int valueWidth = values.stream()
                .mapToInt(value -> shown(value).length())
                .filter(width -> width <= VALUE_COLUMN_MAX)
                .max()
                .orElse(1);
        for (JsonNode value : values) {
            terminal.out()
                    .println(Strings.padEnd(name(value), nameWidth, ' ') + "  "
                            + Strings.padEnd(shown(value), valueWidth, ' ') + "  " + origin(value));
        }
    }

    private static String name(JsonNode value) {
        return Fields.cell(value.path("name"));
    }

    private static String shown(JsonNode value) {
        return SealedText.occursIn(value.path("value"))
                ? "(sealed)"
                : value.path("value").toString();
    }

    private static String origin(JsonNode value) {
        List<String> hidden =
                value.path("hides").valueStream().map(Fields::cell).toList();
        return Fields.cell(value.path("path")) + (hidden.isEmpty() ? "" : ", hides " + String.join(" and ", hidden));
    }
}
