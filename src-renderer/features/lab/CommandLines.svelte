<script lang="ts">
  import type { CommandKeys, ConnectionInfo } from '../../../src-main/contract/model.ts'
  import Failure from '../../ui/Failure.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import CommandLineResult from './CommandLineResult.svelte'
  import LabSheet from './LabSheet.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const lab = app.lab
  const text = $derived(app.messages.lab.line)
  const MAX_LINES = 50
  const PAUSE_MS = 120
  const lines = $derived(lab.lines.split(/\r?\n/).filter((line) => line.trim() !== ''))
  let answers = $state.raw<readonly CommandKeys[]>([])
  let failure = $state.raw<Parameters<typeof app.notices.fail>[0] | undefined>(undefined)

  // Waits for a pause in typing, and ignores answers to older questions.
  $effect(() => {
    const asked = lines.slice(0, MAX_LINES)
    const { connectionId } = connection
    const timer = setTimeout(() => {
      void app.bridge.call('lab.commands', { connectionId, lines: [...asked] }).then((result) => {
        if (asked.join('\n') !== lines.slice(0, MAX_LINES).join('\n')) return
        failure = result.ok ? undefined : result
        answers = result.ok ? result.value : []
      })
    }, PAUSE_MS)
    return () => clearTimeout(timer)
  })
</script>

<LabSheet heading={text.heading} lead={text.lead}>
  {#snippet ask()}
    <label class="field">
      <span>{text.input}</span>
      <textarea
        class="input mono"
        rows="6"
        data-testid="lab-lines"
        placeholder={text.placeholder}
        bind:value={lab.lines}
        spellcheck="false"
        autocapitalize="off"
        autocomplete="off"></textarea>
    </label>
    {#if lab.lines === ''}<div>
        <button
          type="button"
          class="button"
          data-testid="lab-lines-example"
          onclick={() => (lab.lines = text.placeholder)}
        >
          {text.example}
        </button>
      </div>{/if}
    {#if lines.length > MAX_LINES}<p class="text-warn">{text.tooMany(MAX_LINES)}</p>{/if}
  {/snippet}
  {#if failure}<Failure {failure} />{/if}
  {#each answers as answer, index (index)}<CommandLineResult {answer} topology={app.topology} />{/each}
</LabSheet>
