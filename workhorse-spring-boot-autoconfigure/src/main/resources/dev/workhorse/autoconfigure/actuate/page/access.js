// Finds out whether the user may act. The application's security rules decide, so the page tries a POST that does nothing.

import { post } from './api.js';

const { actions, who } = document.body.dataset;

/**
 * Whether the security rules refused a request. Depending on the application, that is a 401, a 403, a redirect to one of its pages,
 * or a 405 from forwarding a POST to such a page.
 * @param {{ status?: number }} error
 */
export const isDenied = ({ status }) => [200, 401, 403, 405].includes(status ?? 0);

/** Whether the endpoint allows actions at all. */
export const actionsEnabled = actions === 'true';

/** An anonymous user is not tested, because the browser might ask for a password. */
export const mayAct = actionsEnabled && (!who || await post('page/access', {}).then(() => true, (error) => !isDenied(error)));
