package dev.parley.coordination.config.change;

import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.StringNode;

/**
 * Seals a secret for a layer that the requester may write. Nothing is stored.
 *
 * @param nonces cryptographically strong
 */
public record SecretSealing(SealingKeys keys, RandomGenerator nonces) {
    /**
     * @param source the layer to which the value is bound if it is sealed, and otherwise the layer itself
     * @param value in plain text, or sealed in order to get the current key or another layer
     */
    public record Secret(String source, String layer, String value, boolean isSealed) {}

    public String seal(ChangeContext context, Secret secret) {
        context.require(Need.of(Verb.WRITE, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(secret.layer()))));
        // The requester's permissions are checked against the newest state.
        context.readNewest().close();
        if (!secret.source().equals(secret.layer())) {
            context.audit().copiesSecret(secret.source(), secret.layer());
            // The copy discloses the secret to every reader of the other layer.
            context.require(HistoryRedactor.toOpen(secret.source()));
            context.audit().requireRecord();
        }
        try {
            return secret.isSealed()
                    ? keys.reseal(secret.source(), secret.layer(), secret.value(), nonces)
                    : keys.seal(secret.layer(), secret.value(), nonces);
        } catch (SealingFailure failure) {
            throw secret.isSealed() && hasKeysOf(secret.value())
                    ? RefusedChange.field("/sealed", failure.sentence())
                    : RefusedChange.of(Flaw.KEY_MISSING, failure.sentence());
        }
    }

    private boolean hasKeysOf(String sealed) {
        return keys.ids()
                .containsAll(
                        SealedText.keyIds(Bytes.utf8(StringNode.valueOf(sealed).toString())));
    }
}
