package dev.parley.http.message;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.Precondition.Match;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The headers {@code If-Match} and {@code If-None-Match}, RFC 9110 section 13.1: lists, {@code *} and weak tags. {@code If-Match}
 * compares strongly, so a weak tag never matches there; {@code If-None-Match} compares weakly. A tag that is no revision matches
 * nothing.
 *
 * @param ifNoneMatch may hold 0, which stands for a missing key in long polls
 */
public record Conditions(Match ifMatch, Match ifNoneMatch) {
    private static final Conditions NONE = new Conditions(new Match.Absent(), new Match.Absent());

    public static Conditions of(Request request) {
        if (!request.hasHeader("If-Match") && !request.hasHeader("If-None-Match")) {
            return NONE;
        }
        return new Conditions(parse(request, "If-Match", false), parse(request, "If-None-Match", true));
    }

    /** The precondition of a write. A missing key has no revision there, so 0 matches nothing. */
    public Precondition forWrite() {
        return this == NONE ? Precondition.NONE : new Precondition(withoutZero(ifMatch), withoutZero(ifNoneMatch));
    }

    /** The command, to be applied only if these conditions hold then. */
    public Command before(Command.Conditional command) {
        Precondition precondition = forWrite();
        return precondition.equals(Precondition.NONE) ? command : new Command.WhenMatches(precondition, command);
    }

    /** Says why a precondition failed although the client named the right revision: in a weak tag, which some proxies make of ours. */
    public static Problem explained(Problem problem, Request request) {
        boolean weak = !parse(request, "If-Match", true).equals(parse(request, "If-Match", false));
        return weak ? problem.explained("If-Match never matches a weak ETag (W/\"…\").") : problem;
    }

    private static Match withoutZero(Match match) {
        return match instanceof Match.OneOf(List<Long> revisions)
                ? new Match.OneOf(
                        revisions.stream().filter(revision -> revision > 0).toList())
                : match;
    }

    /** @param modRevision 0 for a missing key */
    public boolean failsIfMatch(long modRevision) {
        return !(ifMatch instanceof Match.Absent) && !holds(ifMatch, modRevision);
    }

    /** Whether the client has this state already, as {@code If-None-Match} says. @param modRevision 0 for a missing key */
    public boolean isKnown(long modRevision) {
        return ifNoneMatch instanceof Match.OneOf(List<Long> revisions) && revisions.contains(modRevision)
                || ifNoneMatch instanceof Match.Any && modRevision > 0;
    }

    /** Whether {@code If-None-Match} names a tag that is not a revision, such as a digest. */
    public static boolean isKnown(Request request, String tag) {
        return tagList(request, "If-None-Match")
                .filter(list -> list.equals("*")
                        || new Tags("If-None-Match", list).parse(true).contains(tag))
                .isPresent();
    }

    public boolean hasIfNoneMatch() {
        return !(ifNoneMatch instanceof Match.Absent);
    }

    private static boolean holds(Match match, long modRevision) {
        return switch (match) {
            case Match.Absent absent -> true;
            case Match.Any any -> modRevision > 0;
            case Match.OneOf(List<Long> revisions) -> modRevision > 0 && revisions.contains(modRevision);
        };
    }

    private static Match parse(Request request, String header, boolean weakly) {
        Optional<String> list = tagList(request, header);
        if (list.isEmpty()) {
            return new Match.Absent();
        }
        if (list.get().equals("*")) {
            return new Match.Any();
        }
        List<String> tags = new Tags(header, list.get()).parse(weakly);
        return new Match.OneOf(
                tags.stream().flatMap(tag -> Numbers.parse(tag).stream()).toList());
    }

    private static Optional<String> tagList(Request request, String header) {
        List<String> lines = request.headerLines(header);
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", lines).strip());
    }

    /** Reads a list of entity tags. */
    private static final class Tags {
        private final String header;
        private final String list;
        private int at;

        Tags(String header, String list) {
            this.header = header;
            this.list = list;
        }

        List<String> parse(boolean weakly) {
            List<String> matching = new ArrayList<>();
            int tags = 0;
            for (skipSeparators(); at < list.length(); skipSeparators()) {
                boolean weak = list.startsWith("W/", at);
                at += weak ? 2 : 0;
                String tag = opaque();
                if (weakly || !weak) {
                    matching.add(tag);
                }
                if (++tags > Limits.TAGS_PER_CONDITION_MAX) {
                    throw malformed("contains more than " + Limits.TAGS_PER_CONDITION_MAX + " ETags");
                }
                expectEndOfElement();
            }
            if (tags == 0) {
                throw malformed("must contain an ETag");
            }
            return matching;
        }

        private String opaque() {
            if (at >= list.length() || list.charAt(at) != '"') {
                throw malformed("needs double quotes around each ETag");
            }
            int start = ++at;
            while (at < list.length() && list.charAt(at) != '"') {
                char unit = list.charAt(at++);
                if (unit <= ' ' || unit == 0x7F) {
                    throw malformed("contains a character that is not allowed in an ETag");
                }
            }
            if (at >= list.length()) {
                throw malformed("contains an ETag without a closing quote");
            }
            return list.substring(start, at++);
        }

        private void expectEndOfElement() {
            while (at < list.length() && isBlank(list.charAt(at))) {
                at++;
            }
            if (at < list.length() && list.charAt(at) != ',') {
                throw malformed("needs a comma between ETags");
            }
        }

        private void skipSeparators() {
            while (at < list.length() && (isBlank(list.charAt(at)) || list.charAt(at) == ',')) {
                at++;
            }
        }

        private static boolean isBlank(char unit) {
            return unit == ' ' || unit == '\t';
        }

        private Problem malformed(String why) {
            return Problem.header(header, header + " " + why + ".");
        }
    }
}
