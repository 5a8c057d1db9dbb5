package dev.parley.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.bind.handler.IgnoreTopLevelConverterNotFoundBindHandler;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.validation.MessageInterpolatorFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.format.support.FormattingConversionService;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

/** The converters and validators with which Spring Boot binds properties classes. Boot's own binder can read only the running environment. */
final class BindingRules {
    private final ConfigurableApplicationContext context;
    private final BindingHistory history;
    private final SingletonSupplier<SmartValidator> constraints;

    BindingRules(ConfigurableApplicationContext context) {
        this.context = context;
        history = context.getBean(BindingHistory.class);
        constraints = SingletonSupplier.of(() -> JakartaValidation.create(context));
    }

    BindingHistory history() {
        return history;
    }

    Binder binder(EnvironmentSnapshot values) {
        List<ConversionService> conversions =
                customConversions(context).map(List::of).orElseGet(this::defaultConversions);
        return values.binder(conversions, context.getBeanFactory()::copyRegisteredEditorsTo);
    }

    static Optional<ConversionService> customConversions(BeanFactory factory) {
        String name = ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME;
        return factory.containsBean(name) && factory.isTypeMatch(name, ConversionService.class)
                ? Optional.of(factory.getBean(name, ConversionService.class))
                : Optional.empty();
    }

    private List<ConversionService> defaultConversions() {
        List<ConversionService> conversions = new ArrayList<>();
        var qualified = new FormattingConversionService();
        if (!ApplicationConversionService.addBeans(
                        qualified, context.getBeanFactory(), ConfigurationPropertiesBinding.VALUE)
                .isEmpty()) {
            DefaultConversionService.addCollectionConverters(qualified);
            conversions.add(qualified);
        }
        Optional.ofNullable(context.getBeanFactory().getConversionService()).ifPresent(conversions::add);
        conversions.add(ApplicationConversionService.getSharedInstance());
        return conversions;
    }

    BindHandler handler(DefinedBean bean, ConfigurationProperties annotation) {
        BindHandler handler = new IgnoreTopLevelConverterNotFoundBindHandler();
        if (annotation.ignoreInvalidFields()) {
            handler = new IgnoreErrorsBindHandler(handler);
        }
        if (!annotation.ignoreUnknownFields()) {
            handler = new NoUnboundElementsBindHandler(handler, new UnboundElementsSourceFilter());
        }
        handler = new ValidationBindHandler(handler, validators(bean).toArray(Validator[]::new));
        for (var advisor : context.getBeanProvider(ConfigurationPropertiesBindHandlerAdvisor.class)
                .orderedStream()
                .filter(advisor -> advisor != history)
                .toList()) {
            handler = advisor.apply(handler);
        }
        return handler;
    }

    private List<Validator> validators(DefinedBean bean) {
        List<Validator> validators = new ArrayList<>();
        if (context.containsBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME)) {
            validators.add(context.getBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME, Validator.class));
        }
        constraints(bean).ifPresent(jakarta -> validators.add(Validator.forType(bean.type(), jakarta::validate)));
        if (Validator.class.isAssignableFrom(bean.type())) {
            validators.add(Validator.forType(bean.type(), (copy, errors) -> ((Validator) copy).validate(copy, errors)));
        }
        return validators;
    }

    /** Returns the validator of annotations such as {@code @Min}, if Spring Boot would apply them to this bean. */
    Optional<SmartValidator> constraints(DefinedBean bean) {
        return bean.annotation(Validated.class)
                .filter(validated -> ClassUtils.isPresent("jakarta.validation.Validator", context.getClassLoader()))
                .map(validated -> constraints.obtain());
    }

    /** A separate class, which is loaded only if the service has Jakarta Validation. */
    private static final class JakartaValidation {
        static SmartValidator create(ConfigurableApplicationContext context) {
            var validator = new LocalValidatorFactoryBean();
            validator.setApplicationContext(context);
            validator.setMessageInterpolator(new MessageInterpolatorFactory().getObject());
            validator.afterPropertiesSet();
            return validator;
        }
    }
}
