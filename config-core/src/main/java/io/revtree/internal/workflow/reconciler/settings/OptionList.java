package io.revtree.internal.workflow.reconciler.settings;

import io.revtree.status.Deadline;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link StoredSettings} as the options of {@code revtree reconcile} that an operator would type. Immutable. */
public final class OptionList {

    /** The entry of {@link StoredSettings#safeguards} that sums up the driver's command. It is compared, but not listed. */
    private static final String DRIVER = "--";

    private static final Pattern UNQUOTED = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    /** The whole text of each option, by its name. That of {@code --read} includes its path. */
    private final Map<String, String> options = new LinkedHashMap<>();

    private @Nullable String driver;

    private OptionList() {}

    /**
     * Returns the options for some settings.
     *
     * @param reads the values of {@code --read} and {@code --refs}; null if a driver in Java chooses them, or if the ledger does not know them
     */
    public static OptionList of(StoredSettings settings, @Nullable DeclaredReads reads) {
        OptionList all = new OptionList();
        StoredSettings.ForAgents agents = settings.agents();
        all.flag("--agents", agents != null);
        if (reads != null) {
            all.flag("--refs", reads.hasReferences());
            reads.paths().forEach(path -> all.flag("--read " + quoted(path), true));
        }
        settings.safeguards().forEach(option -> all.options.put(option.split(" ", 2)[0], option));
        all.driver = all.options.remove(DRIVER);
        all.flag("--native", settings.isNativeForm());
        all.value("--identity", settings.identity());
        all.value("--ignoring", String.join(",", settings.ignored()));
        if (agents != null) {
            all.addLimits(agents.settings());
        }
        return all.withWaves(settings);
    }

    /** Returns only the policy of the roll-outs. */
    public static String ofWaves(StoredSettings settings) {
        return new OptionList().withWaves(settings).toString();
    }

    private void addLimits(AgentSettings agents) {
        CallLimits limits = agents.limits();
        flag("--sealed", agents.isSealed());
        value("--concurrency", Integer.toString(limits.concurrency()));
        value("--timeout", Deadline.text(limits.timeout()));
        value("--backoff", Deadline.text(limits.backoffFirst()) + "," + Deadline.text(limits.backoffMax()));
        if (Double.isFinite(limits.callsPerSecond())) {
            value(
                    "--calls-per-second",
                    BigDecimal.valueOf(limits.callsPerSecond())
                            .stripTrailingZeros()
                            .toPlainString());
        }
        value("--pause-after", limits.failuresMax() == Long.MAX_VALUE ? "" : Long.toString(limits.failuresMax()));
        flag("--allow-mass-removal", limits.allowsMassRemoval());
        flag("--no-gc", !limits.collectsGarbage());
    }

    private OptionList withWaves(StoredSettings settings) {
        if (settings.hasWaves()) {
            WavePolicy policy = settings.waves();
            value("--waves", policy.sizes());
            value("--wave-by", policy.waveBy());
            value("--canary-per", policy.canaryPer());
            value("--soak", WavePolicy.text(policy.soakMicros()));
            value("--check", policy.hasCheck() ? "PROGRAM" : "");
            value("--tolerate", Long.toString(policy.tolerance()));
            value("--wave-timeout", WavePolicy.text(policy.timeoutMicros()));
            value("--window", policy.window());
        }
        flag("--excuse-absent", settings.excusesAbsent());
        return this;
    }

    private void flag(String name, boolean isSet) {
        if (isSet) {
            options.put(name, name);
        }
    }

    private void value(String name, String text) {
        if (!text.isEmpty()) {
            options.put(name, name + " " + quoted(text));
        }
    }

    /** Returns a word as a POSIX shell needs it. */
    public static String quoted(String text) {
        return UNQUOTED.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns a sentence with the differences from earlier options, the dropped ones first; null if there are none. */
    public @Nullable String changeSince(OptionList earlier) {
        Stream<String> dropped = earlier.options.entrySet().stream()
                .filter(old -> !options.containsKey(old.getKey()))
                .map(old -> "DROPS " + old.getValue());
        Stream<String> others = options.entrySet().stream()
                .filter(option -> !earlier.options.containsValue(option.getValue()))
                .map(option -> earlier.options.containsKey(option.getKey())
                        ? "changes " + earlier.options.get(option.getKey()) + " to"
                                + option.getValue().substring(option.getKey().length())
                        : "adds " + option.getValue());
        Stream<String> program = (driver == null || earlier.driver == null || driver.equals(earlier.driver))
                ? Stream.empty()
                : Stream.of("CHANGES the driver or its arguments, which calls no target again without revtree retry");
        String changes =
                Stream.of(dropped, others, program).flatMap(part -> part).collect(Collectors.joining(", "));
        return changes.isEmpty()
                ? null
                : "this replaces the stored options, and " + changes
                        + (earlier.options.isEmpty() ? "" : ". They were: " + earlier);
    }

    @Override
    public String toString() {
        return String.join(" ", options.values());
    }
}
