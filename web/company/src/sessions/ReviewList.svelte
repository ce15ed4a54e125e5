<script lang="ts">
  // The sessions at the company's charge points that the node does not bill without staff.
  import { exactEnergy, visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import { control, language, when } from '../world';
  import { sessionLink } from './history';
  import { t } from './sessions.texts';

  const held = resource(
    (signal) => control.get('/cpo-sessions', signal, { review: true, limit: 10 }),
    30_000,
  );
</script>

{#if held.data && held.data.items.length > 0}
  <section class="card" aria-labelledby="review">
    <h2 id="review">{$t('review.title')}</h2>
    <ul class="rows">
      {#each held.data.items as session (session.id)}
        <li class="row spread">
          <span>
            <strong>{visible(session.evse.split('/')[1] ?? '')}</strong>
            <span class="soft">
              {$when(session.startedAt, 'minute')} · {exactEnergy(session.reportedWh, $language)}
            </span>
          </span>
          <a class="button" href={sessionLink(session.id)}>{$t('review.open')}</a>
        </li>
      {/each}
    </ul>
    {#if held.data.before !== null}<p class="soft small">{$t('review.more')}</p>{/if}
  </section>
{/if}
