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
  /** Latitude and longitude in degrees, as `readCoordinates` writes them. */
  coordinates: string | null
  /** One person on each line. */
  visitors: string
  found: string
  recordedAt: string
  recordedByName: string
  version: number
}

export const visitSubject = 'SiteVisit'

export const visitPath = (matterId: string, id: string): string => `${matterPath(matterId)}/visits/${id}`

/** A visit as one text, as it goes to HR with its matter. */
export const describeVisit = ({visitedOn, place, coordinates, visitors, found}: VisitTable): string =>
  `ลงพื้นที่ ${formatDay(visitedOn, 'th', 'short')} ${place}${coordinates ? ` (${coordinates})` : ''}\n${visitors}\n${found}`

const degrees = String.raw`(-?\d{1,3}\.\d+)\s*°?\s*`
const pair = new RegExp(String.raw`^\(?${degrees}N?[\s,;]+${degrees}E?\)?$`, 'i')

/** Decimal degrees as phones and maps copy them, to six places; null for what is no place on earth. */
export function readCoordinates(typed: string): string | null {
  const [, north, east] = pair.exec(arabicDigits(typed))?.map(Number) ?? []
  if (north === undefined || east === undefined || Math.abs(north) > 90 || Math.abs(east) > 180) return null
  return `${north.toFixed(6)}, ${east.toFixed(6)}`
}
