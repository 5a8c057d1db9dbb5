package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.client.InMemoryParley;
import dev.parley.client.ParleyClient;
import dev.parley.client.PropertyLayers;
import dev.parley.client.config.RejectionReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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

    Set<String> needRestart() {
        return bean(PendingRestart.class).names();
    }

    /** An in-memory cluster has no secrets, so this bypasses it. */
    void setSecret(String name, String secret, Map<String, String> others) {
        List<PropertyLayers.Property> properties = new ArrayList<>(List.of(new PropertyLayers.Property(name, secret)));
        others.forEach((other, value) -> properties.add(new PropertyLayers.Property(other, value)));
        refresher()
                .apply(new PropertyLayers(
                        List.of(new PropertyLayers.Layer("orders/_base/", properties)), Set.of(secret)));
    }

    /** Applies layers without the in-memory cluster, which has neither secrets nor files. */
    BeanRefresher refresher() {
        var connection = bean(ParleyBootstrap.Connection.class);
        return new BeanRefresher(context, connection.sources(), connection.pending(), new RejectionReasons());
    }

    /** Each name gets the value 1. */
    static void setInOrder(BeanRefresher refresher, String... names) {
        List<PropertyLayers.Property> properties = Stream.of(names)
                .map(name -> new PropertyLayers.Property(name, 1))
                .toList();
        refresher.apply(new PropertyLayers(List.of(new PropertyLayers.Layer("orders/_base/", properties)), Set.of()));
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
