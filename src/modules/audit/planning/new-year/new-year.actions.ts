import {hasChangedFields, type Tx, translator} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem, pluckIds} from '#lib'
import {field, type Input, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import type {AuditKind} from '../../audit-kind.ts'
import {
  addAnnualPlanItem,
  createAnnualPlan,
  draftNextPlanEdition,
  lockDraftAnnualPlan,
  recordPlanOmission,
  removeAnnualPlanItem,
} from '../plan/annual-audit-plan.actions.ts'
import {annualPlanEditions, findAnnualPlanByYear, listAnnualPlanEditions} from '../plan/annual-audit-plan.store.ts'
import {fiscalMonths} from '../plan/annual-audit-plan.ts'
import {
  droppedAuditRecords,
  formatUnfinishedAuditName,
  listEngagementsByLineage,
  type UnfinishedAudit,
} from '../plan/carry-over.store.ts'
import {
  annualPlanItems,
  deletePlanOmission,
  listOmittedHighRisks,
  listPlanEditionItems,
} from '../plan/plan-item.store.ts'
import {
  type PlannedAuditWithStaff,
  parsePlanItemMonthsAndAuditors,
  withBarredAuditors,
} from '../plan/plan-staff.store.ts'
import {carryRiskScoresForward} from '../risk/risk-assessment.actions.ts'
import {copyUniverseFromLastYear} from '../universe/auditable.actions.ts'
import {
  type AuditUnitYear,
  findDuplicatePlanItem,
  listUnfinishedAuditTeam,
  loadNewYearPlanData,
  type NewYearPlanData,
} from './new-year.store.ts'
import {proposeAuditMonths} from './proposed-months.store.ts'
import {suggestPlanItems} from './suggestions.ts'

const thai = translator('th')

/** Creates the year's plan, and copies the capacity settings from last year's approved plan. */
async function createPlanWithPreviousCapacity(tx: Tx, {unitId, year}: AuditUnitYear): Promise<string> {
  const id = await createAnnualPlan(tx, unitId, year)
  const lastPlan = await findAnnualPlanByYear(tx.db, unitId, year - 1)
  const last = (await listAnnualPlanEditions(tx.db, lastPlan ? [lastPlan.id] : [])).find(
    ({state}) => state === 'approved',
  )
  if (!last) return id
  const {leaveDays, trainingDays, otherDays, reserveDays, reserveBudget} = last
  const {edition} = await lockDraftAnnualPlan(tx, id)
  const days = {leaveDays, trainingDays, otherDays, reserveDays, reserveBudget}
  if (hasChangedFields(edition, days)) await annualPlanEditions.change(tx, edition, days, 'foundation-settled')
  return id
}

/**
 * Locks the year's draft plan, first creating the plan and copying last year's audit universe if they are missing.
 * @throws Refusal conflict
 */
async function openDraft(tx: Tx, before: NewYearPlanData) {
  const {edition} = await lockDraftAnnualPlan(
    tx,
    before.edition?.planId ?? (await createPlanWithPreviousCapacity(tx, before)),
  )
  if (before.copiesUniverse) await copyUniverseFromLastYear(tx, before.unitId, before.year)
  return {...(await loadNewYearPlanData(tx.db, tx.ability, before, tx.today)), edition}
}
type Draft = Awaited<ReturnType<typeof openDraft>>

/**
 * Returns the audit's previous auditors who are still in the unit and not barred from the audit. If none remain,
 * returns all auditors who are not barred.
 */
async function defaultAuditors(
  tx: Tx,
  {unitId, year, auditorIds}: Draft,
  audit: PlannedAuditWithStaff,
): Promise<string[]> {
  const [judged] = await withBarredAuditors(
    tx.db,
    {unitId, fiscalYear: year},
    [{...audit, auditors: auditorIds}],
    tx.today,
  )
  const free = auditorIds.filter((id) => !judged?.barred.includes(id))
  const own = free.filter((id) => audit.auditors.includes(id))
  return own.length > 0 ? own : free
}

const ifCarried = {optional: true, neededWhen: 'carryOver.ifCarried'} as const

export const carryOverDecisionFields = {
  outcome: field.radios(['carried', 'dropped', 'open'], 'carryOver.outcome', {label: 'carryOver.field.outcome'}),
  personDays: field.integer(1, 2000, {
    label: 'carryOver.field.personDays',
    help: 'carryOver.help.personDays',
    ...ifCarried,
  }),
  budget: field.money({zero: true}, {label: 'carryOver.field.budget', help: 'carryOver.help.budget', ...ifCarried}),
  months: field.checkboxes(fiscalMonths.map(String), 'audit.month', {
    label: 'audit.planForm.item.months',
    width: 'short',
    ...ifCarried,
  }),
  reason: field.textarea(4000, {label: 'trail.reason', optional: true, neededWhen: 'carryOver.ifOwn', rows: 2}),
}
type Decision = Input<typeof carryOverDecisionFields> & {key: string}

export function validateCarryOverDecision({key, outcome, ...input}: Decision, audit: UnfinishedAudit): Problem[] {
  const faults: [isWrong: boolean, field: string, key: string][] = [
    [(outcome === 'carried' || outcome === 'dropped') && input.reason === null, 'reason', 'carryOver.problem.reason'],
    [outcome === 'carried' && input.personDays === null, 'personDays', 'form.required'],
    [outcome === 'carried' && input.months?.length === 0, 'months', 'audit.problem.month'],
    [outcome === 'carried' && input.budget === null, 'budget', 'form.required'],
    [outcome === 'carried' && audit.isCancelled, 'outcome', 'carryOver.problem.cancelled'],
    [outcome === 'dropped' && audit.isFieldworkOver, 'outcome', 'carryOver.problem.reportOwed'],
  ]
  return faults.flatMap(([isWrong, name, message]) => (isWrong ? buildFieldError(rowField(name, key), message) : []))
}

const toCarriedItemColumns = ({personDays, budget, months, reason}: Decision) => ({
  personDays: personDays ?? 1,
  budget: budget ?? 0,
  months: JSON.stringify(fiscalMonths.filter((month) => months.includes(String(month)))),
  why: reason,
})

function isChange(decision: Decision, {carried, drop, isDecided}: UnfinishedAudit): boolean {
  if (decision.outcome === 'carried') return !carried || hasChangedFields(carried, toCarriedItemColumns(decision))
  return decision.outcome === 'dropped' ? drop?.reason !== decision.reason : isDecided
}

const requireUnfinishedAudit = ({unfinished}: NewYearPlanData, {key}: Decision) =>
  orNotFound(unfinished.find(({id}) => id === key))

/**
 * Records in the year's draft plan whether each unfinished audit is carried over or dropped. An approved plan gets a
 * new edition.
 * @returns the plan's ID, or null if nothing changed
 * @throws Refusal invalid; conflict: the plan awaits approval, or someone else has decided on an audit meanwhile
 */
export async function recordAuditCarryOverDecisions(
  tx: Tx,
  before: NewYearPlanData,
  decisions: Decision[],
): Promise<string | null> {
  const changes = decisions.filter((each) => isChange(each, requireUnfinishedAudit(before, each)))
  if (changes.length === 0) return null
  if (before.edition?.state === 'approved' || before.edition?.state === 'rejected')
    await draftNextPlanEdition(tx, before.edition.planId, {reason: thai('carryOver.changeReason')})
  const draft = await openDraft(tx, before)
  const {planId, unitId, id: editionId} = draft.edition
  const event = {subjectId: planId, unitId}
  const problems: Problem[] = []
  for (const decision of changes) {
    const audit = requireUnfinishedAudit(draft, decision)
    if (audit.isDecided !== requireUnfinishedAudit(before, decision).isDecided) throw conflict('refusal.changed')
    const {outcome} = decision
    const drop = audit.drop && (await droppedAuditRecords.locked(tx, audit.drop.id, null))
    if (drop && outcome !== 'dropped') await droppedAuditRecords.remove(tx, drop, 'drop-withdrawn', event)
    if (audit.carried && outcome !== 'carried') await removeAnnualPlanItem(tx, planId, audit.carried.id)
    if (outcome === 'carried') problems.push(...(await carryOverAudit(tx, draft, audit, decision)))
    if (outcome !== 'dropped') continue
    const reason = decision.reason ?? ''
    const {id: lineageId, fromYear, agencyId} = audit
    const row = {editionId, lineageId, fromYear, what: formatUnfinishedAuditName(audit), agencyId, reason}
    await droppedAuditRecords.put(tx, drop, row, 'audit-dropped', {...event, reason})
  }
  if (problems.length > 0) throw invalid(problems)
  return planId
}

async function carryOverAudit(tx: Tx, draft: Draft, audit: UnfinishedAudit, decision: Decision): Promise<Problem[]> {
  const {planId, unitId, id: editionId} = draft.edition
  const event = {subjectId: planId, unitId}
  const planned = await listPlanEditionItems(tx.db, editionId)
  const twin = findDuplicatePlanItem({...draft, planned}, audit)
  if (twin && (await listEngagementsByLineage(tx.db, unitId, [twin.lineageId])).some((each) => !each.cancelledOn))
    return [buildFieldError(rowField('outcome', audit.id), 'carryOver.problem.twinOpened')]
  const columns = {...toCarriedItemColumns(decision), lineageId: audit.id, carriedFromYear: audit.fromYear}
  const existing = audit.carried ?? twin
  if (existing) {
    await annualPlanItems.change(
      tx,
      await annualPlanItems.locked(tx, existing.id, null),
      columns,
      'audit-carried',
      event,
    )
    return []
  }
  const {item, engagement, agencyId} = audit
  const auditable = item && draft.thingOf(item)
  if (auditable) await deletePlanOmission(tx.db, editionId, auditable.id)
  const row = {
    ...{editionId, agencyId, ...columns},
    otherAgencyIds: item?.otherAgencyIds ?? null,
    position: (planned.at(-1)?.position ?? 0) + 1,
    what: formatUnfinishedAuditName(audit),
    auditableId: auditable?.id ?? null,
    kind: item?.kind ?? engagement?.kind ?? 'compliance',
    objective: item?.objective ?? thai('carryOver.objective'),
    times: 1,
    auditors: JSON.stringify(await listUnfinishedAuditTeam(tx.db, audit, tx.today)),
    orderedBy: item?.orderedBy ?? null,
    orderLetter: item?.orderLetter ?? null,
    orderedOn: item?.orderedOn ?? null,
  }
  const auditors = JSON.stringify(await defaultAuditors(tx, draft, {...row, ...parsePlanItemMonthsAndAuditors(row)}))
  await annualPlanItems.add(tx, {...row, auditors}, 'audit-carried', event)
  return []
}

type DraftInput = {items: string[]; scoresReason: string | null; omissionReason: string | null}

/**
 * Adds the selected suggested items to the year's draft plan.
 * @returns the plan's ID
 * @throws Refusal invalid, conflict
 */
export async function draftPlanFromSuggestions(tx: Tx, before: NewYearPlanData, input: DraftInput): Promise<string> {
  const draft = await openDraft(tx, before)
  const {unitId, year, edition, basis} = draft
  const suggestions = suggestPlanItems(draft)
  const ticked = suggestions.filter(({id}) => input.items.includes(id))
  if (ticked.length < input.items.length) throw invalidField('items', 'planDraft.problem.gone')
  if (input.scoresReason)
    await carryRiskScoresForward(tx, unitId, {year, things: pluckIds(draft.scoresToCarry), reason: input.scoresReason})
  const unordered = {orderedBy: null, orderLetter: null, orderedOn: null, version: 0}
  const proposed = await proposeAuditMonths(tx.db, draft, suggestions)
  for (const suggestion of ticked) {
    const values = {...suggestion.values, months: proposed.ofSuggestion(suggestion.id).months}
    const auditors = await defaultAuditors(tx, draft, values)
    await addAnnualPlanItem(tx, edition.planId, {...values, kind: values.kind as AuditKind, auditors, ...unordered})
  }
  if (input.omissionReason)
    for (const {id, reason} of await listOmittedHighRisks(tx.db, edition.id, {unitId, year, highFrom: basis.highFrom}))
      if (reason === null) await recordPlanOmission(tx, edition.planId, id, {reason: input.omissionReason})
  return edition.planId
}
