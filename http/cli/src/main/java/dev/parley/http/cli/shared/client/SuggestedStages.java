package dev.parley.http.cli.shared.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.message.Durations;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The stages to suggest for a change that a protection allows only as a roll-out.
 *
 * @param options such as {@code --stage 1:10m}
 * @param areDefault whether they are the protection's default stages, which a review gets without {@code --stage}
 */
public record SuggestedStages(String options, boolean areDefault) {
    private static final Duration USUAL_DURATION = Duration.ofMinutes(10);

    public static final SuggestedStages USUAL = oneInstanceFor(USUAL_DURATION);

    /** @param path empty if the node has withheld it */
    public static SuggestedStages read(AskingCommand command, String path) {
        if (path.isEmpty()) {
            return USUAL;
        }
        try {
            return of(command.get("/v1/config-protections")
                    .json()
                    .path("items")
                    .valueStream()
                    .filter(protection -> ListedScope.covers(protection, path))
                    .toList());
        } catch (CommandFailure unreadable) {
            return USUAL; // A writer need not have the permission to read.
        }
    }

    private static SuggestedStages of(List<JsonNode> protections) {
        Duration longest = USUAL_DURATION;
        for (JsonNode protection : protections) {
            if (!protection.path("stages").isEmpty()) {
                return new SuggestedStages(
                        protection
                                .path("stages")
                                .valueStream()
                                .map(stage -> "--stage " + Stages.textOf(stage))
                                .collect(Collectors.joining(" ")),
                        true);
            }
            Duration minimum =
                    Durations.parse(protection.path("min_duration").asText()).orElse(Duration.ZERO);
            longest = minimum.compareTo(longest) > 0 ? minimum : longest;
        }
        return oneInstanceFor(longest);
    }

    private static SuggestedStages oneInstanceFor(Duration duration) {
        return new SuggestedStages("--stage 1:" + Durations.format(duration), false);
    }
}
