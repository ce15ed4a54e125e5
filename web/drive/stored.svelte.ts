import { prefix } from './memory';

/**
 * A list in the browser's storage that all tabs share. Each item has its own key, so one tab cannot
 * overwrite what another tab added. Without storage, the list lasts until the page is closed.
 */
export class Stored<T extends { id: string }> {
  items = $state.raw<T[]>([]);
  private readonly start: string;

  /**
   * @param legacy The key under which earlier versions stored the whole list.
   * @param added Called when another tab adds an item.
   */
  constructor(name: string, legacy: string, private readonly added?: (item: T) => void) {
    this.start = `${prefix}${name}.`;
    attempt(() => {
      (JSON.parse(localStorage.getItem(prefix + legacy) ?? '[]') as T[])
        .forEach((item) => this.put(item));
      localStorage.removeItem(prefix + legacy);
    });
    attempt(() => Object.keys(localStorage).sort().forEach((key) => this.load(key)));
    attempt(() => addEventListener('storage', ({ key }) => {
      const item = this.load(key ?? '');
      if (item) {
        this.added?.(item);
      }
    }));
  }

  get(id: string): T | undefined {
    return this.items.find((each) => each.id === id);
  }

  put(item: T): void {
    this.set(item.id, item);
    attempt(() => localStorage.setItem(this.start + item.id, JSON.stringify(item)));
  }

  drop(id: string): void {
    this.set(id, undefined);
    attempt(() => localStorage.removeItem(this.start + id));
  }

  clear(): void {
    this.items.forEach(({ id }) => this.drop(id));
  }

  private set(id: string, item: T | undefined): void {
    this.items = [...this.items.filter((each) => each.id !== id), ...(item ? [item] : [])];
  }

  /** Reads one key, and returns its item if it is new. */
  private load(key: string): T | undefined {
    if (!key.startsWith(this.start)) {
      return undefined;
    }
    const id = key.slice(this.start.length);
    const isNew = !this.get(id);
    attempt(() => {
      const text = localStorage.getItem(key);
      this.set(id, text === null ? undefined : JSON.parse(text) as T);
    });
    return isNew ? this.get(id) : undefined;
  }
}

function attempt(use: () => void): void {
  try {
    use();
  } catch {
    // Storage is blocked, full or damaged. The items in memory stay valid.
  }
}
