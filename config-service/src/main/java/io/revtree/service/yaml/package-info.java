/** The reading and writing of YAML as another syntax for the values of JSON. */
@NullMarked
package io.revtree.service.yaml;

import org.jspecify.annotations.NullMarked;
