/**
 * The members of records, by which requests and answers become query parameters, JSON and protobuf fields. Start at
 * {@link io.revtree.service.bind.RecordType}. This package knows no protocol and no single operation.
 */
@NullMarked
package io.revtree.service.bind;

import org.jspecify.annotations.NullMarked;
