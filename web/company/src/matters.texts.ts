import { texts } from '../../shared/texts';

export const t = texts({
  notVoting: ['Your node is not voting: {why}', 'Seu nó não está votando: {why}'],
  founding: [
    'Your node has not joined a network yet: {why}', 'Seu nó ainda não entrou em uma rede: {why}',
  ],
  behind: [
    'Your node is {n|# block|# blocks} behind the network',
    'Seu nó está {n|# bloco|# blocos} atrás da rede',
  ],
  unreachable: ['{company} is not reachable', 'Sem conexão com {company}'],
  guilty: [
    '{company} has signed conflicting messages', '{company} assinou mensagens conflitantes',
  ],
  held: ['Sessions are waiting for your review', 'Há sessões aguardando sua revisão'],
  trouble: ['Health check: {why}', 'Verificação do nó: {why}'],
  backendOffline: ['Your OCPI backend {name} is offline', 'Seu backend OCPI {name} está offline'],
  backendProblems: [
    'Review {n|# problem|# problems} of the OCPI backend {name}',
    'Confira {n|# pendência|# pendências} do backend OCPI {name}',
  ],
  backendMoney: [
    'Review {n|# problem|# problems} of the OCPI backend {name}. Money is at risk',
    'Confira {n|# pendência|# pendências} do backend OCPI {name}. Há valores em risco',
  ],
  pay: [
    'Pay {amount} to {company} for period {period}',
    'Pague {amount} a {company} pelo período {period}',
  ],
  payLate: [
    'Your payment of {amount} to {company} for period {period} is overdue. Your drivers may be '
      + 'unable to reserve at other companies',
    'Seu pagamento de {amount} a {company} pelo período {period} está atrasado. Seus motoristas '
      + 'podem ficar sem reservas em outras empresas',
  ],
  confirm: [
    'Confirm that you received {amount} from {company}',
    'Confirme o recebimento de {amount} de {company}',
  ],
  unpaid: [
    '{company} is late with {amount} for period {period}',
    '{company} está com {amount} em atraso no período {period}',
  ],
  dispute: [
    '{company} disputes one of your charges. Reply in time, or it is credited',
    '{company} contestou uma cobrança sua. Responda no prazo ou ela será estornada',
  ],
  judge: [
    'Vote on a dispute between {company} and {companyOther}',
    'Vote na contestação entre {company} e {companyOther}',
  ],
  judgePayment: [
    'Vote on whether {company} paid {amount} to {companyOther}',
    'Vote para decidir se {company} pagou {amount} a {companyOther}',
  ],
  limitOfOther: [
    '{company} is close to the credit limit that you set',
    '{company} está perto do limite de crédito que você definiu',
  ],
  limitOfOwn: [
    'You are close to your credit limit at {company}',
    'Você está perto do seu limite de crédito com {company}',
  ],
  limitOfOtherReached: [
    '{company} has reached its credit limit. Its drivers cannot reserve your charge points',
    '{company} atingiu o limite de crédito. Os motoristas dela não podem reservar seus pontos',
  ],
  limitOfOwnReached: [
    'You have reached your credit limit at {company}. Your drivers cannot reserve there',
    'Você atingiu o limite de crédito com {company}. Seus motoristas não podem reservar lá',
  ],
  vote: ['Vote on the membership of {company}', 'Vote sobre a participação de {company} na rede'],
  upgrade: [
    'Vote on edition {n} of the rules. All members are ready',
    'Vote na edição {n} das regras. Todos os membros estão prontos',
  ],
  rules: [
    '{company} proposes a change to the network rules',
    '{company} propôs uma mudança nas regras da rede',
  ],
  candidate: ['{company} wants to join the network', '{company} quer entrar na rede'],
});
