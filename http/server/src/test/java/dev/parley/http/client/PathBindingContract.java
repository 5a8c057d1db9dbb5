package dev.parley.http.client;

import static dev.parley.http.client.ClientCallsContract.awaitValue;
import static dev.parley.http.client.ClientCallsContract.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ClusterConfig;
import dev.parley.client.ConfigBinding;
import dev.parley.client.ParleyClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a binding of a plain path finds and keeps, both on a real node and in the stand-in. */
interface PathBindingContract {
    record Mail(String host, Integer port) {}

    record Tuning(String mode, Optional<Integer> threads) {
        public Tuning {
            mode = Objects.requireNonNullElse(mode, "auto");
        }
    }

    ParleyClient client();

    @Test
    default void aPathStandsForTheEntryOrTheFolderWhicheverExists() {
        ParleyClient parley = client();
        ClusterConfig config = parley.config();
        config.setClusterWide(Map.of("mail/host", "a", "mail/port", 25, "mailbox/host", "other"));
        ConfigBinding<Mail> mail = parley.bind("mail", Mail.class);
        assertEquals(new Mail("a", 25), mail.get());

        config.setClusterWide("mail/host", "b");
        awaitValue(new Mail("b", 25), mail::get);
        config.setClusterWide(Map.of("mail", new Mail("c", 26)), List.of("mail/host", "mail/port"));
        awaitValue(new Mail("c", 26), mail::get);
        config.setClusterWide(Map.of("mail/host", "d", "mail/port", 27), List.of("mail"));
        awaitValue(new Mail("d", 27), mail::get);
    }

    @Test
    default void onlyAFolderWhoseTypeHasDefaultsMayBeEmpty() {
        ParleyClient parley = client();
        for (String path : List.of("mial", "mial/")) {
            var refusal = assertThrows(IllegalArgumentException.class, () -> parley.bind(path, Mail.class));
            assertTrue(refusal.toString().contains("nothing is stored"), refusal::toString);
        }
        assertThrows(IllegalArgumentException.class, () -> parley.bind("tuning", Tuning.class));
        assertEquals(
                new Tuning("auto", Optional.empty()),
                parley.bind("tuning/", Tuning.class).get());
        assertEquals(Map.of(), parley.bind("flags/", Map.class).get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders/prod/tuning", "orders/prod/tuning/", "app"})
    default void theValuesOutliveTheirService(String path) throws Exception {
        ParleyClient parley = client();
        BlockingQueue<Map<?, ?>> values = new LinkedBlockingQueue<>();
        parley.config().setClusterWide("orders/prod/tuning/mode", "fast");
        if (path.equals("app")) {
            parley.app("orders", "prod").bind("tuning", Map.class, values::add);
        } else {
            parley.bind(path, Map.class, values::add);
        }
        assertEquals(Map.of("mode", "fast"), next(values));

        parley.config().delete("orders/prod/tuning/mode");
        assertNull(values.poll(1, TimeUnit.SECONDS));
        parley.config().setClusterWide("orders/prod/tuning/mode", "slow");
        assertEquals(Map.of("mode", "slow"), next(values));
    }

    @Test
    default void aFolderOfALiveServiceCanBecomeEmpty() {
        ParleyClient parley = client();
        parley.config().setClusterWide(Map.of("orders/prod/flags/sale", true, "orders/_base/port", 80));
        ConfigBinding<?> flags = parley.bind("orders/prod/flags/", Map.class);

        parley.config().delete("orders/prod/flags/sale");

        awaitValue(Map.of(), flags::get);
    }
}
