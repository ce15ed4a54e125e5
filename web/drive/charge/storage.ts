// Small values that survive a reload. The app works without them.

const keyOf = (name: string) => `tomada.charge.${name}`;

export function load<T extends object>(name: string, fallback: T): T {
  try {
    return { ...fallback, ...JSON.parse(localStorage.getItem(keyOf(name)) ?? '{}') as object };
  } catch {
    return fallback;
  }
}

export function save(name: string, value: object): void {
  try {
    localStorage.setItem(keyOf(name), JSON.stringify(value));
  } catch {
    // The storage is full or disabled.
  }
}
