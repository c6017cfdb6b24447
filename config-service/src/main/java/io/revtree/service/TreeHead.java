package io.revtree.service;

import com.google.protobuf.ByteString;
import io.revtree.FieldPath;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.UnexpectedChangeException;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/** The newest state of a branch when it was asked for. A front end reads a request by its schema, and then writes. */
public interface TreeHead extends TreeState {

    /** The greatest value that {@link #seal} takes, in bytes. */
    int SEALED_BYTES_MAX = 1 << 20;

    /** Returns the name of the branch. */
    String branch();

    /**
     * Makes one commit on the branch, or previews it. The branch may have moved on since this state.
     *
     * @throws MergeConflictException if conflicts are left undecided; a dry run returns them instead
     * @throws RuleViolationException if checks refuse the commit; a dry run returns the violations instead
     * @throws UnexpectedChangeException if the change is not the expected one
     * @throws AdviceException if the write has advice on which it is to fail; a dry run returns the advice instead
     * @throws RequestException if the request makes no sense, or one of its conditions does not hold
     */
    Outcome write(Write write, WriteOptions options);

    /**
     * Upgrades the schema of the branch or migrates it, as one commit, or previews that. Only admins may.
     *
     * @param progress receives the number of nodes that a migration has read so far; a server tells none
     * @throws RuleViolationException if values break a rule or do not fit their new types; a dry run returns the violations instead
     * @throws UnexpectedChangeException if the change is not the expected one
     * @throws RequestException if the options have a deadline
     */
    SchemaOutcome changeSchema(SchemaWrite write, WriteOptions options, LongConsumer progress);

    /**
     * Merges the files of a folder into the branch, as one commit, or previews that. In a conflict, the tree is "ours" and the
     * files are "theirs". An expected change that this folder has made already is no fault: the outcome is UNCHANGED, and the report
     * names the commit.
     *
     * @param progress receives the number of files that were compared so far
     * @throws MergeConflictException if conflicts are left undecided; a dry run returns them instead
     * @throws RuleViolationException if checks refuse the commit; a dry run returns the violations instead
     * @throws UnexpectedChangeException if the change is not the expected one
     * @throws io.revtree.ConfigException if a file does not fit the patterns or has a plain secret, or if a value differs and there
     *     is no base
     */
    FolderOutcome apply(Folder folder, ApplyOptions how, WriteOptions options, IntConsumer progress);

    /**
     * Previews {@link #apply} for a caller who need only be allowed to read the folder's nodes, such as the job of a pull request.
     * Unlike a dry run, a plan ignores write rights and protected paths.
     *
     * @param options the options of a dry run
     * @param progress receives the number of files that were compared so far
     */
    FolderOutcome plan(Folder folder, ApplyOptions how, WriteOptions options, IntConsumer progress);

    /**
     * Seals a value for one field with the key of the branch, and commits nothing. The node need not exist.
     *
     * @param plain the bytes of the value; those of a string in UTF-8
     * @return the sealed text as JSON and YAML have it: for a bytes field, in base64. Empty for an empty value
     * @throws RuleViolationException if the value breaks a rule of the field
     */
    String seal(String path, FieldPath field, ByteString plain);
}
