package dev.parley.coordination.config;

import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LayerPath;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * A value as schemas and validators get to see it.
 *
 * @param hasSecrets whether it contains secrets. The messages of schemas and validators may quote the value, and votes are stored in the
 *     log, so the faults of such a value only name the rule
 * @param isSealed whether {@code json} has the secrets in their sealed form
 */
record CheckedValue(Key path, Bytes json, boolean hasSecrets, boolean isSealed) {
    /**
     * @param mayOpen whether the recipient of the result may open the secrets of a layer
     * @throws SealingFailure if this node cannot open a secret, whoever the recipient is
     */
    static CheckedValue of(Key path, Bytes json, SealingKeys keys, Predicate<String> mayOpen) {
        if (!SealedText.occursIn(json)) {
            return new CheckedValue(path, json, false, false);
        }
        Bytes opened = keys.open(path.toString(), json);
        boolean staysSealed =
                LayerPath.split(path).map(LayerPath::layer).filter(mayOpen).isEmpty();
        return new CheckedValue(path, staysSealed ? json : opened, true, staysSealed);
    }

    CheckedValue part(JsonNode part) {
        return new CheckedValue(path, Bytes.utf8(part.toString()), hasSecrets, isSealed);
    }
}
