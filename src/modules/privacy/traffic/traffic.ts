// The traffic log: who asked for which page, when, and from where.
import type {Clock} from '#lib'
import {bangkokDay, type Day} from '#thai'

declare module '#core' {
  interface Database {
    trafficLine: TrafficEntry & {id: string}
    trafficLog: LogTable
  }
}

/** `page` is the pattern of an address, such as `/files/:id`: nothing that was typed, no id and no token. */
export type TrafficEntry = {
  at: string
  accountId: string | null
  actor: string | null
  address: string
  method: string
  page: string
  status: number
}

/** No line is missing from `wholeFrom` on. `oldestOn`: the day of the first line from then on, when last looked. */
export type LogTable = {id: string; unitId: string; beganOn: Day; wholeFrom: Day; oldestOn: Day | null}

export const logSubject = 'TrafficLog'
export const trafficPath = '/traffic'

/** Lines bear real instants, also where the legal day stands still. */
export const dayNow = (clock: Clock): Day => bangkokDay(clock.now())

/** Even that somebody opened such a page would tell the administrator of a docket. */
const unlogged = ['integrity']

/** A single page here would tell that a matter became a docket. */
const onlyByArea = ['damrongtham']

const areaOf = (path: string) => path.split('/', 2)[1]?.toLowerCase() ?? ''

/** @param doors the first words of the public pages for complaints */
export const isLogged = (path: string, portals: string[]): boolean => ![...unlogged, ...portals].includes(areaOf(path))

/** @param route the pattern that answered, if any did */
export function pageOf(path: string, route: unknown): string {
  if (onlyByArea.includes(areaOf(path))) return `/${areaOf(path)}`
  return typeof route === 'string' ? route : '-'
}
