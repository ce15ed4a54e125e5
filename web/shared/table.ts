// Search, sorting and paging of lists that are in memory.

export interface Column<Row> {
  /** Names the column in the address: ?sort=name, or ?sort=-name for descending order. */
  key: string;
  label: string;
  /** Makes the column sortable. */
  sortBy?: (row: Row) => string | number;
  /** Aligns the column to the right. */
  isNumber?: boolean;
}

/** Lowercase text without accents, so that "sao" finds "São". */
export const fold = (text: string): string =>
  text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/** Returns a test for folded text that contains every word of the search. */
export function matcher(search: string): (folded: string) => boolean {
  const words = fold(search).split(/\s+/).filter((word) => word !== '');
  return (folded) => words.every((word) => folded.includes(word));
}

const collator = new Intl.Collator(undefined, { numeric: true });

export function sorted<Row>(
  rows: readonly Row[], columns: readonly Column<Row>[], sort: string,
): readonly Row[] {
  const sortBy = columns.find(({ key }) => key === sort.replace(/^-/, ''))?.sortBy;
  if (sortBy === undefined) {
    return rows;
  }
  const sign = sort.startsWith('-') ? -1 : 1;
  const compare = (a: string | number, b: string | number) =>
    typeof a === 'number' && typeof b === 'number' ? a - b : collator.compare(`${a}`, `${b}`);
  return rows.map((row) => ({ row, value: sortBy(row) }))
    .sort((a, b) => sign * compare(a.value, b.value))
    .map(({ row }) => row);
}

/** Returns the page of a list that is nearest to the wanted one. Pages count from 1. */
export function pageOf<Row>(rows: readonly Row[], wanted: number, size: number) {
  const pages = Math.max(1, Math.ceil(rows.length / size));
  const page = Math.min(Math.max(Math.trunc(wanted) || 1, 1), pages);
  return { page, pages, rows: rows.slice((page - 1) * size, page * size) };
}
