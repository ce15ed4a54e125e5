<script lang="ts">
  // The ways to reach the driver's company. It is empty until staff enter one.
  import Globe from '@lucide/svelte/icons/globe';
  import Mail from '@lucide/svelte/icons/mail';
  import Phone from '@lucide/svelte/icons/phone';
  import { visible } from '../../shared/format';
  import { company } from './company.svelte';

  const { phone, email, url } = $derived(company.support);
</script>

{#if phone ?? email ?? url}
  <div class="actions">
    {#if phone}
      <a class="button" href="tel:{phone.replace(/[^\d+]/g, '')}">
        <Phone aria-hidden="true" />{visible(phone)}
      </a>
    {/if}
    {#if email}
      <a class="button" href="mailto:{email}"><Mail aria-hidden="true" />{visible(email)}</a>
    {/if}
    {#if url}
      <a class="button" href={url} target="_blank" rel="noreferrer">
        <Globe aria-hidden="true" />{visible(url.replace(/^https:\/\/|\/$/g, ''))}
      </a>
    {/if}
  </div>
{/if}

<style>
  .actions {
    margin-top: 0.5rem;
  }

  a {
    overflow-wrap: anywhere;
  }
</style>
