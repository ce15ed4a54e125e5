/** Debian's, unless another is named; nothing is downloaded. */
export const chromium = process.env.TOMADA_BROWSER ?? '/usr/bin/chromium';

/** Holds the URL that starts the shared network and returns its companies. */
export const networkVariable = 'TOMADA_BROWSER_NETWORK';
