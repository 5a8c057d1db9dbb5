package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.data.TypedPrefix;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Refuses a {@linkplain TypedPrefix prefix that probably matches other names than the user meant}, unless the user insists. */
public final class LiteralOption {
    @Option(
            names = "--literal",
            description = "Take the prefix as typed, even if it matches both a folder and other names, or if it ends"
                    + " with * and matches nothing.")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }

    /** @param lookup returns what {@link TypedPrefix#slip} takes, or nothing if the user may not read the names */
    public void check(String prefix, Function<TypedPrefix, Optional<Collection<String>>> lookup) {
        var typed = new TypedPrefix(prefix);
        if (!isGiven && typed.isDoubtful()) {
            lookup.apply(typed).flatMap(typed::slip).ifPresent(slip -> {
                throw new CommandFailure(ExitCode.USAGE, slip)
                        .withAdvice("Nothing was changed. To take it as typed, add --literal.");
            });
        }
    }

    /** Call this when a deletion has found nothing. */
    public void checkUnmatched(String name) {
        check(name, typed -> Optional.of(List.of()));
    }
}
