package io.revtree.cli.plan;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.ConflictLines;
import io.revtree.cli.format.HeirLines;
import io.revtree.cli.format.ViolationLines;
import io.revtree.cli.plan.PlanReport.Section;
import io.revtree.folder.FolderReport;
import io.revtree.internal.proto.value.ChangeLines;
import io.revtree.service.FolderOutcome;
import io.revtree.service.Outcome;
import io.revtree.service.folder.FolderFiles;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Translation of the service's answer about a folder into the words and lines of a plan. */
final class PlanFindings {

    private final Outcome outcome;
    private final FolderReport report;
    private final FolderFiles files;
    private final TreeConnection tree;
    private final List<String> conflicts;

    PlanFindings(FolderOutcome planned, FolderFiles files, TreeConnection tree) {
        this.outcome = planned.outcome();
        this.report = planned.report();
        this.files = files;
        this.tree = tree;
        this.conflicts = ConflictLines.located(
                outcome.conflicts(), tree.json(), conflict -> files.locate(conflict.path(), conflict.field()));
    }

    /** Returns the numbers of conflicts and violations in words; empty if the plan can be applied. */
    String obstacles() {
        List<String> parts = new ArrayList<>();
        if (!conflicts.isEmpty()) {
            parts.add(Text.count(conflicts.size(), "conflict", "conflicts"));
        }
        if (outcome.violationCount() > 0) {
            parts.add(Text.count(outcome.violationCount(), "violation", "violations"));
        }
        return String.join(" and ", parts);
    }

    /** Returns the plan for a user who has given {@code --prune}, or has not. */
    PlanReport report(boolean prunes) {
        List<Section> sections = new ArrayList<>();
        add(
                sections,
                "Changes of the schema",
                outcome.changes().schema().stream().map(each -> Text.plain(each.toString())));
        addChanges(sections, "Changes", outcome.changes().shown());
        if (outcome.heirs() != null) {
            sections.add(
                    new Section("Inherited values", lines -> HeirLines.print(outcome.heirs(), tree.service(), lines)));
        }
        addChanges(sections, "Drift that stays (from the files to the tree)", report.drift());
        add(
                sections,
                "Removals that need " + (prunes ? "--allow-empty" : "--prune"),
                report.removals().stream().map(path -> "- " + path));
        add(
                sections,
                "Patterns without any file" + (prunes ? "" : ", whose removals need --allow-empty too"),
                report.emptyPatterns().stream().map(pattern -> "- " + pattern));
        add(
                sections,
                "Nodes that stay, since another folder has applied them",
                report.handedOver().stream().map(path -> "  " + path));
        add(sections, "Conflicts (ours is the tree, theirs the files)", conflicts.stream());
        int listed = outcome.violations().size();
        add(
                sections,
                listed < outcome.violationCount() ? "The first " + listed + " violations" : "Violations",
                outcome.violations().stream()
                        .map(violation -> ViolationLines.line(violation, files.locate(violation))));
        return new PlanReport(files.folder().name(), tree.branch(), summary(), sections, outcome.changeId());
    }

    private static void add(List<Section> sections, String title, Stream<String> lines) {
        List<String> all = lines.toList();
        if (!all.isEmpty()) {
            sections.add(new Section(title, all::forEach));
        }
    }

    private void addChanges(List<Section> sections, String title, List<ConfigChange> changes) {
        if (!changes.isEmpty()) {
            sections.add(new Section(
                    title,
                    lines -> changes.forEach(
                            new ChangeLines(
                                            tree.service().codec(),
                                            tree.service()::leaves,
                                            ChangeLines.Highlighter.NONE,
                                            lines)::print)));
        }
    }

    /** Returns the numbers of the plan. Those of changes, drift and removals count nodes. */
    private String summary() {
        int added = 0;
        int removed = 0;
        for (ConfigChange change : outcome.changes().shown()) {
            added += change.kind() == ChangeKind.ADD ? 1 : 0;
            removed += change.kind() == ChangeKind.REMOVE ? 1 : 0;
        }
        int all = outcome.changes().count();
        List<String> parts = new ArrayList<>();
        if (!obstacles().isEmpty()) {
            parts.add(obstacles());
        }
        if (all > 0) {
            parts.add(added + " to add, " + (all - added - removed) + " to change, " + removed + " to remove");
        } else if (parts.isEmpty()) {
            parts.add("no changes");
        }
        if (!report.drift().isEmpty()) {
            parts.add(Text.count(report.drift().size(), "node", "nodes") + " with drift");
        }
        if (!report.removals().isEmpty()) {
            parts.add(Text.count(report.removals().size(), "removal", "removals") + " not made");
        }
        if (!report.handedOver().isEmpty()) {
            parts.add(Text.count(report.handedOver().size(), "node", "nodes") + " left to another folder");
        }
        return String.join("; ", parts) + ".";
    }
}
