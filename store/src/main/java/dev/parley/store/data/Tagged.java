package dev.parley.store.data;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a component that was added to a stored record after the record's release. {@link RecordTail} stores it. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Tagged {
    /** Identifies the component within its record, from 1 to 255. Tags ascend with the components, and are never reused. */
    int tag();

    /** The format level that introduced the component. */
    int level();
}
