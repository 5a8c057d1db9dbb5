package dev.parley.spring;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Reads Actuator's health by reflection, because Spring Boot 3 and 4 have the same methods in different packages. */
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
        Object endpoint = context.getBean(ENDPOINT);
        Object health = ReflectionUtils.invokeMethod(ClassUtils.getMethod(endpoint.getClass(), "health"), endpoint);
        if (health == null || !FAILING.contains(status(health))) {
            return Optional.empty();
        }
        Set<String> failing = new TreeSet<>();
        var composite = new BeanWrapperImpl(health);
        if (composite.isReadableProperty("components")
                && composite.getPropertyValue("components") instanceof Map<?, ?> components) {
            components.forEach((name, component) -> {
                if (FAILING.contains(status(component))) {
                    failing.add(name.toString());
                }
            });
        }
        return Optional.of("Actuator's health is " + status(health)
                + (failing.isEmpty() ? "" : ": " + String.join(", ", failing)));
    }

    private static String status(Object health) {
        return String.valueOf(new BeanWrapperImpl(health).getPropertyValue("status"));
    }
}
