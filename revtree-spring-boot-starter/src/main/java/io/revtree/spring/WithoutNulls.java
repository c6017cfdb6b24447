package io.revtree.spring;

import com.fasterxml.jackson.annotation.JsonInclude;

/** Makes both versions of Jackson leave out the value of a violation that has none, as the server does. */
@JsonInclude(JsonInclude.Include.NON_NULL)
interface WithoutNulls {}
