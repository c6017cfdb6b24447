package io.revtree.spring;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;

/** Makes Jackson write a violation as the server does: without a value that it lacks, and without related paths. */
@JsonIgnoreProperties("related")
@JsonInclude(JsonInclude.Include.NON_NULL)
interface ViolationMembers {}
