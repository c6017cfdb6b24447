package io.revtree.cli.plan;

import io.revtree.Schema;
import io.revtree.cli.infer.UnmarkedSecrets;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.service.folder.FolderFiles;
import java.util.List;
import java.util.stream.Stream;

/** The warnings of an import, for a folder whose schema was made to fit earlier files. */
final class FileWarnings {
    private FileWarnings() {}

    static List<String> of(FolderFiles files, Schema schema) {
        return FileForm.hasPlainSpelling(schema.root().getFile())
                ? Stream.concat(
                                files.alteredValues().stream(),
                                UnmarkedSecrets.inNodes(files.nodes().values().stream(), schema).stream())
                        .toList()
                : List.of();
    }
}
