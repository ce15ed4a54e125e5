import { texts } from '../texts';

export const t = texts({
  selection: ['Selection', 'Seleção'],
  all: ['Select all ({n|#|#})', 'Selecionar todos ({n|#|#})'],
  one: ['Select {name}', 'Selecionar {name}'],
  count: ['{n|# selected|# selected}', '{n|# selecionado|# selecionados}'],
});
