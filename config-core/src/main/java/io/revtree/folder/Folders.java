package io.revtree.folder;

import io.revtree.CommitId;
import java.util.List;

/** The records that a tree keeps about the folders that were exported from it or applied to it. Thread-safe. */
public interface Folders {

    /**
     * Lists the folders.
     *
     * @return the folders with records, by name
     */
    List<FolderStatus> list();

    /**
     * Returns the patterns that the kept export of a folder covers, and its recorded bases on all branches.
     *
     * @param name the name of the folder
     * @param commit the commit by whose schema the patterns are spelled
     * @return the patterns; none for a folder that was neither exported nor applied
     */
    List<String> patterns(String name, CommitId commit);

    /**
     * Keeps the commit of an export from prunes, until the folder is applied or exported again.
     *
     * @param name the name of the folder
     * @param commit the commit that was exported
     * @param patterns the patterns of the export
     * @return false in a tree of format version 1, which keeps no records
     * @throws io.revtree.RevisionNotFoundException if there is no such commit
     */
    boolean keepExport(String name, CommitId commit, List<String> patterns);

    /**
     * Deletes the records of a folder, so that prunes may drop its commits. If it has made commits since its export, it must be
     * exported again.
     *
     * @param name the name of the folder
     * @throws io.revtree.ConfigException if the folder has no records
     */
    void forget(String name);
}
