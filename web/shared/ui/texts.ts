import { texts } from '../texts';

export const t = texts({
  skip: ['Skip to content', 'Pular para o conteúdo'],
  navigation: ['Main navigation', 'Navegação principal'],
  language: ['Language', 'Idioma'],
  loading: ['Loading…', 'Carregando…'],
  retry: ['Try again', 'Tentar novamente'],
  cancel: ['Cancel', 'Cancelar'],
  close: ['Close', 'Fechar'],
  working: ['Please wait…', 'Aguarde…'],
  copy: ['Copy', 'Copiar'],
  'copy.what': ['Copy {what}', 'Copiar {what}'],
  copied: ['Copied', 'Copiado'],
  search: ['Search', 'Buscar'],
  results: ['{n|# result|# results}', '{n|# resultado|# resultados}'],
  'results.none': ['No results', 'Nenhum resultado'],
  pages: ['Pages of {what}', 'Páginas de {what}'],
  page: ['Page {page} of {pages}', 'Página {page} de {pages}'],
  previous: ['Previous', 'Anterior'],
  next: ['Next', 'Próxima'],
  tooLong: [
    'This text is too long. Remove {n|# character|# characters}.',
    'Este texto é longo demais. Remova {n|# caractere|# caracteres}.',
  ],
  stale: ['The data shown may be out of date.', 'Os dados exibidos podem estar desatualizados.'],
  'error.offline': [
    'The server is not responding. Check your connection.',
    'O servidor não está respondendo. Verifique sua conexão.',
  ],
  'error.unconfirmed': [
    'The server did not respond. Check whether the change was made before you try again.',
    'O servidor não respondeu. Confira se a alteração foi feita antes de tentar novamente.',
  ],
});
