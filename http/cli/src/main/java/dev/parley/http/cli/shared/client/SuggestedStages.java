package dev.parley.http.cli.shared.client;

import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The stages that a node suggests for a change that a protection allows only as a roll-out.
 *
 * @param options such as {@code --stage 1:10m}
 * @param areDefault whether they are the protection's default stages, which a review gets without {@code --stage}
 */
public record SuggestedStages(String options, boolean areDefault) {
    /** For a response that suggests no stages. */
    private static final String EXAMPLE = "--stage 1:10m";

    /** @param response a plan, a dry run or a refusal */
    public static SuggestedStages of(JsonNode response) {
        String options = response.path(response.has("suggested_stages") ? "suggested_stages" : "stages")
                .valueStream()
                .map(stage -> "--stage " + Stages.textOf(stage))
                .collect(Collectors.joining(" "));
        return new SuggestedStages(options.isEmpty() ? EXAMPLE : options, response.has("stages"));
    }
}
