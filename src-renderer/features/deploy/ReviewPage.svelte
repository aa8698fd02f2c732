<script lang="ts">
  import { isReviewed, MAX_REVIEWED } from '../../../src-main/contract/review.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import FileButton from '../../ui/FileButton.svelte'
  import { readTextFile } from '../../ui/read-text-file.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import LabSheet from '../lab/LabSheet.svelte'
  import ReviewResult from './ReviewResult.svelte'
  import { getDeploy } from './deploy.svelte.ts'

  const deploy = getDeploy()
  const i18n = getLanguage()
  const review = deploy.review
  const text = $derived(i18n.messages.fileReview)
  /** As many tutorials have it: no bus ports, and no announced address. */
  const EXAMPLE = `services:\n${[1, 2, 3, 4, 5, 6].map(exampleService).join('')}`

  function exampleService(n: number): string {
    const announced = n === 6 ? '' : ' --cluster-announce-ip 192.168.1.20'
    return [
      `  redis-${n}:\n`,
      '    image: redis:7.2\n',
      `    command: redis-server --cluster-enabled yes${announced} --port 700${n}\n`,
      `    ports: ['700${n}:700${n}']\n`,
    ].join('')
  }

  const pathOf = (file: File) => file.webkitRelativePath.replace(/^[^/]*\//, '') || file.name

  /** A byte-order mark stays, because a server refuses a file that has one. */
  async function textOf(file: File): Promise<string> {
    const [first] = new Uint8Array(await file.slice(0, 1).arrayBuffer())
    const content = await readTextFile(file)
    return first !== undefined && first >= 0xef && content.charCodeAt(0) < 0x80 ? `\ufeff${content}` : content
  }

  async function open(name: string, files: readonly File[], isFolder = false) {
    if (files.length > MAX_REVIEWED.files || files.reduce((sum, { size }) => sum + size, 0) > MAX_REVIEWED.chars) {
      review.shown = { name, result: { ok: false, code: 'REFUSED', message: text.tooLarge } }
      return
    }
    await review.show(
      name,
      await Promise.all(files.map(async (file) => ({ path: pathOf(file), text: await textOf(file) }))),
      isFolder,
    )
  }

  function showPasted(pasted: string) {
    if (pasted.trim() === '') review.clear()
    else void review.show(text.pastedName, [{ path: 'pasted', text: pasted }])
  }

  function openFolder(all: readonly File[]) {
    void open(
      all[0]!.webkitRelativePath.split('/')[0]!,
      all.filter((file) => isReviewed(pathOf(file))),
      true,
    )
  }
</script>

<LabSheet heading={text.heading} lead={text.lead}>
  {#snippet ask()}
    <div class="actions">
      <FileButton label={text.folder} kind="folder" testId="review-folder" onchoose={openFolder} />
      <FileButton
        label={text.files}
        kind="files"
        testId="review-files"
        onchoose={(files) => void open(files.map(({ name }) => name).join(', '), files)}
      />
      <button
        type="button"
        class="button"
        data-testid="review-example"
        onclick={() => void review.show(text.exampleName, [{ path: 'compose.yaml', text: EXAMPLE }])}
      >
        {text.example}
      </button>
    </div>
    <label class="field">
      <span>{text.paste}</span>
      <textarea
        class="input"
        rows="5"
        spellcheck="false"
        maxlength={MAX_REVIEWED.chars}
        data-testid="review-paste"
        oninput={({ currentTarget }) => showPasted(currentTarget.value)}></textarea>
    </label>
  {/snippet}
  {#if review.shown === undefined}
    <EmptyState icon="search" title={text.empty} hint={text.emptyHint} />
  {:else if review.shown.result.ok}
    <ReviewResult name={review.shown.name} review={review.shown.result.value} />
  {:else}
    <Failure failure={review.shown.result} testId="review-failure" />
  {/if}
</LabSheet>

<style>
  textarea {
    font-family: var(--mono);
    font-size: var(--text-small);
    white-space: pre;
    resize: vertical;
  }

  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>
