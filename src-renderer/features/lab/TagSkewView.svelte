<script lang="ts">
  import { readTextFile } from '../../ui/read-text-file.ts'
  import type { TagSkew } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import LabSheet from './LabSheet.svelte'
  import SkewBars from './SkewBars.svelte'

  const app = getApp()
  const lab = app.lab
  const text = $derived(app.messages.lab.skew)
  const MAX_CHARS = 4_000_000
  const PAUSE_MS = 200
  let skew = $state.raw<TagSkew | undefined>(undefined)
  const tooLarge = $derived(lab.skewText.length > MAX_CHARS)
  const verdict = $derived.by(() => {
    if (skew === undefined) return ''
    const [largest] = skew.tags
    if (skew.verdict === 'one-tag') return text.verdicts['one-tag'](largest?.tag ?? '', percent(largest?.keyCount ?? 0))
    return skew.verdict === 'uneven' ? text.verdicts.uneven(skew.imbalance.toFixed(1)) : text.verdicts[skew.verdict]
  })

  $effect(() => {
    const asked = lab.skewText
    const connectionId = app.connections.selectedId
    if (asked.trim() === '' || tooLarge) {
      skew = undefined
      return
    }
    const timer = setTimeout(() => {
      void app.bridge
        .call('lab.skew', { text: asked, ...(connectionId === undefined ? {} : { connectionId }) })
        .then((result) => {
          if (asked !== lab.skewText) return
          if (result.ok) skew = result.value
          else app.notices.fail(result)
        })
    }, PAUSE_MS)
    return () => clearTimeout(timer)
  })

  function percent(count: number): string {
    return `${Math.round((100 * count) / Math.max(1, skew?.keyCount ?? 1))}%`
  }

  function colorOf(letter: string | undefined): string {
    return shardColor(app.topology?.shards.find((shard) => shard.letter === letter)?.colorIndex)
  }

  async function open(event: Event & { currentTarget: HTMLInputElement }) {
    const file = event.currentTarget.files?.[0]
    // A file that is far too large is not read. Instead, a text that is one character too long triggers the usual refusal.
    if (file !== undefined)
      lab.skewText = file.size > MAX_CHARS * 4 ? 'x'.repeat(MAX_CHARS + 1) : await readTextFile(file)
  }

  function example() {
    const tenants = Array.from({ length: 300 }, (_, i) => `{tenant-${i % 4 === 0 ? 1 + (i % 9) : 7}}:order:${i}`)
    lab.skewText = [...tenants, ...Array.from({ length: 100 }, (_, i) => `session:${i}`)].join('\n')
  }
</script>

<LabSheet heading={text.heading} lead={text.lead}>
  {#snippet ask()}
    <label class="field">
      <span>{text.input}</span>
      <textarea
        class="input mono"
        rows="8"
        data-testid="lab-skew-keys"
        bind:value={lab.skewText}
        spellcheck="false"
        autocapitalize="off"
        autocomplete="off"></textarea>
    </label>
    <div class="actions">
      <label class="button">
        {text.open}<input class="visually-hidden" type="file" accept=".txt,.csv,text/plain" onchange={open} />
      </label>
      {#if lab.skewText === ''}<button type="button" class="button" data-testid="lab-skew-example" onclick={example}>
          {text.example}
        </button>{/if}
    </div>
    {#if tooLarge}<p class="problem">{text.tooLarge}</p>{/if}
  {/snippet}
  {#if skew}
    <p class="verdict {skew.verdict}" data-testid="lab-skew-verdict" data-verdict={skew.verdict}>
      <Icon name={skew.verdict === 'even' ? 'done' : skew.verdict === 'few' ? 'question' : 'alert'} />{verdict}
    </p>
    <dl>
      {#each [[skew.keyCount, text.keys], [skew.slotCount, text.slots], [skew.taggedCount, text.tagged], [skew.tagCount, text.tags]] as const as [count, name] (name)}
        <div>
          <dt class="text-note">{name}</dt>
          <dd>{formatCount(count)}</dd>
        </div>
      {/each}
    </dl>
    {#if skew.shards.length > 0}
      <SkewBars
        heading={text.byShard}
        total={skew.keyCount}
        bars={skew.shards.map((shard) => ({
          label: shard.shard ?? text.nobody,
          count: shard.keyCount,
          fair: shard.slotCount / 16384,
          color: colorOf(shard.shard),
        }))}
      />
    {/if}
    {#if skew.tags.length > 0}
      <SkewBars
        heading={text.largestTags}
        total={skew.keyCount}
        bars={skew.tags
          .slice(0, 8)
          .map((tag) => ({ label: `{${tag.tag}}`, note: text.slot(tag.slot), count: tag.keyCount }))}
      />
    {/if}
    <SkewBars
      heading={text.fullestSlots}
      total={skew.keyCount}
      bars={skew.slots.slice(0, 8).map((slot) => ({
        label: String(slot.slot),
        note: slot.shard ?? '',
        count: slot.keyCount,
        color: colorOf(slot.shard),
      }))}
    />
  {:else}
    <EmptyState icon="key" title={text.heading} hint={text.lead} />
  {/if}
</LabSheet>

<style>
  .actions {
    display: flex;
    gap: var(--space-2);
  }

  .actions .button:focus-within {
    outline: 2px solid var(--focus);
    outline-offset: 1px;
  }

  .verdict {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
    border-radius: var(--radius);
    background: var(--warn-soft);
    color: var(--warn);
    font-weight: 500;
    overflow-wrap: anywhere;
  }

  .even {
    background: var(--ok-soft);
    color: var(--ok);
  }

  .few {
    background: var(--surface-hover);
    color: var(--ink-soft);
  }

  dl {
    display: flex;
    gap: var(--space-5);
  }

  dl div {
    display: flex;
    flex-direction: row-reverse;
    gap: 6px;
    align-items: baseline;
  }

  dd {
    font-size: var(--text-large);
    font-weight: 700;
  }
</style>
