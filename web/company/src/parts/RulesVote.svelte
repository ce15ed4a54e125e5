<script lang="ts">
  // Other rules that members ask for: each change in words, and a vote for all of them.
  import { changesOf } from '../../../shared/rules';
  import type { Rules } from '../answers';
  import { control, language, named, t } from '../world';
  import Action from './Action.svelte';

  interface Props { now: Rules; rules: Rules; votes: string[]; self: string; said: string }
  const { now, rules, votes, self, said }: Props = $props();

  const changes = $derived(changesOf(now, rules, $language));
</script>

<p><strong>{$t('rules.title', { company: $named(votes[0] ?? '') })}</strong></p>
<ul>
  {#each changes as { name, label, from, to } (name)}
    <li>{label}: {from ?? $t('rules.absent')} → {to ?? $t('rules.absent')}</li>
  {/each}
</ul>
<p class="soft small">{said}</p>
{#if !votes.includes(self)}
  <div class="deeds">
    <Action
      label={$t('votes.for')}
      meaning={$t('rules.means')}
      needs="govern"
      act={() => control.submit('SetRules', { rules })}
    />
  </div>
{/if}

<style>
  ul {
    margin: 0.2rem 0;
    padding-left: 1.1rem;
  }
</style>
