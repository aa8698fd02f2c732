<script lang="ts">
  import type { MarkKind } from './time-line.ts'

  const { kind, size = 12 }: { kind: MarkKind; size?: number } = $props()
  const SHAPES: Readonly<Record<MarkKind, string>> = {
    trouble: 'M3 3l6 6M9 3l-6 6',
    promotion: 'M6 1.5l4.6 8.5H1.4z',
    recovery: 'M2.5 6.5l2.6 2.6 4.6-5.4',
    slots: 'M6 1l5 5-5 5-5-5z',
    members: 'M6 2v8M2 6h8',
    gone: 'M2 6h8',
    other: 'M6 4.2a1.8 1.8 0 1 1 0 3.6 1.8 1.8 0 0 1 0-3.6z',
  }
</script>

<svg class={kind} width={size} height={size} viewBox="0 0 12 12" aria-hidden="true"><path d={SHAPES[kind]} /></svg>

<style>
  svg {
    flex: none;
    overflow: visible;
  }

  path {
    fill: none;
    stroke: currentcolor;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 2;
  }

  .promotion path,
  .slots path,
  .other path {
    fill: currentcolor;
    stroke-width: 1;
  }

  .trouble {
    color: var(--bad);
  }

  .promotion {
    color: var(--accent);
  }

  .recovery {
    color: var(--ok);
  }

  .slots {
    color: var(--ask);
  }

  .members,
  .gone {
    color: var(--redirect);
  }

  .other {
    color: var(--muted);
  }
</style>
