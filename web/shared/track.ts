/** Makes the current effect or derived value depend on its arguments, without using them. */
export const track: (...values: unknown[]) => void = () => {};
