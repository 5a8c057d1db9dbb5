package dev.parley.http.api.plan;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.config.ProposedLayers;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The snapshot from which one request computes its changes, and what the caller may do with it.
 *
 * @param resealed the sealed texts that this request has made
 */
record Planning(ApiRequest request, OpenRead read, Map<SecretCopies.Copy, String> resealed) {
    Planning(ApiRequest request, OpenRead read) {
        this(request, read, new HashMap<>());
    }

    Caller caller() {
        return request.caller();
    }

    boolean mayRead(Key path) {
        return caller().may(Need.of(Verb.READ, AccessKind.CONFIG, path));
    }

    static Need toRead(String prefix) {
        return Need.of(Verb.READ, AccessKind.CONFIG, range(prefix));
    }

    static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }

    ProposedLayers storedLayers() {
        return new ProposedLayers(read, request, List.of(), () -> false);
    }

    /**
     * Reads a layer whatever the caller's permissions are, and charges it to the request's memory.
     *
     * @throws UnrepresentableConfig if the layer is too large to be read
     */
    ConfigLayer layer(String prefix) {
        ConfigLayer layer = storedLayers().stored(prefix);
        request.heap().require(ProposedLayers.heapToMerge(List.of(layer)));
        return layer;
    }

    Optional<Bytes> current(Key path) {
        return valueAt(read, path);
    }

    static Optional<Bytes> valueAt(OpenRead snapshot, Key path) {
        return snapshot.get(Keyspace.CONFIG, path)
                .map(live -> ConfigEntry.of(live).json());
    }

    boolean isEmpty(String prefix) {
        List<Key> first = new ArrayList<>(1);
        read.scan(Keyspace.CONFIG, range(prefix), false, (path, live) -> !first.add(path));
        return first.isEmpty();
    }

    /**
     * The change that gives a path the value that it has in an earlier snapshot.
     *
     * @throws Problem if that value is withheld from the caller, because restoring it would reveal it
     */
    ConfigChange restoration(OpenRead past, Key path, HistoryRedactor redactor) {
        Optional<Version.Live> then = past.get(Keyspace.CONFIG, path);
        if (then.filter(live -> !redactor.redact(read.view(), path, live).equals(live))
                .isPresent()) {
            LayerPath.split(path)
                    .map(LayerPath::layer)
                    .map(HistoryRedactor::toOpen)
                    .ifPresent(caller()::require);
        }
        return new ConfigChange(path, then.map(live -> ConfigEntry.of(live).json()));
    }

    static String application(JsonObject body, String field) {
        String name = body.requiredText(field);
        if (!LayerNames.isApplication(name)) {
            throw Problem.field(body.pointer(field), "The name of a service must be " + LayerNames.RULE + ".");
        }
        return name;
    }
}
