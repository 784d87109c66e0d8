// Loads the data from which a new fiscal year's audit plan is drafted.

import type {Ability, Reader} from '#core'
import {pluckIds, readJson, sumCounts} from '#lib'
import {isAfterLastServiceDay, loadLastServiceDayLookup} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {agenciesById} from '../../agencies.ts'
import {listTeamMemberships} from '../../fieldwork/team/team.store.ts'
import {isMembershipActiveOnOrAfter} from '../../fieldwork/team/team.ts'
import type {AuditableTable, EngagementTable} from '../../tables.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {listLongTermPlansCoveringYear} from '../long-term-plan/long-term-audit-plan.store.ts'
import {listLongTermItems} from '../long-term-plan/long-term-item.store.ts'
import {findAnnualPlanByYear, listAnnualPlanEditions} from '../plan/annual-audit-plan.store.ts'
import {listUnfinishedAudits, type UnfinishedAudit} from '../plan/carry-over.store.ts'
import {listApprovedPlanItems, listPlanEditionItems, listPlanOmissions} from '../plan/plan-item.store.ts'
import {isSameAudit} from '../plan/plan-matching.ts'
import {loadPlanningBasis} from '../plan/planning-basis.store.ts'
import {findRiskAssessment} from '../risk/risk-assessment.store.ts'
import {isRiskAssessmentConcluded} from '../risk/risk-assessment.ts'
import {loadPreviousRiskScoreLookup} from '../risk/risk-grounds.store.ts'
import {minutesToPersonDays} from '../schedule/quarters.ts'
import {listSlotsTrimmedAtDeparture} from '../schedule/slot.store.ts'
import {countSpanWorkingDays, type DateSpan, intersectSpans, listSpanWorkingDays} from '../schedule/working-time.ts'
import {listYearAuditables} from '../universe/auditable.store.ts'
import {auditableIdentityKey, auditableLineageId, removeWhitespace} from '../universe/auditable.ts'
import {listUncopiedLastYearAuditables} from '../universe/universe-import.store.ts'

export type AuditUnitYear = {unitId: string; year: number}

/**
 * Loads everything needed to draft a year's audit plan. If no auditable areas have been entered for that year, last
 * year's areas are returned instead. They are copied into the new year when the user saves the carry-over form or the
 * draft form.
 */
export async function loadNewYearPlanData(db: Reader, ability: Ability, {unitId, year}: AuditUnitYear, today: Day) {
  const plan = await findAnnualPlanByYear(db, unitId, year)
  const [edition] = await listAnnualPlanEditions(db, plan ? [plan.id] : [])
  const assessment = await findRiskAssessment(db, unitId, year)
  const takesScores = !assessment?.frozenAt && !isRiskAssessmentConcluded(assessment)
  const own = await listYearAuditables(db, unitId, year)
  const toCopy = own.length === 0 && takesScores ? await listUncopiedLastYearAuditables(db, unitId, year) : []
  const things: AuditableTable[] = [...own, ...toCopy.map((auditable) => ({...auditable, risk: null}))]
  const [longTerm] = await listLongTermPlansCoveringYear(db, unitId, year)
  const longTermItems = longTerm ? await listLongTermItems(db, longTerm.id) : []
  const lastItems = await listApprovedPlanItems(db, unitId, year - 1)
  const planned = edition ? await listPlanEditionItems(db, edition.id) : []
  const lastScoreOf = await loadPreviousRiskScoreLookup(db, unitId, year)
  const auditors = (await visibleAuditors(db, ability)).filter((each) => each.unitId === unitId)
  const lastDayOf = await loadLastServiceDayLookup(db, pluckIds(auditors))
  const staying = pluckIds(auditors).filter((id) => !isAfterLastServiceDay(lastDayOf(id, unitId), fiscalYearEnd(year)))
  return {
    ...{unitId, year, today, edition, things, longTermItems, lastItems, planned, lastScoreOf},
    copiesUniverse: toCopy.length > 0,
    scoresToCarry: takesScores ? things.filter((auditable) => auditable.risk === null && lastScoreOf(auditable)) : [],
    thingOf: await buildAreaFinder(db, things, [...longTermItems, ...lastItems, ...planned]),
    omissions: edition ? await listPlanOmissions(db, edition.id) : [],
    unfinished: await listUnfinishedAudits(db, unitId, year, today),
    basis: await loadPlanningBasis(db, unitId, year),
    agencies: await agenciesById(db),
    postedIds: pluckIds(auditors),
    // Auditors who leave during the year are not assigned by default. The user can assign them manually for their
    // remaining months.
    auditorIds: staying.length > 0 ? staying : pluckIds(auditors),
  }
}

export type NewYearPlanData = Awaited<ReturnType<typeof loadNewYearPlanData>>

/**
 * Finds an item in the new year's plan that describes the same audit as an unfinished audit of an earlier year.
 * Carrying the unfinished audit over then reuses that item instead of adding a duplicate.
 */
export const findDuplicatePlanItem = ({planned}: NewYearPlanData, audit: UnfinishedAudit) =>
  audit.carried || audit.isFieldworkOver
    ? undefined
    : planned.find((item) => item.carriedFromYear === null && isSameAudit(item, audit))

type Item = {auditableId: string | null; agencyId: string; what: string}

/**
 * Each fiscal year has its own rows for auditable areas. Returns a function that takes a plan item from any year and
 * finds the matching area among this year's rows (`things`).
 */
async function buildAreaFinder(db: Reader, things: AuditableTable[], items: Item[]) {
  const ids = items.flatMap(({auditableId}) => auditableId ?? [])
  const rows = ids.length > 0 ? await db.selectFrom('auditable').selectAll().where('id', 'in', ids).execute() : []
  return ({auditableId, agencyId, what}: Item) => {
    const named = rows.find(({id}) => id === auditableId)
    const ofAgency = things.filter((auditable) => auditable.agencyId === agencyId)
    return named
      ? ofAgency.find(
          (auditable) =>
            auditableLineageId(auditable) === auditableLineageId(named) ||
            auditableIdentityKey(auditable) === auditableIdentityKey(named),
        )
      : ofAgency.find(({name}) => removeWhitespace(name) === removeWhitespace(what))
  }
}

/** Lists the current team of an unfinished audit, or else the auditors named in last year's plan. */
export async function listUnfinishedAuditTeam(
  db: Reader,
  {engagement, item}: UnfinishedAudit,
  today: Day,
): Promise<string[]> {
  const members = engagement
    ? (await listTeamMemberships(db, engagement.id)).filter((each) => isMembershipActiveOnOrAfter(each, today))
    : []
  return members.length > 0 ? members.map(({officialId}) => officialId) : readJson(item?.auditors ?? '[]')
}

/**
 * Estimates the person-days left for an unfinished audit, which are at least one. Few units record all their hours, so
 * the days that were scheduled since fieldwork began also count as used, and so does the length of finished fieldwork.
 */
export async function estimateRemainingPersonDays(
  db: Reader,
  {engagement, item}: UnfinishedAudit,
  {year, today}: Pick<NewYearPlanData, 'year' | 'today'>,
): Promise<number> {
  if (!engagement) return item?.personDays ?? 1
  const {minutes} = await db
    .selectFrom('workHours')
    .select(({fn}) => fn.sum<number | null>('minutes').as('minutes'))
    .where('engagementId', '=', engagement.id)
    .where('workedOn', '<', fiscalYearStart(year))
    .executeTakeFirstOrThrow()
  const used = Math.max(
    minutesToPersonDays(Number(minutes ?? 0)),
    await countFieldworkDays(db, engagement, year, today),
  )
  return Math.max(1, Math.ceil(engagement.personDays - used))
}

/** Counts the person-days of an engagement's fieldwork before the fiscal year `year`, from its schedule and dates. */
async function countFieldworkDays(db: Reader, engagement: EngagementTable, year: number, today: Day): Promise<number> {
  const {startedOn, fieldworkEndedOn} = engagement
  if (!startedOn) return 0
  const calendar = await holidayCalendar(db)
  const worked = {fromDay: startedOn, toDay: fiscalYearEnd(year - 1)}
  const daysWithin = (span: DateSpan) => listSpanWorkingDays(span, calendar).filter((day) => day <= worked.toDay).length
  const slots = await listSlotsTrimmedAtDeparture(db, engagement, today)
  const scheduled = slots
    .filter((slot) => intersectSpans(slot, worked))
    .map((slot) => (slot.personDays * daysWithin(slot)) / (countSpanWorkingDays(slot, calendar) || 1))
  if (scheduled.length > 0) return sumCounts(scheduled)
  return fieldworkEndedOn ? daysWithin({fromDay: startedOn, toDay: fieldworkEndedOn}) : 0
}

/** Loads the unit's progress in preparing a year's audit plan. */
export async function loadPlanningProgress(db: Reader, {unitId, year}: AuditUnitYear, today: Day) {
  const plan = await findAnnualPlanByYear(db, unitId, year)
  const [edition] = await listAnnualPlanEditions(db, plan ? [plan.id] : [])
  const planned = edition ? await listPlanEditionItems(db, edition.id) : []
  const unfinished = await listUnfinishedAudits(db, unitId, year, today)
  const assessment = await findRiskAssessment(db, unitId, year)
  return {
    planId: plan?.id ?? null,
    state: edition?.state ?? null,
    undecided: unfinished.filter(({isDecided}) => !isDecided).length,
    isDrafted: planned.some(({carriedFromYear}) => carriedFromYear === null),
    isPublished: Boolean(plan?.publishedOn),
    // The risk assessment counts as concluded only if every auditable area also has a score. An assessment made on
    // paper can be recorded as final without any scores.
    isRiskConcluded: isRiskAssessmentConcluded(assessment) && assessment?.assessed === assessment?.things,
  }
}
