<script lang="ts">
  // The sessions that other operators ask the company to accept, because no voucher covers them.
  import { exactEnergy, span, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Action from '../parts/Action.svelte';
  import { cash, control, language, named } from '../world';
  import { t } from './sessions.texts';

  const requests = resource((signal) => control.get('/session-requests', signal), 10_000);
  const unreported = $derived(requests.data?.unreported ?? []);

  let reason = $state('');

  async function decide(action: 'accept' | 'reject', id: string) {
    await control.post(`/session-requests/{id}/${action}`, { note: reason || null }, { id });
    reason = '';
    requests.refresh();
  }
</script>

{#if requests.data && requests.data.items.length > 0}
  <section class="card" aria-labelledby="requests">
    <h2 id="requests">{$t('requests.title')}</h2>
    <ul class="rows">
      {#each requests.data.items as request (request.id)}
        {const [company = '', evse = ''] = $derived(request.evse.split('/'))}
        {const terms = $derived({ company: $named(company), amount: $cash(request.amount) })}
        <li class="row spread">
          <div>
            <strong>{terms.amount} · {terms.company} · {visible(evse)}</strong>
            <div class="soft">
              {span(request.startedAt, request.endedAt, $language)}
              · {exactEnergy(request.energyWh, $language)}
              · {request.driver === null ? $t('requests.noDriver') : visible(request.driverName ?? request.driver)}
              {#if request.cardName}· {$t('driver.card', { number: visible(request.cardName) })}{/if}
            </div>
            {#if request.why}
              <div class="soft small">
                {$t('review.detail')} <span lang="en">{visible(request.why)}</span>
              </div>
            {/if}
          </div>
          <div class="actions">
            <Action
              label={$t('requests.accept')}
              meaning={$t('requests.accept.means', terms)}
              needs="money"
              act={() => decide('accept', request.id)}
            />
            <Action
              label={$t('requests.reject')}
              meaning={$t('requests.reject.means', terms)}
              needs="money"
              danger
              act={() => decide('reject', request.id)}
            >
              <label class="field">
                <span>{$t('requests.reason')}</span><input bind:value={reason} maxlength="200" />
              </label>
            </Action>
          </div>
        </li>
      {/each}
    </ul>
  </section>
{/if}
{#if unreported.length > 0}
  <section class="card" aria-labelledby="unreported">
    <h2 id="unreported">{$t('unreported.title')}</h2>
    <p class="soft">{$t('unreported.intro')}</p>
    <ul class="rows">
      {#each unreported as session (session.id)}
        <li class="row spread">
          <div>
            <strong>{$cash(session.amount)} · {visible(session.evse)}</strong>
            <div class="soft">
              {span(session.startedAt, session.endedAt, $language)}
              · {exactEnergy(session.energyWh, $language)}
              · {session.driver === null ? $t('requests.noDriver') : visible(session.driverName ?? session.driver)}
            </div>
          </div>
          <Action
            label={$t('unreported.settle')}
            meaning={$t('unreported.settle.means')}
            needs="money"
            act={() => decide('accept', session.id)}
          />
        </li>
      {/each}
    </ul>
  </section>
{/if}
