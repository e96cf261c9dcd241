// Says why a request has failed.

/**
 * @typedef {Error & { status?: number, mayHaveActed?: boolean }} Problem Its `status` is 0 if there was no answer. Without one,
 *   a script has failed on the answer.
 */

const UNREADABLE = 'The application has answered, but this page cannot read the answer. Usually, something rewrites the JSON of the actuator. '
  + 'Limit a global ResponseBodyAdvice to your own packages, and let Jackson write the actuator’s answers instead of Gson or your own converter. '
  + 'If nothing rewrites it, this is a bug of the page.';

/** @param {Problem} error */
export const readFailureText = ({ status, message }) => (status === undefined ? UNREADABLE : message);

/**
 * @param {Problem} error
 * @param {{ isRepeatable?: boolean }} [action] A second try of some actions, such as a run of a recurring job, acts twice.
 */
export function failureText(error, { isRepeatable = true } = {}) {
  const text = readFailureText(error);
  // A node that has lost its database says so itself.
  if (error.mayHaveActed && !text.includes('may have taken effect')) {
    return `${text} The action may have taken effect${isRepeatable ? '. It is safe to try again.' : ', so check that before you repeat it.'}`;
  }
  return error.status === 0 ? `${text} It is safe to try again.` : text;
}
