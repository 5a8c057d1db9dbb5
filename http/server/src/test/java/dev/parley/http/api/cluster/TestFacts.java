package dev.parley.http.api.cluster;

import java.time.Duration;
import java.util.Set;

/** What there is to say of a healthy node that has just started. A test replaces what it is about. */
public class TestFacts implements NodeFacts {
    @Override
    public Duration uptime() {
        return Duration.ZERO;
    }

    @Override
    public ZooKeeper zookeeper() {
        return new ZooKeeper("connected", "embedded");
    }

    @Override
    public Set<String> alive() {
        return Set.of();
    }

    @Override
    public Set<String> suspected() {
        return Set.of();
    }
}
