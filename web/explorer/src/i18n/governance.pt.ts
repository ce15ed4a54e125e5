import type { governance as english } from './governance.en';

export const governance: Record<keyof typeof english, string> = {
  'governance.lead':
    'Nenhuma empresa manda na rede. Quem é membro, e as regras que todos seguem, mudam quando '
    + '{needed} dos {n} membros querem o mesmo.',
  'governance.proven': 'as regras, e quem propôs e votou o quê',
  'governance.members': 'Mudanças de membros',
  'governance.none': 'Nenhuma mudança de membros está proposta.',
  'governance.reason': 'Motivo dado',
  'governance.at': 'Proposta em',
  'governance.votes': 'Votos',
  'governance.votesOf': '{n} de {needed} necessários',
  'governance.ownWill': 'Nenhum é necessário: a empresa decide isto por si.',
  'governance.ready': 'Prontas para ela',
  'governance.awaited': 'Ainda não prontas',
  'governance.voting': 'espera votos',
  'governance.announced': 'anunciada',
  'governance.notBefore': 'Entra em vigor',
  'governance.approved': 'aprovada',
  'governance.asked': 'Outras regras pedidas',
  'governance.noneAsked': 'Ninguém pede outras regras.',
  'governance.absent': 'nenhum',
  'governance.rules': 'As regras em vigor, versão {version}',
  'governance.past': 'O que foi pedido antes',
  'governance.pastMembers': 'Mudanças de membros propostas',
  'governance.pastVotes': 'Votos sobre elas',
  'governance.pastRules': 'Votos sobre as regras',
};
