// An outing (การออกหน่วย) of the mobile unit: planned for a day and some villages, then held or cancelled.
import {createHash} from 'node:crypto'
import type {Translate} from '#core'
import {type Json, readJson} from '#lib'
import type {Day} from '#thai'
import {centreHomePath} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    outing: OutingTable
    outingMatter: {id: string; matterId: string; outingId: string}
  }
}

export type OutingTable = {
  id: string
  /** The ID of the province. */
  unitId: string
  onDay: Day
  district: string
  subdistrict: string
  villages: string
  /** The names of the officers who take part, one per line. */
  officers: string
  state: 'planned' | 'held' | 'cancelled'
  /** The date originally planned, if the outing was postponed. */
  postponedFrom: Day | null
  /** The reason for the latest postponement or cancellation. */
  why: string | null
  /** The number of distinct people served. In `served` (JSON), a person counts once for each service received. */
  people: number | null
  served: Json<ServiceCounts> | null
  remarks: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

export const outingSubject = 'Outing'
export const mobileUnitPath = `${centreHomePath}/mobile`
export const outingPath = (id: string): string => `${mobileUnitPath}/${id}`

export type ServiceCounts = [service: string, count: number][]

export const parseServiceCounts = ({served}: Pick<OutingTable, 'served'>): ServiceCounts => readJson(served ?? '[]')

/**
 * Lists the services shown on the form for a mobile unit's outing. These are the services that the office currently
 * offers, plus any discontinued ones for which this outing already has a count.
 */
export const listOutingServices = (listed: readonly string[], outing: OutingTable): string[] => [
  ...new Set([...listed, ...parseServiceCounts(outing).map(([service]) => service)]),
]

/**
 * Returns the form field key for one service that the mobile unit offers. It is a hash of the service's name rather
 * than a list index, because the list may change while the form is open.
 */
export const deriveServiceFormKey = (service: string): string =>
  createHash('sha256').update(service).digest('hex').slice(0, 8)
export const serviceCountFieldName = (service: string): string => `served-${deriveServiceFormKey(service)}`

export function sumServiceCounts(outings: readonly Pick<OutingTable, 'served'>[]): ServiceCounts {
  const sums = new Map<string, number>()
  for (const [service, count] of outings.flatMap(parseServiceCounts))
    sums.set(service, (sums.get(service) ?? 0) + count)
  return [...sums].sort((a, b) => b[1] - a[1])
}

/** The steps of an outing, as its badge words them. Each follows `outing.` in a message key. */
export const outingProgressCodes = ['state.planned', 'postponed', 'unreported', 'state.held', 'state.cancelled']

export function getOutingProgress({state, onDay, postponedFrom}: OutingTable, today: Day): string {
  if (state !== 'planned') return `state.${state}`
  if (onDay < today) return 'unreported'
  return postponedFrom ? 'postponed' : 'state.planned'
}

export function outingBadge(outing: OutingTable, today: Day, t: Translate) {
  const progress = getOutingProgress(outing, today)
  const label = t(`outing.${progress}`)
  if (outing.state !== 'planned') return {tone: outing.state === 'held' ? 'good' : 'neutral', label}
  return {tone: progress === 'unreported' ? 'attention' : 'info', label}
}
