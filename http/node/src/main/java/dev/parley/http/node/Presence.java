package dev.parley.http.node;

import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes that have a ZooKeeper session, as of the last notification. Thread-safe. */
final class Presence {
    private volatile List<AnnouncedMember> members = List.of();
    private volatile Optional<AnnouncedMember> self = Optional.empty();

    /** Counts this node as alive from now on. The node can serve requests before ZooKeeper has notified it of its own announcement. */
    void include(AnnouncedMember thisNode) {
        self = Optional.of(thisNode);
    }

    void update(List<AnnouncedMember> announced) {
        members = List.copyOf(announced);
    }

    /** Includes the nodes that are leaving. */
    List<AnnouncedMember> everyone() {
        return members;
    }

    Set<String> alive() {
        return staying().map(AnnouncedMember::node).collect(Collectors.toUnmodifiableSet());
    }

    List<String> urlsOfOthers(String node) {
        return staying()
                .filter(member -> !member.node().equals(node))
                .map(AnnouncedMember::url)
                .toList();
    }

    private Stream<AnnouncedMember> staying() {
        List<AnnouncedMember> announced = members;
        Optional<AnnouncedMember> unannounced = self.filter(own ->
                announced.stream().noneMatch(member -> member.incarnation().equals(own.incarnation())));
        return Stream.concat(announced.stream(), unannounced.stream()).filter(member -> !member.leaving());
    }
}
