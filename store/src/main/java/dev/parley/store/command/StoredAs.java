package dev.parley.store.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The number of a command or an outcome where it is stored: in the log, or as a remembered answer. {@link RecordCodec} makes
 * bytes of a record that has one. Both the number and the record's components are part of the format: never use a number
 * again, and extend a released record only with {@link dev.parley.store.data.Tagged} components.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface StoredAs {
    /** 1 to 255. */
    int value();
}
