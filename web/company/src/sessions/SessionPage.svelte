<script lang="ts">
  import { exactEnergy, power, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { address, go, link } from '../../../shared/router';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Copy from '../../../shared/ui/Copy.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import Stat from '../../../shared/ui/Stat.svelte';
  import type { Facts } from '../answers';
  import CreditForm from '../finance/CreditForm.svelte';
  import DisputeForm from '../finance/DisputeForm.svelte';
  import DisputePanel from '../finance/DisputePanel.svelte';
  import Action from '../parts/Action.svelte';
  import ExplorerLink from '../parts/ExplorerLink.svelte';
  import { cash, control, dated, during, language, named } from '../world';
  import Driver from './Driver.svelte';
  import { asOwed, isEstimate, sessionLink, toneOf } from './history';
  import PriceLines from './PriceLines.svelte';
  import Readings from './Readings.svelte';
  import Review from './Review.svelte';
  import { label, t } from './sessions.texts';

  const { id, facts }: { id: string; facts: Facts } = $props();

  const detail = resource(
    (signal) => control.get('/session-history/detail', signal, { id }),
    10_000,
  );
  const row = $derived(detail.data?.session);
  const owed = $derived(row && asOwed(row).amount);
  const mayLower = $derived((!!detail.data?.cdr || row?.kind === 'NO_SHOW')
    && row?.cpo === facts.signIn.company && ['ACCEPTED', 'SETTLED', 'CREDITED'].includes(row.state));
  const mayAccept = $derived(detail.data?.cdr?.state === 'ACKNOWLEDGED'
    && detail.data.cdr.home === facts.signIn.company);
  const isWaived = $derived(row?.kind === 'NO_SHOW' && row.state === 'CREDITED' && row.cpo !== facts.signIn.company
    && !detail.data?.dispute);
  const explorer = $derived(facts.signIn.explorer);

  /** A decision can replace the CDR that the address names. The session's own ID always works. */
  function follow(own: string) {
    detail.refresh();
    if (id !== own && $address.parts.slice(1).join('/') === id && row?.kind === 'AD_HOC') {
      go(sessionLink(own), { replace: true });
    }
  }
</script>

<PageHeader
  title={row ? visible(row.location ?? row.evse) : $t('session')}
  subtitle={row && `${$label(`kind.${row.kind}`)} · ${$dated(row.startedAt)}`}
  back={{ href: '#/sessions', label: $t('title') }}
>
  {#if owed && mayAccept}
    <Action
      label={$t('acceptCdr')}
      meaning={$t('acceptCdr.means', { amount: $cash(owed) })}
      needs="money"
      act={() => control.submit('AcceptCdr', { session: detail.data?.cdr?.session })
        .then(detail.refresh)}
    />
  {/if}
  {#if row && owed && detail.data?.disputable}
    <DisputeForm id={row.id} total={owed} isFee={!!detail.data.fee} done={detail.refresh} />
  {:else if row && owed && owed.amount > 0 && mayLower}
    <CreditForm id={row.id} total={owed} done={detail.refresh} />
  {/if}
</PageHeader>

<Loaded from={detail}>
  {#snippet children(found)}
    {const { session, fee, cdr, dispute, cpoSession, readings } = $derived(found)}
    {const minutes = $derived(
      Math.round((Date.parse(session.at) - Date.parse(session.startedAt)) / 60_000),
    )}
    <div class="grid" style:--column="9.5rem">
      <Stat
        label={$t(isEstimate(session) ? 'estimate' : (session.retail ?? session.partner) ? 'listPrice' : 'amount')}
        value={session.amount ? $cash(session.amount) : '—'}
        detail={session.originalAmount
          ? $t('reducedFrom', { amount: $cash(session.originalAmount) })
          : undefined}
      />
      {#if session.partner && session.billed}
        <Stat label={$t('partner.price')} value={$cash(session.billed)} detail={session.partner} />
      {:else if session.retail}
        {const { plan, net, tax, total, margin } = $derived(session.retail)}
        <Stat
          label={$t('retail')}
          value={$cash(total)}
          detail={$t('retail.parts', { plan: visible(plan), net: $cash(net), tax: $cash(tax) })}
        />
        <Stat label={$t('margin')} value={$cash(margin)} detail={$t('margin.how')} />
      {/if}
      {#if !fee}
        <Stat label={$t('energy')} value={exactEnergy(session.energyWh, $language)} />
        <Stat label={$t('duration')} value={$t('minutes', { n: minutes })} />
      {/if}
    </div>
    {#if session.planMissing}<p class="note">{$t('planMissing.how')}</p>{/if}
    {#if cpoSession}<Review session={cpoSession} row={session} done={() => follow(cpoSession.id)} />{/if}
    {#if dispute}<DisputePanel {dispute} detail={found} {facts} done={detail.refresh} />{/if}

    <div class="grid columns" style:--column="24rem">
      <div class="stack">
        <section class="card" aria-labelledby="details">
          <h2 id="details">{$t('details')}</h2>
          <dl class="facts">
            <dt>{$t('status')}</dt>
            <dd><Badge text={$label(`state.${session.state}`)} tone={toneOf(session.state)} /></dd>
            {#if session.reverseChargedTax && owed}
              <dt>{$t('owedBeforeTax')}</dt>
              <dd>{$cash(owed)}</dd>
            {/if}
            {#if fee}
              <dt>{$t('cause')}</dt>
              <dd>{$label(`cause.${fee.reason}`)}</dd>
              {#if found.creditReason}
                <dt>{$t('notDue')}</dt>
                <dd>{$label(`notDue.${found.creditReason}`)}</dd>
              {:else if isWaived}
                <dt>{$t('notDue')}</dt>
                <dd>{$t('notDue.unknown')}</dd>
              {/if}
              <dt>{$t('debtor')}</dt>
              <dd>{$named(session.kind === 'PENALTY' ? fee.owner : fee.home)}</dd>
            {:else}
              <dt>{$t('time')}</dt>
              <dd>{$during(session.startedAt, session.at)}</dd>
            {/if}
            <dt>{$t('driver')}</dt>
            <dd><Driver row={session} /></dd>
            <dt>{$t('operator')}</dt>
            <dd>{$named(session.cpo)}</dd>
            <dt>{$t('chargePoint')}</dt>
            <dd>
              {#if session.cpo === facts.signIn.company}
                <a href={link(['chargers', session.evse])}>{visible(session.label ?? session.evse)}</a>
              {:else}{visible(session.label ?? session.evse)}{/if}
              {#if found.maxPowerW}· {power(found.maxPowerW, $language)}{/if}
            </dd>
            {#if session.period}
              <dt>{$t('settledIn')}</dt>
              <dd>{$t('period', { n: session.period })}</dd>
            {/if}
            <dt>ID</dt>
            <dd>
              <code>{session.id.replace(/^(.{12})[0-9a-f]+/, '$1…')}</code>
              <Copy value={session.id} what="ID" />
              {#if explorer && (cdr ?? fee)}
                <ExplorerLink
                  {explorer}
                  path={link(cdr ? ['bills', cdr.session] : ['trips', id.slice(0, 64)])}
                  text={$t('ledgerRecord')}
                />
              {/if}
            </dd>
          </dl>
        </section>
        {#if cdr}<PriceLines {cdr} price={found.price ?? null} />{/if}
      </div>
      {#if readings.length > 0}<Readings detail={found} />{/if}
    </div>
  {/snippet}
</Loaded>

<style>
  .columns {
    align-items: start;
  }
</style>
