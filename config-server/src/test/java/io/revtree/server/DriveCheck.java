package io.revtree.server;

import static io.revtree.server.RandomRules.CALLER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.TwinClient.Answer;
import io.revtree.status.TargetQuery;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of {@link AccessPropertyTest} for the right drive. An agent gets a call exactly if it drives the target, and may read and reveal
 * the neighbour that the call reads. Its requests change no other target. The rest of that test shows that drive gives nothing else.
 */
final class DriveCheck {

    static final List<String> SWITCHES = EstateTree.UNMARKED.stream()
            .filter(node -> node.matches("/sites/[^/]*/switches/[^/]*"))
            .toList();

    enum Verdict {
        NOT_DRIVEN,
        NOT_READ,
        NOT_REVEALED,
        DELIVERED
    }

    private DriveCheck() {}

    /** Asks for each switch with each neighbour, and returns the verdicts that have occurred. */
    static Set<Verdict> run(Twin twin, RandomRules rules) {
        ConfigRoot root = twin.root();
        root.with(CommitOptions.standard().ignoreRules())
                .transactVoid(edits -> SWITCHES.forEach(path -> {
                    Stream.of(EstateTree.ancestors(path).get(0), path)
                            .filter(node -> !edits.exists(node))
                            .forEach(node -> edits.put(node, EstateTree.keyOnly(node)));
                    edits.setField(path, "password", password(path));
                }));
        Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
        for (String neighbour : SWITCHES) {
            Reconciler.builder(root, "pull", "/sites/*/switches/*", Message.class)
                    .collectGarbage(false)
                    .registerForAgents(List.of(neighbour), false);
            for (String target : SWITCHES) {
                Verdict verdict = verdict(rules, target, neighbour, twin.layers(neighbour));
                seen.add(verdict);
                check(twin, target, neighbour, verdict);
            }
        }
        assertThat(root.reconcilers().targets("pull", TargetQuery.ALL))
                .filteredOn(target -> !rules.mayDrive("pull", target.path()))
                .allMatch(target -> target.attempts() == 0 && target.appliedAt() == null);
        return seen;
    }

    private static Verdict verdict(RandomRules rules, String target, String neighbour, List<String> layers) {
        if (!rules.mayDrive("pull", target)) {
            return Verdict.NOT_DRIVEN;
        } else if (target.equals(neighbour)) {
            return Verdict.DELIVERED;
        } else if (!rules.mayReadAllOf(neighbour) || !layers.stream().allMatch(rules::mayRead)) {
            return Verdict.NOT_READ;
        }
        return EstateTree.NODES.stream()
                        .filter(node -> EstateTree.isWithin(node, neighbour))
                        .allMatch(rules::mayReveal)
                ? Verdict.DELIVERED
                : Verdict.NOT_REVEALED;
    }

    private static void check(Twin twin, String target, String neighbour, Verdict verdict) {
        twin.root().reconcilers().retry("pull", target);
        Answer call = twin.send(CALLER, RequestLine.of("POST /v1/reconcilers/pull/call path=" + target));
        boolean isDelivered = verdict == Verdict.DELIVERED;
        assertThat(call.status())
                .as("%s with %s is %s: %s", target, neighbour, verdict, call)
                .isEqualTo(isDelivered ? "200" : "403");
        assertThat(SWITCHES)
                .filteredOn(each -> call.text().contains(password(each)))
                .hasSameElementsAs(isDelivered ? List.of(target, neighbour) : List.of());

        String number = isDelivered ? call.text().replaceAll("(?s).*\"number\":(\\d+),\"commit.*", "$1") : "1";
        Answer report = twin.send(
                CALLER,
                RequestLine.of("POST /v1/reconcilers/pull/report body={\"path\":\"%s\",\"number\":%s,\"exit_code\":0}"
                        .formatted(target, number)));
        assertThat(report.status()).isEqualTo(isDelivered ? "204" : verdict == Verdict.NOT_DRIVEN ? "403" : "409");
    }

    private static String password(String path) {
        return "password-" + SWITCHES.indexOf(path);
    }
}
