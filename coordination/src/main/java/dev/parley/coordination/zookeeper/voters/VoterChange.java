package dev.parley.coordination.zookeeper.voters;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/** A change of one seat in the ensemble: a node gains a vote, a node loses its vote, or both happen in one step. */
public record VoterChange(Optional<String> promoted, Optional<String> demoted) {

    public static VoterChange promote(String node) {
        return new VoterChange(Optional.of(node), Optional.empty());
    }

    public static VoterChange demote(String node) {
        return new VoterChange(Optional.empty(), Optional.of(node));
    }

    public static VoterChange replace(String former, String successor) {
        return new VoterChange(Optional.of(successor), Optional.of(former));
    }

    byte[] encode() {
        return (promoted.orElse("") + "\n" + demoted.orElse("") + "\n").getBytes(UTF_8);
    }

    static VoterChange decode(byte[] content) {
        String text = new String(content, UTF_8);
        return new VoterChange(line(text, 0), line(text, 1));
    }

    private static Optional<String> line(String text, int index) {
        return text.lines().skip(index).findFirst().filter(line -> !line.isEmpty());
    }

    @Override
    public String toString() {
        if (promoted.isPresent() && demoted.isPresent()) {
            return "the replacement of " + demoted.get() + " by " + promoted.get();
        }
        return promoted.map(node -> "the promotion of " + node).orElse("the demotion of " + demoted.orElse(""));
    }
}
