// Charging points as every page reads them.
import { visible, type Language } from './format';

const statuses: Record<Language, ReadonlyMap<string, string>> = {
  en: new Map([
    ['AVAILABLE', 'free'],
    ['CHARGING', 'in use'],
    ['RESERVED', 'reserved'],
    ['BLOCKED', 'blocked'],
    ['OUTOFORDER', 'out of order'],
    ['INOPERATIVE', 'switched off'],
    ['UNKNOWN', 'not known'],
  ]),
  'pt-BR': new Map([
    ['AVAILABLE', 'livre'],
    ['CHARGING', 'em uso'],
    ['RESERVED', 'reservado'],
    ['BLOCKED', 'bloqueado'],
    ['OUTOFORDER', 'com defeito'],
    ['INOPERATIVE', 'desligado'],
    ['UNKNOWN', 'não se sabe'],
  ]),
};

/** OCPI's status in the reader's words; one that is not known is shown as it came. */
export const statusName = (status: string, language: Language): string =>
  statuses[language].get(status) ?? visible(status).toLowerCase();

/** A status that is over is no status: it becomes UNKNOWN by itself, without news. */
export const isOver = (until: string | null | undefined, ledgerMs: number): boolean =>
  typeof until === 'string' && Date.parse(until) <= ledgerMs;

const plugs: Record<string, string> = {
  IEC_62196_T2: 'Type 2', IEC_62196_T2_COMBO: 'CCS 2', CHADEMO: 'CHAdeMO',
  IEC_62196_T1: 'Type 1', IEC_62196_T1_COMBO: 'CCS 1', SAE_J3400: 'NACS', GBT_AC: 'GB/T AC',
  GBT_DC: 'GB/T DC', CHAOJI: 'ChaoJi', IEC_62196_T3A: 'Type 3A', IEC_62196_T3C: 'Type 3C',
  TESLA_S: 'Tesla', TESLA_R: 'Tesla Roadster', DOMESTIC_F: 'Schuko',
};

/** As drivers call a plug; one that is not known as OCPI has it. */
export const plugName = (standard: string): string => plugs[standard] ?? standard;

export const weekdays = [
  'MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY', 'SATURDAY', 'SUNDAY',
] as const;

/** Minutes of a day as its clock shows them; 1440 is 24:00. */
export function clockAt(minute: number): string {
  const two = (part: number) => String(part).padStart(2, '0');
  return `${two(Math.floor(minute / 60))}:${two(minute % 60)}`;
}
