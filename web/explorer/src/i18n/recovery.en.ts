// Text about recoveries from a lost quorum.
export const recovery = {
  'recovery.break': 'This log has a break at block {height}.',
  'recovery.signed': 'Only {participants} signed it, and blocks decided after block {previous} may be lost.',
  'recovery.removed': 'It removed {removed}.',
  'recovery.confirm': 'Confirm it with a company that you trust.',
  'recovery.show': 'Show the block',
  'recovery.resumeBlock': 'The network had lost its quorum. To resume voting, a quorum of the members signed this block with their identity keys.',
  'recovery.breakBlock': 'No quorum voted for this block. These companies signed it with their identity keys to continue after a break. Compare its digest with a source that you trust.',
};
