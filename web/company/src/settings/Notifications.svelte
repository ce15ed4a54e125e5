<script lang="ts">
  // Where the node sends its health problems: by email and to a webhook.
  import { visible } from '../../../shared/format';
  import { resource } from '../../../shared/resource.svelte';
  import Badge from '../../../shared/ui/Badge.svelte';
  import Copy from '../../../shared/ui/Copy.svelte';
  import Loaded from '../../../shared/ui/Loaded.svelte';
  import Action from '../parts/Action.svelte';
  import { keepSecret } from '../parts/secrets';
  import { control } from '../world';
  import { t } from './notifications.texts';

  type Channel = 'email' | 'webhook';
  const ports = { STARTTLS: 587, TLS: 465, NONE: 25 };
  const securities = ['STARTTLS', 'TLS', 'NONE'] as const;

  // The node never returns a secret, so the browser creates it.
  const createSecret = () =>
    `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;

  let hook = $state({ url: '', secret: createSecret() });
  let replacesSecret = $state(false);
  let copied = '';
  let mail = $state(
    { host: '', port: 587, security: 'STARTTLS', from: '', to: '', username: '', password: '' });

  const settings = resource(async (signal) => {
    const found = await control.get('/notifications', signal);
    if (found.email) {
      const { host, port, security, from, to, username } = found.email;
      mail = { host, port, security, from, to: to.join(', '), username: username ?? '', password: '' };
    }
    return found;
  });

  async function saveEmail() {
    await control.post('/notifications/email', {
      ...mail, host: mail.host.trim(), to: mail.to.split(/[\s,;]+/).filter(Boolean),
      username: mail.username || null, password: mail.password || null,
    });
    settings.refresh();
  }

  const hasNewSecret = $derived(replacesSecret || !settings.data?.webhook);

  async function saveWebhook() {
    await control.post('/notifications/webhook', hasNewSecret ? hook : { url: hook.url });
    keepSecret('webhook', '', hasNewSecret && hook.secret !== copied ? hook.secret : null);
    hook = { url: '', secret: createSecret() };
    replacesSecret = false;
    settings.refresh();
  }

  const send = (channel: Channel, step: 'test' | 'off') =>
    control.post(`/notifications/${channel}/${step}`, {}).finally(() => settings.refresh());
</script>

{#snippet heading(channel: Channel, found: { failure: string | null } | null)}
  <h2 id={channel}>
    {$t(channel)}
    {#if found?.failure}<Badge text={$t('failing')} tone="bad" />
    {:else}<Badge text={$t(found ? 'on' : 'off')} tone={found ? 'good' : 'calm'} />{/if}
  </h2>
  {#if found?.failure}<p class="note bad">{$t('failure')} <span lang="en">{found.failure}</span></p>{/if}
{/snippet}

{#snippet actions(channel: Channel)}
  <Action label={$t('test')} meaning={$t('test.means')} needs="admin" act={() => send(channel, 'test')} />
  <Action label={$t('stop')} meaning={$t('stop.means')} needs="admin" danger act={() => send(channel, 'off')} />
{/snippet}

<p class="soft">{$t('intro')}</p>
<Loaded from={settings}>
  {#snippet children({ email, webhook })}
    <div class="grid">
      <section class="card stack" aria-labelledby="email">
        {@render heading('email', email)}
        {#if email}
          <dl class="facts">
            <dt>{$t('to')}</dt><dd>{visible(email.to.join(', '))}</dd>
            <dt>{$t('host')}</dt><dd>{visible(email.host)}:{email.port}</dd>
          </dl>
        {:else}<p class="soft">{$t('email.means')}</p>{/if}
        <div class="actions">
          <Action label={$t('email.setUp')} meaning={$t('email.means')} needs="admin" act={saveEmail}>
            <label class="field">
              <span>{$t('to')}</span>
              <input bind:value={mail.to} required inputmode="email" placeholder="ana@example.com, bia@example.com" />
            </label>
            <label class="field"><span>{$t('from')}</span><input type="email" bind:value={mail.from} required /></label>
            <label class="field">
              <span>{$t('host')}</span><input bind:value={mail.host} required placeholder="smtp.example.com" />
            </label>
            <label class="field">
              <span>{$t('security')}</span>
              <select bind:value={mail.security}>
                {#each securities as each (each)}
                  <option value={each}>{each === 'NONE' ? $t('security.none') : each} ({ports[each]})</option>
                {/each}
              </select>
            </label>
            <label class="field">
              <span>{$t('port')}</span><input type="number" min="1" max="65535" bind:value={mail.port} required />
            </label>
            <label class="field"><span>{$t('username')}</span><input bind:value={mail.username} autocomplete="off" /></label>
            <label class="field">
              <span>{$t('password')}</span>
              <input type="password" bind:value={mail.password} autocomplete="new-password" />
              {#if email?.username}<small>{$t('password.hint')}</small>{/if}
            </label>
          </Action>
          {#if email}{@render actions('email')}{/if}
        </div>
      </section>
      <section class="card stack" aria-labelledby="webhook">
        {@render heading('webhook', webhook)}
        {#if webhook}
          <dl class="facts"><dt>URL</dt><dd>{visible(webhook.origin)}/…</dd></dl>
        {:else}<p class="soft">{$t('webhook.means')}</p>{/if}
        <div class="actions">
          <Action label={$t('webhook.setUp')} meaning={$t('webhook.means')} needs="admin" act={saveWebhook}>
            <label class="field">
              <span>URL</span><input type="url" bind:value={hook.url} required placeholder="https://example.com/tomada" />
            </label>
            {#if webhook}
              <label><input type="checkbox" bind:checked={replacesSecret} /> {$t('secret.replace')}</label>
            {/if}
            {#if hasNewSecret}
              <label class="field">
                <span>{$t('secret')}</span>
                <input bind:value={hook.secret} required autocomplete="off" spellcheck="false" />
                <small>{$t('secret.hint')}</small>
              </label>
              <p role="presentation" onclickcapture={() => (copied = hook.secret)}>
                <Copy value={hook.secret} what={$t('secret')} labeled />
              </p>
            {/if}
          </Action>
          {#if webhook}{@render actions('webhook')}{/if}
        </div>
      </section>
    </div>
  {/snippet}
</Loaded>

<style>
  section {
    align-content: start;
  }

  dd {
    overflow-wrap: anywhere;
  }
</style>
