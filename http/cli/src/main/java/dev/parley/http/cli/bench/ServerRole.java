package dev.parley.http.cli.bench;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The role of a server in the consensus of a local cluster. A follower has to forward writes and linearizable reads to the leader. */
enum ServerRole {
    LEADER,
    FOLLOWER;

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /** Returns the first server with this role, once exactly one server leads. */
    <T> T choose(String cluster, List<T> servers, Predicate<T> isLeader) {
        for (long attempt = 0; attempt < ELECTION_TIMEOUT.dividedBy(RETRY_DELAY); attempt++) {
            Map<Boolean, List<T>> byRole = servers.stream().collect(Collectors.partitioningBy(isLeader));
            if (byRole.getOrDefault(true, List.of()).size() == 1) {
                return byRole.getOrDefault(this == LEADER, List.of()).getFirst();
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
        throw new CommandFailure(ExitCode.UNAVAILABLE, cluster + " has no leader");
    }

    static boolean isListening(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
