package dev.parley.coordination.plugin;

import dev.parley.coordination.config.ConfigValidator;
import dev.parley.coordination.hook.EventListener;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.coordination.text.UserText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads one directory of plug-ins. All JARs share a class loader, so a plug-in's libraries can lie next to it. The loader stays open for as
 * long as the node runs.
 *
 * <p>This class reads the files in {@code META-INF/services} itself, because {@link java.util.ServiceLoader} silently ignores a damaged JAR,
 * does not say which JAR a failure came from, and does not promise to continue after one.
 *
 * <p>Plug-ins are optional, except for validators: without one, the node would accept what it forbids. A {@link MissingValidator} therefore
 * takes the place of a validator that fails to load, and of a file that may contain one.
 */
final class PluginLoader {
    private static final Logger LOG = LoggerFactory.getLogger(PluginLoader.class);
    private static final String SERVICES = "META-INF/services/";

    private final Duration timeout;
    private final List<Kind> kinds = new ArrayList<>();
    private final List<ConfigValidator> validators = new ArrayList<>();
    private final List<EventListener> listeners = new ArrayList<>();
    private final List<PluginStatus> statuses = new ArrayList<>();

    private record Provider(String service, String className) {}

    private record MissingValidator(Path file) implements ConfigValidator {
        @Override
        public Optional<String> reasonAgainst(String path, String json) {
            return Optional.of(
                    "The value cannot be validated, because a node could not load the plug-in " + file
                            + ". Repair or remove that file, and restart the node; parley doctor names the node and the cause.");
        }
    }

    /** The JAR that declares each provider. */
    private final Map<Provider, Path> providers = new LinkedHashMap<>();

    /** @param timeout how long the creation of one extension may delay the node's start */
    PluginLoader(Duration timeout) {
        this.timeout = timeout;
    }

    Plugins load(Path directory) {
        List<URL> classPath = new ArrayList<>();
        for (Path jar : jars(directory)) {
            try {
                readProviders(jar);
                classPath.add(jar.toUri().toURL());
            } catch (IOException failure) {
                failed(jar, Optional.empty(), "the file is not a readable JAR: " + failure);
                validators.add(new MissingValidator(jar));
            }
        }
        var loader = new URLClassLoader("plugins", classPath.toArray(URL[]::new), PluginLoader.class.getClassLoader());
        providers.forEach((provider, jar) -> load(provider, jar, loader));
        return new Plugins(kinds, validators, listeners, statuses);
    }

    private List<Path> jars(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException failure) {
            failed(directory, Optional.empty(), "the directory cannot be listed: " + failure);
            validators.add(new MissingValidator(directory));
            return List.of();
        }
    }

    private void readProviders(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            List<? extends ZipEntry> entries = zip.stream()
                    .filter(entry -> entry.getName().startsWith(SERVICES + "dev.parley."))
                    .toList();
            if (entries.isEmpty()) {
                LOG.atInfo()
                        .addKeyValue("file", jar)
                        .log("a JAR declares no extension in META-INF/services, and is only a library for plug-ins");
            }
            for (ZipEntry entry : entries) {
                String service = entry.getName().substring(SERVICES.length());
                UserText.decode(entry.getName(), zip.getInputStream(entry).readAllBytes(), IOException::new)
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .forEach(name -> declare(new Provider(service, name), jar));
            }
        }
    }

    private void declare(Provider provider, Path jar) {
        Path earlier = providers.putIfAbsent(provider, jar);
        if (earlier != null) {
            failed(jar, Optional.of(provider.className()), earlier.getFileName() + " provides the same class");
        }
    }

    private void load(Provider provider, Path jar, ClassLoader loader) {
        Optional<String> className = Optional.of(provider.className());
        try {
            install(provider, loader);
            statuses.add(new PluginStatus(jar, className, Optional.empty()));
            LOG.atInfo()
                    .addKeyValue("file", jar)
                    .addKeyValue("class", provider.className())
                    .addKeyValue("interface", provider.service())
                    .log("loaded a plug-in");
        } catch (IllegalStateException failure) {
            failed(jar, className, String.valueOf(failure.getMessage()));
            // The name of the interface may be what is wrong.
            if (provider.service().contains("Validator")) {
                validators.add(new MissingValidator(jar));
            }
        }
    }

    private void install(Provider provider, ClassLoader loader) {
        String service = provider.service();
        String name = provider.className();
        if (service.equals(ProcessFactory.class.getName())) {
            Kind kind = call(loader, () -> InstalledKinds.of(create(name, ProcessFactory.class, loader)));
            InstalledKinds.requireAvailableName(kind, kinds);
            kinds.add(kind);
        } else if (service.equals(ConfigValidator.class.getName())) {
            validators.add(call(loader, () -> create(name, ConfigValidator.class, loader)));
        } else if (service.equals(EventListener.class.getName())) {
            listeners.add(call(loader, () -> create(name, EventListener.class, loader)));
        } else {
            throw new IllegalStateException(SERVICES + service + " names no extension point");
        }
    }

    private static <T> T create(String name, Class<T> service, ClassLoader loader) throws ReflectiveOperationException {
        return service.cast(loader.loadClass(name).getConstructor().newInstance());
    }

    /** Runs a plug-in's code on a thread of its own, because that code may throw anything or never return. */
    private <T> T call(ClassLoader loader, Callable<T> code) {
        var task = new FutureTask<>(code);
        Thread thread = Thread.ofPlatform().daemon().name("plugin-loader").unstarted(task);
        thread.setContextClassLoader(loader);
        thread.start();
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            throw new IllegalStateException(describe(Objects.requireNonNull(failure.getCause())), failure);
        } catch (TimeoutException slow) {
            task.cancel(true);
            throw new IllegalStateException(
                    "its constructor did not return within " + timeout.toMillis() + " ms", slow);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the node's start was interrupted", stopped);
        }
    }

    private static String describe(Throwable failure) {
        return switch (failure) {
            case InvocationTargetException thrown -> "its constructor threw " + thrown.getCause();
            case ExceptionInInitializerError thrown -> "a static initializer threw " + thrown.getCause();
            case NoSuchMethodException missing -> "it has no public constructor without parameters";
            case ClassNotFoundException missing -> "no JAR contains the class";
            default -> failure.toString();
        };
    }

    private void failed(Path file, Optional<String> className, String error) {
        statuses.add(new PluginStatus(file, className, Optional.of(error)));
        LOG.atError()
                .addKeyValue("file", file)
                .addKeyValue("class", className.orElse(""))
                .addKeyValue("reason", error)
                .log("could not load a plug-in");
    }
}
