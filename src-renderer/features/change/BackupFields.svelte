<script lang="ts">
  import { onMount } from 'svelte'
  import type { KnownBackup } from '../../../src-main/contract/trib.ts'
  import { backupName } from './jobs.ts'
  import { formatBytes } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getNotices } from '../../ui/notices-state.svelte.ts'
  import { getConnections } from '../connect/connections.svelte.ts'
  import { type WantedChange, getChanges } from './changes.svelte.ts'
  import TextField from './TextField.svelte'

  interface Props {
    wanted: Extract<WantedChange, { kind: 'backup' | 'restore' }>
    problem: string | undefined
    onchoose: (wanted: WantedChange) => void
  }
  const { wanted, problem, onchoose }: Props = $props()
  const i18n = getLanguage()
  const connections = getConnections()
  const changes = getChanges()
  const notices = getNotices()
  const text = $derived(i18n.messages.jobs.backup)
  const FLAGS = ['replace', 'renewsTtl', 'isPartial'] as const
  let known = $state.raw<readonly KnownBackup[]>([])
  const isKnown = $derived(known.some(({ folder }) => folder === wanted.folder))

  onMount(async () => {
    if (wanted.kind === 'backup')
      return onchoose({ ...wanted, folder: backupName(connections.selected?.name ?? '', new Date()) })
    const result = await changes.backups()
    if (result.ok) known = result.value
    else notices.fail(result)
  })
</script>

{#if known.length > 0}
  <fieldset>
    <legend class="field-label">{text.known}</legend>
    <div class="known">
      {#each known as { name, folder, isAside, madeAtMs, sizeBytes } (folder)}
        <label class="check">
          <input
            type="radio"
            name="backup"
            data-testid="change-backup"
            checked={wanted.folder === folder}
            onchange={() => onchoose({ ...wanted, folder })}
          />
          <span>
            <strong>{isAside ? text.aside(name) : name}</strong><br />{new Date(madeAtMs).toLocaleString(i18n.tag)} · {formatBytes(
              sizeBytes,
            )}
          </span>
        </label>
      {/each}
    </div>
  </fieldset>
{/if}
<TextField
  label={known.length > 0 ? text.otherFolder : text.folder}
  value={isKnown ? '' : wanted.folder}
  hint={wanted.kind === 'backup' ? text.folderHint : undefined}
  {problem}
  testId="change-folder"
  onchoose={(folder) => onchoose({ ...wanted, folder: folder.trim() })}
/>
{#if wanted.kind === 'restore'}
  {#each FLAGS as flag (flag)}
    <label class="check">
      <input
        type="checkbox"
        data-testid="change-{flag}"
        checked={wanted[flag] === true}
        onchange={(event) => onchoose({ ...wanted, [flag]: event.currentTarget.checked })}
      /><span>{text[flag]}</span>
    </label>
  {/each}
{/if}

<style>
  .known {
    display: grid;
    gap: var(--space-1);
    max-height: 170px;
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
</style>
