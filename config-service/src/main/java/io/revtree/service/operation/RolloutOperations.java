package io.revtree.service.operation;

import static io.revtree.service.access.Identity.Ceiling.WRITE;
import static io.revtree.service.bind.Adapter.REQUIRED;

import io.revtree.service.bind.Bind;
import io.revtree.status.FreedTargets;
import io.revtree.status.ReconcilerStatus;
import java.util.Map;
import java.util.TreeMap;

/** The operations that steer the roll-outs of a reconciler. Each one is audited. */
public interface RolloutOperations {

    /**
     * Passes the present wave of a roll-out, also a halted one. The answer is 409 if that is not the given wave. It is for
     * admins and callers with the right steer.
     *
     * @param rollout the number of the roll-out, such as {@code 1}
     * @param wave the number of its present wave, such as {@code 1}
     */
    @Served(rpc = "PassWave", method = "POST", path = "/v1/reconcilers/{name}/rollout/next", role = WRITE)
    record PassWave(
            @Bind(REQUIRED) String name,
            @Bind(REQUIRED) long rollout,
            @Bind(REQUIRED) int wave) implements Operation<ReconcilerStatus> {

        @Override
        public ReconcilerStatus run(Context call) {
            call.tree().reconcilers().passWave(name, rollout, wave);
            audit(call, Map.of("reconciler", name, "action", "next", "rollout", rollout, "wave", wave));
            return call.tree().reconcilers().status(name);
        }
    }

    /** Halts all open roll-outs, and records the caller's name. It is for admins and callers with the right steer. */
    @Served(rpc = "StopRollouts", method = "POST", path = "/v1/reconcilers/{name}/rollout/stop", role = WRITE)
    record StopRollouts(@Bind(REQUIRED) String name) implements Operation<ReconcilerStatus> {

        @Override
        public ReconcilerStatus run(Context call) {
            call.tree().reconcilers().stopRollouts(name, call.permit().caller().name());
            audit(call, Map.of("reconciler", name, "action", "stop"));
            return call.tree().reconcilers().status(name);
        }
    }

    /**
     * Frees held targets from their waves and the window. It is for admins and callers with the right steer.
     *
     * @param path a target or a place above targets, such as {@code /devices/olt-01}; the root also ends all roll-outs
     */
    @Served(rpc = "FreeTargets", method = "POST", path = "/v1/reconcilers/{name}/rollout/now", role = WRITE)
    record FreeTargets(
            @Bind(REQUIRED) String name, @Bind(REQUIRED) String path) implements Operation<FreedTargets> {

        @Override
        public FreedTargets run(Context call) {
            FreedTargets targets = call.tree().reconcilers().free(name, path);
            audit(call, Map.of("reconciler", name, "action", "now", "path", path, "freed", targets.freed()));
            return targets;
        }
    }

    /** Records a use of the right to steer. */
    static void audit(Operation.Context call, Map<String, Object> details) {
        call.permit().audit().record("rollout", new TreeMap<>(details));
    }
}
