package io.revtree.cli;

/** The main class of the jar. It is compiled for Java 8, so that a Java which cannot load {@link Main} says why. */
public final class Launcher {

    private static final int JAVA_MIN = 25;

    /** The exit code that shells give a command that cannot be run. */
    private static final int CANNOT_RUN = 127;

    private Launcher() {}

    /**
     * Runs the command, unless this Java is too old.
     *
     * @param arguments the arguments of the command
     */
    public static void main(String[] arguments) {
        int java = Integer.parseInt(
                System.getProperty("java.specification.version").replace("1.8", "8"));
        if (java < JAVA_MIN) {
            System.err.println("revtree: " + System.getProperty("java.home") + " has Java " + java
                    + ", which is too old: install Java " + JAVA_MIN + " or newer, or set JAVA_HOME to it");
            System.exit(CANNOT_RUN);
        }
        Main.main(arguments);
    }
}
