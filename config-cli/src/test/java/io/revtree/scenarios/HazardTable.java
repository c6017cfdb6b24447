package io.revtree.scenarios;

import static io.revtree.scenarios.Hazard.harmless;
import static io.revtree.scenarios.Hazard.hazard;
import static io.revtree.scenarios.Write.add;
import static io.revtree.scenarios.Write.assign;
import static io.revtree.scenarios.Write.merge;
import static io.revtree.scenarios.Write.move;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.remove;
import static io.revtree.scenarios.Write.replace;
import static io.revtree.scenarios.Write.revert;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.revtree.scenarios.Hazard.Command;
import io.revtree.scenarios.Hazard.Folder;
import io.revtree.scenarios.Hazard.Import;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The writes of {@link HazardTest}. Each begins with the defaults in {@code hazards.yaml}, and the hosts in {@link #HOSTS}. */
final class HazardTable {

    static final Folder HOSTS = new Folder(Map.of(
            "a", "{note: first}",
            "b", "{mtu: 1400, ports: [{id: p1, vlan: 1}, {id: p2, vlan: 2}]}",
            "c", "{mtu: 1300, note: third}"));

    private static final Folder NEWER = HOSTS.with("c", "{mtu: 1200, note: third}");
    private static final String UNMARK = "schema --no-secret hazards.Defaults.password";
    private static final String WAITING = "--confirm-within 1h --detach";

    static final List<Hazard> ROWS = List.of(
            hazard("an old copy of a node", replace("/hosts/c", "{name: c, mtu: 1300, note: third}"), "undoes-commit")
                    .after("set /hosts/c mtu=1200"),
            hazard("an old checkout", HOSTS, "undoes-commit").afterApplying(NEWER),
            hazard("an old table", table("name,mtu\nc,1300\n"), "undoes-commit").after("set /hosts/c mtu=1200"),
            hazard(
                            "a node that was rolled back",
                            replace("/hosts/c", "{name: c, mtu: 1200, note: third}"),
                            "repeats-rollback")
                    .after(Stage::awaitKeeper)
                    .after("set /hosts/c mtu=1200 " + WAITING, "rollback"),
            hazard("a folder that was rolled back", NEWER, "repeats-rollback")
                    .after(Stage::awaitKeeper)
                    .afterApplying(NEWER, WAITING.split(" "))
                    .after("rollback"),
            hazard(
                    "a node without a child",
                    replace("/hosts/b", "{name: b, mtu: 1400, ports: [{id: p1, vlan: 1}]}"),
                    "removes-nodes"),
            hazard(
                    "a folder without a child",
                    HOSTS.with("b", "{mtu: 1400, ports: [{id: p1, vlan: 1}]}"),
                    "removes-nodes"),
            hazard("a node with only its key", replace("/hosts/c", "{name: c}"), "empties-node"),
            hazard("an empty file", directory(Map.of("c.yaml", "")), "empties-node"),
            hazard("a folder beside a hotfix", HOSTS.with("a", "{note: new}"), "keeps-drift")
                    .after("set /hosts/c mtu=1200"),
            hazard(
                    "a directory with one of three files",
                    new Import(".", Map.of("a.yaml", "{note: new}"), UTF_8),
                    "keeps-nodes"),
            hazard("1.10 in a file", directory(Map.of("a.yaml", "{note: first, weight: 1.10}")), "alters-value"),
            hazard("1.10 in a table", table("name,weight\na,1.10\n"), "alters-value"),
            hazard("a table with a footer", table("name,note\na,new\n(1 row)\n"), "ignores-input"),
            hazard(
                    "a subdirectory",
                    directory(Map.of("a.yaml", "{note: new}", "more/d.yaml", "{note: new}")),
                    "ignores-input"),
            hazard(
                    "a table in Windows-1252",
                    new Import("hosts.csv", Map.of("hosts.csv", "name,note\na,Évora\n"), ISO_8859_1),
                    "misreads-table"),
            hazard("null for a text", assign("/hosts/a", "note=null"), "null-as-text"),
            hazard("null in a cell", table("name,note\na,null\n"), "null-as-text"),
            hazard("a plain password", patch("/hosts/a", "{db_password: hunter3-Xk29}"), "unmarked-secret"),
            hazard(
                    "a plain password in a folder",
                    HOSTS.with("a", "{note: first, db_password: hunter3-Xk29}"),
                    "unmarked-secret"),
            hazard("an empty secret", assign("/defaults", "password="), "removes-secret"),
            hazard("an empty list", assign("/hosts/a", "dns=[]", "note=new"), "empty-list"),
            hazard("an element for an inherited list", assign("/hosts/a", "dns[+]=ns3"), "hides-inherited"),
            hazard(
                    "a condition on an inherited field",
                    patch("/hosts/*", "{note: small}").where("mtu>1350"),
                    "ignores-inherited"),
            hazard(
                            "a commit on a colleague's proposal",
                            patch("/hosts/a", "{note: new}").on("lab"),
                            "branch-in-review")
                    .after("branch lab", "set /hosts/c mtu=1200 --branch lab", "propose lab -m smaller"),
            hazard("a value that waits", patch("/hosts/c", "{mtu: 1200, note: new}"), "relies-on-unconfirmed")
                    .after(Stage::awaitKeeper)
                    .after("set /hosts/c mtu=1200 " + WAITING)
                    .inReview(), // the proposed change has only the note
            hazard("a merge of a commit that waits", merge("lab"), "merges-unconfirmed")
                    .after(Stage::awaitKeeper)
                    .after("branch lab", "set /hosts/c mtu=1200 --branch lab " + WAITING),
            hazard("a rename of a target", move("/hosts/c", "/hosts/d"), "renames-target")
                    .after(stage -> stage.reconcile("push", "/hosts/*", "")),
            hazard("an edit during a halt", patch("/hosts/c", "{note: new}"), "rollout-halted")
                    .after(stage -> stage.haltRollout(
                            "push", "/hosts/*", "set", "/hosts/*", "--where", "name~.", "weight=666")),
            hazard(
                            "a deadline for a failing target of a stopped reconciler",
                            patch("/hosts/c", "{note: new}").confirmWithin(3600).confirmWhenApplied("push"),
                            "failing-targets",
                            "idle-reconciler")
                    .after(Stage::awaitKeeper)
                    .after(stage -> stage.reconcile("push", "/hosts/*", "refused", "/hosts/c")),
            hazard(
                    "two hazards at once",
                    assign("/hosts/a", "dns[+]=ns3", "db_password=hunter3-Xk29"),
                    "hides-inherited",
                    "unmarked-secret"),
            hazard("a secret without its mark", new Command(UNMARK), "weakens-schema"),
            hazard("a merge of such a schema", merge("lab"), "weakens-schema")
                    .after("branch lab", UNMARK + " --branch lab"),
            harmless("a new value", patch("/hosts/a", "{mtu: 9000}")),
            harmless("a new node", add("/hosts", "{name: d, mtu: 9000}")),
            harmless("a removal by name", remove("/hosts/b/ports/p2")),
            harmless("a whole list", patch("/hosts/a", "{dns: [ns3]}")),
            harmless("a new secret", patch("/defaults", "{password: hunter3}")),
            harmless("a rename without reconcilers", move("/hosts/c", "/hosts/d")),
            harmless("an edited copy of a node", replace("/hosts/c", "{name: c, mtu: 1200, note: new}"))
                    .after("set /hosts/c mtu=1200"),
            harmless("an edited folder", NEWER),
            harmless("a new table", table("name,mtu\nc,1200\nd,9000\n")),
            harmless("a typed value that returns", patch("/hosts/c", "{mtu: 1300}"))
                    .after("set /hosts/c mtu=1200")
                    .inReview("undoes-commit"),
            harmless("a revert", revert("main")).after("set /hosts/c mtu=1200").inReview("undoes-commit"));

    private HazardTable() {}

    private static Import table(String rows) {
        return new Import("hosts.csv", Map.of("hosts.csv", rows), UTF_8);
    }

    /** Returns a directory with the files of all hosts, of which some are edited. */
    private static Import directory(Map<String, String> edited) {
        Map<String, String> files = new HashMap<>(edited);
        HOSTS.hosts().forEach((key, host) -> files.putIfAbsent(key + ".yaml", host));
        return new Import(".", files, UTF_8);
    }
}
