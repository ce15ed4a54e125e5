// The view of the genesis.
import { texts } from '../../../shared/texts';

export const t = texts({
  lead: [
    'This record created the network, and is signed by {n|its only founder|all # founders}. Its '
      + 'hash is the network’s ID. The command “tomada audit” verifies the signatures.',
    'Este registro criou a rede e é assinado {n|pela única fundadora|pelas # fundadoras}. Seu '
      + 'hash é o ID da rede. O comando “tomada audit” verifica as assinaturas.',
  ],
  name: ['Network', 'Rede'],
  created: ['Created', 'Criada em'],
  founders: ['Founders', 'Fundadoras'],
  signature: ['Signature', 'Assinatura'],
  rules: ['Initial rules', 'Regras iniciais'],
});
