import { texts } from '../../../shared/texts';
import { labelsOf } from '../parts/labels';

export const t = texts({
  none: ['No problems', 'Nenhuma pendência'],
  'none.text': [
    'This list shows what cannot be published or delivered, and sessions that need a decision.',
    'Esta lista mostra o que não pôde ser publicado ou entregue e as sessões que exigem uma decisão.',
  ],
  limited: [
    'These are the oldest {n} of {all} problems. The rest appear as you resolve them.',
    'Estas são as {n} pendências mais antigas de {all}. As demais aparecem à medida que você as resolve.',
  ],
  count: ['{n|# problem|# problems}', '{n|# pendência|# pendências}'],
  more: ['Show {n} more', 'Mostrar mais {n}'],
  money: ['Money at risk', 'Valor em risco'],
  'needs.money': ['Resolving this needs the role Finance.', 'Para resolver, é preciso o perfil Financeiro.'],
  'needs.operate': [
    'Resolving this needs the role Operations.', 'Para resolver, é preciso o perfil Operação.',
  ],
  differences: ['Totals differ in the tariff {tariff}', 'Totais diferentes na tarifa {tariff}'],
  'kind.cdr-difference': ['Totals differ in CDRs without a tariff', 'Totais diferentes em CDRs sem tarifa'],
  'advice.cdr-difference': [
    'The lower amount was billed. Check how the backend prices these sessions.',
    'Foi cobrado o menor valor. Confira como o backend calcula estas sessões.',
  ],
  'kind.not-billed': ['Sessions and credits that cannot be billed', 'Sessões e estornos não processados'],
  'advice.not-billed': [
    'The node keeps retrying. Correct the cause, or write the session off.',
    'O nó continua tentando. Corrija a causa ou dê baixa na sessão.',
  ],
  'kind.invalid-cdr': ['Invalid CDRs', 'CDRs inválidos'],
  'advice.invalid-cdr': [
    'These CDRs were not billed. Correct them in the backend, and send them again.',
    'Estes CDRs não foram cobrados. Corrija-os no backend e envie-os novamente.',
  ],
  'kind.second-cdr': ['Second CDRs for one session', 'Mais de um CDR para a mesma sessão'],
  'advice.second-cdr': [
    'Only the first CDR was billed. To replace it, credit it in the backend.',
    'Só o primeiro CDR foi cobrado. Para substituí-lo, estorne-o no backend.',
  ],
  'kind.cdr-guessed': ['CDRs that may be of another session', 'CDRs que podem ser de outra sessão'],
  'advice.cdr-guessed': [
    'The CDR was billed for a session with other values. If your backend has two sessions, one is not billed.',
    'O CDR foi cobrado por uma sessão com outros valores. Se o backend tem duas sessões, uma não foi cobrada.',
  ],
  'kind.no-show-fee': ['No-show fees of drivers who charged', 'Taxas de ausência de quem recarregou'],
  'advice.no-show-fee': [
    'The session’s CDR came after the fee. Lower the fee to zero, or ask the eMSP to dispute it.',
    'O CDR da sessão chegou depois da taxa. Reduza a taxa a zero ou peça ao eMSP que a conteste.',
  ],
  'kind.not-stopped': ['Sessions that did not stop', 'Sessões que não foram encerradas'],
  'advice.not-stopped': [
    'Stop them in the backend. Further energy may not be paid.',
    'Encerre-as no backend. A energia adicional pode ficar sem pagamento.',
  ],
  'kind.cdr-rejected': ['CDRs that the backend rejects', 'CDRs recusados pelo backend'],
  'advice.cdr-rejected': [
    'Your company owes these amounts, but the backend cannot bill the drivers yet.',
    'Sua empresa deve estes valores, mas o backend ainda não pode cobrar os motoristas.',
  ],
  'kind.cdr-credit': ['Credits to enter by hand', 'Estornos para lançar manualmente'],
  'advice.cdr-credit': [
    'The backend gets no credit CDRs for these. Enter them there, or the drivers pay too much.',
    'O backend não recebe estes estornos como CDR. Lance-os nele, ou os motoristas pagarão a mais.',
  ],
  'kind.cdr-unmatched': ['CDRs without a known driver', 'CDRs sem motorista identificado'],
  'advice.cdr-unmatched': [
    'Ask the charge point’s operator for the card, and bill the driver by hand.',
    'Pergunte à operadora do ponto qual foi o cartão e cobre o motorista manualmente.',
  ],
  'kind.sale-lost': ['Sales lost in a restore', 'Vendas perdidas em uma restauração'],
  'advice.sale-lost': [
    'Invoice or credit the difference by hand, unless an invoice that you sent has it.',
    'Fature ou credite a diferença manualmente, se ela não constar em uma fatura já enviada.',
  ],
  'kind.cdr-after-restore': ['CDRs sent after a restore', 'CDRs enviados após uma restauração'],
  'advice.cdr-after-restore': [
    'The backend may have kept an earlier CDR with another amount. Compare the two, and correct it there.',
    'O backend pode ter mantido um CDR anterior com outro valor. Compare os dois e corrija no backend.',
  ],
  'kind.location': ['Locations that are not fully offered', 'Locais que não estão totalmente ofertados'],
  'advice.location': [
    'Drivers cannot use some of their charge points or connectors. Correct the cause in the backend.',
    'Alguns pontos ou conectores não podem ser usados pelos motoristas. Corrija a causa no backend.',
  ],
  'kind.location-invalid': ['Invalid locations', 'Locais inválidos'],
  'advice.location-invalid': [
    'Correct the named field in the backend. An earlier version may still be published.',
    'Corrija no backend o campo indicado. Uma versão anterior pode continuar publicada.',
  ],
  'kind.tariff': ['Tariffs that cannot be used as sent', 'Tarifas que não valem como enviadas'],
  'advice.tariff': [
    'Change the tariff in the backend, or give its connectors another one.',
    'Altere a tarifa no backend ou atribua outra aos conectores.',
  ],
  'kind.tariff-invalid': ['Invalid tariffs', 'Tarifas inválidas'],
  'advice.tariff-invalid': [
    'Correct the named field in the backend. Earlier prices may still apply.',
    'Corrija no backend o campo indicado. Os preços anteriores podem continuar valendo.',
  ],
  'kind.evses-vanished': ['Missing charge points', 'Pontos de recarga ausentes'],
  'advice.evses-vanished': [
    'The backend no longer lists many of its charge points. Repair the backend, or withdraw them.',
    'O backend deixou de listar muitos dos seus pontos. Corrija o backend ou retire-os da rede.',
  ],
  'kind.lock-rejected': ['Charge points that reject reservations', 'Pontos que recusam reservas'],
  'advice.lock-rejected': [
    'Check the charging station, or choose promised reservations in the connection’s settings.',
    'Verifique a estação ou escolha reservas sem bloqueio nas configurações da conexão.',
  ],
  'kind.hub-roles': ['Members that the backend does not know', 'Membros que o backend não conhece'],
  'advice.hub-roles': [
    'The backend has not accepted the current list of members. Check it, and renew the tokens.',
    'O backend não aceitou a lista atual de membros. Verifique-o e renove os tokens.',
  ],
  'kind.token': ['Cards that were not accepted', 'Cartões que não foram aceitos'],
  'advice.token': ['Correct them in the backend.', 'Corrija-os no backend.'],
  'kind.tokens-missing': ['Missing cards', 'Cartões ausentes'],
  'advice.tokens-missing': [
    'The backend no longer lists many of its cards. They work until you remove them.',
    'O backend deixou de listar muitos dos seus cartões. Eles funcionam até que você os remova.',
  ],
  'kind.rejected': ['Changes that the backend rejects', 'Alterações recusadas pelo backend'],
  'advice.rejected': [
    'Correct the cause in the backend. The node keeps retrying.',
    'Corrija a causa no backend. O nó continua tentando.',
  ],
  'kind.pull-failed': ['Lists that cannot be read', 'Listas que não puderam ser lidas'],
  'advice.pull-failed': [
    'Find the failed request in the connection’s trace.',
    'Procure a falha na aba Requisições da conexão.',
  ],
  'kind.authorize-failed': ['Failed authorizations', 'Autorizações que falharam'],
  'advice.authorize-failed': [
    'The backend does not answer for its cards. Find the failed request in the connection’s trace.',
    'O backend não responde pelos seus cartões. Procure a falha na aba Requisições da conexão.',
  ],
  'kind.postcode-missing': ['Locations without a postcode', 'Locais sem CEP'],
  'advice.postcode-missing': [
    'The partner may reject them. Add the postcode on each location’s page.',
    'O parceiro pode recusá-los. Informe o CEP na página de cada local.',
  ],
  'kind.guest-tariff': ['Tariffs without a guest price', 'Tarifas sem preço para clientes sem conta'],
  'advice.guest-tariff': [
    'Guests cannot start where these tariffs apply. Change the provider’s plan or the tariff.',
    'Clientes sem conta não podem iniciar onde essas tarifas valem. Altere o plano do provedor ou a tarifa.',
  ],
  'action.dismiss': ['Dismiss', 'Dispensar'],
  'meaning.dismiss': [
    'This removes the problem from the list, and changes nothing else.',
    'A pendência sai da lista, e nada mais é alterado.',
  ],
  'meaning.dismissMoney': [
    'This removes the problem from the list. It does not bill or credit anything, so settle the '
      + 'amount first.',
    'A pendência sai da lista. Nada é cobrado nem estornado, então acerte o valor antes.',
  ],
  dismissAll: ['Dismiss all', 'Dispensar todas'],
  'dismissAll.meaning': [
    'This removes {n} differences from the list. The billed amounts stay as they are.',
    'As {n} diferenças saem da lista. Os valores cobrados não mudam.',
  ],
  'action.retry': ['Send now', 'Enviar agora'],
  'meaning.retry': [
    'The node sends it to the backend again.', 'O nó faz um novo envio ao backend.',
  ],
  'action.delivered': ['Mark as delivered', 'Marcar como entregue'],
  'meaning.delivered': [
    'The node stops sending this CDR. Confirm only if the backend already has it, or the driver is '
      + 'never billed.',
    'O nó para de enviar este CDR. Só confirme se o backend já o tiver, ou o motorista nunca será '
      + 'cobrado.',
  ],
  'action.write-off': ['Write off', 'Dar baixa'],
  'meaning.write-off': [
    'The node stops trying to bill this session, and you are not paid for it.',
    'O nó para de tentar cobrar esta sessão, e você não recebe por ela.',
  ],
  'action.separate': ['Review as its own session', 'Revisar como outra sessão'],
  'meaning.separate': [
    'They become two sessions. The new one waits under Sessions until you bill it.',
    'Passam a ser duas sessões. A nova aguarda em Sessões até que você a fature.',
  ],
  'action.withdraw': ['Withdraw charge points', 'Retirar pontos de recarga'],
  'meaning.withdraw': [
    'The missing charge points are withdrawn from the network.',
    'Os pontos de recarga ausentes são retirados da rede.',
  ],
  'action.remove': ['Remove cards', 'Remover cartões'],
  'meaning.remove': [
    'The missing cards stop working at all members.',
    'Os cartões ausentes deixam de funcionar em todos os membros.',
  ],
  'meaning.other': [
    'The node applies this action to the problem.', 'O nó aplica esta ação à pendência.',
  ],
});

export const label = labelsOf(t);
