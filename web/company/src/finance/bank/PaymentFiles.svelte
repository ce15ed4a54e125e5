<script lang="ts">
  import Badge from '../../../../shared/ui/Badge.svelte';
  import { cash, language, when } from '../../world';
  import { dayOf, fileUrl, type Schemas } from './api';
  import { t } from './bank.texts';

  const { files }: { files: Schemas['PaymentFile'][] } = $props();
</script>

<section class="card stack" aria-label={$t('files')}>
  <h2>{$t('files')}</h2>
  <table class="folds" aria-label={$t('files')}>
    <thead>
      <tr>
        <th scope="col">{$t('files.file')}</th>
        <th scope="col">{$t('create.date')}</th>
        <th scope="col" class="number">{$t('files.total')}</th>
        <th scope="col">{$t('files.status')}</th>
      </tr>
    </thead>
    <tbody>
      {#each files as file (file.id)}
        <tr>
          <td data-name={$t('files.file')}>
            <span>
              <a href={fileUrl(file.id)} download>{file.id}</a><br />
              <span class="soft small">
                {$t('files.created', { n: file.references.length, time: $when(file.createdAt, 'minute') })}
              </span>
            </span>
          </td>
          <td data-name={$t('create.date')}>{dayOf(file.executionDate, $language)}</td>
          <td class="number" data-name={$t('files.total')}>
            {file.totals.map((each) => $cash(each)).join(' · ')}
          </td>
          <td data-name={$t('files.status')}>
            <Badge
              text={$t(file.isOutdated ? 'files.outdated' : 'files.waiting')}
              tone={file.isOutdated ? 'calm' : 'wait'}
            />
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</section>
