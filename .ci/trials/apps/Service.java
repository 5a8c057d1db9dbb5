import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A Spring Boot service that answers with its process id and the pool size that it has bound. It knows nothing of Parley. */
@RestController
@EnableAutoConfiguration
@EnableConfigurationProperties({Service.Database.class, Service.Till.class})
public class Service {
    @ConfigurationProperties("db")
    public static class Database {
        private volatile int pool;

        public int getPool() {
            return pool;
        }

        public void setPool(int pool) {
            this.pool = pool;
        }
    }

    /** Spring binds a record only at the start, never during a refresh. */
    @ConfigurationProperties("till")
    public record Till(int drawers) {}

    public record Status(long pid, int pool) {}

    private final Database database;
    private final Till till;

    public Service(Database database, Till till) {
        this.database = database;
        this.till = till;
    }

    @GetMapping("/")
    public Status status() {
        return new Status(ProcessHandle.current().pid(), database.getPool());
    }

    @GetMapping("/till")
    public Till till() {
        return till;
    }

    public static void main(String[] args) {
        SpringApplication.run(Service.class, args);
    }
}
