<script lang="ts">
  import { onDestroy } from 'svelte'
  import type { JobReport } from '../../../../src-main/contract/bulk.ts'
  import JobProgress from '../../../ui/JobProgress.svelte'
  import { saveFile } from '../../../ui/save-text-file.ts'
  import { bytesOfBase64 } from '../values/editor-transfer.ts'
  import { getBulk } from './bulk.svelte.ts'

  const { jobId, saved }: { jobId: string; saved: NonNullable<JobReport['saved']> } = $props()
  const { bridge, language, notices } = getBulk().around
  const { messages } = $derived(language)
  /** Undefined unless it is being fetched. */
  let doneBytes = $state<number>()
  let run = 0
  onDestroy(cancel)

  function cancel() {
    run++
    doneBytes = undefined
  }

  async function download() {
    const [own, pieces] = [++run, [] as Blob[]]
    for (doneBytes = 0; doneBytes < saved.sizeBytes; doneBytes += pieces.at(-1)!.size) {
      const piece = await bridge.call('bulk.download', { jobId, startByte: doneBytes })
      if (own !== run) return
      if (!piece.ok) return (cancel(), notices.fail(piece))
      pieces.push(new Blob([bytesOfBase64(piece.value)]))
    }
    cancel()
    saveFile(saved.path.split(/[/\\]/).at(-1)!, new Blob(pieces))
  }
</script>

{#if doneBytes !== undefined}<JobProgress
    label={messages.bulk.download}
    share={doneBytes / saved.sizeBytes}
    widthPx={70}
  />{/if}
<button
  type="button"
  class="button flex-fixed"
  data-testid="bulk-download"
  onclick={doneBytes === undefined ? download : cancel}
>
  {doneBytes === undefined ? messages.bulk.download : messages.app.cancel}
</button>
