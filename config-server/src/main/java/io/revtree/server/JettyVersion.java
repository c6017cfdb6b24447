package io.revtree.server;

import org.eclipse.jetty.io.RateControl;
import org.eclipse.jetty.util.Jetty;

/** Check that Jetty is new enough for the server. An application's build may have selected another version than Revtree's. */
final class JettyVersion {

    private static final String OLDEST_TESTED = "12.1.15";

    private JettyVersion() {}

    /** Throws {@link IllegalStateException} if Jetty lacks the interface by which the server stops floods of HTTP/2 frames. */
    static void check() {
        try {
            Class<?> _ = RateControl.Factory.class;
        } catch (LinkageError e) {
            throw new IllegalStateException(
                    "Revtree's server needs Jetty " + OLDEST_TESTED + " or a newer one, but your build selects "
                            + Jetty.VERSION
                            + "; set the property jetty.version under Spring Boot's parent POM, or else import jetty-bom and"
                            + " jetty-ee10-bom before other BOMs",
                    e);
        }
    }
}
