// What the numbers view hands to other programs, read by one that others wrote.
import { parquetReadObjects } from 'hyparquet';
import { readFile } from 'node:fs/promises';
import { expect, test } from './test';

interface Exported { index: number; id: string; time: string; body: unknown; effects: unknown }

test('the log as Parquet has the same transactions as JSON lines', async ({
  page, companies: [{ address }], request,
}) => {
  await page.goto(`${address}/#/numbers`);
  const coming = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Parquet' }).click();
  const bytes = await readFile(await (await coming).path());
  const rows = await parquetReadObjects({ file: new Uint8Array(bytes).buffer });
  expect(rows.length).toBeGreaterThan(0);

  // The log has grown since.
  const to = Number(rows.at(-1)?.index) + 1;
  const lines = await request.get(`${address}/v1/export/transactions.jsonl?to=${to}`);
  const log = (await lines.text()).trimEnd().split('\n')
    .map((line) => JSON.parse(line) as Exported);
  expect(rows.map((row) => ({
    index: Number(row.index),
    id: String(row.id),
    time: (row.time as Date).toISOString(),
    body: JSON.parse(String(row.body)) as unknown,
    effects: JSON.parse(String(row.effects)) as unknown,
  }))).toEqual(log.map(({ index, id, time, body, effects }) => ({
    index, id, time, body, effects,
  })));
});

test('the daily totals state their units, and money is also a decimal', async ({
  companies: [{ address }], request,
}) => {
  await expect.poll(async () => (await request.get(`${address}/v1/export/statistics.csv`)).text())
    .toMatch(/,REVENUE,BRL,(\d+)(\d\d),0\.01 BRL,\1\.\2,/);
});
