package dev.parley.client;

import java.util.List;
import java.util.Set;

/**
 * The unmerged layers of an application, for a framework that has its own rules for merging and binding properties.
 *
 * @param layers those that have entries, weakest first
 * @param secrets the decrypted secrets among the values
 */
public record PropertyLayers(List<Layer> layers, Set<String> secrets) {
    public PropertyLayers {
        layers = List.copyOf(layers);
        secrets = Set.copyOf(secrets);
    }

    /** @param prefix such as {@code orders/prod/} */
    public record Layer(String prefix, List<Property> properties) {
        public Layer {
            properties = List.copyOf(properties);
        }
    }

    /**
     * @param name such as {@code db.hosts[0].port}. The key of a map is in brackets if it is a negative number or a fraction
     * @param value a boolean, an integer or a string. Other numbers are strings, so that they keep their digits. A null and an empty list
     *     are the empty string. An empty object is no property, unless an element of a list has nothing else
     */
    public record Property(String name, Object value) {
        /** Leaves out the value, which may be a secret. */
        @Override
        public String toString() {
            return name;
        }
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return layers.toString();
    }
}
