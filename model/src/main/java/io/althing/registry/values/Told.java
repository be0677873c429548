package io.althing.registry.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A {@link Cause}, or an optional one, whose sentence stands beside it in the API's JSON. Rows and audit entries have only the cause. A
 * {@link Cause.Text} stands under the sentence's key alone, as in those of earlier releases.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Told {
    /** The sentence's key. */
    String value() default "why";
}
