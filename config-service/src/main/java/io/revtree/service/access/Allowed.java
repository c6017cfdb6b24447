package io.revtree.service.access;

import static io.revtree.service.bind.Adapter.LOWER_CASE;

import io.revtree.Region.Extent;
import io.revtree.service.bind.Bind;

/**
 * The rights of a caller at one place of a branch, so that a front end offers only what may be done. A write is still judged by
 * its change.
 *
 * @param read the share that may be read
 * @param write the share that may be changed
 * @param reveal the share whose secrets may be read plain
 * @param approve the share whose changes may be approved
 * @param protect the share that only a proposal changes
 * @param propose the share whose changes may be proposed, which includes {@code write}
 */
public record Allowed(
        @Bind(LOWER_CASE) Extent read,
        @Bind(LOWER_CASE) Extent write,
        @Bind(LOWER_CASE) Extent reveal,
        @Bind(LOWER_CASE) Extent approve,
        @Bind(LOWER_CASE) Extent protect,
        @Bind(LOWER_CASE) Extent propose) {}
