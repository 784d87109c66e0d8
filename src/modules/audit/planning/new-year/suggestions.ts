// Suggests items for a new annual plan from the long-term plan, the high-risk areas and last year's plan.

import {type Translate, translator} from '#core'
import {readJson} from '#lib'
import {fiscalYearOf, monthOf} from '#thai'
import type {AuditableTable} from '../../tables.ts'
import {fiscalMonths} from '../plan/annual-audit-plan.ts'
import {isSameAudit} from '../plan/plan-matching.ts'
import {roundCoversArea} from '../plan/round-coverage.ts'
import {auditableLineageId} from '../universe/auditable.ts'
import type {NewYearPlanData} from './new-year.store.ts'

/** The person-days suggested for an audit when the unit has no plan from last year to estimate from. */
const defaultPersonDays = 20

/** Text stored in the plan is always Thai, whatever the user's language. */
const thai = translator('th')

export const listRemainingFiscalMonths = ({year, today}: NewYearPlanData): number[] =>
  fiscalMonths.slice(fiscalYearOf(today) < year ? 0 : (monthOf(today) + 2) % 12)

type Source = 'longTerm' | 'risk' | 'lastYear'
type Subject = {what: string; agencyId: string; auditableId: string | null; kind: string | null}
type Candidate = Subject & {id: string; source: Source; thing: AuditableTable | undefined; why?: string | null}

export const suggestionSourceLabel = (source: Source, t: Translate): string => t(`planDraft.source.${source}`)

/**
 * Whether an existing plan item makes a suggested audit unnecessary. An audit suggested only because its area is
 * high-risk has no audit type, so a plan item of any type for that area is enough.
 */
const covers = ({thingOf}: NewYearPlanData, item: Subject, candidate: Candidate): boolean =>
  isSameAudit(item, candidate) ||
  (candidate.thing !== undefined && thingOf(item) === candidate.thing && (candidate.kind ?? item.kind) === item.kind)

function listCandidates(read: NewYearPlanData): Candidate[] {
  const {year, things, thingOf, lastScoreOf, basis, agencies} = read
  const riskOf = (thing: AuditableTable) => thing.risk ?? lastScoreOf(thing)?.risk ?? 0
  const longTerm = read.longTermItems
    .filter(({years}) => readJson(years).includes(year))
    .map((item): Candidate => ({...item, source: 'longTerm', thing: thingOf(item)}))
  const isNew = (candidate: Candidate) => !longTerm.some((item) => covers(read, item, candidate))
  const high = things.filter((thing) => riskOf(thing) >= basis.highFrom).sort((a, b) => riskOf(b) - riskOf(a))
  // Last year's specially ordered and carried-over audits are not suggested again: an order applies to one year only,
  // and a carried-over audit belongs to an earlier year.
  const repeated = read.lastItems
    .filter(({orderedBy, carriedFromYear}) => orderedBy === null && carriedFromYear === null)
    .map((item): Candidate => {
      const thing = thingOf(item)
      return {...item, why: null, thing, source: thing && high.includes(thing) ? 'risk' : 'lastYear'}
    })
  const risky = high
    .filter((thing) => !repeated.some((each) => each.thing === thing))
    .map((thing): Candidate => {
      const subject = {what: thing.name.slice(0, 240), agencyId: thing.agencyId, auditableId: null, kind: null}
      return {...subject, id: auditableLineageId(thing), source: 'risk', thing}
    })
  return [...longTerm, ...[...risky, ...repeated].filter(isNew)].filter(
    ({agencyId, thing}) => agencies.get(agencyId)?.closedOn === null && thing?.withinRemit !== 0,
  )
}

export type PlanItemSuggestion = ReturnType<typeof suggestPlanItems>[number]

/**
 * Lists the suggested audits that the plan does not contain yet. An audit repeated from last year keeps last year's
 * values, including its `months`, which `proposeAuditMonths` may change.
 */
export function suggestPlanItems(read: NewYearPlanData) {
  const all = suggestForEachAgency(read)
  const nameOf = (item: Subject) => ({...item, name: read.thingOf(item)?.name ?? item.what})
  const rounds = [
    ...read.planned,
    ...all.map(({values}) => ({...values, otherAgencyIds: JSON.stringify(values.otherAgencyIds)})),
  ]
  return all.filter(
    ({values}) => !rounds.some((round) => roundCoversArea(read.agencies, {...round, ...nameOf(round)}, nameOf(values))),
  )
}

function suggestForEachAgency(read: NewYearPlanData) {
  const {year, planned, lastItems, unfinished, omissions} = read
  const days = lastItems.map(({personDays}) => personDays).sort((a, b) => a - b)
  // Ignore audits carried over from an earlier year whose fieldwork is already done. Only their report remains, so
  // their area may still need a new audit this year.
  const toCome = planned.filter(({lineageId}) => !unfinished.some((it) => it.id === lineageId && it.isFieldworkOver))
  return listCandidates(read).flatMap((candidate) => {
    const {id, source, thing, agencyId} = candidate
    const coversCandidate = (item: Subject | undefined) => item !== undefined && covers(read, item, candidate)
    const leftover = unfinished.find(
      (audit) => coversCandidate(audit.item ?? audit.carried) || isSameAudit(audit, candidate),
    )
    const what = leftover?.isFieldworkOver
      ? thai('planDraft.ofYear', {what: candidate.what.slice(0, 210), year})
      : candidate.what
    if (toCome.some(coversCandidate) || planned.some((item) => isSameAudit(item, {what, agencyId}))) return []
    const last = lastItems.find((item) => item.id === id) ?? lastItems.find(coversCandidate)
    const months = readJson(last?.months ?? '[]')
    const personDays = last?.personDays ?? days[Math.floor(days.length / 2)] ?? defaultPersonDays
    const kind = candidate.kind ?? 'compliance'
    const isUnfinished = leftover !== undefined && !leftover.isFieldworkOver
    const isLeftOut = omissions.some(({auditableId}) => auditableId === thing?.id)
    const values = {
      ...{what, agencyId, kind, months, personDays},
      auditableId: thing?.id ?? null,
      objective: last?.objective ?? thai('planDraft.objective', {what, kind: thai(`audit.kind.${kind}`)}),
      why: candidate.why ?? suggestionSourceLabel(source, thai),
      times: last?.times ?? 1,
      auditors: readJson(last?.auditors ?? '[]'),
      otherAgencyIds: readJson(last?.otherAgencyIds ?? '[]').filter(
        (other) => read.agencies.get(other)?.closedOn === null,
      ),
      budget: last?.budget ?? 0,
    }
    // Preselect the audits from last year's plan only if the unit has no long-term plan. A long-term plan already says
    // which audits are repeated.
    const isWanted = source !== 'lastYear' || read.longTermItems.length === 0
    return [{id, source, values, isUnfinished, isTicked: isWanted && !isUnfinished && !isLeftOut}]
  })
}
