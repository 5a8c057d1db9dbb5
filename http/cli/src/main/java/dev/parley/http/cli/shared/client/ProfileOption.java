package dev.parley.http.cli.shared.client;

import com.google.common.base.Splitter;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that selects the profiles of an application. */
public final class ProfileOption {
    @Option(
            names = "--env",
            converter = OneLine.class,
            split = ",",
            paramLabel = "<environment>",
            description = "The active environments, separated by commas. Later environments override earlier ones.")
    List<String> profiles = new ArrayList<>();

    public List<String> profiles() {
        return List.copyOf(profiles);
    }

    /**
     * Reads the application's layers in a form, and warns if the application or a profile does not exist.
     *
     * @param query further parameters, each of which begins with an ampersand
     */
    public NodeAnswer read(AskingCommand command, String application, String form, String query) {
        return read(command, application, String.join(",", profiles), form, query);
    }

    /** @param profiles separated by commas */
    public static NodeAnswer read(
            AskingCommand command, String application, String profiles, String form, String query) {
        NodeAnswer answer = command.get(target(application, profiles, form) + query);
        MissingLayers.of(answer)
                .warnings(application, Splitter.on(',').omitEmptyStrings().splitToList(profiles))
                .forEach(command::warn);
        return answer;
    }

    private static String target(String application, String profiles, String form) {
        return "/v1/config-apps/" + Percent.encodeName(application) + "?as=" + Percent.encode(form)
                + (profiles.isEmpty() ? "" : "&profiles=" + Percent.encode(profiles));
    }
}
