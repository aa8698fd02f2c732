<script lang="ts">
  import FileButton from '../../ui/FileButton.svelte'
  import { readTextFile } from '../../ui/read-text-file.ts'
  import WithTerms from '../../ui/WithTerms.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import NumberField from '../change/NumberField.svelte'
  import GossipCard from './GossipCard.svelte'
  import { getGossip } from './gossip.svelte.ts'

  const MAX_NODES = 1000
  const MAX_SEED = 999_999_999
  const MAX_FILE_BYTES = 500_000
  const gossip = getGossip()
  const i18n = getLanguage()
  const form = gossip.form
  const text = $derived(i18n.messages.gossip.setup)

  function playSeed(event: SubmitEvent) {
    event.preventDefault()
    void gossip.play({
      from: 'seed',
      seed: form.seed,
      ...(form.seedNodes === undefined ? {} : { nodes: form.seedNodes }),
    })
  }

  function playLarge(event: SubmitEvent) {
    event.preventDefault()
    const { seed, nodes, kill, nodeTimeoutMs } = form
    void gossip.play({ from: 'large', seed, nodes, kill, nodeTimeoutMs })
  }

  async function open([file]: readonly File[]) {
    if (file === undefined) return
    if (file.size > MAX_FILE_BYTES)
      gossip.failure = { ok: false, code: 'REFUSED', message: text.tooLarge(file.name, `${MAX_FILE_BYTES / 1000} KB`) }
    else await gossip.play({ from: 'scenario', text: await readTextFile(file) })
  }
</script>

<div class="setup">
  <div class="lead">
    <p class="text-soft"><WithTerms text={text.lead} /></p>
    <label class="check">
      <input type="checkbox" data-testid="gossip-start-paused" bind:checked={form.isPaused} />{text.startPaused}
    </label>
  </div>
  <GossipCard heading={text.seedTitle} testId="gossip-seed-card">
    <p class="text-soft">{text.seedHint}</p>
    <form onsubmit={playSeed}>
      <NumberField
        label={text.seed}
        value={form.seed}
        least={0}
        most={MAX_SEED}
        testId="gossip-seed"
        onchoose={(seed) => (form.seed = seed!)}
      />
      <NumberField
        label={text.nodes}
        value={form.seedNodes}
        least={3}
        most={MAX_NODES}
        placeholder={text.drawn}
        testId="gossip-seed-nodes"
        onchoose={(nodes) => (form.seedNodes = nodes)}
      />
      <button class="button primary" data-testid="gossip-play-seed">{text.play}</button>
    </form>
  </GossipCard>
  <GossipCard heading={text.largeTitle} testId="gossip-large-card">
    <p class="text-soft">{text.largeHint}</p>
    <form onsubmit={playLarge}>
      <NumberField
        label={text.nodes}
        value={form.nodes}
        least={6}
        most={MAX_NODES}
        testId="gossip-large-nodes"
        onchoose={(nodes) => (form.nodes = nodes!)}
      />
      <NumberField
        label={text.kill}
        value={form.kill}
        least={0}
        most={MAX_NODES}
        testId="gossip-large-kill"
        onchoose={(kill) => (form.kill = kill!)}
      />
      <NumberField
        label={text.timeout}
        unit="ms"
        value={form.nodeTimeoutMs}
        least={100}
        most={600_000}
        testId="gossip-large-timeout"
        onchoose={(ms) => (form.nodeTimeoutMs = ms!)}
      />
      <NumberField
        label={text.seed}
        value={form.seed}
        least={0}
        most={MAX_SEED}
        testId="gossip-large-seed"
        onchoose={(seed) => (form.seed = seed!)}
      />
      <button class="button primary" data-testid="gossip-play-large">{text.play}</button>
    </form>
  </GossipCard>
  <div class="file">
    <GossipCard heading={text.fileTitle} testId="gossip-file-card">
      <div class="lead">
        <p class="text-soft">{text.fileHint}</p>
        <FileButton label={text.open} testId="gossip-file" onchoose={open} />
      </div>
    </GossipCard>
  </div>
</div>

<style>
  .setup {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: var(--space-3);
    max-width: 1040px;
    margin: 0 auto;
    padding: var(--space-4);
  }

  .lead,
  .file {
    grid-column: 1 / -1;
  }

  .lead {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
  }

  form {
    display: flex;
    align-items: flex-start;
    gap: var(--space-2);
    margin-top: auto;
  }

  form > :global(.field) {
    flex: 1;
    min-width: 0;
  }

  /* Level with the inputs, below their labels. */
  form button {
    height: 32px;
    margin-top: 21px;
  }

  @container gossip (width < 960px) {
    .setup {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
