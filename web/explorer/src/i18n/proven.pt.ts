import type { proven as english } from './proven.en';

export const proven: Record<keyof typeof english, string> = {
  'proven.checked': 'Seu navegador conferiu {what}. As empresas assinaram o mesmo no bloco {height}.',
  'proven.checking': 'Seu navegador está conferindo {what}…',
  'proven.gone':
    'Seu navegador não pôde conferir {what}: o livro-razão prova tais coisas até uma semana após o '
    + 'fim delas. Esta é a palavra de um só nó.',
  'proven.away':
    'Seu navegador ainda não pôde conferir {what}: não veio prova. Esta é a palavra de um só nó.',
  'proven.unknown': 'Esta página é antiga demais para conferir {what}. Esta é a palavra de um só nó.',
  'proven.trip': 'os estados, horários e valores desta viagem',
  'proven.bill': 'esta conta e as bases do seu cálculo',
  'proven.amount': 'o valor e o estado desta conta',
  'proven.dispute': 'a disputa',
  'proven.settlement': 'as posições e os pagamentos',
  'proven.prices': 'estes preços',
  'proven.hours': 'este horário',
  'proven.none': 'Estes números são contados por este nó. Seu navegador não os conferiu.',

  'bytes.title': 'Seus bytes',
  'bytes.what': 'os bytes',
  'bytes.note':
    'O registro neste índice do log que as empresas assinaram: {n} bytes de CBOR, em hexadecimal.',
  'bytes.missing': 'O log assinado não pôde ser obtido. Abra isto de novo em um instante.',

  'dispute.title': 'Disputa',
  'dispute.ofLeg': 'Disputa sobre a multa da parada {number}',
  'dispute.awaitsOwner':
    '{creditor} tem de responder. Se nada disser a tempo, {debtor} deve só {admitted}.',
  'dispute.awaitsVotes':
    '{creditor} mantém {total}. Decidem as empresas que não são parte; sem os votos delas, o valor '
    + 'fica.',
  'dispute.withdrawn': '{debtor} retirou a disputa, e deve o total de {total}.',
  'dispute.upheld': 'O valor fica: {debtor} deve a {creditor} o total de {total}.',
  'dispute.credited': 'O valor foi retirado: {debtor} deve a {creditor} {admitted} em vez de {total}.',
  'dispute.revoked': '{creditor} revogou esta conta, e {debtor} não deve os {total}.',
  'dispute.by': 'Contestado por',
  'dispute.reason': 'Ela diz que',
  'dispute.total': 'Cobrado dela',
  'dispute.admitted': 'Ela admite',
  'dispute.since': 'Em disputa desde',
  'dispute.until': 'Prazo',
  'dispute.ended': 'Encerrada em',
  'dispute.votes': 'Votos',
  'dispute.noVotes': 'nenhum',
  'dispute.stands': 'o valor fica',
  'dispute.falls': 'o valor é retirado',
  'dispute.evidence': 'Hash da sua prova',
  'dispute.answer': 'Hash da resposta',
  'state.AWAITS_OWNER': 'espera resposta',
  'state.AWAITS_VOTES': 'espera votos',
  'state.WITHDRAWN': 'retirada',
  'state.UPHELD': 'mantido',
};
