import type { recovery as en } from './recovery.en';

export const recovery: Record<keyof typeof en, string> = {
  'recovery.break': 'Este registro tem uma ruptura no bloco {height}.',
  'recovery.signed': 'Ela foi assinada apenas por {participants}, e blocos decididos após o bloco {previous} podem ter sido perdidos.',
  'recovery.removed': 'Ela excluiu {removed}.',
  'recovery.confirm': 'Confirme com uma empresa de sua confiança.',
  'recovery.show': 'Ver o bloco',
  'recovery.resumeBlock': 'A rede havia perdido o quórum. Para retomar a votação, um quórum dos membros assinou este bloco com suas chaves de identidade.',
  'recovery.breakBlock': 'Nenhum quórum votou neste bloco. Estas empresas o assinaram com suas chaves de identidade para continuar após uma ruptura. Compare o resumo do bloco com uma fonte de sua confiança.',
};
