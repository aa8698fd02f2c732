<script lang="ts">
  import { shardColor } from './shard-colors.ts'

  interface Props {
    letter: string | undefined
    colorIndex: number | undefined
    /** Replicas are drawn hollow. */
    hollow?: boolean
  }
  const { letter, colorIndex, hollow = false }: Props = $props()
</script>

<span class={['badge', { hollow }]} style:--shard={shardColor(colorIndex)}>{letter ?? '?'}</span>

<style>
  .badge {
    display: inline-grid;
    flex: none;
    place-items: center;
    min-width: 20px;
    height: 20px;
    padding: 0 4px;
    border: 1.5px solid var(--shard);
    border-radius: 5px;
    background: var(--shard);
    color: var(--shard-ink);
    font-size: var(--text-small);
    font-weight: 700;
    line-height: 1;
    vertical-align: middle;
  }

  .hollow {
    background: transparent;
    color: var(--shard);
  }
</style>
