import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.config.server.EnableConfigServer;

/** Spring Cloud Config Server, with whose answers those of Parley are compared. */
@EnableAutoConfiguration
@EnableConfigServer
public class ReferenceServer {
    public static void main(String[] args) {
        SpringApplication.run(ReferenceServer.class, args);
    }
}
