/** The protocol of Spring Cloud Config, so that its clients read their configuration from Parley without a change to their code. */
@NullMarked
package dev.parley.http.api.spring;

import org.jspecify.annotations.NullMarked;
