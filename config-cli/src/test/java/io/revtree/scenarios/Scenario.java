package io.revtree.scenarios;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/** A test that runs once at each door, on a new copy of the sample tree. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(EachDoor.class)
@interface Scenario {

    /** Returns the doors that cannot express the scenario by design. Their tests are reported as skipped. */
    Door.Kind[] notAt() default {};

    /** Returns the reason for {@link #notAt}. */
    String because() default "";
}
