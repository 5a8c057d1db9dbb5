package dev.parley.http.node;

import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes that have a ZooKeeper session, as of the last notification. Thread-safe. */
final class Presence {
    private volatile List<AnnouncedMember> members = List.of();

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

    List<String> urlsOfOthers(String self) {
        return staying()
                .filter(member -> !member.node().equals(self))
                .map(AnnouncedMember::url)
                .toList();
    }

    private Stream<AnnouncedMember> staying() {
        return members.stream().filter(member -> !member.leaving());
    }
}
