/** The store in Consul's KV. It calls Consul's HTTP API itself, since client libraries may send a compare-and-set twice. */
@NullMarked
package io.revtree.store.consul;

import org.jspecify.annotations.NullMarked;
