// The audit history of an auditable area: the values entered for earlier years, the unit's own engagements and
// findings, and other bodies' findings. The history covers the area in all years, whether it was copied or entered
// again.
import type {Translate} from '#core'
import type {Day} from '#thai'
import type {AuditableTable} from '../../tables.ts'
import {auditableIdentityKey, auditableLineageId} from './auditable.ts'

export type AuditableIdentity = Pick<AuditableTable, 'id' | 'originId' | 'agencyId' | 'kind' | 'name'>
type TrackedArea = AuditableIdentity & Pick<AuditableTable, 'lastAuditedOn' | 'openFindings'>

/**
 * An engagement in an area's audit history. `auditedOn` is the end of its fieldwork, and `open` the number of its open
 * findings.
 */
export type AuditHistoryEntry = {id: string; title: string; fiscalYear: number; auditedOn: Day | null; open: number}

/** An unresolved finding raised by an external audit body. `money` is the amount involved, in satang. */
export type ExternalFindingSummary = {id: string; title: string; source: string; agencyId: string; money: number}

/**
 * The input for building each auditable area's audit history. An area has a separate row for each year, and `kin` holds
 * the rows of all years. Those rows share one ID, which an audit or finding refers to in `line`.
 */
export type AuditHistorySources = {
  audits: (AuditHistoryEntry & {line: string})[]
  others: (ExternalFindingSummary & {line: string | null})[]
  kin: AuditableIdentity[]
}

export type AuditableAreaAuditHistory = {
  lastAuditedOn: Day | null
  /**
   * The total number of open findings in this auditable area. It adds the number entered by hand for earlier years to
   * `followed`, the number tracked in Mukda.
   */
  openFindings: number
  followed: number
  audits: AuditHistoryEntry[]
  /**
   * The unresolved findings of external audit bodies about this area. `othersAtAgency` holds such findings about any
   * part of the area's agency.
   */
  others: ExternalFindingSummary[]
  othersAtAgency: ExternalFindingSummary[]
}

export type AuditHistoryLookup = (auditable: TrackedArea) => AuditableAreaAuditHistory

export function buildAuditHistoryLookup({audits, others, kin}: AuditHistorySources): AuditHistoryLookup {
  const named = Map.groupBy(kin, auditableIdentityKey)
  const auditsOf = Map.groupBy(audits, ({line}) => line)
  const othersOf = Map.groupBy(others, ({line}) => line)
  const atAgency = Map.groupBy(others, ({agencyId}) => agencyId)
  const agencies = new Set(kin.map(({agencyId}) => agencyId))
  return (auditable) => {
    const alike = agencies.has(auditable.agencyId) ? (named.get(auditableIdentityKey(auditable)) ?? []) : []
    const lineages = [...new Set([auditable, ...alike].map(auditableLineageId))]
    const own = [
      ...new Map(lineages.flatMap((lineage) => auditsOf.get(lineage) ?? []).map((it) => [it.id, it])).values(),
    ]
    const followed = own.reduce((sum, {open}) => sum + open, 0)
    return {
      lastAuditedOn: own.reduce((last, {auditedOn}) => laterOf(last, auditedOn), auditable.lastAuditedOn),
      openFindings: auditable.openFindings + followed,
      followed,
      audits: own,
      others: lineages.flatMap((lineage) => othersOf.get(lineage) ?? []),
      othersAtAgency: atAgency.get(auditable.agencyId) ?? [],
    }
  }
}

const laterOf = (one: Day | null, other: Day | null) => (one === null || (other !== null && other > one) ? other : one)

export const sumExternalFindingAmounts = (found: readonly ExternalFindingSummary[]): number =>
  found.reduce((sum, {money}) => sum + money, 0)

const othersText = (key: string, found: readonly ExternalFindingSummary[], t: Translate): string => {
  const count = found.length
  const amount = sumExternalFindingAmounts(found)
  return [t(key, {count}), ...(amount > 0 ? [t('track.money', {amount})] : [])].join(' ')
}

/** Summarises an area's audit history in one line for a table row. */
export function formatAuditHistorySummary(
  {lastAuditedOn, openFindings, others, othersAtAgency}: AuditableAreaAuditHistory,
  t: Translate,
): string {
  const isMoreAtAgency = othersAtAgency.some(({id}) => !others.some((each) => each.id === id))
  return [
    lastAuditedOn === null ? t('audit.auditable.never') : t('track.auditedOn', {day: lastAuditedOn}),
    ...(openFindings > 0 ? [t('track.open', {count: openFindings})] : []),
    ...(others.length > 0 ? [othersText('track.others', others, t)] : []),
    ...(isMoreAtAgency ? [othersText('track.othersAtAgency', othersAtAgency, t)] : []),
  ].join(' · ')
}
