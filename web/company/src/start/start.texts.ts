import { texts } from '../../../shared/texts';

export const t = texts({
  title: ['Set up your company', 'Configure sua empresa'],
  linkInvalid: [
    'This set-up link is no longer valid. Open the newest link that “tomada start” printed. If you have '
    + 'already created the company, sign in with “tomada company open”, and store a copy of the '
    + 'file keys/backup-passphrase from its data directory.',
    'Este link de configuração não é mais válido. Abra o link mais recente exibido por '
    + '“tomada start”. Se você já criou a empresa, entre com “tomada company open” e guarde uma cópia '
    + 'do arquivo keys/backup-passphrase do diretório de dados.',
  ],
  'goal.new': ['Create a company', 'Criar uma empresa'],
  'goal.new.hint': ['You are new to Tomada.', 'Você está começando a usar o Tomada.'],
  'goal.restore': ['Restore a company', 'Restaurar uma empresa'],
  'goal.restore.hint': [
    'You have lost a server or its disk, and have the backups.',
    'Você perdeu um servidor ou o disco dele e tem os backups.',
  ],
  company: ['Your company', 'Sua empresa'],
  network: ['Your network', 'Sua rede'],
  'way.create': ['Start a new network', 'Criar uma nova rede'],
  'way.create.hint': [
    'You are its only member. You can charge your own drivers at once, and invite others later.',
    'Você será o único membro. Já pode atender seus motoristas e convidar outras empresas depois.',
  ],
  'way.join': ['Accept an invitation', 'Aceitar um convite'],
  'way.join.hint': [
    'A member has sent you an invitation and the invitation code.',
    'Um membro enviou a você um convite e o código de convite.',
  ],

  audit: ['Who can read the ledger?', 'Quem pode ler o livro-razão?'],
  'audit.content': [
    'The ledger records the place, time, energy and price of each reservation, and of each session '
    + 'between members. It has no driver names or card IDs. Nothing can be erased from it.',
    'O livro-razão registra o local, o horário, a energia e o preço de cada reserva e de cada '
    + 'sessão entre membros. Não contém nomes de motoristas nem IDs de cartões. Nada pode ser '
    + 'apagado dele.',
  ],
  'audit.public': ['Anyone', 'Qualquer pessoa'],
  'audit.public.hint': [
    'Anyone can verify the records. The places and times of a trip become public a day after it '
    + 'ends, without the driver’s name.',
    'Qualquer pessoa pode verificar os registros. Os locais e horários de uma viagem ficam '
    + 'públicos um dia após o seu fim, sem o nome do motorista.',
  ],
  'audit.restricted': ['Only members and auditors', 'Somente membros e auditores'],
  'audit.restricted.hint': [
    'Drivers see their own trips, and the public sees none. Every member still reads all of them. '
    + 'Locations, tariffs and availability stay public.',
    'Os motoristas veem as próprias viagens, e o público não vê nenhuma. Cada membro continua '
    + 'vendo todas. Locais, tarifas e disponibilidade continuam públicos.',
  ],
  'audit.later': [
    'The members can change this by vote. Opening the ledger publishes its whole history, and '
    + 'restricting it does not recall copies.',
    'Os membros podem mudar isso por votação. Abrir o livro-razão publica todo o histórico, e '
    + 'restringi-lo não recolhe as cópias já feitas.',
  ],

  'field.name': ['Company name', 'Nome da empresa'],
  'hint.name': ['Drivers and other companies see it.', 'Motoristas e outras empresas veem este nome.'],
  'field.company': ['Company ID', 'ID da empresa'],
  'hint.company': [
    'Your country code and party ID, such as br-abc. It must be unique in the network, and cannot '
    + 'change later.',
    'O código do país e o identificador da empresa, como br-abc. Deve ser único na rede e não '
    + 'pode ser alterado depois.',
  ],
  'field.administrator': ['Your username', 'Seu nome de usuário'],
  'hint.administrator': [
    'For example, your email address. You become the first administrator.',
    'Por exemplo, seu e-mail. Você será o primeiro administrador.',
  ],
  'field.url': ['Public URL', 'URL pública'],
  'hint.url': [
    'Drivers, charging stations and other companies all connect there, for example '
    + 'https://charge.example.com. Leave it empty to try Tomada on this computer.',
    'Motoristas, estações de recarga e outras empresas se conectam a ela, por exemplo '
    + 'https://recarga.example.com. Deixe em branco para experimentar o Tomada neste computador.',
  ],
  skipUrlTest: [
    'Continue without the test. Some routers keep a server from reaching its own address.',
    'Continuar sem o teste. Alguns roteadores impedem o servidor de acessar o próprio endereço.',
  ],
  'field.address': ['Direct address for other companies', 'Endereço direto para outras empresas'],
  'hint.address': [
    'If you have no reverse proxy, enter a host and an open TCP port, such as '
    + 'node.example.com:8443. Two members that both lack an address cannot work together.',
    'Se você não usa proxy reverso, informe um host e uma porta TCP liberada, como '
    + 'node.example.com:8443. Dois membros sem endereço não conseguem operar juntos.',
  ],
  'field.network': ['Network name', 'Nome da rede'],
  'hint.network': ['It is public, and cannot change later.', 'É público e não pode ser alterado depois.'],
  'field.currency': ['Main currency', 'Moeda principal'],
  'hint.currency': [
    'It sets the size of the credit limit. Members can also use other currencies.',
    'Define o valor do limite de crédito. Os membros também podem usar outras moedas.',
  ],
  'field.timeZone': ['Time zone', 'Fuso horário'],
  'hint.timeZone': [
    'Each month closes automatically at midnight in this zone, and not earlier.',
    'Cada mês fecha automaticamente à meia-noite neste fuso, e não antes.',
  ],
  'field.invitation': ['Invitation', 'Convite'],
  'hint.invitation': ['It starts with tomada-join-.', 'Começa com tomada-join-.'],
  'field.code': ['Invitation code', 'Código de convite'],
  'hint.code': [
    'The secret that the member sent separately.', 'O segredo que o membro enviou separadamente.',
  ],
  'field.seed': ['Address of a member (optional)', 'Endereço de um membro (opcional)'],
  'hint.seed': [
    'Enter a URL, or a host and port, only if the address in the invitation does not work.',
    'Informe uma URL, ou host e porta, somente se o endereço do convite não funcionar.',
  ],
  break: ['Another member has confirmed this break:', 'Outro membro confirmou esta ruptura:'],
  'submit.create': ['Create company', 'Criar empresa'],
  'submit.join': ['Create company and ask to join', 'Criar empresa e pedir para entrar'],
  sending: ['Please wait…', 'Aguarde…'],
  starting: [
    'Your node is starting. If this takes more than a minute, look for an error in the terminal.',
    'Seu nó está iniciando. Se demorar mais de um minuto, procure um erro no terminal.',
  ],

  backups: ['Backups', 'Backups'],
  'field.backupDirectory': ['Backup directory', 'Diretório de backup'],
  'hint.backupDirectory': [
    'The node saves every change there, and a backup every day. Choose a directory on another disk '
    + 'or a network share.',
    'O nó grava nele cada alteração e um backup por dia. Escolha um diretório em outro disco ou em '
    + 'um compartilhamento de rede.',
  ],
  'field.passphrase': ['Passphrase', 'Senha do backup'],
  'backup.title': ['Save your passphrase', 'Guarde a senha do backup'],
  'backup.why': [
    'If this server fails, you need the directory and the passphrase to restore your company. Keep '
    + 'the passphrase away from this server. This page shows it only once.',
    'Se este servidor falhar, você precisará do diretório e da senha para restaurar sua empresa. '
    + 'Guarde a senha fora deste servidor. Esta página só a exibe uma vez.',
  ],
  'backup.saved': ['I have saved the passphrase', 'Guardei a senha'],

  'restore.backupDirectory': [
    'The directory with the backups of the lost server, as this server sees it.',
    'O diretório com os backups do servidor perdido, como este servidor o vê.',
  ],
  'restore.passphrase': [
    'The set-up showed it when you created the company.', 'Ela foi exibida quando você criou a empresa.',
  ],
  'restore.choose': ['Choose a copy', 'Escolha uma cópia'],
  'restore.choose.why': [
    'No copy is certain to have all changes. The next step shows what your choice loses.',
    'Não há certeza de que alguma cópia tenha todas as alterações. O próximo passo mostra o que se '
    + 'perde com sua escolha.',
  ],
  'restore.otherNetwork': [
    'A company with the same ID in another network', 'Uma empresa com o mesmo ID em outra rede',
  ],
  'restore.plan': ['{name} can be restored', 'É possível restaurar {name}'],
  'restore.lost': [
    'Local changes after {time} are lost.', 'As alterações locais feitas depois de {time} serão perdidas.',
  ],
  'restore.unused': [
    '{source} is not used. Any changes that only it has are lost too.',
    '{source} não será usado. As alterações que só existem nele também serão perdidas.',
  ],
  'restore.noEvents': [
    'This directory has no usable changes after that backup.',
    'Este diretório não tem alterações utilizáveis posteriores a esse backup.',
  ],
  'restore.current': ['The old server stopped at that time', 'O servidor antigo parou nesse horário'],
  'restore.current.hint': [
    'No company joined later, and no auditor has later blocks. If you are the only member, the ledger '
    + 'continues from here.',
    'Nenhuma empresa entrou depois, e nenhum auditor tem blocos posteriores. Se você é o único membro, '
    + 'o livro-razão continua daqui.',
  ],
  'restore.review': ['It ran longer, or I am not sure', 'Ele funcionou por mais tempo, ou não tenho certeza'],
  'restore.review.hint': [
    'The node waits for later blocks, so that the ledger cannot split. If you are the only member and have '
    + 'no audit mirror, you then give them up, and the public log records a break.',
    'O nó aguarda os blocos posteriores, para que o livro-razão não se divida. Se você é o único membro e '
    + 'não tem um espelho de auditoria, terá de abrir mão deles, e o log público registra uma ruptura.',
  ],
  'restore.suspends': [
    'Stations, cards and staff are suspended until you confirm them, because you may have revoked '
    + 'some since. “tomada recover” on the server lists the remaining steps.',
    'Estações, cartões e equipe ficam suspensos até você confirmá-los, pois alguns podem ter sido '
    + 'revogados depois. No servidor, “tomada recover” lista os passos restantes.',
  ],
  'restore.holds': [
    'Open payments and the invoices of past months wait until you have checked that you did not '
    + 'send them already. Make sure that the old server never starts again.',
    'Pagamentos em aberto e faturas de meses anteriores ficam retidos até você conferir se já não '
    + 'os enviou. Garanta que o servidor antigo nunca volte a ser ligado.',
  ],
  'submit.check': ['Check backups', 'Verificar backups'],
  'submit.restore': ['Restore company', 'Restaurar empresa'],
  restored: ['{name} is restored', '{name} foi restaurada'],
  'restored.next': [
    'Your stations reconnect by themselves, and the node may need a minute to get ready. Backups '
    + 'continue in the same directory, with the same passphrase.',
    'Suas estações se reconectam sozinhas, e o nó pode levar um minuto para ficar pronto. Os '
    + 'backups continuam no mesmo diretório, com a mesma senha.',
  ],
  'restored.open': ['Open dashboard', 'Abrir painel'],

  'account.title': ['Your administrator account', 'Sua conta de administrador'],
  'account.backupFirst': ['Save the passphrase first.', 'Primeiro, guarde a senha do backup.'],
  'account.how': [
    'Next, you create the passkey with which you sign in.',
    'A seguir, você cria a chave de acesso com a qual vai entrar.',
  ],
  'account.tunnel': [
    'Passkeys do not work at this address. First forward port {port} of your computer to the '
    + 'server, for example with SSH.',
    'Chaves de acesso não funcionam neste endereço. Primeiro, encaminhe a porta {port} do seu '
    + 'computador ao servidor, por exemplo com SSH.',
  ],
  'account.activate': ['Activate account', 'Ativar conta'],
  'account.later': ['Not now', 'Agora não'],
  'account.laterHint': [
    'Without the account, you cannot manage users, and your sign-in is temporary. To activate '
    + 'it later, run “tomada staff invite” with your username.',
    'Sem a conta, você não gerencia usuários e seu acesso é temporário. Para ativá-la depois, '
    + 'execute “tomada staff invite” com seu nome de usuário.',
  ],

  'problem.backupDirectory.invalid': [
    'Enter a full path outside the data directory, such as /mnt/backups/tomada.',
    'Informe um caminho completo fora do diretório de dados, como /mnt/backups/tomada.',
  ],
  'problem.backupDirectory.unwritable': [
    'The user {values} cannot write to this directory. Check its owner and its free space.',
    'O usuário {values} não consegue gravar neste diretório. Confira o dono e o espaço livre.',
  ],
  'problem.backupDirectory.taken': [
    'This directory already has backups. To get that company back, choose “Restore a company”. '
    + 'For a new one, enter another directory.',
    'Este diretório já tem backups. Para recuperar essa empresa, escolha “Restaurar uma empresa”. '
    + 'Para uma nova, informe outro diretório.',
  ],
  'problem.backupDirectory.empty': [
    'There is no backup in this directory. Check its path, and that its disk is mounted.',
    'Não há backup neste diretório. Confira o caminho e se o disco está montado.',
  ],
  'problem.backupDirectory.damaged': [
    'No backup in this directory is intact and encrypted. Run “tomada recover” on the server to '
    + 'see the fault of each file.',
    'Nenhum backup neste diretório está íntegro e criptografado. Execute “tomada recover” no '
    + 'servidor para ver o problema de cada arquivo.',
  ],
  'problem.backupDirectory.running': [
    'This company’s node is still running, so nothing was changed. Stop it for good, and try again.',
    'O nó desta empresa ainda está ligado, por isso nada foi alterado. Desligue-o de vez e tente '
    + 'novamente.',
  ],
  'problem.passphrase.wrong': [
    'This passphrase opens no backup in that directory. Enter it with its hyphens.',
    'Esta senha não abre nenhum backup desse diretório. Digite-a com os hifens.',
  ],
  'problem.administrator.invalid': [
    'Enter a name without spaces or accents, such as ana@example.com.',
    'Informe um nome sem espaços nem acentos, como ana@example.com.',
  ],
  'problem.url.invalid': [
    'Enter an https:// URL without a path, such as https://charge.example.com.',
    'Informe uma URL https:// sem caminho, como https://recarga.example.com.',
  ],
  'problem.url.taken': [
    'This server cannot listen on {values}. Free that port, or run “tomada start” with another '
    + '--http.',
    'Este servidor não consegue usar {values}. Libere essa porta ou execute “tomada start” com '
    + 'outro --http.',
  ],
  'problem.url.name': [
    'This host name was not found. Check its spelling and its DNS record.',
    'Este nome de host não foi encontrado. Confira a grafia e o registro DNS.',
  ],
  'problem.url.unreachable': [
    'Nothing responds at this URL. Check that the reverse proxy is running and that the '
    + 'firewall allows its port.',
    'Nada responde nesta URL. Verifique se o proxy reverso está ligado e se a porta dele está '
    + 'liberada no firewall.',
  ],
  'problem.url.certificate': [
    'This URL has no valid certificate. A new one can take a minute, so try again. Then check '
    + 'the log of the reverse proxy.',
    'Esta URL não tem um certificado válido. Um novo pode levar um minuto, então tente '
    + 'novamente. Depois, confira o log do proxy reverso.',
  ],
  'problem.url.elsewhere': [
    'This URL does not lead to this node. Check its DNS record, and that the reverse proxy '
    + 'forwards every path to {values}.',
    'Esta URL não leva a este nó. Confira o registro DNS e se o proxy reverso encaminha todos '
    + 'os caminhos para {values}.',
  ],
  'problem.name.invalid': [
    'Enter a name of up to 200 characters. An accented letter counts as two or more.',
    'Informe um nome de até 200 caracteres. Uma letra acentuada conta como dois ou mais.',
  ],
  'problem.network.invalid': [
    'Enter a name of up to 200 characters. An accented letter counts as two or more.',
    'Informe um nome de até 200 caracteres. Uma letra acentuada conta como dois ou mais.',
  ],
  'problem.currency.invalid': ['Enter three letters, such as EUR.', 'Informe três letras, como BRL.'],
  'problem.timeZone.invalid': [
    'Choose a zone from the list, such as Europe/Berlin.',
    'Escolha um fuso da lista, como America/Sao_Paulo.',
  ],
  'problem.company.invalid': [
    'Enter two letters, a hyphen and three letters or digits, such as br-abc.',
    'Informe duas letras, um hífen e três letras ou números, como br-abc.',
  ],
  'problem.company.taken': [
    'A member of this network already has this ID. Choose another one.',
    'Um membro desta rede já usa este ID. Escolha outro.',
  ],
  'problem.address.invalid': [
    'Enter a host and a port, such as node.example.com:8443.',
    'Informe host e porta, como node.example.com:8443.',
  ],
  'problem.address.taken': [
    'This server cannot listen on port {values}. Choose a free port above 1023.',
    'Este servidor não consegue usar a porta {values}. Escolha uma porta livre acima de 1023.',
  ],
  'problem.invitation.invalid': [
    'This is not a complete invitation. Copy all of it again.',
    'Este convite não está completo. Copie-o novamente por inteiro.',
  ],
  'problem.invitation.breaks': [
    'This network’s log has a break, which a single member can sign. The invitation could lead to '
    + 'a fork of the network. Confirm each break below with another member or a former member.',
    'O log desta rede tem uma ruptura, que um único membro pode assinar. O convite pode levar a '
    + 'uma bifurcação da rede. Confirme cada ruptura abaixo com outro membro ou ex-membro.',
  ],
  'problem.code.invalid': [
    'An invitation code has 8 to 200 characters. Copy all of it again.',
    'Um código de convite tem de 8 a 200 caracteres. Copie-o novamente por inteiro.',
  ],
  'problem.code.wrong': [
    'The network responded, but this is not its invitation code. Check it with the member.',
    'A rede respondeu, mas este não é o código de convite dela. Confira com o membro.',
  ],
  'problem.seed.invalid': [
    'Enter a URL such as https://charge.example.com, or a host and a port.',
    'Informe uma URL, como https://recarga.example.com, ou host e porta.',
  ],
  'problem.seed.missing': [
    'The invitation has no address. Ask the member for the host and port of its node.',
    'O convite não tem endereço. Peça ao membro o host e a porta do nó dele.',
  ],
  'problem.seed.unreachable': [
    'No member of this network responded at {values}. Ask the member whether its node is running '
    + 'and its firewall is open. Then try again, or enter another address.',
    'Nenhum membro desta rede respondeu em {values}. Pergunte ao membro se o nó está ligado e o '
    + 'firewall liberado. Depois, tente novamente ou informe outro endereço.',
  ],

  'wait.title': ['Waiting for approval', 'Aguardando aprovação'],
  'wait.send': [
    'The members now vote on your company. Give them your identity key over a channel that they '
    + 'trust, such as a phone call. They compare it with the key that they see.',
    'Agora os membros votam a entrada da sua empresa. Informe a eles sua chave de identidade por '
    + 'um canal confiável, como um telefonema. Eles a comparam com a chave que veem.',
  ],
  'wait.key': ['Identity key of {company}', 'Chave de identidade de {company}'],
  'wait.connecting': [
    'Connecting to the network… If this lasts, ask the member whether its node is running, and '
    + 'whether another company already has your ID.',
    'Conectando à rede… Se demorar, pergunte ao membro se o nó dele está ligado e se outra '
    + 'empresa já usa o seu ID.',
  ],
  'wait.noVote': ['Waiting for the first vote.', 'Aguardando o primeiro voto.'],
  'wait.votes': [
    'You have {n} of the {needed} votes that you need.',
    'Você tem {n} dos {needed} votos necessários.',
  ],
  'wait.approved': [
    'Approved. Waiting for the nodes to be ready.', 'Aprovada. Aguardando os nós ficarem prontos.',
  ],
  'wait.noConnection': [
    '{company} and {other} cannot connect. Both nodes must run, and at least one needs a public '
    + 'address.',
    '{company} e {other} não conseguem se conectar. Os dois nós devem estar ligados, e ao menos '
    + 'um precisa de endereço público.',
  ],
  'wait.leave': [
    'Keep your node running. Your dashboard appears here as soon as you are a member.',
    'Mantenha seu nó ligado. O painel aparece aqui assim que você se tornar membro.',
  ],
});
