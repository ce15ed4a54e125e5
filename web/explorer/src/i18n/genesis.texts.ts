// The view of the genesis.
import { texts } from '../../../shared/texts';

export const t = texts({
  lead: [
    'This record created the network, and is signed by {n|its only founder|all # founders}. Its '
      + 'hash is the network’s ID. Your browser does not verify this page or its signatures. The '
      + 'command “tomada audit” does.',
    'Este registro criou a rede e é assinado {n|pela única fundadora|pelas # fundadoras}. Seu '
      + 'hash é o ID da rede. Seu navegador não verifica esta página nem as assinaturas. O '
      + 'comando “tomada audit” faz isso.',
  ],
  name: ['Network', 'Rede'],
  created: ['Created', 'Criada em'],
  founders: ['Founders', 'Fundadoras'],
  signature: ['Signature', 'Assinatura'],
  rules: ['Initial rules', 'Regras iniciais'],
});
