package dev.parley.spring;

import dev.parley.client.ParleyClient;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;

/** The beans that {@link ParleyBootstrap} adds to a service. */
@Configuration(proxyBeanMethods = false)
final class StarterBeans {
    /** Is never lazy, so that the context closes the client. */
    @Bean
    @Fallback
    @Lazy(false)
    static ParleyClient parleyStarterClient(ParleyBootstrap.Connection connection) {
        return connection.client();
    }

    @Bean
    static RunOnceProxies parleyRunOnceProxies(
            ConfigurableListableBeanFactory factory, ParleyBootstrap.Connection connection) {
        return new RunOnceProxies(factory, connection.inMemory().isPresent());
    }

    @Bean
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    @SuppressWarnings("unchecked") // The injection point asks for exactly this type argument.
    static <T> LiveProperties<T> parleyLiveProperties(DependencyDescriptor point, LiveRecords records) {
        return records.follow((Class<T>) point.getResolvableType().getGeneric().toClass());
    }

    @Bean
    static BeanFactoryPostProcessor parleySecretSafeExpressions() {
        return factory -> {
            BeanExpressionResolver expressions = factory.getBeanExpressionResolver();
            if (expressions != null) {
                factory.setBeanExpressionResolver(new SecretSafeExpressions(
                        expressions,
                        factory.getBean(ParleyBootstrap.Connection.class.getName(), ParleyBootstrap.Connection.class)
                                .sources(),
                        factory.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class)));
            }
        };
    }

    /**
     * Checks the first values when all post-processors exist and no other bean does. Spring's later hooks come after the web server has
     * created its filters and their dependencies.
     */
    @Bean
    static InstantiationAwareBeanPostProcessor parleyStartCheck(
            ParleyBootstrap.Connection connection, ConfigurableApplicationContext context) {
        var hasBegun = new AtomicBoolean();
        return new InstantiationAwareBeanPostProcessor() {
            @Override
            public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
                if (!hasBegun.getAndSet(true)) {
                    connection.binding().ifPresent(binding -> binding.beforeFirstBean(context));
                }
                return null;
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(SanitizingFunction.class)
    static final class WithActuator {
        /** Masks secrets in the endpoints {@code env} and {@code configprops}, even if these show other values. */
        @Bean
        static SanitizingFunction parleySecretMask(ParleyBootstrap.Connection connection) {
            return data -> connection.sources().secrets().isRevealedBy(data.getKey(), String.valueOf(data.getValue()))
                    ? data.withSanitizedValue()
                    : data;
        }
    }
}
