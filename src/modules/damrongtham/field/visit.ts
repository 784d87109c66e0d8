// A site visit (การลงพื้นที่): officers go to the place of a matter and write down what they found.
import {arabicDigits, type Day, formatDay} from '#thai'
import {matterPath} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    siteVisit: VisitTable
  }
}

export type VisitTable = {
  id: string
  matterId: string
  visitedOn: Day
  place: string
  /** Latitude and longitude in decimal degrees, as formatted by `parseCoordinates`. */
  coordinates: string | null
  /** The names of the people who made the visit, one per line. */
  visitors: string
  found: string
  recordedAt: string
  recordedByName: string
  version: number
}

export const visitSubject = 'SiteVisit'

export const visitPath = (matterId: string, id: string): string => `${matterPath(matterId)}/visits/${id}`

/** Formats a site visit as plain text, for example for the handover of its matter to HR. */
export const describeVisit = ({visitedOn, place, coordinates, visitors, found}: VisitTable): string =>
  `ลงพื้นที่ ${formatDay(visitedOn, 'th', 'short')} ${place}${coordinates ? ` (${coordinates})` : ''}\n${visitors}\n${found}`

const degreesPattern = String.raw`(-?\d{1,3}\.\d+)\s*°?\s*`
const coordinatesPattern = new RegExp(String.raw`^\(?${degreesPattern}N?[\s,;]+${degreesPattern}E?\)?$`, 'i')

/**
 * Parses decimal degrees copied from a phone or map, and formats them to six decimal places. Returns null for invalid
 * coordinates.
 */
export function parseCoordinates(typed: string): string | null {
  const [, north, east] = coordinatesPattern.exec(arabicDigits(typed))?.map(Number) ?? []
  if (north === undefined || east === undefined || Math.abs(north) > 90 || Math.abs(east) > 180) return null
  return `${north.toFixed(6)}, ${east.toFixed(6)}`
}
