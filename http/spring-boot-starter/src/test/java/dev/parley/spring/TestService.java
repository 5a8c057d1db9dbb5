package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.client.InMemoryParley;
import dev.parley.client.ParleyClient;
import java.util.Map;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/** A Spring Boot application with some beans, on an in-memory cluster. */
final class TestService implements AutoCloseable {
    private final ConfigurableApplicationContext context;

    @AutoConfigurationPackage
    @EnableConfigurationProperties
    static class Base {}

    /** @param properties stand for the service's own files */
    TestService(Class<?> beans, String... properties) {
        context = builder(beans)
                .properties("parley.in-memory=true")
                .properties(properties)
                .run();
    }

    static SpringApplicationBuilder builder(Class<?> beans) {
        return new SpringApplicationBuilder(Base.class, PropertyPlaceholderAutoConfiguration.class, beans)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties("spring.application.name=orders");
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    String property(String name) {
        return context.getEnvironment().getProperty(name, "");
    }

    void set(Map<String, ?> values) {
        bean(InMemoryParley.class).configure("orders", values);
    }

    void delete(String name) {
        bean(ParleyClient.class).config().delete("orders/_base/" + name);
        set(Map.of("last-deleted", name));
    }

    String rejectionOf(Map<String, ?> values) {
        return String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> set(values)).getMessage());
    }

    @Override
    public void close() {
        context.close();
    }
}
