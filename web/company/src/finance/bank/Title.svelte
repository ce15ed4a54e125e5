<script lang="ts">
  // A payment's amount, other party and reference.
  import { partnerMonthName } from '../../partners/api';
  import { cash, language, named } from '../../world';
  import { partnerOf, type Match } from './api';
  import { t } from './bank.texts';

  const { match, amount }: { match: Match; amount?: Match['toPay'] } = $props();

  const period = $derived(match.outside
    ? $t('outside', { month: partnerMonthName(match.period, $language) })
    : $t(match.rebate ? 'rebate' : 'period', { n: match.period }));
</script>

<span>
  <strong>
    {$t(match.isIncoming ? 'from' : 'to', {
      amount: $cash(amount ?? match.payment.amount), company: $named(partnerOf(match)),
    })}
  </strong><br />
  <span class="soft small">
    {period} · <code>{match.reference}</code>
  </span>
</span>
