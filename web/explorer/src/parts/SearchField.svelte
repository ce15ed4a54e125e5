<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import { go, link } from '../../../shared/router';
  import { Limits } from '../limits';
  import { route, t } from '../world';

  /** A phone's header has only a link to the search page, which then shows the field. */
  const { inHeader = false }: { inHeader?: boolean } = $props();

  function submit(event: SubmitEvent & { currentTarget: HTMLFormElement }) {
    event.preventDefault();
    const text = new FormData(event.currentTarget).get('text');
    if (typeof text === 'string') {
      go(link(['search'], { q: text.trim() }));
    }
  }
</script>

<form role="search" class={inHeader ? 'wide' : 'narrow'} onsubmit={submit}>
  <input
    type="search"
    name="text"
    value={$route.view === 'search' ? $route.text : ''}
    aria-label={$t('search.label')}
    placeholder={$t('search.hint')}
    maxlength={Limits.searchTextMax}
    autocomplete="off"
    spellcheck="false"
  />
  <button class="button" aria-label={$t('search.do')}><Search aria-hidden="true" /></button>
</form>
{#if inHeader}
  <a class="narrow" href="#/search" aria-label={$t('search.do')}><Search aria-hidden="true" /></a>
{/if}

<style>
  form {
    display: flex;
    gap: 0.4rem;
  }

  .wide {
    width: 22rem;
  }

  input {
    flex: 1;
    min-width: 0;
  }

  input::placeholder {
    color: var(--soft);
    opacity: 1;
  }

  a {
    display: grid;
    place-items: center;
    width: 36px;
    height: 40px;
    color: var(--ink);
  }

  @media (max-width: 799px) {
    .wide {
      display: none;
    }
  }

  @media (min-width: 800px) {
    .narrow {
      display: none;
    }
  }
</style>
