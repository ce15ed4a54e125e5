let first: Element | null = null;

/**
 * Ignores the second click of a double tap if it would submit a form, or hit a control that the
 * first click has put there, such as the button that confirms a dialog.
 */
export function ignoreSecondTap(event: MouseEvent): void {
  const control = (event.target as Element).closest('a, button');
  if (event.detail < 2) {
    first = control;
  } else if (control && (control !== first || control.matches('form button:not([type="button"])'))) {
    event.preventDefault();
    event.stopPropagation();
  }
}
