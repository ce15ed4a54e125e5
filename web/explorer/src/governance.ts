// Who decides and by which rules: the changes of the members that wait, the rules in force, and the
// other rules that members ask for.
import type { Rows } from '../../shared/proof/state';
import type { Auditor, Rules, RuleValue } from '../../shared/rules';
import type { Api, Proposal } from './api';
import type { components } from './api-types';
import type { Claim } from './claims';
import { integer, list, object, record, text } from './reading';

export interface Governance {
  members: string[];
  needed: number;
  proposals: Proposal[];
  rules: Rules;
  /** What each member asks for, in the order of the members; null: nothing. */
  wishes: (Rules | null)[];
}

function ruleOf(name: string, value: unknown): RuleValue {
  if (name === 'auditors') {
    return list(record<Auditor>({ name: text, key: text }))(value, name);
  }
  return typeof value === 'string' || typeof value === 'boolean' ? value : integer(value, name);
}

const rulesOf = (row: unknown): Rules | null => row === null ? null : Object.fromEntries(
  Object.entries(object(row, 'rules')).map(([name, value]) =>
    [name, ruleOf(name, value)]));

export async function readGovernance(
  api: Pick<Api, 'network' | 'proposals' | 'row'>, signal?: AbortSignal,
): Promise<Governance> {
  const [{ members, q }, proposals, rules] = await Promise.all([
    api.network(signal), api.proposals(signal), api.row('rules', 0, signal),
  ]);
  const wishes = await Promise.all(members.map((each) => api.row('rules-vote', each, signal)));
  return {
    members, needed: q, proposals: proposals.items, rules: rulesOf(rules) ?? {},
    wishes: wishes.map(rulesOf),
  };
}

/** Equal wishes are one, with all who have it. */
export function askedFor({ members, wishes }: Governance): { rules: Rules; votes: string[] }[] {
  const asked = new Map<string, { rules: Rules; votes: string[] }>();
  for (const [i, company] of members.entries()) {
    const rules = wishes[i];
    if (rules) {
      const text = JSON.stringify(rules);
      asked.set(text, { rules, votes: [...asked.get(text)?.votes ?? [], company] });
    }
  }
  return [...asked.values()];
}

interface ProposalRow {
  change: components['schemas']['LedgerMemberChange'];
  proposedBy: string; proposedAt: string; votes: string[]; notBefore?: string;
}

async function proposalOf(rows: Rows, id: string): Promise<object | null> {
  const row = await rows('member-proposal', id) as ProposalRow | null;
  if (row === null) {
    return null;
  }
  // Who has left since has no vote any more.
  const members = await Promise.all(row.votes.map((each) => rows('member', each)));
  const { change, proposedBy, proposedAt, notBefore = null } = row;
  const votes = row.votes.filter((_, i) => members[i]);
  return { id, change, proposedBy, proposedAt, votes, notBefore };
}

/** Who is ready depends on the node's clock, and that no proposal is left out has no proof. */
export const governanceClaim: Claim<Governance> = {
  said: ({ proposals, rules, wishes }) => ({
    rules,
    wishes,
    proposals: proposals.map(({ id, change, proposedBy, proposedAt, votes, notBefore }) =>
      ({ id, change, proposedBy, proposedAt, votes, notBefore })),
  }),
  async truth(rows, shown) {
    const [rules, wishes, proposals] = await Promise.all([
      rows('rules', 0),
      Promise.all(shown.members.map((each) => rows('rules-vote', each))),
      Promise.all(shown.proposals.map(({ id }) => proposalOf(rows, id))),
    ]);
    return { rules, wishes, proposals };
  },
};
