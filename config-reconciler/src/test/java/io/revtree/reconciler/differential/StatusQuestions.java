package io.revtree.reconciler.differential;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.Region;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The questions that are asked after each step, by a caller who reads everything and by one who reads a part of the tree. */
final class StatusQuestions {

    private static final String NAME = ScriptWorld.NAME;

    private final ScriptWorld world;
    private final HistoryTranscript transcript;

    StatusQuestions(ScriptWorld world) {
        this.world = world;
        this.transcript = world.transcript;
    }

    static Region anyRegion(ScriptWorld world) {
        return world.chance(50) ? Region.ALL : anyPart(world);
    }

    private static Region anyPart(ScriptWorld world) {
        return world.shell
                .head()
                .region(world.anyOf(List.of(
                        List.of("/sites/a/**"),
                        List.of("/sites/b/**", "/profiles/**"),
                        List.of("/sites/*/switches/s1/**", "/sites/*/switches/s2/**", "/profiles/p0"),
                        List.of("/sites/a/switches/*"),
                        List.of("/profiles/**"))));
    }

    void ask() {
        List<Commit> newest = new ArrayList<>(world.newest(8));
        newest.addAll(world.strayCommits);
        List<Commit> commits =
                Stream.of(newest.get(0), world.anyOf(newest)).distinct().toList();
        ask("", Region.ALL, commits);
        if (world.chance(35)) {
            ask("partial ", anyPart(world), List.of(world.anyOf(newest)));
        }
        transcript.state("halted", () -> world.shell.reconcilers().halted());
        transcript.state("alarms", () -> world.adapter.alarms(world.shell, NAME));
        for (Commit commit : commits) {
            transcript.state(
                    "progress of " + commit.sequence(),
                    () -> world.adapter
                            .progress(world.shell, NAME, commit.id().toString())
                            .toString());
        }
        if (world.has(Feature.DEADLINES)) {
            transcript.state("unconfirmed", () -> world.shell.confirmations().unconfirmed());
        }
    }

    private void ask(String caller, Region readable, List<Commit> commits) {
        Reconcilers reconcilers = world.shell.reconcilers(readable);
        transcript.state(caller + "status", reconcilers::list);
        transcript.state(caller + "targets", () -> reconcilers.targets(NAME, TargetQuery.ALL));
        transcript.state(caller + "failures", () -> world.adapter.failures(world.shell, readable));
        transcript.state(
                caller + "arrivals",
                () -> reconcilers.arrivals(
                        NAME,
                        commits.stream().map(commit -> commit.id().toString()).toList()));
        String path = world.anyOf(world.places);
        String place = world.any("/", "/sites/a", "/sites/b/switches", path, path, "/profiles");
        switch (world.random.nextInt(4)) {
            case 0 -> transcript.state(caller + "target " + path, () -> reconcilers.target(NAME, path));
            case 1 -> transcript.state(caller + "unsent " + place, () -> reconcilers.unsent(NAME, place));
            case 2 -> {
                TargetQuery query =
                        new TargetQuery(place, world.chance(60), world.any("", "", path), world.any(1, 3, 100));
                transcript.state(caller + query, () -> reconcilers.targets(NAME, query));
            }
            default -> {
                List<CommitId> ids = commits.stream().map(Commit::id).toList();
                transcript.state(caller + "own targets", () -> {
                    Map<CommitId, ?> own = world.adapter.ownTargets(world.shell, readable, NAME, ids);
                    return ids.stream().map(id -> id + " " + own.get(id)).toList();
                });
            }
        }
    }
}
