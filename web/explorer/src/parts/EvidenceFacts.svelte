<script lang="ts">
  // One evidence: who, what in one sentence, where, and the file with the command that checks it.
  import { paths, type Evidence } from '../api';
  import { fileName, isOfHeads, kindOf } from '../evidence';
  import { integer, visible } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import { language, t } from '../world';
  import Command from './Command.svelte';
  import Company from './Company.svelte';
  import Download from './Download.svelte';
  import Hash from './Hash.svelte';
  import Time from './Time.svelte';

  interface Props {
    item: Evidence;
  }
  const { item }: Props = $props();

  const kind = $derived(kindOf(item.kind));
  const file = $derived(fileName(item.id));
  const key = $derived(item.identityKey ?? item.votingKey ?? '');
  const keyName = $derived(
    $t(item.identityKey === null ? 'company.votingKey' : 'company.identityKey'),
  );
</script>

<p class="says">
  <Company id={item.guilty} />
  <span
    >{#if kind}<strong>{kind.code}</strong>
      {$t(kind.says, { ballot: item.ballot })}{:else}{$t('evidence.otherKind', {
        kind: visible(item.kind),
      })}{/if}</span
  >
</p>
<dl class="facts">
  <dt>{$t(isOfHeads(item) ? 'evidence.smallerHead' : 'block.height')}</dt>
  <dd>
    {#if isOfHeads(item)}{integer(item.height, $language)}
    {:else}
      <a href={link(['blocks', item.height])}>{integer(item.height, $language)}</a>
      <span class="soft">· {$t('block.ballot')} {integer(item.ballot, $language)}</span>
    {/if}
  </dd>
  <dt>{$t('evidence.at')}</dt>
  <dd><Time value={item.at || null} /></dd>
  <dt>{$t('evidence.reportedBy')}</dt>
  <dd><Company id={item.reportedBy} /></dd>
  <dt>{keyName}</dt>
  <dd><Hash value={key} what={keyName} whole /></dd>
  <dt>{$t('evidence.file')}</dt>
  <dd>
    <Download path={paths.evidence(item.id)} name={file === 'FILE' ? 'evidence.json' : file}
      >{$t('evidence.download')}</Download
    >
  </dd>
</dl>
<Command text={`tomada audit evidence ${file}`} />

<style>
  .says {
    margin-bottom: 0.6rem;
  }

  .says span {
    margin-left: 0.5rem;
  }

  dl {
    margin-bottom: 0.7rem;
  }
</style>
