// The traffic log: who asked for which page, when, and from where.
import type {Clock} from '#lib'
import {bangkokDay, type Day} from '#thai'

declare module '#core' {
  interface Database {
    trafficLine: TrafficEntry & {id: string}
    trafficLog: TrafficLogTable
  }
}

/**
 * One logged request. `page` is the route pattern, such as `/files/:id`, so it never contains user input, an ID or a
 * token.
 */
export type TrafficEntry = {
  at: string
  accountId: string | null
  actor: string | null
  address: string
  method: string
  page: string
  status: number
}

/**
 * The state of the log of HTTP requests (traffic log). The log is complete from the date `wholeFrom`. `oldestOn` is the
 * date of its oldest entry since then, as found when the log was last checked.
 */
export type TrafficLogTable = {id: string; unitId: string; beganOn: Day; wholeFrom: Day; oldestOn: Day | null}

export const trafficLogSubject = 'TrafficLog'
export const trafficPath = '/traffic'

/**
 * Returns the date of `clock.now()`. Log entries carry real timestamps, even when `clock.today()` is fixed to another
 * date.
 */
export const wallClockDate = (clock: Clock): Day => bangkokDay(clock.now())

/**
 * URL areas that are never logged, because even a page view would reveal a confidential complaint case to the
 * administrator.
 */
const unloggedAreas = ['integrity']

/**
 * The site sections whose requests are logged only by section, such as `/damrongtham`. Logging the exact page could
 * reveal that a petition became a confidential complaint case.
 */
const onlyByArea = ['damrongtham']

const firstPathSegment = (path: string) => path.split('/', 2)[1]?.toLowerCase() ?? ''

/**
 * Whether requests to a path are logged.
 * @param portals the first path segments of the public complaint pages
 */
export const isPathLogged = (path: string, portals: string[]): boolean =>
  ![...unloggedAreas, ...portals].includes(firstPathSegment(path))

/**
 * Returns the value to log as a request's page.
 * @param route the route pattern that matched, if any
 */
export function toLoggedRoutePattern(path: string, route: unknown): string {
  if (onlyByArea.includes(firstPathSegment(path))) return `/${firstPathSegment(path)}`
  return typeof route === 'string' ? route : '-'
}
