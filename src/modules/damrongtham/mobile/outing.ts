// An outing (การออกหน่วย) of the mobile unit: planned for a day and some villages, then held or cancelled.
import {createHash} from 'node:crypto'
import type {Translate} from '#core'
import {type Json, readJson} from '#lib'
import type {Day} from '#thai'
import {deskPath} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    outing: OutingTable
    outingMatter: {id: string; matterId: string; outingId: string}
  }
}

export type OutingTable = {
  id: string
  /** The province. */
  unitId: string
  onDay: Day
  district: string
  subdistrict: string
  villages: string
  /** One person on each line. */
  officers: string
  state: 'planned' | 'held' | 'cancelled'
  /** The day for which it was planned at first. */
  postponedFrom: Day | null
  /** Why it was last postponed or cancelled. */
  why: string | null
  /** Each person counts once here, and in `served` (JSON) once for each service he had. */
  people: number | null
  served: Json<Served> | null
  remarks: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

export const outingSubject = 'Outing'
export const mobilePath = `${deskPath}/mobile`
export const outingPath = (id: string): string => `${mobilePath}/${id}`

export type Served = [service: string, count: number][]

export const servedIn = ({served}: Pick<OutingTable, 'served'>): Served => readJson(served ?? '[]')

/** The office's list, and what an outing has counted though it has left the list since. */
export const servicesFor = (listed: readonly string[], outing: OutingTable): string[] => [
  ...new Set([...listed, ...servedIn(outing).map(([service]) => service)]),
]

/** Not by its place in the list, which may change while the form is open. */
export const serviceKey = (service: string): string => createHash('sha256').update(service).digest('hex').slice(0, 8)
export const serviceField = (service: string): string => `served-${serviceKey(service)}`

export function servedInAll(outings: readonly Pick<OutingTable, 'served'>[]): Served {
  const sums = new Map<string, number>()
  for (const [service, count] of outings.flatMap(servedIn)) sums.set(service, (sums.get(service) ?? 0) + count)
  return [...sums].sort((a, b) => b[1] - a[1])
}

export function outingBadge({state, onDay, postponedFrom}: OutingTable, today: Day, t: Translate) {
  if (state !== 'planned') return {tone: state === 'held' ? 'good' : 'neutral', label: t(`outing.state.${state}`)}
  if (onDay < today) return {tone: 'attention', label: t('outing.unreported')}
  return {tone: 'info', label: t(postponedFrom ? 'outing.postponed' : 'outing.state.planned')}
}
