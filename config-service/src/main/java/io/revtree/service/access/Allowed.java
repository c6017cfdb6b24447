package io.revtree.service.access;

import io.revtree.Region.Extent;

/**
 * The rights of a caller at one place of a branch, so that a front end offers only what may be done. A write is still judged by
 * its change.
 *
 * @param read the share that may be read
 * @param write the share that may be changed
 * @param reveal the share whose secrets may be read plain
 * @param approve the share whose changes may be approved
 * @param protect the share that only a proposal changes
 */
public record Allowed(Extent read, Extent write, Extent reveal, Extent approve, Extent protect) {}
