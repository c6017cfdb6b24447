package io.revtree.reconciler;

import io.revtree.CommitOptions;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.campus.Campus;
import io.revtree.campus.Site;
import io.revtree.campus.Switch;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.call.CallEnding;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.ledger.AgentAssignment;
import io.revtree.internal.workflow.reconciler.ledger.Assignment;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.ledger.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.InstanceOptions;
import io.revtree.status.TargetQuery;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Random commits and outcomes on a ledger without waves, in one thread. It uses only methods that release 0.4 has too, and returns each call
 * and each status as a line. Every fourth seed has agents.
 */
public final class LedgerScript implements LongFunction<List<String>> {

    private static final String PUSH = "push";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final CallLimits LIMITS =
            new CallLimits(3, HOUR, HOUR, HOUR, Double.POSITIVE_INFINITY, 3, false, false);

    /** Creates the script, for another class loader. */
    public LedgerScript() {}

    @Override
    public List<String> apply(long seed) {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(
                        store,
                        Campus.newBuilder()
                                .addSites(Site.newBuilder().setName("a"))
                                .build())) {
            boolean hasAgents = seed % 4 == 1;
            Ledger ledger = Bridge.CORE.register(
                    root,
                    PUSH,
                    "/sites/*/switches/*",
                    "main",
                    Switch.class,
                    InstanceOptions.STORED,
                    hasAgents ? new AgentSettings(List.of(), false, false, LIMITS) : null);
            Run run =
                    new Run(root, ledger, hasAgents, new SplittableRandom(seed), new ArrayList<>(), new ArrayList<>());
            IntStream.range(0, 150).forEach(i -> run.step());
            return run.lines;
        }
    }

    private record Run(
            ConfigRoot root,
            Ledger ledger,
            boolean hasAgents,
            SplittableRandom random,
            List<Assignment> calls,
            List<String> lines) {

        void step() {
            int kind = random.nextInt(24);
            try {
                if (kind < 10) {
                    commit(kind);
                } else {
                    LedgerSnapshot unused = ledger.edit(true, edit -> {
                        edit(edit, kind);
                        edit.applyBrakes(LIMITS);
                    });
                }
            } catch (ConfigException e) {
                lines.add("refused " + kind);
            }
            if (kind >= 10) {
                ledger.edit(false, edit -> {})
                        .changesSince(
                                null,
                                (path, entry) -> lines.add(path
                                        + (entry == null
                                                ? " waits"
                                                : " "
                                                        + List.of(
                                                                entry.kind(),
                                                                entry.since(),
                                                                entry.hasFailed(),
                                                                entry.isUrgent()))));
            }
            root.reconcilers()
                    .targets(PUSH, TargetQuery.ALL)
                    .forEach(each -> lines.add(kind + ": "
                            + Arrays.asList(
                                    each.path(), each.state(), each.isRemoved(), each.attempts(), each.error())));
            lines.add(String.valueOf(root.reconcilers().status(PUSH).paused()));
        }

        private String anyPath() {
            return "/sites/a/switches/s" + random.nextInt(4);
        }

        private void commit(int kind) {
            String path = anyPath();
            Switch node = Switch.newBuilder()
                    .setName(path.substring(path.length() - 2))
                    .setVlan(random.nextInt(5))
                    .build();
            switch (kind) {
                case 0 -> root.put(path, node);
                case 1 ->
                    root.with(CommitOptions.standard().confirmWithin(HOUR)).put(path, node);
                case 2 -> root.remove(path);
                case 3, 4 -> root.move(path, anyPath());
                case 5 -> root.setField("/", "note", "n" + random.nextInt(2));
                case 6 ->
                    root.confirmations()
                            .unconfirmed()
                            .forEach(each ->
                                    root.confirmations().rollback(each.commit().toString()));
                case 7 -> root.reconcilers().retry(PUSH, path);
                case 8 -> root.revert("main");
                default -> root.reconcilers().resume(PUSH);
            }
        }

        private void edit(LedgerEdit edit, int kind) {
            if (kind < 15 || calls.isEmpty()) {
                List<String> paths = Stream.of(anyPath(), anyPath()).distinct().toList();
                (hasAgents
                                ? edit.agents().begin(paths, path -> HOUR).stream()
                                        .map(AgentAssignment::call)
                                        .toList()
                                : edit.begin(paths, HOUR))
                        .forEach(this::make);
                return;
            }
            int index = random.nextInt(calls.size());
            Assignment call = random.nextInt(6) == 0 ? calls.get(index) : calls.remove(index);
            if (hasAgents) {
                CallEnding ending = kind < 19
                        ? CallEnding.APPLIED
                        : List.of(CallEnding.values()).get(kind - 19);
                lines.add("counts: "
                        + edit.agents().end(call.path(), call.attempt().number(), call, ending, "failed", true));
                return;
            }
            switch (kind) {
                case 19, 20 -> edit.failed(call, "failed", random.nextBoolean() ? HOUR : null, random.nextBoolean());
                case 21 -> edit.abandoned(call);
                case 22 ->
                    edit.observations("", 2, path -> false)
                            .forEach(each ->
                                    edit.observed(each, random.nextBoolean() ? "drift" : null, random.nextBoolean()));
                case 23 -> {
                    if (random.nextInt(6) == 0) {
                        markAsCopy(edit);
                    } else {
                        edit.overdue(call, "late");
                    }
                }
                default -> edit.succeeded(call);
            }
        }

        private void make(Assignment call) {
            if (random.nextBoolean()) {
                call.record(Read.content("/", 0));
            }
            calls.add(call);
            lines.add("call "
                    + Arrays.asList(
                            call.path(),
                            call.readWanted(null),
                            call.readApplied(null),
                            call.readTried(null),
                            call.movedTo(),
                            call.movedFrom(),
                            call.attempt().count(),
                            call.attempt().isCertain()));
        }
    }

    /** Calls {@link LedgerEdit#markAsCopy}, whose name is {@code distrust} in release 0.4. */
    private static void markAsCopy(LedgerEdit edit) {
        Method method = Stream.of(LedgerEdit.class.getMethods())
                .filter(each -> List.of("markAsCopy", "distrust").contains(each.getName()))
                .findFirst()
                .orElseThrow();
        try {
            method.invoke(edit, 0L);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
