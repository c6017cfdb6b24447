package io.revtree.service.notify;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.EventRecords;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.status.Reconcilers;
import io.revtree.status.RolloutHalt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The halts or the brakes of all reconcilers. A position has the time of an alarm by the name of its reconciler. */
record AlarmEvents(ConfigRoot root, EventRecords records, EventKind kind, Supplier<Reconcilers> reconcilers)
        implements EventSource {

    private static final Logger LOG = LoggerFactory.getLogger(AlarmEvents.class);

    @Override
    public Map<String, Long> present() {
        List<Advance> all = after(Map.of());
        return all.isEmpty() ? Map.of() : all.get(all.size() - 1).position();
    }

    @Override
    public List<Advance> after(Map<String, Long> position) {
        List<String> names = Bridge.CORE.reconcilerNames(root);
        Map<String, Long> next = new HashMap<>(position);
        next.keySet().retainAll(names);
        List<Advance> steps = new ArrayList<>();
        for (String name : names) {
            long told = next.getOrDefault(name, 0L);
            List<Alarm> kept = alarms(name);
            // Times are only compared for equality: a reconciler may have been forgotten, and registered again by
            // another clock.
            for (Alarm alarm :
                    kept.subList(kept.stream().map(Alarm::getTime).toList().indexOf(told) + 1, kept.size())) {
                String key = name + " " + alarm.getTime();
                if (alarm.getPrevious() != next.getOrDefault(name, 0L) && alarm.getPrevious() != 0) {
                    next.put(name, alarm.getPrevious());
                    steps.add(Advance.gap(
                            kind,
                            key,
                            next,
                            Notification.time(alarm.getTime()),
                            "newer records of " + name + " have replaced theirs"));
                }
                next.put(name, alarm.getTime());
                steps.add(new Advance(key, next, () -> event(name, alarm)));
            }
        }
        return steps;
    }

    /** One reconciler with damaged records must not silence the others. Its status shows the damage. */
    private List<Alarm> alarms(String name) {
        try {
            return records.alarms(name);
        } catch (ConfigException e) {
            LOG.debug("the alarms of the reconciler {} cannot be read", name, e);
            return List.of();
        }
    }

    private @Nullable Notification event(String name, Alarm alarm) {
        if (alarm.getIsBrake() != (kind == EventKind.BRAKE)) {
            return null;
        }
        String heading = "Reconciler " + name
                + (alarm.getCondition().equals("disputed")
                        ? " holds targets"
                        : alarm.getIsBrake() ? " paused" : " halted");
        Notification event = new Notification(
                        kind.word(), Notification.time(alarm.getTime()), heading, "/reconcilers?name=" + name)
                .with("reconciler", name)
                .with("branch", alarm.getBranch())
                .with("commit", Notification.hex(alarm.getCommit()))
                .with("title", alarm.getReason())
                .withPaths(alarm.getPathsList(), alarm.getTargets());
        RolloutHalt halt = alarm.getIsBrake() ? null : lasting(name, alarm);
        return halt == null ? event : event.explaining(halt);
    }

    /** Returns the halt of an alarm; null if it has ended, since its remedy would then revert commits for nothing. */
    private @Nullable RolloutHalt lasting(String name, Alarm alarm) {
        try {
            return Optional.ofNullable(reconcilers.get().status(name).rollouts()).stream()
                    .flatMap(rollouts -> rollouts.halts().stream())
                    .filter(halt -> EventRecords.isOf(halt, alarm))
                    .findFirst()
                    .orElse(null);
        } catch (ConfigException e) {
            LOG.debug("the halt of the reconciler {} cannot be explained", name, e);
            return null;
        }
    }
}
