import { greatest, least } from '../../../shared/extremes.ts'
import type { Area, Point } from './cells.ts'
import { degrees, distanceMeters, EARTH_RADIUS_METERS, northDistanceMeters, radians } from './distance.ts'

/**
 * The area to search: a circle, a box with sides along meridians and parallels, or a polygon. A polygon's center is the center of its vertices.
 * Lengths are in metres.
 */
export type Shape =
  | { readonly kind: 'circle'; readonly center: Point; readonly radiusMeters: number }
  | { readonly kind: 'box'; readonly center: Point; readonly widthMeters: number; readonly heightMeters: number }
  | { readonly kind: 'polygon'; readonly center: Point; readonly vertices: readonly Point[] }

/** How far a point is from the center of the shape; undefined if the point is outside (geoWithinShape). */
export function distanceWithin(shape: Shape, point: Point): number | undefined {
  const { center } = shape
  if (shape.kind === 'box' && !isInBox(shape.widthMeters, shape.heightMeters, center, point)) return undefined
  if (shape.kind === 'polygon' && !isInPolygon(shape.vertices, point)) return undefined
  const distance = distanceMeters(center, point)
  return shape.kind === 'circle' && distance > shape.radiusMeters ? undefined : distance
}

function isInBox(widthMeters: number, heightMeters: number, center: Point, point: Point): boolean {
  if (northDistanceMeters(point.latitude, center.latitude) > heightMeters / 2) return false
  return distanceMeters(point, { longitude: center.longitude, latitude: point.latitude }) <= widthMeters / 2
}

/** A point is inside if a ray from it to the east crosses an odd number of sides. */
function isInPolygon(vertices: readonly Point[], { longitude, latitude }: Point): boolean {
  let isInside = false
  vertices.forEach((a, index) => {
    const b = vertices.at(index - 1)!
    if (a.latitude > latitude === b.latitude > latitude) return
    if (longitude < ((b.longitude - a.longitude) * (latitude - a.latitude)) / (b.latitude - a.latitude) + a.longitude)
      isInside = !isInside
  })
  return isInside
}

/** The center of several points on the globe: the mean of their positions in space, projected back to the surface. */
export function centerOf(points: readonly Point[]): Point {
  const mean = (along: (longitude: number, latitude: number) => number): number =>
    points.reduce((sum, { longitude, latitude }) => sum + along(radians(longitude), radians(latitude)), 0) /
    points.length
  const x = mean((longitude, latitude) => Math.cos(latitude) * Math.cos(longitude))
  const y = mean((longitude, latitude) => Math.cos(latitude) * Math.sin(longitude))
  const z = mean((_, latitude) => Math.sin(latitude))
  return { longitude: degrees(Math.atan2(y, x)), latitude: degrees(Math.atan2(z, Math.sqrt(x * x + y * y))) }
}

/** The distance from the center to the farthest point. */
export function reachMeters(shape: Shape): number {
  if (shape.kind === 'polygon') return greatest(shape.vertices.map((vertex) => distanceMeters(shape.center, vertex)))
  return shape.kind === 'circle'
    ? shape.radiusMeters
    : Math.sqrt((shape.widthMeters / 2) ** 2 + (shape.heightMeters / 2) ** 2)
}

/** The smallest range of coordinates that contains the shape (geohashBoundingBox). It may extend beyond the limits of the world. */
export function boundsOf(shape: Shape): Area {
  if (shape.kind === 'polygon') {
    const longitudes = shape.vertices.map((vertex) => vertex.longitude)
    const latitudes = shape.vertices.map((vertex) => vertex.latitude)
    return {
      longitude: { min: least(longitudes), max: greatest(longitudes) },
      latitude: { min: least(latitudes), max: greatest(latitudes) },
    }
  }
  const { longitude, latitude } = shape.center
  const height = shape.kind === 'circle' ? shape.radiusMeters : shape.heightMeters / 2
  const width = shape.kind === 'circle' ? shape.radiusMeters : shape.widthMeters / 2
  const north = degrees(height / EARTH_RADIUS_METERS)
  // The shape is widest in degrees on the parallel nearer to the pole, where a degree of longitude is shortest.
  const widest = latitude < 0 ? latitude - north : latitude + north
  const east = degrees(width / EARTH_RADIUS_METERS / Math.cos(radians(widest)))
  return {
    longitude: { min: longitude - east, max: longitude + east },
    latitude: { min: latitude - north, max: latitude + north },
  }
}
