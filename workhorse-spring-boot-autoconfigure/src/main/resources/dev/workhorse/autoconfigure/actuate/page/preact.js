// Preact and htm. The server assembles libraries.js from their Maven artifacts.

import './libraries.js';

const { preact, preactHooks, htm } = globalThis;

export const html = htm.bind(preact.h);
export const { render } = preact;
export const { useCallback, useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } = preactHooks;
