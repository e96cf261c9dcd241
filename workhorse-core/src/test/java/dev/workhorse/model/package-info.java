/**
 * The model test. It runs random sequences of steps against real nodes on PostgreSQL, one
 * step at a time, and compares them with a model of the documented behavior.
 * <p>
 * A {@code Step} acts on the product and updates the model, whose state is in
 * {@code World}. After each step, the stored jobs must match the model. Where the product
 * has a choice, such as which job to claim, rules judge its choice. To add a feature,
 * write its steps like those in {@code Events}, list its moves in {@code Draw}, and add
 * its notable outcomes to {@code model-outcomes.txt}.
 * <p>
 * The gate runs 4,000 steps, and continues until at most three of those outcomes are
 * missing. The nightly build runs 15,000 steps and needs all. Statements never overlap
 * here; the racing test covers that.
 */
@NullMarked
package dev.workhorse.model;

import org.jspecify.annotations.NullMarked;
