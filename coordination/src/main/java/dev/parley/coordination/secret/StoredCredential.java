package dev.parley.coordination.secret;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Hooks;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A password that the nodes themselves present to another service: the URL of a hook, or the client secret of an issuer. It is stored as
 * plain text if it was saved by a node without a key, or below format level 14.
 *
 * @param kind {@code hook} or {@code issuer}
 * @param stored the sealed or plain text
 */
public record StoredCredential(String kind, String name, String stored) {
    private static final String HOOK = "hook";

    public static StoredCredential ofHook(String id, String stored) {
        return new StoredCredential(HOOK, id, stored);
    }

    public static StoredCredential ofIssuer(String name, String stored) {
        return new StoredCredential("issuer", name, stored);
    }

    public static StoredCredential of(Hooks.Hook hook) {
        String sealed = hook.options().sealedUrl();
        return ofHook(hook.id(), sealed.isEmpty() ? hook.url() : sealed);
    }

    public static StoredCredential of(Access.Issuer issuer) {
        return ofIssuer(issuer.name(), issuer.settings().clientSecret());
    }

    public static List<StoredCredential> all(StateView view) {
        long newest = view.position().revision();
        return Stream.concat(
                        Hooks.all(view, newest).stream().map(StoredCredential::of),
                        Access.issuers(view, newest).stream().map(StoredCredential::of))
                .filter(credential -> !credential.stored().isEmpty())
                .toList();
    }

    /** The revision that last changed the hook or issuer, which must exist in the view. */
    public long revision(StateView view) {
        long newest = view.position().revision();
        return kind.equals(HOOK)
                ? Hooks.find(view, name, newest).orElseThrow().revision()
                : Access.issuer(view, name, newest).orElseThrow().revision();
    }

    public boolean isSealed() {
        return stored.startsWith(SealedText.PREFIX);
    }

    /** Empty for plain text. */
    public Optional<String> keyId() {
        return SealedText.keyIdOf(stored);
    }

    /** Whether the text is sealed with the key that seals new secrets. */
    public boolean isCurrent(SealingKeys keys) {
        return keyId().isPresent() && keyId().equals(keys.ids().stream().findFirst());
    }

    /** @throws SealingFailure when the keys cannot open the text */
    public String open(SealingKeys keys) {
        return isSealed() ? keys.openText(binding(), stored) : stored;
    }

    /**
     * Returns the text sealed with the current key.
     *
     * @throws SealingFailure when there is no key, or the keys cannot open the text
     */
    public String seal(SealingKeys keys, RandomGenerator nonces) {
        return keys.seal(binding(), open(keys), nonces);
    }

    /** Why the keys cannot open the text; empty if they can. */
    public Optional<String> problem(SealingKeys keys) {
        try {
            open(keys);
            return Optional.empty();
        } catch (SealingFailure failure) {
            return Optional.of(failure.sentence());
        }
    }

    /** The permission to know that the hook or issuer exists. */
    public Need toList() {
        return Need.of(Verb.READ, kind.equals(HOOK) ? AccessKind.HOOK : AccessKind.ACCESS, name);
    }

    /** Has no slash and so equals no layer. Nobody can therefore have the text opened by copying it into the configuration. */
    private String binding() {
        return kind + " " + name;
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return binding();
    }
}
