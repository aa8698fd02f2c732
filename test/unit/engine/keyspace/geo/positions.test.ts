import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { areaOf, cellBeside, cellOf, type Point } from '../../../../../src-main/engine/keyspace/geo/cells.ts'
import { distanceMeters } from '../../../../../src-main/engine/keyspace/geo/distance.ts'
import { pointOf, scoreOf, scoresIn } from '../../../../../src-main/engine/keyspace/geo/geo-score.ts'
import { placeNamed } from './places.ts'

const degrees = (limit: number): fc.Arbitrary<number> =>
  fc.integer({ min: -limit * 1e6, max: limit * 1e6 }).map((millionths) => millionths / 1e6)
const anyPoint: fc.Arbitrary<Point> = fc.record({ longitude: degrees(179), latitude: degrees(85) })

describe('a position', () => {
  // What redis-server 7.0 replies to ZSCORE and GEOPOS.
  it.each([
    [13.361389, 38.115556, 3_479_099_956_230_698, 13.36138933897, 38.115556395496],
    [15.087269, 37.502669, 3_479_447_370_796_909, 15.087267458439, 37.502668423332],
    [-122.4194, 37.7749, 1_367_859_919_124_626, -122.419401705265, 37.774900010566],
    [151.2093, -33.8688, 3_252_046_221_964_352, 151.209299862385, -33.868800919342],
    [18.4233, -33.9189, 2_549_928_400_219_909, 18.423302471638, -33.918899683056],
    [0, 0, 3_377_699_720_527_872, 0.000002682209, 0.000001267361],
    [-180, -85.05112878, 0, -179.999997317791, -85.051127512639],
    [180, 85.05112878, 13_510_798_882_111_488, 180, 85.05112878],
  ])('at %d %d has the score %i, and comes back from it', (longitude, latitude, score, longitudeBack, latitudeBack) => {
    expect(scoreOf({ longitude, latitude })).toBe(score)
    const point = pointOf(score)
    expect([point.longitude.toFixed(12), point.latitude.toFixed(12)]).toEqual([
      longitudeBack.toFixed(12),
      latitudeBack.toFixed(12),
    ])
  })

  it('comes back to less than a metre, wherever it is', async () => {
    await fc.assert(
      fc.property(anyPoint, (point) => {
        expect(distanceMeters(point, pointOf(scoreOf(point)))).toBeLessThan(1)
      }),
    )
  })

  // ZADD puts any number into a sorted set, and GEOPOS of redis-server 7.0 has a place for it.
  it.each([
    [-1, 180, 85.05113],
    [-3.7, 180, 85.05113],
    [1.5, -180, -85.05112],
    [2 ** 53, 180, -85.05113],
    [2 ** 62, -180, 85.05113],
    [-(2 ** 62), 180, 85.05113],
    [2 ** 63, 180, -85.05113],
    [Infinity, -180, -85.05113],
    [-Infinity, 180, -85.05113],
    [NaN, 180, -85.05113],
    [1e300, -180, -85.05113],
    [-1e300, 180, -85.05113],
    [-1e19, 180, -85.05113],
  ])('is told also of the score %d', (score, longitude, latitude) => {
    const point = pointOf(score)
    expect([point.longitude.toFixed(5), point.latitude.toFixed(5)]).toEqual([longitude.toFixed(5), latitude.toFixed(5)])
  })
})

describe('a distance', () => {
  // GEODIST of redis-server 7.0.
  it.each([
    ['Palermo', 'Catania', 166_274.1516],
    ['San Francisco', 'Sydney', 11_951_031.4578],
    ['Kaapstad', 'Sydney', 11_015_341.5754],
    ['Null Island', 'Kaapstad', 4_233_976.555],
    ['Roma', 'Roma', 0],
  ])('from %s to %s', (from, to, meters) => {
    const [one, other] = [pointOf(placeNamed(from).score), pointOf(placeNamed(to).score)]
    expect([distanceMeters(one, other).toFixed(4), distanceMeters(other, one).toFixed(4)]).toEqual([
      meters.toFixed(4),
      meters.toFixed(4),
    ])
  })

  it('along a meridian is a part of its circle', () => {
    const at = (latitude: number): Point => ({ longitude: 7, latitude })
    expect(distanceMeters(at(-30), at(60)).toFixed(3)).toBe(((6_372_797.560856 * Math.PI) / 2).toFixed(3))
  })
})

describe('a cell', () => {
  it('has the scores of all its points and of no other', async () => {
    await fc.assert(
      fc.property(anyPoint, anyPoint, fc.integer({ min: 1, max: 26 }), (point, other, step) => {
        const cell = cellOf(point, step)
        const { min, max } = scoresIn(cell)
        const { longitude, latitude } = areaOf(cell)
        const isIn = (one: Point): boolean => scoreOf(one) >= min && scoreOf(one) < max
        expect(isIn(point)).toBe(true)
        expect(isIn(other)).toBe(
          other.longitude >= longitude.min &&
            other.longitude < longitude.max &&
            other.latitude >= latitude.min &&
            other.latitude < latitude.max,
        )
      }),
    )
  })

  it('has neighbours on every side, also across the edges of the world', () => {
    const corner = { column: 0, row: 7, step: 3 }
    expect([cellBeside(corner, -1, 1), cellBeside(corner, 1, -1), cellBeside(corner, 0, 0)]).toEqual([
      { column: 7, row: 0, step: 3 },
      { column: 1, row: 6, step: 3 },
      corner,
    ])
    expect(areaOf(corner)).toEqual({
      longitude: { min: -180, max: -135 },
      latitude: { min: 85.05112878 * 0.75, max: 85.05112878 },
    })
  })
})
