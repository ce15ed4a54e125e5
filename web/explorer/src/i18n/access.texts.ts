// The sign-in page for members and auditors.
import { texts } from '../../../shared/texts';

export const t = texts({
  'access.title': ['This ledger is restricted', 'Este livro-razão é restrito'],
  'access.text': [
    'The members voted to show trips, sessions and payments only to members and admitted '
      + 'auditors. Chargers, prices and availability are public.',
    'Os membros votaram por mostrar viagens, sessões e pagamentos apenas a membros e auditores '
      + 'admitidos. Carregadores, preços e disponibilidade são públicos.',
  ],
  'access.token': ['Reader token', 'Token de leitura'],
  'access.hint': [
    'Staff can open the explorer from the staff app. Auditors create a token with the command '
      + '“tomada audit token”. Drivers find their trips and receipts in the driver app.',
    'A equipe pode abrir o explorador pelo painel da empresa. Auditores criam um token com o '
      + 'comando “tomada audit token”. Motoristas veem suas viagens e recibos no aplicativo.',
  ],
  'access.rejected': [
    'The node did not accept this token. Check that it is complete and has not expired, and that '
      + 'its key belongs to a member or an auditor.',
    'O nó não aceitou este token. Confira se ele está completo e dentro da validade, e se a chave '
      + 'pertence a um membro ou auditor.',
  ],
  'access.elsewhere': [
    'To sign in, open the explorer at the address of the company whose node is responding:',
    'Para entrar, abra o explorador no endereço da empresa cujo nó está respondendo:',
  ],
});
