package dev.parley.http.api.config;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerStack;
import dev.parley.coordination.config.layer.MergedConfig;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The layers of an application at one revision, both as they are stored and merged. Thread-safe, because {@link MergeCache} gives one
 * instance to all clients that see the same layers.
 */
public final class ApplicationLayers {
    private record Body(String form, byte[] bytes) {}

    private final LayerStack stack;
    private final MergedConfig merged;

    /** Only one body is kept, because the cache's estimate of a merge's size includes one. */
    private final AtomicReference<@Nullable Body> lastBody;

    private volatile @Nullable ApplicationLayers opened;

    ApplicationLayers(LayerStack stack, MergedConfig merged) {
        this(stack, merged, new AtomicReference<>());
    }

    private ApplicationLayers(LayerStack stack, MergedConfig merged, AtomicReference<@Nullable Body> lastBody) {
        this.stack = stack;
        this.merged = merged;
        this.lastBody = lastBody;
    }

    /** These layers at another revision at which they have the same entries. Both instances share the rendered body. */
    ApplicationLayers at(long revision) {
        return new ApplicationLayers(new LayerStack(revision, stack.layers()), merged, lastBody);
    }

    /**
     * These layers with their secrets in plain text, for a caller whose permission has been checked. The result is kept, so that a fleet costs
     * one decryption and one merge. That exposes nothing new to a heap dump, because the keys are in the same heap.
     */
    ApplicationLayers opened(UnaryOperator<ConfigLayer> open) {
        ApplicationLayers result = opened;
        if (result == null) {
            List<ConfigLayer> layers = stack.layers().stream().map(open).toList();
            result = new ApplicationLayers(new LayerStack(stack.revision(), layers), MergedConfig.of(layers));
            opened = result;
        }
        return result;
    }

    public LayerStack stack() {
        return stack;
    }

    public MergedConfig merged() {
        return merged;
    }

    /**
     * Renders a response body, unless the previous client asked for the same form. The caller must not change the result.
     *
     * @param render may depend only on the entries and on the form, so a form that shows the revision must include it in its name
     */
    public byte[] body(String form, Supplier<byte[]> render) {
        Body body = lastBody.get();
        if (body == null || !body.form().equals(form)) {
            body = new Body(form, render.get());
            lastBody.set(body);
        }
        return body.bytes();
    }
}
