package dev.parley.store.config;

import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.ProfilePaths;
import dev.parley.store.view.ApplicationSchemas;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The paths to which the schema of a prefix applies. A segment {@code *} of the prefix stands for any one segment. If the prefix ends
 * inside a layer, the schema also applies to the other spellings under which an application would get the same name.
 */
public final class SchemaScope {
    private static final int LAYER_SEGMENTS = 2;
    private static final int SEARCHES_MAX = 4_096;

    private final String prefix;
    private final List<String> segments;

    public SchemaScope(Key prefix) {
        this.prefix = prefix.toString();
        this.segments = List.of(this.prefix.split("/", -1));
    }

    /** The paths that the prefix can match as they are written. */
    public KeyRange writtenRange() {
        return rangeOf(segments.size());
    }

    /** The entries that can hold a value to which the schema applies. */
    public KeyRange range() {
        return rangeOf(LAYER_SEGMENTS);
    }

    /** Whether one of the paths is in the {@link #range}. */
    boolean mayApplyToAny(NavigableSet<Bytes> paths) {
        Bytes start = range().start();
        Bytes next = paths.ceiling(start);
        return next != null && next.startsWith(start);
    }

    /**
     * The ranges in which to look for the schemas of these paths, so that those of other applications need not be read. Such a prefix begins
     * with a star, continues the first segment of a path, or ends within that segment.
     */
    static Set<KeyRange> prefixesThatMayApplyTo(Collection<Bytes> paths) {
        Set<KeyRange> ranges = new LinkedHashSet<>(List.of(KeyRange.prefix(Bytes.utf8("*"))));
        for (Bytes path : paths) {
            for (int end = 1; end <= path.size(); end++) {
                Bytes start = Bytes.copyOf(path.unsafeArray(), 0, end);
                if (path.at(end - 1) == '/') {
                    ranges.add(KeyRange.prefix(start));
                    break;
                }
                ranges.add(KeyRange.single(new Key(start)));
            }
            if (ranges.size() > SEARCHES_MAX) {
                return Set.of(KeyRange.ALL);
            }
        }
        return ranges;
    }

    private KeyRange rangeOf(int segmentsMax) {
        List<String> fixed = segments.stream()
                .limit(segmentsMax)
                .takeWhile(segment -> !segment.equals("*"))
                .toList();
        return KeyRange.prefix(Bytes.utf8(
                fixed.size() == segments.size()
                        ? prefix
                        : fixed.stream().map(segment -> segment + "/").collect(Collectors.joining())));
    }

    /** Whether the schema can apply to a covered path. Only the layer counts, because names within a layer have several spellings. */
    boolean overlaps(ProtectedScope scope) {
        if (scope.isProfile()) {
            return ProfilePaths.mayFeed(
                    scope.name(), Bytes.utf8(resolvedFor(ApplicationSchemas.SHARED + "/" + scope.name())));
        }
        String[] covered = scope.name().split("/", -1);
        return IntStream.range(0, Math.min(LAYER_SEGMENTS, Math.min(segments.size(), covered.length)))
                .allMatch(i -> segments.get(i).equals("*")
                        || segments.get(i).equals(covered[i])
                        || (i == segments.size() - 1 && covered[i].startsWith(segments.get(i)))
                        || (i == covered.length - 1 && segments.get(i).startsWith(covered[i])));
    }

    /** Whether the prefix ends with a star that is only a part of a segment, and so stands for itself. */
    public boolean endsWithLiteralStar() {
        return prefix.endsWith("*") && !segments.getLast().equals("*");
    }

    public boolean matchesLiterally(Key path) {
        return path.toString().startsWith(prefix);
    }

    /** Whether the path begins with the prefix, for some value of each star. */
    public boolean matches(String path) {
        return path.startsWith(resolvedFor(path));
    }

    /** Whether the path is in the layer of the prefix, and spells a name that the prefix covers. */
    public boolean matchesSpelling(String path) {
        int start = startOfName(path);
        if (start < 0) {
            return false;
        }
        boolean isFolder = prefix.endsWith("/");
        String resolved = resolvedFor(path);
        String wanted = resolved.substring(start, resolved.length() - (isFolder ? 1 : 0))
                .replace('/', '.');
        String name = path.substring(start).replace('/', '.');
        String relaxed = Spellings.relaxed(wanted);
        // Spring reads max-size from both MAX_SIZE and MAXSIZE.
        Stream<String> variables = Stream.of(wanted, relaxed).map(Spellings::variable);
        String variable = Spellings.variable(name);
        if (isFolder) {
            return Spellings.relaxed(name).startsWith(relaxed + ".")
                    || (name.equals(variable) && variables.anyMatch(each -> variable.startsWith(each + "_")));
        }
        return Spellings.relaxed(name).equals(relaxed) || variables.anyMatch(variable::equals);
    }

    /** Whether the prefix ends inside the layer of the path, so that it can cover a member of an object at that path. */
    public boolean endsInLayerOf(String path) {
        return startOfName(path) >= 0;
    }

    private int startOfName(String path) {
        String resolved = resolvedFor(path);
        int start = resolved.indexOf('/', resolved.indexOf('/') + 1) + 1;
        return start > 0 && start < resolved.length() && path.regionMatches(0, resolved, 0, start) ? start : -1;
    }

    /** The prefix with each star replaced by the path's segment. */
    private String resolvedFor(String path) {
        if (!segments.contains("*")) {
            return prefix;
        }
        String[] actual = path.split("/", -1);
        return IntStream.range(0, segments.size())
                .mapToObj(i -> segments.get(i).equals("*") && i < actual.length ? actual[i] : segments.get(i))
                .collect(Collectors.joining("/"));
    }
}
