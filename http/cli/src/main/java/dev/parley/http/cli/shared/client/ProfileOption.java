package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that selects the profiles of an application. */
public final class ProfileOption {
    @Option(
            names = {"--profile", "--profiles"},
            converter = OneLine.class,
            split = ",",
            paramLabel = "<profile>",
            description = "The active profiles, separated by commas. Later profiles override earlier ones.")
    List<String> profiles = new ArrayList<>();

    public List<String> profiles() {
        return List.copyOf(profiles);
    }

    /** The target that reads the application's layers in a form. */
    public String target(String application, String form) {
        return target(application, String.join(",", profiles), form);
    }

    public static String target(String application, String profiles, String form) {
        return "/v1/config-apps/" + Percent.encodeName(application) + "?as=" + Percent.encode(form)
                + (profiles.isEmpty() ? "" : "&profiles=" + Percent.encode(profiles));
    }
}
