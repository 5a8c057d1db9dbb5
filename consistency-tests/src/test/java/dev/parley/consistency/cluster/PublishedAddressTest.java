package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.dockerjava.api.model.Network.Ipam;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PublishedAddressTest {
    private static final String GATEWAY = "172.17.0.1";

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a local engine,            localhost,  127.0.0.1,  192.0.2.5,  127.0.0.1,  127.0.0.1
            a local engine with IPv6,  localhost,  ::1,        192.0.2.5,  127.0.0.1,  127.0.0.1
            a local engine over TCP,   laptop,     192.0.2.5,  192.0.2.5,  127.0.0.1,  127.0.0.1
            one container for both,    172.17.0.1, 172.17.0.1, 172.17.0.1, 127.0.0.1,  127.0.0.1
            a job with the socket,     172.17.0.1, 172.17.0.1, 172.17.0.2, 172.17.0.1, 172.17.0.1
            a name for the gateway,    engine,     172.17.0.1, 172.17.0.2, engine,     172.17.0.1
            an engine as a CI service, docker,     192.0.2.9,  192.0.2.5,  docker,     0.0.0.0
            """)
    void portsArePublishedNoMoreWidelyThanTheSuiteNeeds(
            String situation, String host, String address, String own, String connectTo, String bindTo)
            throws UnknownHostException {
        PublishedAddress chosen = PublishedAddress.choose(
                host, InetAddress.getByName(address), InetAddress.getByName(own)::equals, List.of(GATEWAY));

        assertEquals(new PublishedAddress(connectTo, bindTo), chosen, situation);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            172.17.0.0/16,  172.17.0.9, 172.17.0.9
            172.17.0.0/16,  ,           172.17.0.1
            192.0.2.128/25, ,           192.0.2.129
            fd00::/64,      ,
            """)
    void theGatewayIsKnownEvenIfANewEngineReportsOnlyTheSubnet(String subnet, String reported, String expected) {
        Ipam.Config config = new Ipam.Config().withSubnet(subnet).withGateway(reported);

        assertEquals(Optional.ofNullable(expected), PublishedAddress.gateway(config));
    }
}
