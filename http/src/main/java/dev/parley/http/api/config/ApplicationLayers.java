package dev.parley.http.api.config;

import dev.parley.http.appconfig.LayerStack;
import dev.parley.http.appconfig.MergedConfig;
import java.util.function.Supplier;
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
    private volatile @Nullable Body lastBody;

    ApplicationLayers(LayerStack stack, MergedConfig merged) {
        this.stack = stack;
        this.merged = merged;
    }

    public LayerStack stack() {
        return stack;
    }

    MergedConfig merged() {
        return merged;
    }

    /**
     * Renders a response body, unless the previous client asked for the same form. The caller must not change the result.
     *
     * @param render may depend only on these layers and on the form
     */
    byte[] body(String form, Supplier<byte[]> render) {
        Body body = lastBody;
        if (body == null || !body.form().equals(form)) {
            body = new Body(form, render.get());
            lastBody = body;
        }
        return body.bytes();
    }
}
