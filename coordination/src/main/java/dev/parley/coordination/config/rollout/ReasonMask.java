package dev.parley.coordination.config.rollout;

import com.google.common.base.Ascii;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Removes secrets from the reason that a client gives in a report, before the node stores it or shows it to anybody. Only secrets that the
 * reporter may read are masked, or a report would be a way to test guesses.
 */
public record ReasonMask(SealingKeys keys) {
    /** Errors often quote only a piece of a secret, such as the password in a URL, so every shared run of this length is masked. */
    private static final int RUN_CHARS = 6;

    /** The prefixes of the layers that a client which reports on a path or a prefix is likely to read as well. */
    public static List<String> layersAround(String path) {
        int slash = path.indexOf('/');
        return List.of(slash < 0 ? path : path.substring(0, slash + 1), LayerNames.SHARED + "/");
    }

    /** Adds the reporter's own layers, unless they stand for the whole configuration, which is too much to open for each report. */
    public static List<String> withOwn(List<String> layers, List<String> own) {
        return Stream.concat(layers.stream(), own.stream().filter(layer -> !layer.isEmpty()))
                .toList();
    }

    /** An acknowledgement as it is stored: without secrets in its reason, and with the layers that the reason can quote. */
    public ConfigCommand.ReportConfig applyTo(
            ConfigCommand.ReportConfig report, Predicate<Need> may, StateSnapshot read) {
        List<String> own =
                OwnLayers.presumed(may, read, Stream.of(report.scope().range()));
        List<String> layers = withOwn(layersAround(report.scope().text().utf8()), own);
        String reason = apply(report.reason(), may, read, layers, List.of(report.revision()));
        return new ConfigCommand.ReportConfig(
                report.client(), report.scope(), report.revision(), report.applied(), reason, own);
    }

    /** @param revisions at which the client got its values. A roll-out that another canary has stopped is no longer in the newest state */
    public String apply(
            String reason, Predicate<Need> may, StateSnapshot read, Collection<String> prefixes, List<Long> revisions) {
        if (reason.isEmpty() || keys.ids().isEmpty() || !may.test(new Need.Somewhere(Verb.READ, AccessKind.SECRET))) {
            return reason;
        }
        var text = new MaskedText(reason);
        long oldest = ClusterState.compactionRevision(read.view());
        Stream.concat(revisions.stream(), Stream.of(read.revision()))
                .map(revision -> Math.min(Math.max(revision, oldest), read.revision()))
                .distinct()
                .forEach(revision -> prefixes.forEach(
                        prefix -> hideSecrets(text, may, read, KeyRange.prefix(Bytes.utf8(prefix)), revision)));
        return text.toString();
    }

    private void hideSecrets(MaskedText text, Predicate<Need> may, StateSnapshot read, KeyRange range, long revision) {
        read.view().scan(Keyspace.CONFIG, range, revision, false, (path, stored) -> {
            hideSecrets(text, may, path, ConfigEntry.of(stored).json());
            return true;
        });
        read.view().scan(Keyspace.CONFIG_TRAIL, range, revision, false, (path, trail) -> {
            PathTrail.of(trail)
                    .running()
                    .flatMap(PathTrail.Running::entry)
                    .ifPresent(entry -> hideSecrets(
                            text, may, path, ConfigEntry.decode(entry).json()));
            return true;
        });
    }

    private void hideSecrets(MaskedText text, Predicate<Need> may, Key path, Bytes json) {
        LayerPath.split(path)
                .map(LayerPath::layer)
                .filter(layer -> SealedText.needsOpening(json) && may.test(HistoryRedactor.toOpen(layer)))
                .ifPresent(layer -> keys.secretsIn(layer, json).forEach(secret -> {
                    text.hide(secret.strip());
                    text.hide(URLEncoder.encode(secret, StandardCharsets.UTF_8));
                    text.hide(new String(JsonStringEncoder.getInstance().quoteAsCharArray(secret)));
                }));
    }

    private static final class MaskedText {
        private final String text;
        private final String lowerCase;
        private final Set<String> runs = new HashSet<>();
        private final BitSet hidden = new BitSet();

        MaskedText(String text) {
            this.text = text;
            this.lowerCase = Ascii.toLowerCase(text);
            for (int start = 0; start + RUN_CHARS <= text.length(); start++) {
                runs.add(lowerCase.substring(start, start + RUN_CHARS));
            }
        }

        void hide(String secret) {
            String wanted = Ascii.toLowerCase(secret);
            int length = Math.min(RUN_CHARS, wanted.length());
            for (int start = 0; length > 0 && start + length <= wanted.length(); start++) {
                String run = wanted.substring(start, start + length);
                if (length < RUN_CHARS || runs.remove(run)) {
                    for (int at = lowerCase.indexOf(run); at >= 0; at = lowerCase.indexOf(run, at + 1)) {
                        hidden.set(at, at + length);
                    }
                }
            }
        }

        @Override
        public String toString() {
            var masked = new StringBuilder();
            boolean wasHidden = false;
            for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
                if (!hidden.get(at)) {
                    masked.appendCodePoint(text.codePointAt(at));
                } else if (!wasHidden) {
                    masked.append("***");
                }
                wasHidden = hidden.get(at);
            }
            return masked.toString();
        }
    }
}
