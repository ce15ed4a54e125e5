import { describe, expect, test } from 'vitest';
import { changesOf, duration } from '../../shared/rules';

describe('rules', () => {
  test('that would change are said in words', () => {
    expect(duration(259_200_000, 'en')).toBe('3 days');
    expect(duration(5_400_000, 'pt-BR')).toBe('90 minutos');
    expect(changesOf(
      { version: 1, leadMs: 900_000, idleCapPermille: 1_000 },
      { version: 2, leadMs: 900_000, idleCapPermille: 500, newOne: 3 },
      'en',
    )).toEqual([
      {
        name: 'idleCapPermille', label: 'Overstay fee cap',
        from: '100%', to: '50%',
      },
      { name: 'newOne', label: 'newOne', from: null, to: '3' },
    ]);
  });
});
