// Loads the data from which a new fiscal year's audit plan is drafted.

import type {Ability, Reader} from '#core'
import {idsOf, readJson} from '#lib'
import {isGoneOn, lastDays} from '#modules/personnel'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {agenciesById} from '../../agencies.ts'
import {membersOf} from '../../fieldwork/team/team.store.ts'
import {isOnFrom} from '../../fieldwork/team/team.ts'
import type {AuditableTable} from '../../tables.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {longTermPlansFor} from '../long-term-plan/long-term-audit-plan.store.ts'
import {itemsOf as longTermItemsOf} from '../long-term-plan/long-term-item.store.ts'
import {editionsOfPlans, planOfYear} from '../plan/annual-audit-plan.store.ts'
import {type UnfinishedAudit, unfinishedAudits} from '../plan/carry-over.store.ts'
import {itemsInForce, itemsOf, omissionsOf} from '../plan/plan-item.store.ts'
import {isSameAudit} from '../plan/plan-matching.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import {assessmentOf} from '../risk/risk-assessment.store.ts'
import {isConcluded} from '../risk/risk-assessment.ts'
import {lastScores} from '../risk/risk-grounds.store.ts'
import {daysOfMinutes} from '../schedule/quarters.ts'
import {auditablesOfYear} from '../universe/auditable.store.ts'
import {lineageOf, sameness, unspaced} from '../universe/auditable.ts'
import {leftToCopy} from '../universe/universe-import.store.ts'

export type NewYear = {unitId: string; year: number}

/**
 * Loads everything needed to draft a year's plan. If the year's audit universe is empty, returns last year's areas,
 * which the carry-over and draft forms copy when saved.
 */
export async function readNewYear(db: Reader, ability: Ability, {unitId, year}: NewYear, today: Day) {
  const plan = await planOfYear(db, unitId, year)
  const [edition] = await editionsOfPlans(db, plan ? [plan.id] : [])
  const assessment = await assessmentOf(db, unitId, year)
  const takesScores = !assessment?.frozenAt && !isConcluded(assessment)
  const own = await auditablesOfYear(db, unitId, year)
  const toCopy = own.length === 0 && takesScores ? await leftToCopy(db, unitId, year) : []
  const things: AuditableTable[] = [...own, ...toCopy.map((thing) => ({...thing, risk: null}))]
  const [longTerm] = await longTermPlansFor(db, unitId, year)
  const longTermItems = longTerm ? await longTermItemsOf(db, longTerm.id) : []
  const lastItems = await itemsInForce(db, unitId, year - 1)
  const planned = edition ? await itemsOf(db, edition.id) : []
  const lastScoreOf = await lastScores(db, unitId, year)
  const auditors = (await visibleAuditors(db, ability)).filter((each) => each.unitId === unitId)
  const lastDayOf = await lastDays(db, idsOf(auditors))
  const staying = idsOf(auditors).filter((id) => !isGoneOn(lastDayOf(id, unitId), fiscalYearEnd(year)))
  return {
    ...{unitId, year, today, edition, things, longTermItems, lastItems, planned, lastScoreOf},
    copiesUniverse: toCopy.length > 0,
    scoresToCarry: takesScores ? things.filter((thing) => thing.risk === null && lastScoreOf(thing)) : [],
    thingOf: await thingFinder(db, things, [...longTermItems, ...lastItems, ...planned]),
    omissions: edition ? await omissionsOf(db, edition.id) : [],
    unfinished: await unfinishedAudits(db, unitId, year, today),
    basis: await basisOfYear(db, unitId, year),
    agencies: await agenciesById(db),
    postedIds: idsOf(auditors),
    // Auditors who leave during the year are not assigned by default. The user can assign them manually for their
    // remaining months.
    auditorIds: staying.length > 0 ? staying : idsOf(auditors),
  }
}

export type NewYearRead = Awaited<ReturnType<typeof readNewYear>>

/**
 * Finds a plan item that was entered or imported for the same audit as an unfinished one. Carrying the audit over
 * reuses that item.
 */
export const twinOf = ({planned}: NewYearRead, audit: UnfinishedAudit) =>
  audit.carried || audit.isFieldworkOver
    ? undefined
    : planned.find((item) => item.carriedFromYear === null && isSameAudit(item, audit))

type Item = {auditableId: string | null; agencyId: string; what: string}

/** Returns a function that finds this year's auditable area for a plan item of any year. */
async function thingFinder(db: Reader, things: AuditableTable[], items: Item[]) {
  const ids = items.flatMap(({auditableId}) => auditableId ?? [])
  const rows = ids.length > 0 ? await db.selectFrom('auditable').selectAll().where('id', 'in', ids).execute() : []
  return ({auditableId, agencyId, what}: Item) => {
    const named = rows.find(({id}) => id === auditableId)
    const ofAgency = things.filter((thing) => thing.agencyId === agencyId)
    return named
      ? ofAgency.find((thing) => lineageOf(thing) === lineageOf(named) || sameness(thing) === sameness(named))
      : ofAgency.find(({name}) => unspaced(name) === unspaced(what))
  }
}

/** Lists the current team of an unfinished audit, or else the auditors named in last year's plan. */
export async function auditorsOf(db: Reader, {engagement, item}: UnfinishedAudit, today: Day): Promise<string[]> {
  const members = engagement ? (await membersOf(db, engagement.id)).filter((each) => isOnFrom(each, today)) : []
  return members.length > 0 ? members.map(({officialId}) => officialId) : readJson(item?.auditors ?? '[]')
}

/**
 * Estimates the person-days left for an unfinished audit: the planned days less the time recorded before the new year,
 * and at least one.
 */
export async function daysLeftOf(db: Reader, {engagement, item}: UnfinishedAudit, year: number): Promise<number> {
  if (!engagement) return item?.personDays ?? 1
  const {minutes} = await db
    .selectFrom('workHours')
    .select(({fn}) => fn.sum<number | null>('minutes').as('minutes'))
    .where('engagementId', '=', engagement.id)
    .where('workedOn', '<', fiscalYearStart(year))
    .executeTakeFirstOrThrow()
  return Math.max(1, Math.ceil(engagement.personDays - daysOfMinutes(Number(minutes ?? 0))))
}

/** Loads the unit's progress in preparing a year's audit plan. */
export async function newYearProgress(db: Reader, {unitId, year}: NewYear, today: Day) {
  const plan = await planOfYear(db, unitId, year)
  const [edition] = await editionsOfPlans(db, plan ? [plan.id] : [])
  const planned = edition ? await itemsOf(db, edition.id) : []
  const unfinished = await unfinishedAudits(db, unitId, year, today)
  const assessment = await assessmentOf(db, unitId, year)
  return {
    planId: plan?.id ?? null,
    state: edition?.state ?? null,
    undecided: unfinished.filter(({isDecided}) => !isDecided).length,
    isDrafted: planned.some(({carriedFromYear}) => carriedFromYear === null),
    isPublished: Boolean(plan?.publishedOn),
    // The scores are counted too, because an assessment recorded from paper can be finalised without any.
    isRiskConcluded: isConcluded(assessment) && assessment?.assessed === assessment?.things,
  }
}
