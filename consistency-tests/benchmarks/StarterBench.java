package bench;

import dev.parley.client.ParleyClient;
import dev.parley.spring.ConfigChangedEvent;
import dev.parley.spring.LiveProperties;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.event.EventListener;

/** The service of the benchmark spring-starter. It prints the elapsed and the processor milliseconds of its start, and of one refresh. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class StarterBench {
    private static final int REFRESHES = 30;
    private static final Semaphore REFRESHED = new Semaphore(0);

    @ConfigurationProperties("queue")
    record Queue(long batch) {}

    @Autowired
    LiveProperties<Queue> queue;

    @Value("${page-size:0}")
    volatile long pageSize;

    @EventListener
    void changed(ConfigChangedEvent event) {
        REFRESHED.release();
    }

    private static double processorMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    public static void main(String[] args) throws InterruptedException {
        long began = System.nanoTime();
        try (var context = SpringApplication.run(StarterBench.class, args)) {
            long started = System.nanoTime();
            double used = processorMillis();
            for (long value = started; value < started + REFRESHES; value++) {
                context.getBean(ParleyClient.class)
                        .config()
                        .setClusterWide(Map.of("bench/_base/queue/batch", value, "bench/_base/page-size", value));
                REFRESHED.acquire();
            }
            System.out.println("result " + (started - began) / 1e6 + " " + used + " "
                    + (System.nanoTime() - started) / 1e6 / REFRESHES + " " + (processorMillis() - used) / REFRESHES);
        }
    }
}
