// Translates the import's rules. The node words them for `tomada import`, as "SUBJECT: RULE".
import type { Language } from '../../../shared/format';

type Both = readonly [en: string, pt: string];

const subjects: Record<string, Both> = {
  location: ['Location', 'Local'],
  EVSE: ['Charge point', 'Ponto de recarga'],
  connector: ['Connector', 'Conector'],
  tariff: ['Tariff', 'Tarifa'],
  record: ['Record', 'Registro'],
  feed: ['File', 'Arquivo'],
  text: ['Text', 'Texto'],
};

/** A pattern, its Portuguese text, and an English one if the node's mentions a command option. */
const rules: [RegExp, pt: string, en?: string][] = [
  [/^belongs to another company/, 'pertence a outra empresa'],
  [/^no tariff.*/, 'sem tarifa', 'no tariff'],
  [
    /^country_code and party_id taken.*/,
    'sem operadora; atribuído à sua empresa', 'no operator; assigned to your company',
  ],
  [
    /^refers to a missing tariff/,
    'indica uma tarifa que não está nos arquivos', 'its tariff is not in the files',
  ],
  [
    /^no EVSE that can be published/,
    'nenhum ponto pode ser publicado', 'no charge point can be published',
  ],
  [/^no usable EVSE/, 'nenhum ponto de recarga utilizável', 'no usable charge point'],
  [/^no (supported|usable) connector/, 'nenhum conector compatível'],
  [/^invalid postal_code, owner or evse_id.*/, 'CEP, proprietário ou evse_id inválido ou repetido, ignorado'],
  [/^already published at another location/, 'já publicado em outro local'],
  [/^'publish' is not true/, 'marcado como não público', 'marked as not public'],
  [/^missing 'publish' set to true/, 'sem “publish”; tratado como público'],
  [/^no id/, 'sem ID'],
  [/^duplicate id.*/, 'ID repetido; vale o mais recente'],
  [/^duplicate ID after.*/, 'ID repetido após a conversão'],
  [/^ID cannot be converted.*/, 'ID inválido'],
  [/^(no|invalid) coordinates/, 'coordenadas ausentes ou inválidas'],
  [/^unknown country.*/, 'país desconhecido'],
  [/^no valid time zone.*/, 'sem fuso horário válido'],
  [/^.*time zone (set|taken|corrected).*/, 'fuso horário corrigido'],
  [/^not a JSON object/, 'não é um objeto JSON'],
  [/^duplicate field or invalid string/, 'campo repetido ou texto inválido'],
  [/^cannot be priced exactly/, 'não permite calcular o preço exato'],
  [/^not valid today.*/, 'não está em vigor hoje'],
  [/^.*is not for roaming/, 'tipo de tarifa que não vale para roaming'],
  [/^no price, because two.*/, 'duas tarifas em vigor ao mesmo tempo'],
  [/^power below 1,000 read as kW/, 'potência abaixo de 1.000 lida como kW'],
  [/^power computed from.*/, 'potência calculada pela tensão e pela corrente'],
  [/^power type .*/, 'tipo de corrente corrigido'],
  [/^missing format .*/, 'formato ausente preenchido'],
  [/^missing or impossible voltage.*/, 'tensão ausente ou impossível substituída'],
  [/^invalid status .*/, 'status inválido tratado como desconhecido'],
  [/^missing u?id replaced.*/, 'ID ausente preenchido'],
  [/^OCPI 2\.1\.1 ('\w+') .*/, 'campo $1 do OCPI 2.1.1 convertido'],
  [/^field renamed to (.*)/, 'campo renomeado para $1'],
  [/^surrounding whitespace removed/, 'espaços extras removidos'],
  [/^country replaced .*/, 'código do país corrigido'],
  [/^numeric coordinate .*/, 'formato das coordenadas corrigido'],
  [/^timestamp without Z .*/, 'Data e hora convertidas para UTC'],
  [/^invalid timestamp ignored/, 'Data e hora inválidas ignoradas'],
  [/^truncated to (\d+) bytes/, 'cortado em $1 bytes'],
];

/** Returns a rule in the user's language. A rare rule stays in English. */
export function explain(reason: string, language: Language): string {
  const [, subject = '', rest = reason] = /^(\w+): (.*)$/.exec(reason) ?? [];
  const isEnglish = language === 'en';
  const [pattern, pt, en] = rules.find(([each]) => each.test(rest)) ?? [];
  const wording = isEnglish ? en : pt;
  const text = pattern && wording ? rest.replace(pattern, wording) : rest;
  return subject === '' ? text : `${subjects[subject]?.[isEnglish ? 0 : 1] ?? subject}: ${text}`;
}

/** Translates "record 16". The ID and the OCPI field names after it stay as in the file. */
export const nameRecord = (record: string, language: Language): string =>
  (language === 'en' ? record : record.replace(/^record (?=\d)/, 'registro '));
