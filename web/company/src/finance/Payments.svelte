<script lang="ts">
  import Banknote from '@lucide/svelte/icons/banknote';
  import Empty from '../../../shared/ui/Empty.svelte';
  import type { Accounts, OpenPayment } from '../answers';
  import { isJudged } from '../matters';
  import { ledgerMs } from '../world';
  import { t } from './finance.texts';
  import Payment from './Payment.svelte';

  interface Props { accounts: Accounts; self: string; hasRebates: boolean }
  const { accounts, self, hasRebates }: Props = $props();

  const mayWriteOff = $derived(({ payment, due, writeOffVotes }: OpenPayment) =>
    writeOffVotes !== undefined && payment.from !== self
    && (writeOffVotes.length > 0 || Date.parse(due) < $ledgerMs));
  const shown = $derived(accounts.open.filter((each) =>
    [each.payment.from, each.payment.to].includes(self) || isJudged(each) || mayWriteOff(each)));
</script>

{#each shown as open (open.reference)}
  <Payment {open} {self} mayWriteOff={mayWriteOff(open)} />
{:else}
  {#if !hasRebates}<Empty icon={Banknote} title={$t('pay.none')} text={$t('pay.noneHint')} />{/if}
{/each}
