<script lang="ts">
  import type { SavedConnection } from '../../../src-main/contract/connections.ts'
  import type { CallAnswers } from '../../../src-main/contract/contract.ts'
  import type { Result } from '../../../src-main/contract/errors.ts'
  import type { Message } from '../../../src-main/shared/message.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Failure from '../../ui/Failure.svelte'

  const { saved, onaccepted }: { saved: SavedConnection; onaccepted: () => void } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const text = $derived(i18n.messages.acceptance)
  const headingId = $props.id()
  let review = $state.raw<CallAnswers['profile.review'] | undefined>(undefined)
  let failure = $state.raw<Extract<Result<unknown>, { ok: false }> | undefined>(undefined)
  const listed = (parts: readonly Message[]) => parts.map((part) => i18n.messages.render(part)).join(', ')
  // Read once for each connection: a change from elsewhere must not replace the text just before the click.
  const profileId = $derived(saved.profileId)

  $effect(() => void read(profileId))

  async function read(profileId: string) {
    const result = await bridge.call('profile.review', { profileId })
    if (result.ok) review = result.value
    else failure = result
  }

  async function accept(digest: string) {
    const result = await bridge.call('profile.accept', { profileId, digest })
    if (result.ok) return onaccepted()
    failure = result
    await read(profileId)
  }
</script>

<section aria-labelledby={headingId} data-testid="acceptance">
  <h3 id={headingId} class="text-body">{text.title}</h3>
  {#if review}
    {const { effects, command, receivers, route, digest } = $derived(review)}
    {#each effects as effect, at (at)}<p>{i18n.messages.render(effect)}</p>{/each}
    {#if command !== undefined}<pre class="mono" data-testid="acceptance-command">{command}</pre>{/if}
    <p data-testid="acceptance-hosts">{text.sentTo(listed(receivers))}</p>
    {#if route.length > 0}<p>{text.route(listed(route))}</p>{/if}
    <div class="flex-row">
      <button
        type="button"
        class="button flex-fixed"
        data-testid="acceptance-accept"
        onclick={() => void accept(digest)}
      >
        {text.submit}
      </button>
      <small class="text-small">{text.edited}</small>
    </div>
  {/if}
  {#if failure}<Failure {failure} />{/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }

  /* All of it, in the order in which the shell reads it. */
  pre {
    margin: 0;
    padding: var(--space-2);
    border-radius: var(--radius);
    background: var(--surface);
    direction: ltr;
    unicode-bidi: bidi-override;
    white-space: break-spaces;
  }
</style>
