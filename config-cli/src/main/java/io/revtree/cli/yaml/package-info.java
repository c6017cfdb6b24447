/** The reading and writing of YAML as another syntax for the values of JSON. */
@NullMarked
package io.revtree.cli.yaml;

import org.jspecify.annotations.NullMarked;
