package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.client.ParleyClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.SmartLifecycle;

@Timeout(120)
class ShutdownTest {
    /** Stops in the first phase, before a web server would. */
    static class Server implements SmartLifecycle {
        private final ParleyClient parley;

        @Nullable
        List<String> listedAtStop;

        Server(ParleyClient parley) {
            this.parley = parley;
            parley.register("orders", "web-1");
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            listedAtStop = parley.instances("orders").get();
        }

        @Override
        public boolean isRunning() {
            return true;
        }
    }

    @Test
    void registrationsEndFirstAndTheClientStaysUsable() {
        Server server;
        try (var service = new TestService(Server.class)) {
            server = service.bean(Server.class);
        }
        assertEquals(List.of(), server.listedAtStop);
    }
}
