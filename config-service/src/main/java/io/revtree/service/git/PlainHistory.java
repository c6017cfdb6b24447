package io.revtree.service.git;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.LogQuery;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.folder.FolderHistory;
import io.revtree.service.folder.FolderHistory.File;
import io.revtree.service.folder.FolderHistory.Step;
import io.revtree.service.request.RefKind;
import io.revtree.service.text.InputException;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The check that no exported file has a plain value in a field that is a secret now, or was one until a migration dropped it. */
final class PlainHistory {

    private static final String MAIN = "main";

    /**
     * A schema whose secrets count.
     *
     * @param migrated the next schema, whose migration has dropped some of them; null for the schema of a head
     */
    private record Marks(Schema schema, @Nullable Schema migrated) {

        /** After the migration, the name of a dropped secret can come back for a plain field. */
        boolean concern(Schema exported) {
            return migrated == null || Bridge.bringsMigration(exported, migrated);
        }
    }

    private final TreeService service;
    private final List<Marks> marks = new ArrayList<>();

    PlainHistory(TreeService service, String branch, TreeState head) {
        this.service = service;
        addMarks(head);
        if (!branch.equals(MAIN) && service.ref(RefKind.BRANCH, MAIN) != null) {
            addMarks(service.head(MAIN)); // the exported branch may still lack them
        }
    }

    private void addMarks(TreeState head) {
        Schema newer = head.schema();
        if (!newer.secretFields().isEmpty()) {
            marks.add(new Marks(newer, null));
        }
        try (Stream<Commit> log = head.log(LogQuery.ALL)) {
            for (Iterator<Commit> commits = log.iterator(); Bridge.hasMigrations(newer) && commits.hasNext(); ) {
                Schema older = service.at(commits.next().id().toString()).schema();
                if (!newer.secretFields().containsAll(older.secretFields()) && Bridge.bringsMigration(older, newer)) {
                    marks.add(new Marks(older, newer));
                }
                newer = older;
            }
        }
    }

    /** Reads the files of all commits, the oldest first, and names the first commit from which on they have no plain secret. */
    void refuse(List<CommitId> commits, FolderHistory history, Runnable counter) {
        Map<String, String> plainByFile = new LinkedHashMap<>();
        List<PlainSecretSearch> searches = List.of();
        int last = -1;
        String example = "";
        for (int i = 0; !marks.isEmpty() && i < commits.size(); i++) {
            TreeState state = service.at(commits.get(i).toString());
            Step step = history.advance(state);
            if (step.isWhole()) {
                searches = searchesIn(state.schema());
                plainByFile.clear();
            }
            step.removed().forEach(plainByFile::remove);
            for (File file : step.written()) {
                plainByFile.remove(file.name());
                searches.stream()
                        .map(search -> search.find(file))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .ifPresent(field -> plainByFile.put(file.name(), file.path() + " " + field));
            }
            if (!plainByFile.isEmpty()) {
                last = i;
                example = plainByFile.values().iterator().next();
            }
            counter.run();
        }
        if (last >= 0) {
            String remedy = last + 1 < commits.size()
                    ? "To begin with the first commit after them, add --from " + Bridge.shortId(commits.get(last + 1))
                    : "That is the newest commit: mark the field on this branch, or set the value again so that it is sealed";
            throw new InputException("the history has secrets in plain text, such as " + Text.plain(example)
                    + " in commit " + Bridge.shortId(commits.get(last)) + "; nothing was exported. " + remedy);
        }
    }

    private List<PlainSecretSearch> searchesIn(Schema exported) {
        return marks.stream()
                .filter(each -> each.concern(exported))
                .map(each -> new PlainSecretSearch(exported, each.schema))
                .toList();
    }
}
