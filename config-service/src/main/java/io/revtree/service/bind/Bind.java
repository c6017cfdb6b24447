package io.revtree.service.bind;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The ways in which a member differs from the rule of {@link RecordType}. On a method that is not a component, it adds a derived member,
 * which is written and never read.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Bind {

    /** Returns the adapters of the value. */
    Adapter[] value() default {};

    /** Returns the name, if it does not follow from that of the component. */
    String name() default "";

    /** Returns the name of the protobuf field, if it is another than in JSON. */
    String field() default "";

    /** Returns the name of the member that this one follows in JSON. */
    String after() default "";

    /** Returns the name of the record's method that tells whether JSON has this member. */
    String when() default "";

    /** Returns the default of a parameter that is a text or a number. */
    String otherwise() default "";
}
