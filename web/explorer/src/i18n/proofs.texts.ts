// Verification in the browser.
import { texts } from '../../../shared/texts';

export const t = texts({
  'trust.checked': ['Verified in your browser', 'Verificado no seu navegador'],
  'trust.differs': ['Does not match the signed ledger', 'Não confere com o livro-razão assinado'],
  'trust.size': [
    'Your browser verified the ledger’s signatures up to entry {size}.',
    'Seu navegador verificou as assinaturas do livro-razão até a entrada {size}.',
  ],
  'trust.alarm': ['Do not trust this page.', 'Não confie nesta página.'],
  'trust.record': [
    'The server’s data differs from what the companies signed.',
    'Os dados do servidor diferem do que as empresas assinaram.',
  ],
  'trust.log': [
    'The server sent entries that are not in the signed ledger.',
    'O servidor enviou entradas que não estão no livro-razão assinado.',
  ],
  'trust.signatures': [
    'The server’s ledger is signed by too few companies.',
    'O livro-razão do servidor não tem assinaturas suficientes.',
  ],
  'trust.keys': [
    'The ledger’s signing keys have changed since your last visit. Ask a member company '
      + 'whether that is expected.',
    'As chaves que assinam o livro-razão mudaram desde a sua última visita. Pergunte a uma '
      + 'empresa membro se a mudança é legítima.',
  ],
  'trust.newKeys': ['Trust the new keys', 'Confiar nas novas chaves'],
  'trust.fork': [
    'The companies signed two different ledgers. Save both checkpoints: they prove who signed '
      + 'twice.',
    'As empresas assinaram dois livros-razão diferentes. Salve os dois checkpoints: eles '
      + 'comprovam quem assinou duas vezes.',
  ],
  'trust.head': ['Checkpoint at entry {size}', 'Checkpoint na entrada {size}'],
  'nodes.same': [
    'It matches the copies of {companies}.',
    'Ele confere com as cópias de {companies}.',
  ],
  'nodes.unsigned': [
    'Too few signatures on the copies of {companies}.',
    'Faltam assinaturas nas cópias de {companies}.',
  ],
  'nodes.away': [
    'Could not compare with {companies}.',
    'Não foi possível comparar com {companies}.',
  ],
  'nodes.fork': [
    '{one} serves one version, and {other} the other.',
    '{one} publica uma versão, e {other}, a outra.',
  ],

  'proven.checked': [
    'Your browser verified {what} against block {height}.',
    'Seu navegador verificou {what} no bloco {height}.',
  ],
  'proven.checking': ['Verifying {what}…', 'Verificando {what}…'],
  'proven.gone': [
    'Your browser could not verify {what}, because finished records expire.',
    'Seu navegador não conseguiu verificar {what}, pois registros concluídos expiram.',
  ],
  'proven.withheld': [
    'Your browser cannot verify {what} unless you sign in, because a proof could reveal where a '
      + 'driver stops next.',
    'Seu navegador só pode verificar {what} se você entrar, pois uma prova poderia revelar a '
      + 'próxima parada de um motorista.',
  ],
  'proven.away': [
    'Your browser could not verify {what} yet, because the server sent no proof.',
    'Seu navegador ainda não conseguiu verificar {what}, pois o servidor não enviou a prova.',
  ],
  'proven.unknown': [
    'This version of the explorer cannot verify {what}. Reload the page.',
    'Esta versão do explorador não consegue verificar {what}. Recarregue a página.',
  ],
  'proven.trip': [
    'the status, times and amounts of this trip',
    'o status, os horários e os valores desta viagem',
  ],
  'proven.bill': ['this CDR and its tariff', 'este CDR e sua tarifa'],
  'proven.amount': ['the amount and status of this CDR', 'o valor e o status deste CDR'],
  'proven.dispute': ['this dispute', 'esta contestação'],
  'proven.settlement': ['the balances and payments', 'os saldos e os pagamentos'],
  'proven.prices': ['these prices', 'estes preços'],
  'proven.hours': ['these opening hours', 'este horário de funcionamento'],
  'proven.none': [
    'These figures come from this server. Your browser has not verified them.',
    'Estes números vêm deste servidor. Seu navegador não os verificou.',
  ],

  'receipt.title': ['Proof of inclusion', 'Prova de inclusão'],
  'receipt.cosigned': ['Signed', 'Assinada'],
  'receipt.waiting': ['Awaiting signatures', 'Aguardando assinaturas'],
  'receipt.waitingNote': [
    'The entry is in the log. The proof appears when enough companies have signed.',
    'A entrada já está no log. A prova aparece quando houver assinaturas suficientes.',
  ],
  'receipt.place': [
    '{index}, in a checkpoint of {size} entries',
    '{index}, em um checkpoint de {size} entradas',
  ],
  'receipt.download': ['Receipt', 'Comprovante'],
  'proof.checkpoint': ['Latest checkpoint', 'Último checkpoint'],
  'proof.root': ['Root hash', 'Hash raiz'],
  'proof.origin': ['Log name', 'Nome do log'],
  'proof.cosigners': ['Signed by', 'Assinado por'],
  'proof.cosigned': [
    '{signed} of {n|# company|# companies}. Required: {q}.',
    '{signed} de {n|# empresa|# empresas}. Mínimo: {q}.',
  ],
  'proof.cosignedBare': ['{signed|# company|# companies}', '{signed|# empresa|# empresas}'],
  'proof.tooFew': ['Too few signatures.', 'Assinaturas insuficientes.'],
  'proof.files': ['Downloads', 'Arquivos'],
  'proof.checkpointFile': ['Checkpoint', 'Checkpoint'],
  'proof.policy': ['Signing policy', 'Política de assinaturas'],
  'proof.tile': ['Latest hashes', 'Últimos hashes'],
  'proof.entriesTile': ['Latest entries', 'Últimas entradas'],
  'proof.noHead': [
    'No signed checkpoint is available yet.',
    'Ainda não há um checkpoint assinado.',
  ],
  'proof.checkNote': [
    'This list only counts the signatures. To verify them offline, download the files and run '
      + 'this command. If you do not trust this server, get the policy from another company.',
    'Esta lista apenas conta as assinaturas. Para verificá-las offline, baixe os arquivos e '
      + 'execute este comando. Se você não confia neste servidor, obtenha a política com outra '
      + 'empresa.',
  ],
  'proof.mirrorNote': [
    'To download and verify the whole log:',
    'Para baixar e verificar o log inteiro:',
  ],
});
