package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

final class ReorderedMapsTest {
    @ConfigurationProperties("gate")
    public static class Gate {
        private Map<String, Integer> rules = new LinkedHashMap<>();

        public Map<String, Integer> getRules() {
            return rules;
        }

        public void setRules(Map<String, Integer> rules) {
            this.rules = rules;
        }
    }

    @ConfigurationProperties("db")
    record Database(int pool, int port, Map<String, Integer> hosts) {}

    record Pool(Database database) {}

    @EnableConfigurationProperties({Gate.class, Database.class})
    static class Beans {
        @Bean
        Pool pool(Database database) {
            return new Pool(database);
        }
    }

    @Test
    void aLiveMapGetsItsNewOrder() {
        try (var service = new TestService(Beans.class)) {
            BeanRefresher refresher = service.refresher();
            TestService.setInOrder(refresher, "gate.rules[/login]", "gate.rules[/**]");
            assertEquals(
                    List.of("/login", "/**"),
                    List.copyOf(service.bean(Gate.class).getRules().keySet()));

            TestService.setInOrder(refresher, "gate.rules[/**]", "gate.rules[/login]");

            assertEquals(
                    List.of("/**", "/login"),
                    List.copyOf(service.bean(Gate.class).getRules().keySet()));
            assertEquals(Set.of(), service.needRestart());
        }
    }

    @Test
    void onlyTheOrderOfAMapCanNeedARestart() {
        try (var service = new TestService(Beans.class)) {
            BeanRefresher refresher = service.refresher();
            TestService.setInOrder(refresher, "db.pool", "db.port", "db.hosts.b", "db.hosts.a");
            service.bean(PendingRestart.class).markApplied("db");

            TestService.setInOrder(refresher, "db.port", "db.hosts.b", "db.hosts.a", "db.pool");
            assertEquals(Set.of(), service.needRestart());
            TestService.setInOrder(refresher, "db.port", "db.hosts.a", "db.hosts.b", "db.pool");
            assertEquals(Set.of("db.hosts"), service.needRestart());
            TestService.setInOrder(refresher, "db.port", "db.hosts.b", "db.hosts.a", "db.pool");
            assertEquals(Set.of(), service.needRestart());
        }
    }
}
