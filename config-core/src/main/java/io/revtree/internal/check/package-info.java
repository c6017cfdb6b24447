/**
 * The code that can refuse or alter a change before anything is written.
 *
 * <p><b>Gate.</b> {@code Drafter} builds each commit and passes it to {@code Gate}. If the caller expects a certain change id, the gate
 * compares it with the commit's change id, which {@code ChangeHash} computes. The gate also runs the {@code Checks}. Previews pass the gate
 * too, and {@code TreeOpener} runs the same checks for the first commit of a tree.
 *
 * <p><b>Rule.</b> {@code RulesBySchema} has the compiled rules of each schema. {@code RuleCheck} decides whether a commit needs a check of
 * the whole tree, and {@code TreeRules.checkChange} has the steps of the usual case, which checks only the changed nodes.
 * {@code References} and {@code UniqueValues} each use a {@code ValueIndex}, which maps a value to the nodes that have it. For rules
 * on single values, {@code ValueRules} calls the module {@code config-rules} through the interface {@code RuleCompiler}. In that module,
 * {@code Compilation} makes a {@code TypeRules} for each message type. A {@code TypeRules} walks through a node, and has the library
 * protovalidate check each value separately. For that, it puts the value into a {@code Probe}, a message type with only that one field.
 *
 * <p><b>Secret.</b> {@code EditSealer} encrypts the secrets in each edit. It finds the secrets of a node with {@code SecretScan}, and
 * records the sealed texts in the commit's {@code Sealing} object. {@code SecretCheck} makes the final check of the secrets in each commit,
 * and {@code Revealer} decrypts secrets for reads. {@code CipherPrefetcher} spreads the work on many secrets over all cores. The module
 * {@code config-secrets} has only the cryptography.
 */
@NullMarked
package io.revtree.internal.check;

import org.jspecify.annotations.NullMarked;
