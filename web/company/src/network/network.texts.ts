import { texts } from '../../../shared/texts';
import { labelsOf } from '../parts/labels';

export const t = texts({
  title: ['Network', 'Rede'],
  subtitle: [
    'The companies you roam with, and the rules you share.',
    'As empresas com que você faz roaming e as regras em comum.',
  ],
  noNetwork: [
    'This node has not joined a network yet. To see why, run this on its server:',
    'Este nó ainda não entrou em uma rede. Para saber o motivo, execute no servidor:',
  ],
  'tab.members': ['Members', 'Membros'],
  'tab.votes': ['Votes', 'Votações'],
  'tab.rules': ['Rules', 'Regras'],

  members: ['{n|# member|# members}', '{n|# membro|# membros}'],
  'member.self': ['Your company', 'Sua empresa'],
  'member.online': ['Online', 'Online'],
  'member.offline': ['Not responding', 'Sem resposta'],
  'member.faulty': ['Signed conflicting messages', 'Assinou mensagens conflitantes'],
  invite: ['Invite a company', 'Convidar empresa'],
  'invite.means': [
    'You get an invitation for a company that wants to join. It becomes a member only after '
    + 'the members vote to admit it.',
    'Você recebe um convite para a empresa que quer entrar. Ela só se torna membro depois que '
    + 'os membros votarem pela admissão.',
  ],
  'second.title': [
    'With two members, each depends on the other.',
    'Com dois membros, um depende do outro.',
  ],
  second: [
    'While either node is down, neither company can reserve, publish prices or settle, and you '
    + 'cannot vote the other out. Your own drivers can still charge at your stations with a card. '
    + 'With three members, one can be down.',
    'Enquanto um dos nós estiver fora do ar, nenhuma das empresas consegue reservar, publicar '
    + 'preços ou liquidar, nem remover a outra por votação. Seus motoristas continuam recarregando '
    + 'com cartão nas suas estações. Com três membros, um pode ficar fora do ar.',
  ],
  'competition.title': [
    'Members see each other’s business.',
    'Os membros veem os negócios uns dos outros.',
  ],
  competition: [
    'Every member reads all prices, reservations, roaming sessions and revenue on the ledger, even '
    + 'with a restricted audit. Sharing such data among competitors is a matter of competition '
    + 'law, also for small companies. Get legal advice and sign a members’ contract first.',
    'Todo membro lê os preços, as reservas, as sessões de roaming e a receita no livro-razão, mesmo '
    + 'com auditoria restrita. A troca desses dados entre concorrentes está sujeita ao direito da '
    + 'concorrência, inclusive para empresas pequenas. Antes, consulte um advogado e assine um '
    + 'contrato entre os membros.',
  ],
  'invite.send': [
    'Send this invitation to the company. It runs “tomada start” and pastes the invitation there.',
    'Envie este convite à empresa. Ela executa “tomada start” e cola o convite na página.',
  ],
  'invite.code': [
    'Send this invitation code separately, over a private channel. All members share this secret.',
    'Envie este código de convite separadamente, por um canal privado. Todos os membros '
    + 'compartilham este segredo.',
  ],
  'invite.hidden': [
    'The company also needs the secret invitation code. This node stores only its hash, so ask '
    + 'the person who set the node up, or another member.',
    'A empresa também precisa do código de convite secreto. Este nó guarda apenas o hash dele; '
    + 'peça o código a quem configurou o nó ou a outro membro.',
  ],
  'invite.local': [
    'This invitation has no address that another machine can reach. Set advertise and peer.listen '
    + 'in tomada.json and restart the node, or give the company the address of another member.',
    'Este convite não tem um endereço que outra máquina alcance. Defina advertise e peer.listen '
    + 'em tomada.json e reinicie o nó, ou informe à empresa o endereço de outro membro.',
  ],
  'invite.next': [
    'When the company has accepted, it appears under Votes.',
    'Quando a empresa aceitar, ela aparece em Votações.',
  ],
  'invite.hide': ['Hide invitation', 'Ocultar convite'],
  'propose.suspend': ['Propose suspension', 'Propor suspensão'],
  'propose.remove': ['Propose removal', 'Propor remoção'],
  reason: ['Reason', 'Motivo'],
  'reason.hint': ['The reason is public.', 'O motivo é público.'],

  votes: [
    '{n} of {needed|# vote|# votes} needed',
    '{n} de {needed|# voto necessário|# votos necessários}',
  ],
  'votes.none': ['No open votes', 'Nenhuma votação em aberto'],
  'votes.noneHint': [
    'Proposals about members and rules appear here.',
    'As propostas sobre membros e regras aparecem aqui.',
  ],
  approve: ['Vote in favor', 'Votar a favor'],
  admit: ['Vote to admit', 'Votar pela admissão'],
  candidate: ['{company} asks to join', '{company} pede para entrar'],
  proposed: ['Proposed by {company} on {time}.', 'Proposta de {company} em {time}.'],
  key: ['Key:', 'Chave:'],
  notBefore: ['It takes effect on {time} at the earliest.', 'Entra em vigor a partir de {time}.'],
  awaits: [
    'Approved. Waiting for {companies} to be ready.',
    'Aprovada. Aguardando a confirmação de {companies}.',
  ],
  'change.Admit': ['Admit {company}', 'Admitir {company}'],
  'change.Suspend': ['Suspend {company}', 'Suspender {company}'],
  'change.Remove': ['Remove {company}', 'Remover {company}'],
  'change.Replace': ['Replace {company} with {joining}', 'Substituir {company} por {joining}'],
  'change.Depart': ['{company} is leaving', '{company} está saindo'],
  'change.Rotate': ['{company} is changing a key', '{company} está trocando uma chave'],
  'change.ReplaceKeys': [
    'Replace all keys of {company}',
    'Substituir todas as chaves de {company}',
  ],
  'means.Admit': [
    'If a quorum agrees, {company} becomes a voting member and roams with you. First check '
    + 'its key with the company by phone.',
    'Se houver quórum, {company} passa a ser membro com direito a voto e faz roaming com '
    + 'você. Antes, confira a chave com a empresa por telefone.',
  ],
  'means.Suspend': [
    'If a quorum agrees, {company} can no longer vote, and nobody can reserve at its '
    + 'locations. It must still settle what is open.',
    'Se houver quórum, {company} deixa de votar, e ninguém pode reservar nos locais dela. Ela '
    + 'ainda deve liquidar o que está em aberto.',
  ],
  'means.Remove': [
    'If a quorum agrees, {company} leaves the network. It must still settle what is open.',
    'Se houver quórum, {company} sai da rede. Ela ainda deve liquidar o que está em aberto.',
  ],
  'means.Replace': [
    'If a quorum agrees, {joining} becomes a member in place of {company}. First check its '
    + 'key with the company by phone.',
    'Se houver quórum, {joining} entra no lugar de {company}. Antes, confira a chave com a '
    + 'empresa por telefone.',
  ],
  'means.Depart': ['{company} has chosen to leave the network.', '{company} decidiu sair da rede.'],
  'means.Rotate': ['{company} gets a new key.', '{company} recebe uma nova chave.'],
  'means.ReplaceKeys': [
    'The holder of the new key will control {company}. Call that company to check the key.',
    'Quem tiver a nova chave controlará {company}. Ligue para a empresa e confira a chave.',
  ],
  upgrade: [
    'Upgrade the ledger rules to edition {n}',
    'Atualizar as regras do livro-razão para a edição {n}',
  ],
  'upgrade.means': [
    'If a quorum agrees, all members use edition {n}. The network cannot return to an earlier '
    + 'edition.',
    'Se houver quórum, todos os membros usam a edição {n}. A rede não pode voltar a uma '
    + 'edição anterior.',
  ],
  'upgrade.behind': [
    'These members need a newer version of Tomada or are offline: {companies}.',
    'Estes membros precisam de uma versão mais nova do Tomada ou estão offline: {companies}.',
  ],

  'rules.proposal': ['Change the network rules', 'Alterar as regras da rede'],
  'rules.means': [
    'The new rules apply to all members once they have {n|# vote|# votes}. This vote replaces '
    + 'any earlier vote of yours on the rules.',
    'As novas regras valem para todos os membros quando tiverem {n|# voto|# votos}. Este voto '
    + 'substitui qualquer voto anterior seu sobre as regras.',
  ],
  'rules.version': [
    'Version {version}, ledger edition {edition}. A change needs {n|# vote|# votes}.',
    'Versão {version}, edição {edition} do livro-razão. Uma alteração precisa de {n|# voto|# '
    + 'votos}.',
  ],
  'rules.edit': ['Propose a change', 'Propor alteração'],
  'rules.submit': ['Submit proposal', 'Enviar proposta'],
  'rules.discard': ['Discard changes', 'Descartar alterações'],
  'rules.range': ['Enter a value from {min} to {max}.', 'Informe um valor de {min} a {max}.'],
  'rules.invalid': ['Correct the marked values first.', 'Corrija primeiro os valores marcados.'],
  'rules.unchanged': ['You have not changed any rule.', 'Você não alterou nenhuma regra.'],
  notSet: ['Not set', 'Não definido'],
  perCurrency: ['per currency', 'por moeda'],
  unitOf: ['Unit: {name}', 'Unidade: {name}'],
  'unit.second': ['seconds', 'segundos'],
  'unit.minute': ['minutes', 'minutos'],
  'unit.hour': ['hours', 'horas'],
  'unit.day': ['days', 'dias'],
  'group.reservations': ['Reservations', 'Reservas'],
  'group.billing': ['Billing and settlement', 'Cobrança e liquidação'],
  'group.security': ['Security', 'Segurança'],
  'help.horizonMs': [
    'How far in the future a reservation can end.',
    'Até quando, no futuro, uma reserva pode terminar.',
  ],
  'help.gridMs': [
    'Reservations start and end on multiples of this time.',
    'As reservas começam e terminam em múltiplos deste tempo.',
  ],
  'help.leadMs': [
    'A charge point is held this long before a reservation. A cancellation within this time '
    + 'is late.',
    'O ponto de recarga fica bloqueado por este tempo antes da reserva. Um cancelamento nesse '
    + 'intervalo é tardio.',
  ],
  'help.decisionMaxMs': [
    'The longest time that an operator has to accept a reservation.',
    'O tempo máximo que a operadora tem para aceitar uma reserva.',
  ],
  'help.breakPenaltyPermille': [
    'The share of a reservation’s price that an operator pays if it does not honor it. If not '
    + 'set, there is no penalty.',
    'A parte do preço da reserva que a operadora paga se não a cumprir. Se não definida, não '
    + 'há multa.',
  ],
  'help.idleCapPermille': [
    'The most that staying after a reservation can cost, as a share of its maximum price. If '
    + 'not set, it is free.',
    'O máximo que a permanência após a reserva pode custar, em relação ao preço máximo dela. '
    + 'Se não definido, é gratuita.',
  ],
  'help.acceptanceMs': [
    'A CDR is accepted automatically after this time. It is also the time to reply to a '
    + 'dispute and to vote on one.',
    'Um CDR é aceito automaticamente após este tempo. Também é o prazo para responder a uma '
    + 'contestação e para votar.',
  ],
  'help.periodMs': [
    'A period closes automatically after this time. Without it and without a monthly rule, a '
    + 'member must close it.',
    'O período fecha automaticamente após este tempo. Sem esta regra e sem regra mensal, um membro '
    + 'precisa fechá-lo.',
  ],
  'help.periodTimeZone': [
    'A period closes when each month ends in this time zone, such as America/Sao_Paulo.',
    'O período fecha ao fim de cada mês neste fuso horário, como America/Sao_Paulo.',
  ],
  'help.monthEnd': [
    'Applies if neither a period length nor calendar months are set. Members can still close a '
    + 'period earlier.',
    'Vale quando não há duração de período nem meses civis. Os membros ainda podem fechar o '
    + 'período antes.',
  ],
  'rules.publicAt': [
    'The members voted to make the whole history public at {time}. Any change of the rules that '
    + 'keeps the audit restricted cancels that.',
    'Os membros votaram por tornar público todo o histórico em {time}. Qualquer mudança nas '
    + 'regras que mantenha a auditoria restrita cancela essa decisão.',
  ],
  'rules.keepRestricted': [
    'You vote to keep the audit restricted.', 'Você vota por manter a auditoria restrita.',
  ],
  'help.reverseCharge': [
    'A company owes an operator in another country only the amount before tax. Drivers still see '
    + 'prices with tax.',
    'A empresa deve a uma operadora de outro país apenas o valor sem impostos. Os motoristas '
    + 'continuam vendo os preços com impostos.',
  ],
  'help.restrictedAudit': [
    'Only members and admitted auditors can read trips, sessions and payments. Turning it off '
    + 'makes the whole history public.',
    'Só membros e auditores admitidos podem ler viagens, sessões e pagamentos. Desativá-la torna '
    + 'público todo o histórico.',
  ],
  'help.auditors': [
    'They can read the whole ledger, including drivers’ next stops. Confirm each key with its auditor.',
    'Eles podem ler todo o livro-razão e ver as próximas paradas dos motoristas. Confirme cada '
    + 'chave com o respectivo auditor.',
  ],
  'auditor.none': ['None', 'Nenhum'],
  'auditor.name': ['Auditor’s name', 'Nome do auditor'],
  'auditor.key': ['Public key', 'Chave pública'],
  'auditor.add': ['Add auditor', 'Adicionar auditor'],
  'auditor.remove': ['Remove', 'Remover'],
  'auditor.invalid': [
    'Enter a new name of up to 64 bytes and a new key of 64 hexadecimal digits. The limit is 32 auditors.',
    'Informe um nome novo de até 64 bytes e uma chave nova de 64 dígitos hexadecimais. O limite é '
    + 'de 32 auditores.',
  ],
  'rules.twoPeriods': [
    'Clear either the settlement period or this time zone.',
    'Apague a duração do período de liquidação ou este fuso horário.',
  ],
  'help.paymentMs': [
    'The time to pay after a period closes. If not set, the ledger enforces no deadline, '
    + 'and this app shows a payment as overdue after 3 days.',
    'O prazo para pagar após o fechamento do período. Se não definido, o livro-razão não '
    + 'impõe prazo, e este app mostra o pagamento como vencido após 3 dias.',
  ],
  'help.creditLimit': [
    'The most that a company can owe all members that set no limit of their own. Shown for a '
    + 'currency with two decimals.',
    'O máximo que uma empresa pode dever aos membros que não definiram limite próprio. '
    + 'Exibido para uma moeda com duas casas decimais.',
  ],
  'help.sessionGraceMs': [
    'How long after its reservation a session can still be reported.',
    'Por quanto tempo após a reserva a sessão ainda pode ser informada.',
  ],
  'help.reportMs': [
    'How long after its authorization a session without a reservation can be billed. If not '
    + 'set, it is 30 days.',
    'Por quanto tempo após a autorização uma sessão sem reserva pode ser faturada. Se não '
    + 'definido, são 30 dias.',
  ],
  'help.validityMaxMs': [
    'The longest time that a signed transaction can wait to be recorded.',
    'O tempo máximo que uma transação assinada pode aguardar o registro.',
  ],
  'help.keyDelayMs': [
    'How long a member’s new identity key waits before it takes effect. If not set, it is one '
    + 'day.',
    'Quanto tempo a nova chave de identidade de um membro aguarda para valer. Se não '
    + 'definida, é um dia.',
  ],
});

export const label = labelsOf(t);
