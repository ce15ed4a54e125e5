// Words of the governance view; they come with its script.
export const governance = {
  'governance.lead':
    'No company runs the network. Who is a member, and the rules that all follow, change when '
    + '{needed} of the {n} members want the same.',
  'governance.proven': 'the rules, and who proposed and voted for what',
  'governance.members': 'Changes of the members',
  'governance.none': 'No change of the members is proposed.',
  'governance.reason': 'Reason given',
  'governance.at': 'Proposed',
  'governance.votes': 'Votes',
  'governance.votesOf': '{n} of {needed} needed',
  'governance.ownWill': 'None are needed: the company decides this for itself.',
  'governance.ready': 'Ready for it',
  'governance.awaited': 'Not ready yet',
  'governance.voting': 'waits for votes',
  'governance.announced': 'announced',
  'governance.notBefore': 'Takes effect',
  'governance.approved': 'approved',
  'governance.asked': 'Other rules that are asked for',
  'governance.noneAsked': 'Nobody asks for other rules.',
  'governance.absent': 'none',
  'governance.rules': 'The rules in force, version {version}',
  'governance.past': 'What was asked for before',
  'governance.pastMembers': 'Proposed changes of the members',
  'governance.pastVotes': 'Votes on them',
  'governance.pastRules': 'Votes on the rules',
};
