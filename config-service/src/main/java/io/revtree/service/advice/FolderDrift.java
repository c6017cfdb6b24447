package io.revtree.service.advice;

import io.revtree.folder.FolderReport;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The advice about the differences that stay between a folder and the tree. It names no node, since a proposal shows it to its reviewers. */
final class FolderDrift {

    private FolderDrift() {}

    static Stream<Advice> advice(AdvisedWrite write) {
        Intent.AppliedFolder folder = write.intent().folder();
        if (folder == null || folder.report().alreadyApplied() != null) {
            return Stream.empty();
        }
        FolderReport report = folder.report();
        List<String> texts = new ArrayList<>();
        if (!report.drift().isEmpty()) {
            texts.add(
                    "drift stays in " + Text.count(report.drift().size(), "node", "nodes") + "; revtree plan lists it");
        }
        if (!report.removals().isEmpty()) {
            texts.add(Text.count(report.removals().size(), "node without a file stays", "nodes without files stay")
                    + "; revtree plan lists the removals, and --prune"
                    + (report.emptyPatterns().isEmpty() ? "" : " with --allow-empty") + " makes them");
        }
        if (!report.handedOver().isEmpty()) {
            texts.add("another folder has applied "
                    + Text.count(report.handedOver().size(), "node without a file", "nodes without files")
                    + " here; only that folder or --exact removes such nodes, and revtree plan lists them");
        }
        return texts.stream()
                .map(text -> AdviceCode.KEEPS_DRIFT.at(folder.files().name(), text));
    }
}
