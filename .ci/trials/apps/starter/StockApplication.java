package stock;

import dev.parley.client.ParleyClient;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

/** A web service that needs its database to start, and registers its port. */
@SpringBootApplication(proxyBeanMethods = false)
public class StockApplication {
    @Value("${stock.page-size:50}")
    volatile int pageSize;

    StockApplication(JdbcTemplate database, @Value("${stock.start-seconds:0}") int seconds) throws InterruptedException {
        database.execute("select 1");
        Thread.sleep(seconds * 1_000L);
    }

    @Bean
    ApplicationRunner firstPage() {
        return arguments -> Assert.isTrue(pageSize > 0, "the first page is empty");
    }

    @EventListener
    void register(ApplicationReadyEvent ready) {
        Environment environment = ready.getApplicationContext().getEnvironment();
        ready.getApplicationContext()
                .getBean(ParleyClient.class)
                .register(environment.getProperty("spring.application.name"), environment.getProperty("local.server.port"));
        System.out.println("is serving");
    }

    public static void main(String[] args) {
        SpringApplication.run(StockApplication.class, args);
    }
}
