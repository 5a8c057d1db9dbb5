package dev.parley.client;

import dev.parley.client.config.RequestedLayers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The configuration of one application, merged from the layers of its profiles. Get one from {@link ParleyClient#app}. */
public final class AppClient {
    private final BindingContext bindings;
    private final RequestedLayers requested;
    private final boolean keepsValues;

    AppClient(BindingContext bindings, String application, List<String> profiles) {
        this(bindings, new RequestedLayers(application, profiles.isEmpty() ? List.of("default") : profiles), true);
    }

    private AppClient(BindingContext bindings, RequestedLayers requested, boolean keepsValues) {
        this.bindings = bindings;
        this.requested = requested;
        this.keepsValues = keepsValues;
    }

    /**
     * Returns a client whose bindings keep their values and their cache when the application's own layers lose their last entry, which is
     * the default. They report that change as rejected. Every other deletion arrives, and so does the revert of a roll-out of the
     * application's first values.
     */
    public AppClient keepingValuesIfDeleted() {
        return new AppClient(bindings, requested, true);
    }

    /** Returns a client whose bindings get every deletion, even that of the whole application. */
    public AppClient followingEveryDeletion() {
        return new AppClient(bindings, requested, false);
    }

    /**
     * Binds a part of the application's configuration to a record, with its secrets opened, and follows its changes.
     *
     * <p>If a value does not fit {@code type}, or the record's constructor or {@code apply} throws, the previous value stays in use. The
     * client reports each changed layer as applied or rejected, so a roll-out of a bad value stops.
     *
     * @param path relative to the layers, such as {@code db/}; slashes and dots are equivalent. An empty path binds everything
     * @param type a record whose components are required unless they are {@code Optional}; values that it has no component for are
     *     ignored
     * @param apply puts a value into use, for example by resizing a pool. It gets the first value before this method returns, and later
     *     ones on the binding's own thread
     * @throws ParleyException if a node refuses the read, or if no node answers and there is no {@linkplain ClientSettings#withCache
     *     cached} value
     * @throws RuntimeException what {@code type} or {@code apply} threw for the first value, unless a cached value could take its place
     */
    public <T> ConfigBinding<T> bind(String path, Class<T> type, Consumer<? super T> apply) {
        var source = new LayersSource(bindings.nodes(), requested, keepsValues, path, type);
        return ConfigBinding.open(source, bindings, type, apply);
    }

    /** As {@link #bind(String, Class, Consumer)}, for a program that calls {@link ConfigBinding#get()} whenever it needs the value. */
    public <T> ConfigBinding<T> bind(String path, Class<T> type) {
        return bind(path, type, value -> {});
    }

    /**
     * As {@link #bind(String, Class, Consumer)}, but delivers the unmerged layers.
     *
     * @param healthCheck as for {@link ConfigBinding#withHealthCheck}; it covers the first value too
     */
    public ConfigBinding<PropertyLayers> bindLayers(Consumer<PropertyLayers> apply, BooleanSupplier healthCheck) {
        return openLayers(apply, healthCheck, Optional.empty());
    }

    /**
     * As {@link #bindLayers(Consumer, BooleanSupplier)}, for a framework that uses some values only when it starts, such as Spring Boot. The
     * first call of {@code apply} must last until the program has started. If it has failed in the previous process, {@code apply} first gets
     * the cached values of the last successful start.
     *
     * @param pendingRestart is called after {@code apply}. It returns the names that need a restart, each with an object that stays equal
     *     for as long as the name's value does. Only the names are reported
     */
    public ConfigBinding<PropertyLayers> bindLayers(
            Consumer<PropertyLayers> apply, BooleanSupplier healthCheck, Supplier<Map<String, ?>> pendingRestart) {
        return openLayers(apply, healthCheck, Optional.of(pendingRestart));
    }

    private ConfigBinding<PropertyLayers> openLayers(
            Consumer<PropertyLayers> apply,
            BooleanSupplier healthCheck,
            Optional<Supplier<Map<String, ?>>> pendingRestart) {
        var source = new LayersSource(bindings.nodes(), requested, keepsValues, "", PropertyLayers.class);
        return ConfigBinding.open(
                source, bindings, PropertyLayers.class, apply, layers -> healthCheck.getAsBoolean(), pendingRestart);
    }
}
