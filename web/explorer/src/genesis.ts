// The parts of the genesis that its view shows.
import type { components } from './api-types';
import { any, list, part, text } from './reading';

type Contract = components['schemas'];

export const readGenesis = part<Contract['LedgerGenesis']>()({
  draft: part<Contract['LedgerGenesisDraft']>()({
    name: text, time: text, rules: any,
    founders: list(part<Contract['LedgerSignedMember']>()({
      member: part<Contract['LedgerMemberRecord']>()({
        company: text, identityKey: text, votingKey: text, tlsKeyHash: text,
      }),
    })),
  }),
  signatures: list(text),
});
