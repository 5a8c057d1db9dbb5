package dev.parley.released;

import dev.parley.client.KeyChange;
import dev.parley.client.Keys;
import dev.parley.client.ParleyClient;
import dev.parley.client.WatchEvent;

/** Runs with a release's Java client, and prints what each of its three ways to follow changes delivers, after the name of that way. */
final class ReleasedDataWatchProgram {
    /** One of the registers of {@link ReleasedDataLoad}. */
    static final String KEY = "load/0";

    record Database(String host, int port) {}

    private ReleasedDataWatchProgram() {}

    /** Takes the endpoints, separated by commas, and the first revision to watch. */
    public static void main(String[] arguments) {
        try (var parley = ParleyClient.of(arguments[0].split(","));
                var watch = parley.keys().watch(Keys.withPrefix(KEY), Long.parseLong(arguments[1]))) {
            parley.bind(
                    ReleasedDataChanges.LAYER + "db/", Database.class, next -> System.out.println("prefix " + next));
            parley.app(ReleasedDataChanges.SERVICE, "prod")
                    .bind("db/", Database.class, next -> System.out.println("layers " + next));
            for (WatchEvent event : watch) {
                var put = (KeyChange.Stored)
                        ((WatchEvent.Changed) event).changes().getFirst();
                System.out.println("key " + put.entry().value().text());
            }
        }
    }
}
