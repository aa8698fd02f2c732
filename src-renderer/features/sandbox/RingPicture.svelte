<script lang="ts">
  import { FULL_TURN, pointOnCircle, ringSegmentPath } from '../../ui/geometry.ts'
  import { shardColor } from '../../ui/shard-colors.ts'

  const { busy }: { busy: boolean } = $props()

  const centre = { x: 130, y: 130 }
  const gap = 0.035
  const shards = [0, 1, 2].map((index) => {
    const start = (FULL_TURN * index) / 3
    const middle = start + FULL_TURN / 6
    return {
      index,
      path: ringSegmentPath(centre, 58, 76, start + gap, start + FULL_TURN / 3 - gap),
      primary: pointOnCircle(centre, 104, middle),
      replica: pointOnCircle(centre, 118, middle + 0.27),
    }
  })
</script>

<svg class={{ busy }} viewBox="0 0 260 260" aria-hidden="true">
  <circle class="orbit" cx="130" cy="130" r="104" />
  <g class="ring">
    {#each shards as shard (shard.index)}
      <g style:--shard={shardColor(shard.index)}>
        <path class="arc" d={shard.path} />
        <circle class="primary" cx={shard.primary.x} cy={shard.primary.y} r="11" />
        <circle class="replica" cx={shard.replica.x} cy={shard.replica.y} r="6" />
      </g>
    {/each}
  </g>
  <text class="count" x="130" y="138">16,384</text>
</svg>

<style>
  svg {
    flex: none;
    width: clamp(168px, 25cqw, 280px);
  }

  .orbit {
    fill: none;
    stroke: var(--line-strong);
    stroke-dasharray: 2 6;
    stroke-linecap: round;
  }

  .arc,
  .primary {
    fill: var(--shard);
  }

  .replica {
    fill: var(--bg);
    stroke: var(--shard);
    stroke-width: 2.5;
  }

  text {
    fill: var(--ink);
    text-anchor: middle;
  }

  .count {
    font-size: 22px;
    font-weight: 600;
    letter-spacing: -0.02em;
  }

  .ring {
    transform-origin: 130px 130px;
  }

  .busy .ring {
    animation: turn 2.4s linear infinite;
  }

  @keyframes turn {
    to {
      transform: rotate(360deg);
    }
  }
</style>
