package io.revtree.reconciler;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.NodePattern;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.reconciler.internal.engine.Engine;
import io.revtree.reconciler.internal.engine.ProgramDriver;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One instance of a reconciler, which calls a {@link Driver} for each target until its device has the newest state. Any number of
 * processes may start an instance with the same name; the one that holds the lease works. docs/reference/reconcilers.md has the rules.
 * Thread-safe.
 *
 * <pre>{@code
 * Reconciler push = Reconciler.builder(root, "push", SWITCHES.each()).start(target -> {
 *     if (target.movedTo() != null) return;
 *     if (target.isRemoved()) devices.wipe(target.node().key());
 *     else devices.push(target.wanted(), target.view().get(PROFILES.child("office")));
 * });
 * }</pre>
 */
public final class Reconciler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final String name;
    private final Engine engine;

    private Reconciler(String name, Engine engine) {
        this.name = name;
        this.engine = engine;
    }

    /**
     * Begins to describe a reconciler.
     *
     * @param <M> the type of the targets
     * @param root the tree, which must have format version 2; close the reconciler before it
     * @param name the name under which its records are kept: up to 64 letters, digits, dots, hyphens and underscores
     * @param pattern the nodes that are its targets, with {@code *} for any key; {@code **} is refused
     * @param type the generated class of these nodes, or {@code Message}
     * @return the builder
     */
    public static <M extends Message> Builder<M> builder(ConfigRoot root, String name, String pattern, Class<M> type) {
        return new Builder<>(root, name, pattern, type);
    }

    /**
     * Begins to describe a reconciler whose targets match a typed pattern.
     *
     * @param <M> the type of the targets
     * @param root the tree, which must have format version 2; close the reconciler before it
     * @param name the name under which its records are kept: up to 64 letters, digits, dots, hyphens and underscores
     * @param targets the nodes that are its targets, such as {@link io.revtree.ContainerPath#each}. A target always has its descendants
     * @return the builder
     */
    public static <M extends Message> Builder<M> builder(ConfigRoot root, String name, NodePattern<M> targets) {
        return builder(root, name, Bridge.CORE.checked(root, targets), targets.type());
    }

    /**
     * Returns the name, by which {@link ConfigRoot#reconcilers} tells the status.
     *
     * @return the name
     */
    public String name() {
        return name;
    }

    /**
     * Returns whether this instance holds the lease, without asking the store.
     *
     * @return false for a standby, and after a stop
     */
    public boolean isActive() {
        return engine.lease().tenure() != 0;
    }

    /**
     * Returns why this instance cannot work at the moment, such as a store that is away. It keeps trying. Failing targets and a pause
     * are not such problems.
     *
     * @return the message; null if it works, or stands by
     */
    public @Nullable String problem() {
        return engine.problem();
    }

    /**
     * Stops in order: begins no further call, waits for the open ones, records their results and releases the lease, so that another
     * instance takes over at once.
     *
     * @param grace how long open calls may go on; they are then interrupted, and get five more seconds
     */
    public void stop(Duration grace) {
        engine.stop(grace);
    }

    /** Stops as {@link #stop} does, with a grace of ten seconds. */
    @Override
    public void close() {
        stop(GRACE);
    }

    /** The response to drift. */
    public enum OnDrift {
        /** The status shows the drift, and the target waits for a change or a retry. */
        REPORT,
        /** The target is due at once. */
        REPAIR
    }

    /**
     * The settings of a reconciler. Not thread-safe.
     *
     * @param <M> the type of the targets
     */
    public static final class Builder<M extends Message> {

        private static final int CONCURRENCY_MAX = 1_000;
        private static final Duration LONGEST = Duration.ofDays(365);

        private final ConfigRoot root;
        private final String name;
        private final String pattern;
        private final Class<M> type;

        private String branch;
        private String instance = "";
        private int concurrency = 16;
        private Duration timeout = Duration.ofSeconds(30);
        private Duration backoffFirst = Duration.ofSeconds(1);
        private Duration backoffMax = Duration.ofMinutes(5);
        private double callsPerSecond = Double.POSITIVE_INFINITY;
        private long failuresMax = Long.MAX_VALUE;
        private boolean allowsMassRemoval;
        private boolean isSealed;
        private boolean collectsGarbage = true;
        private ReconcilerSettings.@Nullable Observing<M> observing;
        private InstanceOptions policy = InstanceOptions.STORED;
        private @Nullable WaveCheck waveCheck;

        private Builder(ConfigRoot root, String name, String pattern, Class<M> type) {
            this.root = root;
            this.name = Objects.requireNonNull(name, "the name is null");
            this.pattern = Objects.requireNonNull(pattern, "the pattern is null");
            this.type = Objects.requireNonNull(type, "the type is null");
            this.branch = root.name();
        }

        /**
         * Sets the branch to follow.
         *
         * @param name its name; by default that of the root
         * @return this builder
         */
        public Builder<M> branch(String name) {
            branch = Objects.requireNonNull(name, "the branch is null");
            return this;
        }

        /**
         * Sets the text by which the status names this instance.
         *
         * @param description up to 200 characters; by default the host and the id of the process
         * @return this builder
         */
        public Builder<M> instance(String description) {
            instance = Objects.requireNonNull(description, "the instance is null");
            return this;
        }

        /**
         * Sets the number of calls at a time. Retries and observations take at most half of them, and a call that is past its time-out
         * takes none.
         *
         * @param calls from 1 to 1,000; 16 by default
         * @return this builder
         */
        public Builder<M> concurrency(int calls) {
            if (calls < 1 || calls > CONCURRENCY_MAX) {
                throw new IllegalArgumentException(
                        "the concurrency is from 1 to " + CONCURRENCY_MAX + ", not " + calls);
            }
            concurrency = calls;
            return this;
        }

        /**
         * Sets the time after which a call has failed and is interrupted.
         *
         * @param limit 30 seconds by default
         * @return this builder
         */
        public Builder<M> timeout(Duration limit) {
            timeout = checked("the time-out", limit);
            return this;
        }

        /**
         * Sets the pause after a failure. It doubles with each attempt, and is up to a fifth shorter by chance.
         *
         * @param first the pause after the first failure; one second by default
         * @param max the longest pause; five minutes by default
         * @return this builder
         */
        public Builder<M> backoff(Duration first, Duration max) {
            if (checked("the first backoff", first).compareTo(checked("the longest backoff", max)) > 0) {
                throw new IllegalArgumentException("the first backoff, " + first + ", is above the longest, " + max);
            }
            backoffFirst = first;
            backoffMax = max;
            return this;
        }

        /**
         * Limits the rate at which calls and observations begin.
         *
         * @param rate calls per second, at least 0.001; by default there is no limit
         * @return this builder
         */
        public Builder<M> callsPerSecond(double rate) {
            if (!(rate >= 0.001)) {
                throw new IllegalArgumentException("the rate is at least 0.001 calls per second, not " + rate);
            }
            callsPerSecond = rate;
            return this;
        }

        /**
         * Pauses the reconciler when some targets are failing at the same time.
         *
         * @param targets the number of targets, at least 1; by default it never pauses for failures
         * @return this builder
         */
        public Builder<M> pauseAfterFailures(long targets) {
            if (targets < 1) {
                throw new IllegalArgumentException("a pause needs at least 1 failed target, not " + targets);
            }
            failuresMax = targets;
            return this;
        }

        /**
         * Sets whether more than half of at least ten targets may be removed at once.
         *
         * @param allow false by default: the reconciler pauses instead
         * @return this builder
         */
        public Builder<M> allowMassRemoval(boolean allow) {
            allowsMassRemoval = allow;
            return this;
        }

        /**
         * Names the field by which the driver finds a device. The removal of a target whose value another target has is then a
         * {@linkplain Target#movedTo move}; see docs/reference/drivers.md. The start stores it, and an instance without it follows the stored one.
         *
         * @param field the {@linkplain io.revtree.FieldPath path} of a number, a text or an enum value within a target; {@code none} removes it
         * @return this builder
         */
        public Builder<M> identity(String field) {
            policy = policy.withIdentity(field);
            return this;
        }

        /**
         * Names fields whose changes make no target due, such as a status that the driver stores. Calls still get them. The start stores the
         * names, and an instance without any follows the stored ones.
         *
         * @param fields the proto names within a target, with dots for sub-messages and children; {@code none} alone removes them
         * @return this builder
         */
        public Builder<M> ignoring(String... fields) {
            policy = policy.ignoring(List.of(fields));
            return this;
        }

        /**
         * Sets whether agents get nodes in the native form; see docs/reference/native-form.md. Changing it makes their targets due. A driver in
         * Java gets messages either way.
         *
         * @param isNative by default as stored, and false for a new reconciler
         * @return this builder
         */
        public Builder<M> nativeForm(boolean isNative) {
            policy = policy.withNativeForm(isNative);
            return this;
        }

        /**
         * Sets whether calls get secrets as sealed texts.
         *
         * @param sealed false by default: they are revealed with the root's keyring, and a target for which that fails is not called
         * @return this builder
         */
        public Builder<M> sealed(boolean sealed) {
            isSealed = sealed;
            return this;
        }

        /**
         * Sets whether this reconciler collects the garbage of the store, which its own records leave. It prunes no history.
         *
         * @param collect true by default: hourly, unless it is idle. Give false if others collect regularly
         * @return this builder
         */
        public Builder<M> collectGarbage(boolean collect) {
            collectsGarbage = collect;
            return this;
        }

        /**
         * Looks for drift in all applied targets at an interval.
         *
         * @param interval the time from the beginning of one round to that of the next; the first begins within a minute
         * @param response what happens to a target that has drifted
         * @param check compares one device with its target
         * @return this builder
         */
        public Builder<M> observe(Duration interval, OnDrift response, DriftCheck<M> check) {
            observing = new ReconcilerSettings.Observing<>(
                    checked("the interval", interval),
                    Objects.requireNonNull(response, "the response is null"),
                    Objects.requireNonNull(check, "the check is null"));
            return this;
        }

        /**
         * Rolls every change out in waves; see docs/guides/rollouts.md. The start stores this option and the following ones as the
         * reconciler's policy. An instance without them follows the stored policy.
         *
         * @param sizes cumulative numbers of targets or percentages, such as {@code 1,10%,100%}; {@code none} removes the policy
         * @return this builder
         */
        public Builder<M> waves(String sizes) {
            policy = policy.withWaves(sizes);
            return this;
        }

        /**
         * Orders the targets of a roll-out by a field, unset last. Two values never share a wave.
         *
         * @param field the {@linkplain io.revtree.FieldPath path} of a number, a text or an enum value within a target
         * @return this builder
         */
        public Builder<M> waveBy(String field) {
            policy = policy.withWaveBy(field);
            return this;
        }

        /**
         * Gives each kind of target a canary of its own. A wave has at most one target of each kind on which its change has not passed.
         *
         * @param field the {@linkplain io.revtree.FieldPath path} of a number, a text, an enum value or a list of them within a target. Each
         *     effective value or element is a kind
         * @return this builder
         */
        public Builder<M> canaryPer(String field) {
            policy = policy.withCanaryPer(field);
            return this;
        }

        /**
         * Sets the time for which a wave waits after its targets are applied.
         *
         * @param time zero by default
         * @return this builder
         */
        public Builder<M> soak(Duration time) {
            policy = policy.withSoak(time.isZero() ? time : checked("the soak", time));
            return this;
        }

        /**
         * Lets a wave pass only if a check succeeds after its soak.
         *
         * @param check examines the wave's members, and the targets that have passed with their changes
         * @return this builder
         */
        public Builder<M> check(WaveCheck check) {
            waveCheck = Objects.requireNonNull(check, "the check is null");
            policy = policy.withCheck();
            return this;
        }

        /**
         * Sets how many targets may fail with a change, in all its waves together, without halting it.
         *
         * @param targets 0 by default
         * @return this builder
         */
        public Builder<M> tolerate(long targets) {
            policy = policy.withTolerance(targets);
            return this;
        }

        /**
         * Sets the running time after which the called targets of a wave have failed, unless they are applied.
         * The check gets the same time.
         *
         * @param limit ten minutes by default
         * @return this builder
         */
        public Builder<M> waveTimeout(Duration limit) {
            policy = policy.withWaveTimeout(checked("the time-out of a wave", limit));
            return this;
        }

        /**
         * Lets calls begin only in some hours, except those that give a target values back which it had passed with.
         *
         * @param hours the days, the hours and a time zone, such as {@code Sat 02:00-04:00 Europe/Lisbon}; without days, every day
         * @return this builder
         */
        public Builder<M> window(String hours) {
            policy = policy.withWindow(hours);
            return this;
        }

        /**
         * Sets whether confirmations, waits and the order of {@link #waveBy} leave {@linkplain TargetAbsent absent} targets out. At least one
         * target must still pass. It is stored with the policy, but needs no waves.
         *
         * @param excuse false by default
         * @return this builder
         */
        public Builder<M> excuseAbsent(boolean excuse) {
            policy = policy.excusingAbsent(excuse);
            return this;
        }

        private static Duration checked(String what, Duration time) {
            if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(what + " is from 1 ms to 365 days, not " + time);
            }
            return time;
        }

        /**
         * Registers the reconciler in the store, and starts this instance. Its threads do not keep the JVM alive.
         *
         * @param driver applies one target
         * @return the instance, which begins to work once it holds the lease
         * @throws IllegalArgumentException if an option of roll-outs is given without {@link #waves}
         * @throws io.revtree.ConfigException if the name is not allowed, or is in use with another pattern or branch; if the branch does not exist,
         *     the pattern cannot match nodes of the type, the stored waves need a check that this instance lacks, or the tree has format version 1
         */
        public Reconciler start(Driver<M> driver) {
            ReconcilerSettings<M> settings = new ReconcilerSettings<>(
                    type,
                    Objects.requireNonNull(driver, "the driver is null"),
                    instance,
                    limits(),
                    isSealed,
                    observing,
                    waveCheck);
            Ledger ledger = register(
                    driver instanceof ProgramDriver program
                            ? policy.withProgram(program.reads(), program.safeguards())
                            : policy,
                    null);
            return new Reconciler(name, new DriverDispatcher(root, ledger, settings).start());
        }

        /**
         * Stores the reconciler for the tree's servers, which run it from then on; see docs/guides/agents.md. A further call replaces the
         * settings, but keeps the waves unless it has some.
         *
         * @param reads the nodes and containers that every call gets
         * @param readsReferences whether a call also gets the nodes that its target refers to
         * @throws IllegalArgumentException if the builder has a check, an observer, an instance or an identity
         * @throws io.revtree.ConfigException in the cases of {@link #start}, and if the name is that of a reconciler with a driver
         */
        public void registerForAgents(List<String> reads, boolean readsReferences) {
            if (waveCheck != null || observing != null || !instance.isEmpty()) {
                throw new IllegalArgumentException(
                        "the servers run a reconciler for agents, so it has no check, observer or instance");
            }
            if (policy.hasIdentity()) {
                throw new IllegalArgumentException(
                        "an agent finds its target by path, so a reconciler for agents takes no identity field");
            }
            AgentSettings agents = new AgentSettings(reads, readsReferences, isSealed, limits());
            Ledger _ = register(policy, agents);
        }

        private Ledger register(InstanceOptions options, @Nullable AgentSettings agents) {
            Ledger ledger = Bridge.CORE.register(root, name, pattern, branch, type, options, agents);
            if (failuresMax == Long.MAX_VALUE && pattern.contains("*") && !ledger.hasWaves()) {
                LOG.warn(
                        "Reconciler {}: a change that fails is still sent to all its targets; --waves 1,100% or --pause-after N would stop it",
                        name);
            }
            return ledger;
        }

        private CallLimits limits() {
            return new CallLimits(
                    concurrency,
                    timeout,
                    backoffFirst,
                    backoffMax,
                    callsPerSecond,
                    failuresMax,
                    allowsMassRemoval,
                    collectsGarbage);
        }
    }
}
