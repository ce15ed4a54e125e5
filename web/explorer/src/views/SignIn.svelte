<script lang="ts">
  import PageHeader from '../../../shared/ui/PageHeader.svelte';
  import { isToken, keepToken } from '../access';
  import { t } from '../i18n/access.texts';
  import { api, locked, nodes, t as frame } from '../world';

  let token = $state('');
  let isRejected = $state(false);

  async function signIn(event: SubmitEvent) {
    event.preventDefault();
    keepToken(isToken(token.trim()) ? token.trim() : null);
    isRejected = await api.network().then(({ reader }) => reader === null, () => true);
    if (isRejected) {
      keepToken(null);
    } else {
      if (location.hash === '#/sign-in') {
        location.hash = '#/trips';
      }
      location.reload();
    }
  }
</script>

<PageHeader
  title={$locked ? $t('access.title') : $frame('access.signIn')}
  subtitle={$locked ? $t('access.text') : $frame('withheld.why')}
>
  <a class="button" href="#/stations">{$frame('nav.stations')}</a>
  <a class="button" href="#/prices">{$frame('nav.prices')}</a>
</PageHeader>
{#if $nodes.from}
  <!-- A cookie reaches only the node that served this page. -->
  <p class="note">{$t('access.elsewhere')} <a href={$nodes.from.origin}>{$nodes.from.origin}</a></p>
{:else}
  <form class="card stack" onsubmit={signIn}>
    <label for="token">{$t('access.token')}</label>
    <input
      id="token"
      type="password"
      autocomplete="off"
      required
      aria-invalid={isRejected}
      aria-describedby="hint"
      bind:value={token}
    />
    {#if isRejected}<p class="bad" role="alert">{$t('access.rejected')}</p>{/if}
    <p id="hint" class="soft small">{$t('access.hint')}</p>
    <p><button type="submit" class="button primary">{$frame('access.signIn')}</button></p>
  </form>
{/if}

<style>
  form {
    max-width: 38rem;
  }
</style>
