package dev.parley.coordination.config.edit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.parley.coordination.config.layer.NearMiss;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.SettingNames;
import dev.parley.store.command.ComputedChange.WithNewNames;
import dev.parley.store.config.RecentNames;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** The services, environments and settings that a change introduces, in the groups by which {@link RecentNames} guards its commit. */
final class NewNames {
    private record Member(String group, String name) {}

    private final Set<Member> ofLayers = new LinkedHashSet<>();
    private final Set<Member> ofSettings = new LinkedHashSet<>();

    void addService(String service) {
        addNearMisses("service ", service);
    }

    /** A usual name is compared only within its service, so teams that say prod do not hold up those that say production. */
    void addEnvironment(String service, String environment) {
        addNearMisses("environment of " + service + " ", environment);
        if (!NearMiss.isUsualEnvironment(environment)) {
            addNearMisses("environment ", environment);
        }
    }

    private void addNearMisses(String kind, String name) {
        NearMiss.of(name).groups().forEach(group -> add(ofLayers, kind + group, name));
    }

    void addSetting(Property setting) {
        Property.Source place = setting.source();
        add(ofSettings, place.layer() + SettingNames.letters(setting.name()), place.entry());
    }

    private static void add(Set<Member> members, String group, String name) {
        if (members.size() < WithNewNames.PAIRS_MAX) {
            members.add(new Member(group, name));
        }
    }

    /** If there are too many names, those of layers come first. */
    Bytes toPairs() {
        if (ofLayers.isEmpty() && ofSettings.isEmpty()) {
            return Bytes.EMPTY;
        }
        var pairs = new BinaryWriter(WithNewNames.PAIR_BYTES * (ofLayers.size() + ofSettings.size()));
        Stream.concat(ofLayers.stream(), ofSettings.stream())
                .limit(WithNewNames.PAIRS_MAX)
                .forEach(member -> pairs.i64(hash(member.group())).i64(hash(member.name())));
        return pairs.toBytes();
    }

    /** Nodes compare each other's hashes, so the function must not change. */
    private static long hash(String text) {
        return Hashing.farmHashFingerprint64().hashString(text, UTF_8).asLong();
    }
}
