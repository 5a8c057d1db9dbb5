package dev.parley.spring;

import dev.parley.client.InMemoryParley;
import dev.parley.client.ParleyClient;
import dev.parley.client.PropertyLayers;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The starter's entry point, which follows one application through its life. It registers the starter's beans itself, because test slices such
 * as {@code @WebMvcTest} would leave out an auto-configuration.
 */
final class ParleyBootstrap implements ApplicationListener<ApplicationEvent>, Ordered {
    private static final System.Logger LOG = System.getLogger(ParleyBootstrap.class.getName());

    /** How long callers get to learn that an address has been withdrawn, before its port closes. */
    private static final Duration WITHDRAWAL_DELAY = Duration.ofSeconds(1);

    private volatile @Nullable Connection connection;
    private volatile @Nullable ConfigurableApplicationContext context;

    /** @param binding empty if the service does not import its configuration from Parley */
    record Connection(
            SpringApplication application,
            ParleyClient client,
            Optional<InMemoryParley> inMemory,
            LayerSources sources,
            PendingRestart pending,
            Optional<ServiceBinding> binding) {}

    /** Comes after Spring Boot has loaded the service's files, and before it configures the logging. */
    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        Connection current = connection;
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            connect(prepared.getSpringApplication(), prepared.getEnvironment());
        } else if (current != null && (event.getSource() == current.application() || event.getSource() == context)) {
            // The other events come from child contexts, such as that of a separate management port.
            follow(current, event);
        }
    }

    private void connect(SpringApplication application, ConfigurableEnvironment environment) {
        requireBoot4();
        var settings = new StarterSettings(environment);
        var sources = new LayerSources(environment);
        boolean binds = (settings.isInMemory() || ParleyImport.isPresent(environment)) && !sources.areInstalled();
        if (binds) {
            sources.install(settings.application(), settings.profiles(), settings.isInMemory());
        }
        Optional<InMemoryParley> inMemory =
                settings.isInMemory() ? Optional.of(new InMemoryParley()) : Optional.empty();
        ParleyClient client = inMemory.map(InMemoryParley::client).orElseGet(() -> ParleyClient.of(settings.client()));
        var pending = new PendingRestart();
        Optional<ServiceBinding> binding = binds
                ? Optional.of(new ServiceBinding(
                        settings.select(client), sources, pending, ParleyImport.isOptional(environment)))
                : Optional.empty();
        connection = new Connection(application, client, inMemory, sources, pending, binding);
        binding.ifPresent(ServiceBinding::open);
    }

    /** An older version would fail with a missing class, perhaps as late as the first health check. */
    private static void requireBoot4() {
        String version = SpringBootVersion.getVersion();
        if (version.startsWith("3.")) {
            throw new IllegalStateException("Parley's starter needs Spring Boot 4, but this service runs on " + version
                    + ". Upgrade Spring Boot, or replace the starter with Spring Cloud Config's client.");
        }
    }

    private void follow(Connection current, ApplicationEvent event) {
        if (event instanceof ApplicationPreparedEvent prepared) {
            context = prepared.getApplicationContext();
            registerBeans(current, prepared.getApplicationContext());
        } else if (event instanceof ApplicationStartedEvent) {
            current.binding().ifPresent(ServiceBinding::started);
        } else if (event instanceof ApplicationReadyEvent) {
            current.binding().ifPresent(ServiceBinding::ready);
        } else if (event instanceof ContextClosedEvent) {
            current.binding().ifPresent(ServiceBinding::close);
            withdraw(current);
        } else if (event instanceof ApplicationFailedEvent failed) {
            current.binding().ifPresent(binding -> binding.failed(failed.getException()));
            current.client().close();
        }
    }

    /** Runs before the web server and the beans stop. The client stays open for the requests that are draining. */
    private static void withdraw(Connection current) {
        if (current.client().stopTasks() && current.inMemory().isEmpty()) {
            try {
                Thread.sleep(WITHDRAWAL_DELAY.toMillis());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void registerBeans(Connection current, ConfigurableApplicationContext context) {
        ConfigurableListableBeanFactory factory = context.getBeanFactory();
        factory.registerSingleton(Connection.class.getName(), current);
        factory.registerSingleton(LiveRecords.class.getName(), new LiveRecords(factory));
        factory.registerSingleton(BindingHistory.class.getName(), new BindingHistory());
        factory.registerSingleton(PendingRestart.class.getName(), current.pending());
        current.inMemory().ifPresent(cluster -> factory.registerSingleton("inMemoryParley", cluster));
        new AnnotatedBeanDefinitionReader((BeanDefinitionRegistry) factory, context.getEnvironment())
                .registerBean(StarterBeans.class, StarterBeans.class.getName());
        if (current.binding().isPresent() && current.inMemory().isEmpty()) {
            logLayers(
                    new StarterSettings(context.getEnvironment()).application(),
                    current.sources().get());
        }
    }

    /** Spring Boot discards what the client has logged before the logging was configured. */
    private static void logLayers(String application, PropertyLayers layers) {
        List<String> prefixes =
                layers.layers().stream().map(PropertyLayers.Layer::prefix).toList();
        if (prefixes.stream().anyMatch(prefix -> prefix.startsWith(application + "/"))) {
            LOG.log(Level.INFO, "Starting with the layers " + prefixes);
        } else {
            LOG.log(
                    Level.WARNING,
                    "Starting without any entries for " + application + "; check the name and the profiles");
        }
    }
}
