package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.ledger.LedgerProtos.HeaderOrBuilder;
import io.revtree.ledger.LedgerProtos.Policy;
import io.revtree.status.Deadline;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of {@code revtree reconcile} that the records of a reconciler keep, as an operator would type them. Immutable. */
public final class StoredOptions {

    /** The name of the option that outlines the driver. It is compared, but not listed, since nobody could type it. */
    private static final String DRIVER = "--";

    private static final Pattern UNQUOTED = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    /** The whole text of each option, by its name. That of {@code --read} includes its path. */
    private final Map<String, String> options = new LinkedHashMap<>();

    private @Nullable String driver;

    private StoredOptions() {}

    public static StoredOptions of(HeaderOrBuilder header) {
        return of(header, DeclaredReads.of(header));
    }

    /** Returns the options that hold once an instance with some reads works. Reads that the records do not know are left out. */
    public static StoredOptions of(HeaderOrBuilder header, @Nullable DeclaredReads ofInstance) {
        StoredOptions all = new StoredOptions();
        all.flag("--agents", header.hasAgents());
        DeclaredReads reads = header.hasAgents() || !header.hasReads() ? DeclaredReads.of(header) : ofInstance;
        if (reads != null) {
            all.flag("--refs", reads.hasReferences());
            reads.paths().forEach(path -> all.flag("--read " + quoted(path), true));
        }
        header.getSafeguardsList().forEach(option -> all.options.put(option.split(" ", 2)[0], option));
        all.driver = all.options.remove(DRIVER);
        all.flag("--native", header.getNativeForm());
        all.value("--identity", header.getIdentity());
        if (header.hasAgents()) {
            all.addLimits(AgentSettings.of(header.getAgents()));
        }
        return all.withWaves(header);
    }

    /** Returns only the policy of the roll-outs. */
    public static String ofWaves(HeaderOrBuilder header) {
        return new StoredOptions().withWaves(header).toString();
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

    private StoredOptions withWaves(HeaderOrBuilder header) {
        if (header.hasStaging()) {
            Policy policy = header.getStagingOrBuilder().getPolicy();
            value("--waves", policy.getWaves());
            value("--wave-by", policy.getWaveBy());
            value("--soak", WaveClock.text(policy.getSoak()));
            value("--check", policy.getHasCheck() ? "PROGRAM" : "");
            value("--tolerate", Long.toString(policy.getTolerate()));
            value("--wave-timeout", WaveClock.text(policy.getWaveTimeout()));
            value("--window", policy.getWindow());
        }
        flag("--excuse-absent", header.getExcusesAbsent());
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

    private static String quoted(String text) {
        return UNQUOTED.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns a sentence with the differences from earlier options, the dropped ones first; null if there are none. */
    public @Nullable String changeSince(StoredOptions earlier) {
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
