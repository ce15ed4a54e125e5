<script lang="ts">
  // A payment's amount, other party and reference.
  import { cash, named } from '../../world';
  import { partnerOf, type Match } from './api';
  import { t } from './bank.texts';

  const { match, amount }: { match: Match; amount?: Match['toPay'] } = $props();

  const kind = $derived(match.rebate ? 'rebate' : 'period');
</script>

<span>
  <strong>
    {$t(match.isIncoming ? 'from' : 'to', {
      amount: $cash(amount ?? match.payment.amount), company: $named(partnerOf(match)),
    })}
  </strong><br />
  <span class="soft small">
    {$t(match.outside ? 'outside' : kind, { n: match.period })} · <code>{match.reference}</code>
  </span>
</span>
