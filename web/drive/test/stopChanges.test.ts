// What a driver is told before he changes a stop, rendered as text.
import { render } from 'svelte/server';
import { beforeAll, expect, test, vi } from 'vitest';
import type { Money } from '../contract';

const brl = (amount: number) => ({ amount, currency: 'BRL' });
const window = { from: '2026-11-23T10:00:00.000Z', until: '2026-11-23T10:30:00.000Z' };

/** The hint beside the offer of another charging point. */
let hintOf: (language: 'en' | 'pt-BR', cancelNow: Money | undefined, backPrice: string) => string;

beforeAll(async () => {
  vi.stubGlobal('navigator', { languages: ['en'] });
  vi.stubGlobal('addEventListener', () => {});
  const { language } = await import('../../shared/reader');
  const { default: StopChanges } = await import('../parts/StopChanges.svelte');
  hintOf = (chosen, cancelNow, backPrice) => {
    language.set(chosen);
    const { body } = render(StopChanges, {
      props: {
        stop: {
          leg: 'ab/1', evse: 'br-bbb/one', window, energyWh: 20_000, plugCode: '', state: 'CONFIRMED',
        },
        cost: { leg: 'ab/1', more: [], ...cancelNow && { cancelNow } },
        others: [{
          evse: 'br-bbb/two', location: 'br-bbb/site', window, energyWh: 20_000, price: brl(4_000),
          laterMs: 0,
        }],
        // So that the offer is the only choice.
        alone: true,
        working: false,
        backPrice,
        act: () => Promise.resolve(),
      },
    });
    return /<span class="soft[^"]*">([^<]*)/.exec(body)?.[1]?.replace(/\s/g, ' ') ?? '';
  };
  return () => vi.unstubAllGlobals();
});

test('another point instead says what giving this one back late costs', () => {
  expect(hintOf('en', brl(500), 'costs up to R$5.00'))
    .toMatch(/40\.00 · Give back this stop: costs up to R\$5\.00$/);
  expect(hintOf('pt-BR', brl(500), 'custa até R$ 5,00'))
    .toMatch(/40,00 · Devolver esta parada: custa até R\$ 5,00$/);
});

test('in time, or while the fee is not known, it says its own price alone', () => {
  expect(hintOf('en', brl(0), 'free')).toMatch(/40\.00$/);
  expect(hintOf('en', undefined, 'no price')).toMatch(/40\.00$/);
});
