/** The IDs of a list's selected rows. SvelteSet would add to the first load of every app. */
export class Chosen {
  ids = $state.raw<string[]>([]);
  private readonly index = $derived(Object.fromEntries(this.ids.map((id) => [id, true] as const)));

  has(id: string): boolean {
    return Object.hasOwn(this.index, id);
  }

  toggle(id: string): void {
    this.set(this.has(id) ? this.ids.filter((each) => each !== id) : [...this.ids, id]);
  }

  set(ids: string[]): void {
    this.ids = ids;
  }
}
