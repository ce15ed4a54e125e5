import type { terms as english } from './terms.en';

export const terms: Record<keyof typeof english, [term: string, meaning: string]> = {
  member: ['Membro', 'Uma empresa que mantém o livro-razão e vota em cada bloco dele.'],
  quorum: ['Quórum', 'Quantos membros é preciso para decidir: cerca de dois em cada três.'],
  rules: ['Regras', 'Os prazos, limites e multas que valem por igual para todas as empresas.'],
  evidence: ['Prova de culpa', 'Duas declarações assinadas por uma empresa que se contradizem.'],
  site: ['Local', 'Um lugar com pontos de recarga. O livro-razão o chama de location.'],
  point: ['Ponto de recarga', 'Onde carrega um carro por vez. O livro-razão o chama de EVSE.'],
  prices: [
    'Tabela de preços',
    'Quanto custam energia e tempo. Uma reserva mantém a tabela que valia quando foi feita. O '
    + 'livro-razão a chama de tariff.',
  ],
  trip: ['Viagem', 'As paradas que um motorista reserva juntas: todas, ou nenhuma.'],
  stop: ['Parada', 'Um ponto de recarga por um intervalo de tempo. O livro-razão a chama de leg.'],
  held: [
    'Retida, confirmada',
    'Uma parada fica retida para o motorista até a dona responder. Quando todas as donas '
    + 'aceitam, a viagem está confirmada e as obriga.',
  ],
  cap: ['Teto de preço', 'O máximo que uma parada pode custar no seu horário, fixado no pedido.'],
  waiting: ['Lista de espera', 'Viagens que querem um horário de outro. Nada fica retido para elas.'],
  penalty: [
    'Multa',
    'Uma parte do máximo que a parada poderia custar, devida por quem não cumpriu a reserva.',
  ],
  meter: ['Medidor', 'A contagem de energia de um ponto de recarga. A estação assina cada leitura.'],
  bill: [
    'Conta',
    'O que a empresa do motorista deve à dona por uma recarga. Cada membro a calcula. O '
    + 'livro-razão a chama de CDR.',
  ],
  dispute: [
    'Disputa',
    'Uma empresa diz que deve menos. A outra cede, ou votam as que não são parte.',
  ],
  period: [
    'Período de liquidação',
    'Um intervalo cujas dívidas se compensam, para que restem poucos pagamentos.',
  ],
  payment: [
    'Pagamento',
    'Dinheiro que passa por um banco. O livro-razão só registra que uma empresa o enviou e a outra '
    + 'o recebeu.',
  ],
  limit: ['Limite', 'O máximo que uma empresa pode dever a outra. Acima dele, não obtém reservas.'],
  transaction: [
    'Transação',
    'O que uma empresa assinou e pediu. As regras a aceitam ou recusam, e o livro-razão a guarda '
    + 'nos dois casos. Depois de “válida até”, nenhum bloco a recebe.',
  ],
  block: ['Bloco', 'Transações que os membros decidiram juntas. Nada pode desfazê-lo.'],
  index: ['Índice no log', 'Seu lugar entre todos os registros de todos os blocos, a partir de 0.'],
  lane: [
    'Faixa e número',
    'Uma empresa numera suas transações em várias filas, para que nenhuma conte duas vezes.',
  ],
  effects: ['Corpo e efeitos', 'O que a empresa pediu, e o que as regras fizeram disso.'],
  receipt: [
    'Recibo',
    'Um arquivo que prova a qualquer um que este registro está no log. Leva a uma cabeça: o '
    + 'tamanho e a raiz do log, que um quórum coassinou.',
  ],
};
