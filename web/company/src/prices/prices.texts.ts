import { texts } from '../../../shared/texts';

export const t = texts({
  rule: ['Rule {n}', 'Regra {n}'],
  add: ['Add rule', 'Adicionar regra'],
  remove: ['Remove', 'Remover'],
  order: [
    'The first rule that matches a session applies. Without one, the list price applies.',
    'Vale a primeira regra que corresponder à sessão. Sem nenhuma, vale o preço de tabela.',
  ],
  currency: ['Currency', 'Moeda'],
  current: ['Charge points', 'Pontos de recarga'],
  both: ['AC and DC', 'AC e DC'],
  kind: ['Energy price', 'Preço da energia'],
  'kind.share': ['Share of the list price', 'Parte do preço de tabela'],
  'kind.fixed': ['Fixed price', 'Preço fixo'],
  'energy.share': ['Energy (% of the list price)', 'Energia (% do preço de tabela)'],
  'energy.fixed': ['Price per kWh, without tax', 'Preço por kWh, sem impostos'],
  other: ['Time and fees (% of the list price)', 'Tempo e taxas (% do preço de tabela)'],
  'text.fixed': ['{price} per kWh without tax', '{price} por kWh sem impostos'],
  'text.share': ['energy at {share} of the list price', 'energia a {share} do preço de tabela'],
  'text.other': ['time and fees at {share}', 'tempo e taxas a {share}'],
});
