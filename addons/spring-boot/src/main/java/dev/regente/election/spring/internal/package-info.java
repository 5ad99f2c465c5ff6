/**
 * The implementation of the starter. Nothing in this package or below it is API: its types are public only so that the
 * starter's packages can use each other, and may change in any release.
 *
 * <p>Each subpackage uses only those that come later in this list: {@code jobs}, {@code components}, {@code groups},
 * {@code fence}, {@code node}, {@code database}, {@code config}. All may use the annotation, events and other API types
 * of the parent package. The auto-configuration classes there create the beans, and no internal class uses them.
 */
@NullMarked
package dev.regente.election.spring.internal;

import org.jspecify.annotations.NullMarked;
