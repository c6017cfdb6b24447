package io.revtree.service.advice;

import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.evolution.SecretChanges;
import io.revtree.service.TreeService;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.RefKind;
import io.revtree.service.value.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The advice about the copies that a change of the schema leaves as they are: exported files, and other branches. */
public final class OutdatedCopies {

    private static final String OLD_SECRETS = "the secrets as they were";

    private OutdatedCopies() {}

    /** Returns the advice after a commit has sealed the secrets of a branch with another key. */
    public static List<Advice> afterRekey(TreeService service, String branch, List<String> folders) {
        return Stream.concat(
                        branches(service, branch, service.head(branch).schema()),
                        Stream.of(files(branch, folders, OLD_SECRETS, "")))
                .toList();
    }

    static Stream<Advice> branches(AdvisedWrite write) {
        return Bridge.secretChanges(write.olderSchema(), write.newerSchema()).isEmpty()
                ? Stream.empty()
                : branches(write.service(), write.branch(), write.newerSchema());
    }

    private static Stream<Advice> branches(TreeService service, String branch, Schema newer) {
        Places differing = new Places();
        service.refs(RefKind.BRANCH).forEach((name, head) -> {
            if (!name.equals(branch)
                    && !Bridge.secretChanges(service.at(head.id().toString()).schema(), newer)
                            .isEmpty()) {
                differing.add(name);
            }
        });
        return differing.advice(
                AdviceCode.OUTDATES_COPIES,
                names -> "these branches have other secrets or another key: " + names
                        + "; merge the new schema into each, or delete it");
    }

    static Stream<Advice> files(AdvisedWrite write) {
        Schema older = write.olderSchema();
        Schema newer = write.newerSchema();
        SecretChanges secrets = Bridge.secretChanges(older, newer);
        boolean migrates = Bridge.bringsMigration(older, newer);
        boolean renames = !migrates && Bridge.renames(older, newer);
        boolean seals = (!secrets.marked().isEmpty()
                        || (secrets.hasOtherKey() && !older.secretFields().isEmpty()))
                && (migrates || write.changesNodes());
        List<String> folders = migrates || renames || seals ? write.folders() : List.of();
        // Files with old secrets matter even if the tree does not know them, since no error points to them.
        if (folders.isEmpty() && !seals) {
            return Stream.empty();
        }
        List<String> outdated = new ArrayList<>();
        if (migrates || renames) {
            outdated.add(migrates ? "removed or converted fields" : "the old names");
        }
        if (seals) {
            outdated.add(OLD_SECRETS);
        }
        String contents = String.join(", and ", outdated);
        if (!renames || folders.isEmpty()) {
            return Stream.of(files(write.branch(), folders, contents, ""));
        }
        return folders.stream()
                .map(name -> files(
                        write.branch(),
                        List.of(name),
                        contents,
                        ", with --force"
                                + write.newPatternsOf(name).stream()
                                        .map(pattern -> " --split " + Arguments.quoted(pattern))
                                        .collect(Collectors.joining())));
    }

    private static Advice files(String branch, List<String> folders, String contents, String options) {
        String known = folders.isEmpty()
                ? ""
                : ", such as those of the " + (folders.size() == 1 ? "folder " : "folders ")
                        + String.join(", ", folders) + ",";
        return AdviceCode.OUTDATES_COPIES.at(
                folders.isEmpty() ? branch : folders.get(0),
                "exported files" + known + " may have " + contents + "; export them again under the new schema"
                        + options);
    }
}
