/**
 * What the page, the meters and the test starter read and do beyond the API.
 */
@NullMarked
package dev.workhorse.internal.view;

import org.jspecify.annotations.NullMarked;
