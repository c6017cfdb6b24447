package io.revtree.reconciler.internal.agent;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.edit.AgentEdit;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One request of an agent for a call. It gets exactly one answer. Thread-safe. */
public final class WaitingAgent {

    final ConfigPath targets;
    final String caller;
    final Duration fallBack;
    final AgentStatement statement;

    final Consumer<@Nullable AgentCall> answer;

    /** The {@link #beginning}, which is empty for the root. */
    final String prefix;

    private final Predicate<String> mayDrive;
    private final Predicate<String> isPresent;

    /** Guarded by the {@link WaitingRoom}. */
    boolean hasLeft;

    /**
     * @param targets a result of {@link AgentDispatcher#spelled}
     * @param caller tells the agents of one pattern apart, whose rights may differ
     * @param mayDrive selects among the targets of a pattern. It must be quick
     * @param fallBack the time after which the agent falls back; zero for never
     * @param isPresent returns whether its connection, its login and its right to a target still hold, just before a call is opened for it
     * @param answer gets the call, or null for none. It must be quick, and must not throw
     */
    public WaitingAgent(
            ConfigPath targets,
            String caller,
            Predicate<String> mayDrive,
            Duration fallBack,
            AgentStatement statement,
            Predicate<String> isPresent,
            Consumer<@Nullable AgentCall> answer) {
        this.targets = targets;
        this.caller = caller;
        this.mayDrive = mayDrive;
        this.fallBack = fallBack;
        this.statement = statement;
        this.isPresent = isPresent;
        this.answer = answer;
        this.prefix = beginning(targets).isRoot() ? "" : beginning(targets).toString();
    }

    /** Returns the path before the first wildcard. */
    public static ConfigPath beginning(ConfigPath targets) {
        return isPattern(targets) ? beginning(targets.above()) : targets;
    }

    public static boolean isPattern(ConfigPath targets) {
        return targets.segments().contains("*");
    }

    /** Returns the target of the statement; null if there is none, or if the agent may no longer drive it. */
    @Nullable
    String statedTarget() {
        if (statement.path().isEmpty()) {
            return isPattern(targets) || statement.equals(AgentStatement.NONE) ? null : targets.toString();
        }
        try {
            return ConfigPath.parse(statement.path()).segments().size()
                                    == targets.segments().size()
                            && takes(statement.path())
                    ? statement.path()
                    : null;
        } catch (InvalidPathException e) {
            return null;
        }
    }

    /** Returns the recorded targets that the agent takes. */
    Stream<String> targetsIn(AgentEdit edit) {
        return edit.targetsAt(beginning(targets).toString()).stream().filter(this::takes);
    }

    boolean isPresentFor(String target) {
        try {
            return isPresent.test(target);
        } catch (RuntimeException e) {
            return false; // its next request is told of the fault
        }
    }

    /** Returns whether the agent wants the call of a target, and may have it. */
    boolean takes(String target) {
        List<String> wanted = targets.segments();
        List<String> given = ConfigPath.parse(target).segments();
        return IntStream.range(0, wanted.size())
                        .allMatch(
                                i -> wanted.get(i).equals("*") || wanted.get(i).equals(given.get(i)))
                && mayDrive.test(target);
    }

    /** Returns those of some targets that the agent takes. Those after a path come first, and may come again. */
    Stream<String> among(NavigableSet<String> all, String last) {
        if (!isPattern(targets)) {
            return Stream.of(targets.toString()).filter(all::contains);
        }
        String below = prefix + "/";
        // The stream of a subset would count it first.
        Function<String, Stream<String>> after =
                start -> Stream.iterate(all.higher(start), next -> next != null && next.startsWith(below), all::higher);
        return Stream.concat(last.startsWith(below) ? after.apply(last) : Stream.empty(), after.apply(below))
                .filter(this::takes);
    }
}
