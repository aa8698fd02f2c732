<script lang="ts">
  import type { BulkOrder, ExportFormat } from '../../../../src-main/contract/bulk.ts'
  import { formatClock } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  const {
    proposed,
    onchange,
  }: { proposed: Extract<BulkOrder, { kind: 'export' }>; onchange: (order: BulkOrder | undefined) => void } = $props()
  const FORMATS = ['jsonl', 'csv'] as const
  const i18n = getLanguage()
  const text = $derived(i18n.messages.bulk)
  const id = $props.id()
  const stamp = `${new Date().toLocaleDateString('sv')}-${formatClock(Date.now()).slice(0, 8).replaceAll(':', '')}`

  let format = $derived(proposed.format)
  let path = $derived(`keys-${stamp}.${proposed.format}`)

  $effect(() => {
    onchange(path.trim() === '' ? undefined : { ...proposed, format, path })
  })

  function choose(chosen: ExportFormat) {
    format = chosen
    path = path.replace(/\.(jsonl|csv)$/i, `.${chosen}`)
  }
</script>

<fieldset aria-label={text.format}>
  {#each FORMATS as each (each)}
    <label class="check">
      <input
        type="radio"
        name={id}
        data-testid="bulk-format-{each}"
        checked={format === each}
        onchange={() => choose(each)}
      /><span><strong>{text.formats[each]}</strong><br />{text.formatHints[each]}</span>
    </label>
  {/each}
</fieldset>
<div class="field">
  <label class="field">
    <span>{text.path}</span><input
      class="input"
      data-testid="bulk-path"
      aria-describedby="{id}-hint"
      maxlength="4096"
      autocomplete="off"
      spellcheck="false"
      bind:value={path}
    />
  </label>
  <p class="text-note" id="{id}-hint">{text.pathHint}</p>
</div>
