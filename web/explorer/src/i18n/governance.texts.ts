// The governance view. These texts load with its script.
import { texts } from '../../../shared/texts';

export const t = texts({
  'governance.lead': [
    'No single company controls the network. A change to its members or rules needs the votes '
      + 'of {needed} of {n|# member|# members}.',
    'Nenhuma empresa controla a rede sozinha. Mudar os membros ou as regras exige os '
      + 'votos de {needed} de {n|# membro|# membros}.',
  ],
  'governance.proven': ['the rules, proposals and votes', 'as regras, as propostas e os votos'],
  'governance.members': ['Membership proposals', 'Propostas sobre membros'],
  'governance.none': ['No open proposals', 'Nenhuma proposta em aberto'],
  'governance.reason': ['Reason', 'Motivo'],
  'governance.at': ['Proposed', 'Proposta em'],
  'governance.votes': ['Votes', 'Votos'],
  'governance.votesOf': [
    '{n} of {needed} needed',
    '{n} de {needed} {needed|necessário|necessários}',
  ],
  'governance.ownWill': ['No vote is needed.', 'Não é necessária votação.'],
  'governance.ready': ['Ready', 'Prontas'],
  'governance.awaited': ['Not ready yet', 'Ainda não prontas'],
  'governance.voting': ['Awaiting votes', 'Aguardando votos'],
  'governance.announced': ['Announced', 'Anunciada'],
  'governance.notBefore': ['Takes effect', 'Entra em vigor'],
  'governance.approved': ['Approved', 'Aprovada'],
  'governance.asked': ['Proposed rule changes', 'Propostas de mudança de regras'],
  'governance.absent': ['none', 'nenhum'],
  'governance.rules': ['Current rules (version {version})', 'Regras em vigor (versão {version})'],
  'governance.past': ['History', 'Histórico'],
  'governance.pastMembers': [
    'Past membership proposals',
    'Propostas anteriores sobre membros',
  ],
  'governance.pastVotes': ['Membership votes', 'Votos sobre membros'],
  'governance.pastRules': ['Rule votes', 'Votos sobre regras'],
});
