package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;

@Timeout(120)
class ActuatorHealthTest {
    @ImportAutoConfiguration({HealthContributorRegistryAutoConfiguration.class, HealthEndpointAutoConfiguration.class})
    static class Shop {
        @Bean
        HealthIndicator stock(Environment environment) {
            return () -> Health.status(environment.getProperty("stock", "UP"))
                    .withDetail("password", "secret")
                    .build();
        }

        @Bean
        HealthIndicator till() {
            return () -> Health.up().build();
        }

        @Bean
        Probe probe(ConfigurableApplicationContext context) {
            return new Probe(context);
        }
    }

    record Probe(ConfigurableApplicationContext context) {
        Optional<String> failure() {
            return ActuatorHealth.failure(context);
        }
    }

    @Test
    void aFailureNamesOnlyTheFailingComponents() {
        try (var service = new TestService(Shop.class, "management.endpoints.web.exposure.include=health")) {
            Probe probe = service.bean(Probe.class);
            assertEquals(Optional.empty(), probe.failure());

            service.set(Map.of("stock", "OUT_OF_SERVICE"));

            assertEquals(Optional.of("Actuator's health is OUT_OF_SERVICE: stock"), probe.failure());
        }
    }

    @Test
    void aServiceWithoutActuatorsClassesIsHealthy() throws Throwable {
        URL starter = ActuatorHealth.class.getProtectionDomain().getCodeSource().getLocation();
        var withoutActuator = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("org.springframework.boot.health.") || name.startsWith("dev.parley.spring.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        try (var loader = new URLClassLoader(new URL[] {starter}, withoutActuator);
                var context = new GenericApplicationContext()) {
            context.refresh();
            var lookup = MethodHandles.privateLookupIn(
                    loader.loadClass(ActuatorHealth.class.getName()), MethodHandles.lookup());

            Object result = lookup.findStatic(
                            lookup.lookupClass(),
                            "failure",
                            MethodType.methodType(Optional.class, ConfigurableApplicationContext.class))
                    .invoke(context);

            assertEquals(Optional.empty(), result);
        }
    }
}
