/** Pages print a card as "Card 1002", but the node knows only its label. */
export const withoutKind = (text: string): string =>
  text.trim().replace(/^(card|cart[aã]o)\s+/i, '');
