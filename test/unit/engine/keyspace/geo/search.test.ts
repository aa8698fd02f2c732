import { describe, expect, it } from 'vitest'
import type { Point } from '../../../../../src-main/engine/keyspace/geo/cells.ts'
import { pointOf, scoreOf, scoresIn } from '../../../../../src-main/engine/keyspace/geo/geo-score.ts'
import { cellsCovering } from '../../../../../src-main/engine/keyspace/geo/search-cells.ts'
import { centerOf, distanceWithin, type Shape } from '../../../../../src-main/engine/keyspace/geo/shape.ts'
import { Seeded } from '../../../../tools/fuzz/seeded.ts'
import { type Place, places } from './places.ts'

const KILOMETERS = 1000
const circle = (longitude: number, latitude: number, radius: number): Shape => ({
  kind: 'circle',
  center: { longitude, latitude },
  radiusMeters: radius * KILOMETERS,
})
const box = (longitude: number, latitude: number, width: number, height: number): Shape => ({
  kind: 'box',
  center: { longitude, latitude },
  widthMeters: width * KILOMETERS,
  heightMeters: height * KILOMETERS,
})
function polygon(...corners: readonly (readonly [number, number])[]): Shape {
  const vertices = corners.map(([longitude, latitude]): Point => ({ longitude, latitude }))
  return { kind: 'polygon', center: centerOf(vertices), vertices }
}

/** The places in a shape, cell by cell, as GEOSEARCH goes through a sorted set. */
function search(shape: Shape, all: readonly Place[] = places): { name: string; meters: string }[] {
  return cellsCovering(shape).flatMap((cell) => {
    const { min, max } = scoresIn(cell)
    return all
      .filter(({ score }) => score >= min && score < max)
      .flatMap(({ name, score }) => {
        const distance = distanceWithin(shape, pointOf(score))
        return distance === undefined ? [] : [{ name, meters: distance.toFixed(4) }]
      })
  })
}

describe('a search around a place', () => {
  // Replies of redis-server 7.0, in its order; at the edge of the map it does not look beyond it.
  it.each<[string, Shape, string]>([
    ['200 km', circle(15, 37, 200), 'Palermo Catania'],
    ['100 km', circle(15, 37, 100), 'Catania'],
    ['500 km', circle(13, 40, 500), 'Palermo Catania Roma'],
    ['5000 km', circle(0, 0, 5000), 'Null Island Palermo Catania Roma Kaapstad'],
    ['9000 km', circle(0, 0, 9000), 'Null Island Palermo Catania Roma Longyearbyen Rovaniemi Kaapstad'],
    [
      'the whole world',
      circle(0, 0, 20_000),
      'Null Island Palermo Catania Roma Longyearbyen Rovaniemi Kaapstad Sydney Suva San Francisco Apia',
    ],
    ['6000 km in the south', circle(100, -30, 6000), 'Sydney'],
    ['1500 km west of the date line', circle(180, -15, 1500), 'Suva'],
    ['1500 km east of the date line', circle(-179, -15, 1500), 'Apia Suva'],
    ['1000 km in the north', circle(20, 70, 1000), 'Longyearbyen Rovaniemi'],
    ['300 km near the pole', circle(20, 80, 300), 'Longyearbyen'],
    ['nowhere', circle(13.361389, 38.115556, 0), ''],
    ['a box', box(15, 37, 400, 400), 'Palermo Catania'],
    ['a flat box', box(15, 37, 300, 100), ''],
    ['a narrow box', box(15, 37, 100, 300), 'Catania'],
    ['a box round the world', box(13, 40, 40_000, 1000), 'Palermo Catania Roma San Francisco'],
    [
      'a box over the whole world',
      box(0, 0, 40_000, 20_000),
      'Null Island Palermo Catania Roma Longyearbyen Rovaniemi Kaapstad Sydney Suva San Francisco Apia',
    ],
  ])('finds within %s what redis-server finds', (_, shape, names) => {
    expect(
      search(shape)
        .map(({ name }) => name)
        .join(' '),
    ).toBe(names)
  })

  // Replies of Valkey 9.
  it.each<[string, () => Shape, readonly (readonly [string, string])[]]>([
    [
      'a box',
      () => polygon([12, 37], [16, 37], [16, 39], [12, 39]),
      [
        ['Palermo', '56987.4933'],
        ['Catania', '111411.0839'],
      ],
    ],
    ['a triangle', () => polygon([12, 37], [14, 37], [13, 43]), [['Palermo', '103496.6926']]],
    [
      'a dented one',
      () => polygon([0, 50], [30, 30], [14, 37.8], [13, 44], [0, 55]),
      [
        ['Catania', '737635.2567'],
        ['Roma', '227013.9098'],
      ],
    ],
    [
      'a large one',
      () => polygon([-10, -40], [40, -40], [40, 80], [-10, 80]),
      [
        ['Null Island', '2927281.4621'],
        ['Palermo', '1812587.8022'],
        ['Catania', '1737645.9329'],
        ['Roma', '2239274.3229'],
        ['Longyearbyen', '6266908.9628'],
        ['Rovaniemi', '5021734.5414'],
        ['Kaapstad', '6216912.5500'],
      ],
    ],
  ])('finds in a polygon, %s, what Valkey finds', (_, shape, found) => {
    expect(search(shape())).toEqual(found.map(([name, meters]) => ({ name, meters })))
  })

  it.each([
    [5, 5, true],
    [-1, 5, false],
    [11, 5, false],
    [5, 9, true],
    [9, 9, false],
    [1, 1, false],
  ])('knows whether %d %d is in a square on its tip, also level with its corners', (longitude, latitude, isIn) => {
    for (const corners of [
      [
        [0, 5],
        [5, 0],
        [10, 5],
        [5, 10],
      ],
      [
        [5, 10],
        [10, 5],
        [5, 0],
        [0, 5],
      ],
    ] as const)
      expect(distanceWithin(polygon(...corners), { longitude, latitude }) !== undefined).toBe(isIn)
  })

  it('finds each of many places within reach, and each once', () => {
    const random = new Seeded(11)
    const between = (least: number, most: number): number => least + ((most - least) * random.uint32()) / 2 ** 32
    for (let round = 0; round < 150; round++) {
      const [longitude, latitude, reach] = [between(-120, 120), between(-78, 78), 10 ** between(-2, 3)]
      const shape = random.pick([
        circle(longitude, latitude, reach),
        box(longitude, latitude, 2 * reach, reach),
        box(longitude, latitude, reach / 4, reach),
      ])
      // A degree is 111 km, or fewer the farther from the equator.
      const spread = (reach / 111) * 1.5
      const around = Array.from({ length: 40 }, (_, index): Place => ({
        name: String(index),
        score: scoreOf({
          longitude: longitude + between(-spread, spread) / Math.cos((latitude * Math.PI) / 180),
          latitude: Math.max(-85, Math.min(85, latitude + between(-spread, spread))),
        }),
      }))
      const within = around.filter(({ score }) => distanceWithin(shape, pointOf(score)) !== undefined)
      expect(
        search(shape, around)
          .map(({ name }) => Number(name))
          .sort((a, b) => a - b),
      ).toEqual(within.map(({ name }) => Number(name)))
    }
  })

  // Each step halves the sides of a cell, of which the whole world is the first. They are between two and four times the reach; near the poles, where they are narrower, more.
  it.each<[string, number, number, Shape]>([
    ['no reach', 1, 26, circle(10, 10, 0)],
    ['a metre', 6, 24, circle(10, 10, 0.001)],
    ['a kilometre', 6, 14, circle(10, 10, 1)],
    ['a thousand', 2, 4, circle(10, 10, 1000)],
    ['ten thousand', 4, 1, circle(10, 10, 10_000)],
    ['a kilometre in the far north', 6, 13, circle(10, 70, 1)],
    ['a kilometre near the pole', 2, 12, circle(10, 81, 1)],
  ])('with %s looks into %i cells of step %i', (_, count, step, shape) => {
    const cells = cellsCovering(shape)
    expect([cells[0]!.step, cells.length]).toEqual([step, count])
  })
})
