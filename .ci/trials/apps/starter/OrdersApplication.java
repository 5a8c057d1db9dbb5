package shop;

import dev.parley.client.ParleyClient;
import dev.parley.spring.RunOnce;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The service around the examples of docs/guides/spring-boot.md, with further beans that a bad value can break. */
@SpringBootApplication
@ConfigurationPropertiesScan
@EnableScheduling
public class OrdersApplication {
    @Lazy
    @Component
    static class Exporter {
        Exporter(@Value("${export.rows:100}") int rows) {
            System.out.println("created the lazy bean");
        }
    }

    @ConfigurationProperties("bank")
    record Bank(@DefaultValue("") String key) {
        Bank {
            if (key.contains(" ")) {
                throw new IllegalArgumentException("malformed key " + key);
            }
        }
    }

    @Component
    @ConditionalOnProperty("orders.fatal")
    static class Fatal {
        Fatal() {
            throw new IllegalStateException("no such warehouse");
        }
    }

    @Component
    static class Sweeper {
        private final ParleyClient parley;

        Sweeper(ParleyClient parley) {
            this.parley = parley;
        }

        /** Prints the claim of the current run, which a second run in the same period would print again. */
        @Scheduled(fixedRateString = "2s")
        @RunOnce("${orders.job:orders-sweep}")
        void sweep() {
            System.out.println("swept " + parley.keys().get("once-per/orders-sweep").orElseThrow().value());
        }
    }

    @Bean
    HealthIndicator stock(Environment environment) {
        return () -> (environment.containsProperty("orders.sick") ? Health.down() : Health.up()).build();
    }

    public static void main(String[] args) {
        SpringApplication.run(OrdersApplication.class, args);
    }
}
