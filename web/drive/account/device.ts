/** Whether the app was opened from the home screen. */
export const isInstalled = (): boolean => matchMedia('(display-mode: standalone)').matches;

/** Whether this is an iPhone or an iPad. An iPad identifies itself as a Mac. */
export const isIos = (): boolean =>
  /iPhone|iPad/.test(navigator.userAgent)
  || (navigator.userAgent.includes('Macintosh') && navigator.maxTouchPoints > 1);
