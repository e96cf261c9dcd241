// Says why a request has failed.

/** @typedef {Error & { status?: number }} Problem Its `status` is 0 if there was no answer. Without one, a script has failed on the answer. */

const UNREADABLE = 'The application has answered, but this page cannot read the answer. Usually, something rewrites the JSON of the actuator. '
  + 'Limit a global ResponseBodyAdvice to your own packages, and let Jackson write the actuator’s answers instead of Gson or your own converter. '
  + 'If nothing rewrites it, this is a bug of the page.';

/** @param {Problem} error */
export const readFailureText = ({ status, message }) => (status === undefined ? UNREADABLE : message);

/** @param {Problem} error */
export const failureText = (error) => readFailureText(error) + (error.status === 0 ? ' It is safe to try again.' : '');
