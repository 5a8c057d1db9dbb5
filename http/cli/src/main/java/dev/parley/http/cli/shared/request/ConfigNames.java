package dev.parley.http.cli.shared.request;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NothingFound;
import dev.parley.http.message.Percent;
import dev.parley.store.data.TypedPrefix;

/** Checks a prefix of the configuration for the commands that only read. */
public final class ConfigNames {
    private ConfigNames() {}

    /** Sends a request only if the prefix ends with a star. */
    public static void refuseUnmatchedStar(AskingCommand command, String prefix) {
        if (new TypedPrefix(prefix).endsWithStar()
                && command.get("/v1/config?readable=true&prefix=" + Percent.encode(prefix))
                        .json()
                        .isEmpty()) {
            NothingFound.refuseFinalStar(prefix);
        }
    }
}
