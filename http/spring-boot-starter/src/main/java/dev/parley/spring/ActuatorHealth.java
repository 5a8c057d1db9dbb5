package dev.parley.spring;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.context.ConfigurableApplicationContext;

/** Reads Actuator's health. Actuator is optional, so this class must not touch its classes before it has found the endpoint. */
final class ActuatorHealth {
    private static final String ENDPOINT = "healthEndpoint";

    /** The statuses for which Actuator responds with 503. */
    private static final Set<String> FAILING = Set.of("DOWN", "OUT_OF_SERVICE");

    private ActuatorHealth() {}

    /** Names the failing components without their details, which may contain secrets. A service without Actuator counts as healthy. */
    static Optional<String> failure(ConfigurableApplicationContext context) {
        if (!context.containsBean(ENDPOINT)) {
            return Optional.empty();
        }
        HealthDescriptor health =
                context.getBean(ENDPOINT, HealthEndpoint.class).health();
        if (!isFailing(health)) {
            return Optional.empty();
        }
        String components = failingComponents(health);
        return Optional.of(
                "Actuator's health is " + health.getStatus() + (components.isEmpty() ? "" : ": " + components));
    }

    private static String failingComponents(HealthDescriptor health) {
        if (!(health instanceof CompositeHealthDescriptor composite) || composite.getComponents() == null) {
            return "";
        }
        return composite.getComponents().entrySet().stream()
                .filter(component -> isFailing(component.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static boolean isFailing(HealthDescriptor health) {
        return FAILING.contains(health.getStatus().getCode());
    }
}
