// The audit history of an auditable area: the values entered for earlier years, the unit's own engagements and
// findings, and other bodies' findings. The history covers the area in all years, whether it was copied or entered
// again.
import type {Translate} from '#core'
import type {Day} from '#thai'
import type {AuditableTable} from '../../tables.ts'
import {lineageOf, sameness} from './auditable.ts'

export type Known = Pick<AuditableTable, 'id' | 'originId' | 'agencyId' | 'kind' | 'name'>
type Tracked = Known & Pick<AuditableTable, 'lastAuditedOn' | 'openFindings'>

/**
 * An engagement in an area's audit history. `auditedOn` is the end of its fieldwork, and `open` the number of its open
 * findings.
 */
export type Audit = {id: string; title: string; fiscalYear: number; auditedOn: Day | null; open: number}

/** An open finding of another body. `money` is in satang. */
export type FoundByOthers = {id: string; title: string; source: string; agencyId: string; money: number}

/**
 * The data from which audit histories are built. `line` is the lineage ID of the area that an audit or finding
 * concerns, and `kin` holds those areas' rows from all years.
 */
export type Sources = {
  audits: (Audit & {line: string})[]
  others: (FoundByOthers & {line: string | null})[]
  kin: Known[]
}

export type TrackRecord = {
  lastAuditedOn: Day | null
  /** The number of open findings: those entered for earlier years, plus those followed up in Mukda (`followed`). */
  openFindings: number
  followed: number
  audits: Audit[]
  /** Other bodies' open findings about this area. `othersAtAgency` holds all their open findings about its agency. */
  others: FoundByOthers[]
  othersAtAgency: FoundByOthers[]
}

export type TrackOf = (thing: Tracked) => TrackRecord

export function trackRecords({audits, others, kin}: Sources): TrackOf {
  const named = Map.groupBy(kin, sameness)
  const auditsOf = Map.groupBy(audits, ({line}) => line)
  const othersOf = Map.groupBy(others, ({line}) => line)
  const atAgency = Map.groupBy(others, ({agencyId}) => agencyId)
  const agencies = new Set(kin.map(({agencyId}) => agencyId))
  return (thing) => {
    const alike = agencies.has(thing.agencyId) ? (named.get(sameness(thing)) ?? []) : []
    const lineages = [...new Set([thing, ...alike].map(lineageOf))]
    const own = [
      ...new Map(lineages.flatMap((lineage) => auditsOf.get(lineage) ?? []).map((it) => [it.id, it])).values(),
    ]
    const followed = own.reduce((sum, {open}) => sum + open, 0)
    return {
      lastAuditedOn: own.reduce((last, {auditedOn}) => laterOf(last, auditedOn), thing.lastAuditedOn),
      openFindings: thing.openFindings + followed,
      followed,
      audits: own,
      others: lineages.flatMap((lineage) => othersOf.get(lineage) ?? []),
      othersAtAgency: atAgency.get(thing.agencyId) ?? [],
    }
  }
}

const laterOf = (one: Day | null, other: Day | null) => (one === null || (other !== null && other > one) ? other : one)

export const moneyOf = (found: readonly FoundByOthers[]): number => found.reduce((sum, {money}) => sum + money, 0)

const othersText = (key: string, found: readonly FoundByOthers[], t: Translate): string => {
  const count = found.length
  const amount = moneyOf(found)
  return [t(key, {count}), ...(amount > 0 ? [t('track.money', {amount})] : [])].join(' ')
}

/** Summarises an area's audit history in one line for a table row. */
export function trackText({lastAuditedOn, openFindings, others, othersAtAgency}: TrackRecord, t: Translate): string {
  const isMoreAtAgency = othersAtAgency.some(({id}) => !others.some((each) => each.id === id))
  return [
    lastAuditedOn === null ? t('audit.auditable.never') : t('track.auditedOn', {day: lastAuditedOn}),
    ...(openFindings > 0 ? [t('track.open', {count: openFindings})] : []),
    ...(others.length > 0 ? [othersText('track.others', others, t)] : []),
    ...(isMoreAtAgency ? [othersText('track.othersAtAgency', othersAtAgency, t)] : []),
  ].join(' · ')
}
