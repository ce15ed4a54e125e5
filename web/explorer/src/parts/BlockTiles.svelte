<script lang="ts">
  // The newest blocks, as many as fit in one row.
  import { integer } from '../../../shared/format';
  import { link } from '../../../shared/router';
  import { language, live, t, when } from '../world';
  import Company from './Company.svelte';

  const tilesMax = 7;
</script>

<ol aria-label={$t('ledger.newest')}>
  {#each $live.blocks.slice(0, tilesMax) as block (block.height)}
    <li>
      <a href={link(['blocks', block.height])}>
        <strong>{$t('block.title', { height: integer(block.height, $language) })}</strong>
        <span>{$t('block.count', { n: block.transactions })}</span>
        <span class="soft">{$when(block.time, 'hour')}</span>
        <Company id={block.proposer} />
      </a>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(7, minmax(0, 1fr));
    gap: 0.6rem;
    margin: 0;
    padding: 0;
    list-style: none;
  }

  a,
  a:hover {
    display: grid;
    height: 100%;
    padding: 0.6rem 0.7rem;
    border-top: 3px solid var(--accent);
    border-radius: 8px;
    background: var(--faint);
    color: inherit;
    font-size: 0.86rem;
    text-decoration: none;
    overflow-wrap: anywhere;
  }

  li:first-child a,
  a:hover {
    background: var(--accent-wash);
  }

  strong {
    font-size: 1rem;
  }

  @media (max-width: 1000px) {
    ol {
      grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
    }

    li:nth-child(n + 5) {
      display: none;
    }
  }
</style>
