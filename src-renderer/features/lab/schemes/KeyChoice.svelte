<script lang="ts">
  import { PARTITION_LIMITS } from '../../../../src-main/contract/partition.ts'
  import FileButton from '../../../ui/FileButton.svelte'
  import { readTextFile } from '../../../ui/read-text-file.ts'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getConnections } from '../../connect/connections.svelte.ts'
  import { getLab } from '../lab.svelte.ts'
  import { getSchemes } from './schemes.svelte.ts'

  const schemes = getSchemes()
  const i18n = getLanguage()
  const connections = getConnections()
  const lab = getLab()
  const text = $derived(i18n.messages.schemes.keys)
  const connection = $derived(connections.selected)
  const count = $derived(formatCount(schemes.comparison?.keyCount ?? 0))
  const status = $derived.by(() => {
    const { keys } = schemes
    if (schemes.isLoading) return text.loading
    if (keys.from === 'example') return text.ofExample(count)
    return keys.isSample ? text.sampleOf(count, keys.name) : text.of(count, keys.name)
  })

  async function open([file]: readonly File[]) {
    if (file!.size > PARTITION_LIMITS.textChars)
      schemes.failure = { ok: false, code: 'REFUSED', message: text.tooLarge }
    else await schemes.useKeys({ from: 'text', text: await readTextFile(file!) }, file!.name)
  }
</script>

<div class="keys" role="group" aria-label={text.label}>
  <span class="truncate" role="status" data-testid="schemes-keys">
    {status}
  </span>
  {#if schemes.keys.from !== 'example'}<button
      type="button"
      class="button"
      onclick={() => void schemes.useKeys({ from: 'example' }, '')}
    >
      {text.example}
    </button>{/if}
  {#if lab.skewText.trim() !== '' && lab.skewText.length <= PARTITION_LIMITS.textChars}
    <button
      type="button"
      class="button"
      data-testid="schemes-lab-keys"
      onclick={() => void schemes.useKeys({ from: 'text', text: lab.skewText }, i18n.messages.lab.pages.skew)}
    >
      {text.lab}
    </button>
  {/if}
  <FileButton label={text.file} testId="schemes-file" onchoose={(files) => void open(files)} />
  {#if connection !== undefined}
    <button
      type="button"
      class="button"
      data-testid="schemes-scan"
      disabled={schemes.isLoading}
      onclick={() => void schemes.useKeys({ from: 'cluster', connectionId: connection.connectionId }, connection.name)}
    >
      {text.scan}
    </button>
  {/if}
</div>

<style>
  .keys {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    min-width: 0;
  }

  span {
    max-width: 300px;
    color: var(--ink-soft);
  }
</style>
