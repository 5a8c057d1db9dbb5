package dev.parley.http.api.secret;

import dev.parley.coordination.hook.HookUrls;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.IssuerCommand;
import java.util.random.RandomGenerator;

/**
 * Seals the URL of a hook or the client secret of an issuer before its command enters the log.
 *
 * @param nonces cryptographically strong
 */
public record CredentialSealer(SealingKeys keys, RandomGenerator nonces) {
    /** Returns the command as it is if this node has no key. */
    public HookCommand.Save sealIfPossible(HookCommand.Save put) {
        if (keys.ids().isEmpty()) {
            return put;
        }
        String sealed = StoredCredential.ofHook(put.id(), put.url()).seal(keys, nonces);
        return HookCommand.Save.of(
                put.id(),
                put.event(),
                HookUrls.origin(put.url()),
                put.priority(),
                put.scope(),
                put.options().withSealedUrl(sealed));
    }

    /** Returns the command as it is if it has no secret, or this node has no key. */
    public IssuerCommand.PutIssuer sealIfPossible(IssuerCommand.PutIssuer put) {
        String secret = put.settings().clientSecret();
        if (secret.isEmpty() || keys.ids().isEmpty()) {
            return put;
        }
        String sealed = StoredCredential.ofIssuer(put.issuer(), secret).seal(keys, nonces);
        return new IssuerCommand.PutIssuer(put.issuer(), put.settings().withClientSecret(sealed), false, put.keys());
    }
}
