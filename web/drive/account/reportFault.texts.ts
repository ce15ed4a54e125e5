import { texts } from '../../shared/texts';

export const t = texts({
  report: ['Report a problem', 'Relatar um problema'],
  what: ['What is wrong?', 'Qual é o problema?'],
  NO_START: ['Charging does not start', 'A recarga não inicia'],
  INTERRUPTED: ['Charging is slow or stops', 'A recarga está lenta ou é interrompida'],
  DAMAGED: ['The charger or cable is damaged', 'O carregador ou o cabo está danificado'],
  BLOCKED: ['The parking space is blocked', 'A vaga está bloqueada'],
  OTHER: ['Something else', 'Outro problema'],
  comment: ['Details (optional)', 'Detalhes (opcional)'],
  privacy: [
    '{company} and the charger’s operator receive your report. The operator sees your text, but not your name.',
    '{company} e a operadora do carregador recebem seu relato. A operadora vê seu texto, mas não seu nome.',
  ],
  send: ['Send report', 'Enviar relato'],
  sent: [
    'Thank you. Your report was sent. It does not cancel a reservation or stop a charge.',
    'Obrigado. Seu relato foi enviado. Ele não cancela uma reserva nem encerra uma recarga.',
  ],
});
