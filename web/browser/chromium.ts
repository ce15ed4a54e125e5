/** Debian's, unless another is named; nothing is downloaded. */
export const chromium = process.env.TOMADA_BROWSER ?? '/usr/bin/chromium';

/** Where the tests' processes find the companies. */
export const networkVariable = 'TOMADA_BROWSER_NETWORK';
