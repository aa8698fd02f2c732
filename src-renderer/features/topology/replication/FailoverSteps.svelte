<script lang="ts">
  import Icon from '../../../ui/Icon.svelte'
  import { eventText } from '../../change/change-words.ts'
  import { FAILOVER_STEPS, type Action, type FailoverStep, type FailoverStory } from './failover-story.ts'
  import { formatDuration } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  /** The steps of a failover: explained beforehand, and with who did what and when once there was one. */
  const { story }: { story: FailoverStory | undefined } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.sentinels)
  const reached = $derived(FAILOVER_STEPS.findLastIndex((step) => (story?.actions[step].length ?? 0) > 0))
  const title = $derived.by(() => {
    if (story === undefined) return text.story.none
    const { outcome, primary } = story
    if (outcome !== 'done') return text.story[outcome](primary)
    return text.story.done(
      primary,
      story.actions.switch[0]?.whom ?? '',
      formatDuration((story.endedAtMs ?? story.startedAtMs) - story.startedAtMs),
    )
  })

  function stateOf(index: number): 'ahead' | 'now' | 'past' {
    if (story === undefined || index > reached) return 'ahead'
    return index === reached && story.outcome === 'running' ? 'now' : 'past'
  }

  /** A sentinel suspects the primary, but votes for another sentinel. */
  function textOf(step: FailoverStep, { sentinel, whom }: Action): string {
    const names = ['vote', 'choose', 'promote', 'switch'].includes(step)
    return names ? text.action.whom(portOf(sentinel), portOf(whom)) : text.action.plain(portOf(sentinel))
  }

  const hosts = $derived(
    new Set(
      FAILOVER_STEPS.flatMap(
        (step) => story?.actions[step].flatMap(({ sentinel, whom }) => [sentinel, whom]) ?? [],
      ).map((address) => address.slice(0, address.lastIndexOf(':'))),
    ),
  )

  /** On a single machine, the port is enough to tell servers apart. */
  function portOf(address: string): string {
    return hosts.size <= 1 ? address.slice(address.lastIndexOf(':')) : address
  }
</script>

<section class="stack-2" aria-label={title} data-testid="failover" data-outcome={story?.outcome ?? 'none'}>
  <h4 class={story?.outcome}>{title}</h4>
  {#if story?.gaveUp !== undefined}<p class="gave-up text-faint text-small">
      {i18n.messages.sentinelEvents.told(story.gaveUp.sentinel, eventText(story.gaveUp, i18n.messages))}
    </p>{/if}
  <ol>
    {#each FAILOVER_STEPS as step, index (step)}
      {const actions = $derived(story?.actions[step] ?? [])}
      <li class={stateOf(index)} data-testid="failover-{step}" data-state={stateOf(index)}>
        <b>
          <span class="mark">
            {#if stateOf(index) === 'past'}<Icon name="done" size={12} />{:else}{index + 1}{/if}
          </span>{text.steps[step]}
        </b>
        {#if actions.length > 0}
          <ul>
            {#each actions as action (action.sentinel)}
              <li>
                <span class="mono">{textOf(step, action)}</span><small class="text-faint text-small">
                  {text.story.since(formatDuration(action.atMs - (story?.startedAtMs ?? action.atMs)))}
                </small>
              </li>
            {/each}
          </ul>
        {/if}
        <p class="text-faint text-small">{text.stepHints[step]}</p>
      </li>
    {/each}
  </ol>
</section>

<style>
  h4 {
    font-size: var(--text-body);
    font-weight: 600;
  }

  .running,
  .gaveUp,
  .gave-up {
    color: var(--bad);
  }

  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(184px, 1fr));
    gap: var(--space-2);
  }

  ol > li {
    display: grid;
    gap: 6px;
    align-content: start;
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .now {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }

  b {
    display: flex;
    gap: 8px;
    align-items: center;
    font-weight: 600;
  }

  .mark {
    display: grid;
    place-items: center;
    width: 20px;
    height: 20px;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .past .mark {
    border-color: var(--ok);
    background: var(--ok-soft);
    color: var(--ok);
  }

  .now .mark {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--accent-ink);
  }

  ul li {
    display: flex;
    gap: 6px;
    align-items: baseline;
    justify-content: space-between;
  }

  p {
    text-wrap: pretty;
  }
</style>
