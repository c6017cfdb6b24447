package io.revtree.service;

import io.revtree.folder.FolderReport;

/**
 * The result of applying a folder, or of its plan.
 *
 * @param outcome the commit or its preview, with changes, conflicts, violations and the change id
 * @param report the base, the drift and the removals that were only listed
 */
public record FolderOutcome(Outcome outcome, FolderReport report) {}
