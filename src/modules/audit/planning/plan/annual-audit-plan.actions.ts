import {assertVersionUnchanged, can, type Deps, insertOrRejectDuplicate, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, notFound, type Problem, readJson} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  isBeingCorrected,
  resolveSubmissionDate,
  submitForApproval,
} from '#services/approvals'
import {listAuditableAgencies, validateFurtherAgencies} from '../../agencies.ts'
import {buildApprovalOutcomeColumns} from '../../approval.ts'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import {followPlanEdition} from '../../fieldwork/engagement/plan-item.actions.ts'
import {buildFixPlanItemsHint} from '../../set-up.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, PlanItemTable} from '../../tables.ts'
import {listOpenAuditUnits, visibleAuditors} from '../auditor/auditor.store.ts'
import {listLongTermPlansCoveringYear} from '../long-term-plan/long-term-audit-plan.store.ts'
import {freezeRiskAssessment, unfreezeRiskAssessment} from '../risk/risk-freeze.ts'
import {visibleAuditable} from '../universe/auditable.store.ts'
import {validateAuditableAgency} from '../universe/auditable-choice.ts'
import type {PlanBasisAndCapacityInput, PlanItemInput, PlanItemValues} from './annual-audit-plan.fields.ts'
import {
  annualAuditPlans,
  annualPlanEditions,
  listAnnualPlanEditions,
  supersedePlanEditions,
} from './annual-audit-plan.store.ts'
import {annualPlanApprovalKindName, carryOverPath, planPath} from './annual-audit-plan.ts'
import {droppedAuditRecords, listDroppedAudits, listUnfinishedAudits} from './carry-over.store.ts'
import {
  annualPlanItems,
  deletePlanOmission,
  insertPlanOmissions,
  listPlanEditionItems,
  listPlanOmissions,
} from './plan-item.store.ts'
import {isSameAudit} from './plan-matching.ts'
import {
  countAuditorsForYear,
  hasAuditorUntilYearEnd,
  parsePlanItemMonthsAndAuditors,
  validatePlanStaffing,
  withCurrentAuditorCount,
} from './plan-staff.store.ts'

/**
 * The default days per auditor that are unavailable for audits: leave, about 40 hours of training, and other work. The
 * unit can enter its own numbers.
 */
const defaultCapacitySettings = {leaveDays: 10, trainingDays: 6, otherDays: 20, reserveDays: 0, reserveBudget: 0}

const noEarlierApproval = {earlierOn: null, earlierBy: null, earlierLetter: null}
const undecided = {state: 'draft', approvedOn: null, approvedBy: null, decisionId: null} as const

/**
 * Creates a year's annual plan with its first edition as a draft.
 * @throws Refusal invalid at `year`: the year already has a plan
 */
export async function createAnnualPlan(tx: Tx, unitId: string, year: number): Promise<string> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('draft', 'AnnualAuditPlan', {unitId})
  const plan = {unitId, provinceId: unit.provinceId, fiscalYear: year}
  const planId = await insertOrRejectDuplicate(
    {execute: () => annualAuditPlans.add(tx, 'draft', plan, 'drafted')},
    () => invalidField('year', 'audit.problem.planThere', {year}),
  )
  const [longTerm] = await listLongTermPlansCoveringYear(tx.db, unitId, year)
  await annualPlanEditions.insert(tx, {
    planId,
    unitId,
    number: 1,
    ...undecided,
    longTermPlanId: longTerm?.id ?? null,
    auditors: await countAuditorsForYear(tx.db, plan),
    ...defaultCapacitySettings,
  })
  return planId
}

type DraftPlan = {plan: AnnualAuditPlanTable; edition: PlanEditionTable}

/**
 * Locks an annual plan and its draft edition.
 * @throws Refusal not-found, forbidden; conflict: the plan has no draft
 */
export async function lockDraftAnnualPlan(
  tx: Tx,
  planId: string,
  action: 'draft' | 'propose' = 'draft',
): Promise<DraftPlan> {
  const plan = await annualAuditPlans.lockForUpdate(tx, planId, action, null)
  const [latest] = await listAnnualPlanEditions(tx.db, [planId])
  if (!latest) throw notFound()
  if (latest.state !== 'draft' && !isBeingCorrected(tx, planId)) throw conflict('audit.problem.notADraft')
  return {plan, edition: await annualPlanEditions.locked(tx, latest.id, null)}
}

/**
 * Saves a draft annual plan's rationale, the long-term plan that it cites, and the figures from which the auditors'
 * available days are calculated.
 * @throws Refusal invalid at `longTermPlanId`; conflict
 */
export async function savePlanBasisAndCapacity(
  tx: Tx,
  planId: string,
  {version, ...input}: PlanBasisAndCapacityInput,
): Promise<void> {
  const {plan, edition} = await lockDraftAnnualPlan(tx, planId)
  assertVersionUnchanged(edition, version)
  const known = await listLongTermPlansCoveringYear(tx.db, plan.unitId, plan.fiscalYear)
  if (input.longTermPlanId !== null && !known.some(({id}) => id === input.longTermPlanId))
    throw invalidField('longTermPlanId', 'form.choiceUnknown')
  if (input.earlierOn !== null && input.earlierOn > tx.today) throw invalidField('earlierOn', 'audit.problem.notYet')
  // Only the plan's first edition can have been approved before the office started using Mukda. For later editions,
  // clear the fields that describe such an approval.
  const changes = edition.number === 1 ? input : {...input, ...noEarlierApproval}
  // Use the auditor count that the form displayed as the old value. The audit trail then logs a change in that count
  // only if the user really edited it.
  await annualPlanEditions.change(
    tx,
    await withCurrentAuditorCount(tx.db, plan, edition),
    changes,
    'foundation-settled',
  )
}

/**
 * Submits the draft plan to the governor and freezes its risk assessment.
 * @throws Refusal conflict: the plan has no items, names closed agencies or departing auditors, or treats a finished
 * audit as unfinished
 */
export async function submitAnnualPlanForApproval(
  tx: Tx,
  deps: Deps,
  planId: string,
  input: ApprovalSubmissionInput,
): Promise<string> {
  const {plan, edition} = await lockDraftAnnualPlan(tx, planId, 'propose')
  const planned = await listPlanEditionItems(tx.db, edition.id)
  if (planned.length === 0) throw conflict('audit.problem.noItems', buildFixPlanItemsHint(planPath(planId)))
  if (planned.some(({agencyClosedOn}) => agencyClosedOn !== null)) throw conflict('audit.problem.closedAgencies')
  if (
    (await listUnfinishedAudits(tx.db, plan.unitId, plan.fiscalYear, resolveSubmissionDate(tx, input))).some(
      ({outdatedOn}) => outdatedOn,
    )
  ) {
    const remedy = {label: 'carryOver.title', href: `${carryOverPath}?year=${plan.fiscalYear}`}
    throw conflict('carryOver.problem.outdated', {remedy})
  }
  // A plan approved before the office used Mukda is recorded unchanged, even if it names auditors who have left.
  const namesLeaver =
    !edition.earlierOn &&
    (await validatePlanStaffing(tx.db, plan, planned.map(parsePlanItemMonthsAndAuditors))).length > 0
  if (namesLeaver && (await hasAuditorUntilYearEnd(tx.db, plan))) throw conflict('auditHandover.items')
  await freezeRiskAssessment(tx, plan)
  const {auditors} = await withCurrentAuditorCount(tx.db, plan, edition)
  const {after} = await annualPlanEditions.update(tx, edition, {state: 'proposed', auditors})
  const decisionId = await submitForApproval(tx, deps, {
    matter: annualPlanApprovalKindName,
    subjectId: plan.id,
    ...input,
  })
  annualAuditPlans.tell(tx, plan, 'proposed', {after: {...after, edition: edition.number, decisionId}})
  return decisionId
}

/** Applies the governor's decision on an edition to the plan. */
export async function applyAnnualPlanDecision(tx: Tx, planId: string, ended: ApprovalResult): Promise<void> {
  const plan = await annualAuditPlans.locked(tx, planId, null)
  const [latest, ...earlier] = await listAnnualPlanEditions(tx.db, [planId])
  if (latest?.state !== 'proposed') throw notFound()
  const edition = await annualPlanEditions.locked(tx, latest.id, null)
  const changes = withEarlierApproval(edition, buildApprovalOutcomeColumns(ended))
  await annualPlanEditions.update(tx, edition, changes)
  if (changes.state === 'approved') {
    await supersedePlanEditions(tx.db, edition)
    const before = earlier.find(({state}) => state === 'approved')
    if (before) await followPlanEdition(tx, before, edition)
    // An earlier approval by an unauthorised person is replaced by this approval.
    if (plan.approvedOn === null || plan.approvedBy === 'other')
      await annualAuditPlans.update(tx, plan, {approvedOn: changes.approvedOn, approvedBy: changes.approvedBy})
  } else if (plan.approvedOn === null) await unfreezeRiskAssessment(tx, plan)
  annualAuditPlans.tell(tx, plan, ended.state, {after: {edition: edition.number, day: ended.on}})
}

/**
 * Keeps the original approval date and approver of a plan that was approved before the office used Mukda. The new
 * decision only confirms them.
 */
const withEarlierApproval = (edition: PlanEditionTable, changes: ReturnType<typeof buildApprovalOutcomeColumns>) =>
  changes.state === 'approved' && edition.earlierOn !== null
    ? {...changes, approvedOn: edition.earlierOn, approvedBy: edition.earlierBy}
    : changes

/** Creates a new edition of an approved plan, with all items of the one in force. */
export async function draftNextPlanEdition(tx: Tx, planId: string, {reason}: {reason: string}): Promise<void> {
  const plan = await annualAuditPlans.lockForUpdate(tx, planId, 'draft', null)
  const all = await listAnnualPlanEditions(tx.db, [planId])
  if (all.some(({state}) => state === 'draft' || state === 'proposed')) throw conflict('audit.problem.draftThere')
  const from = all.find(({state}) => state === 'approved') ?? all[0]
  if (!from) throw notFound()
  const {id: _, ...same} = from
  const number = (all[0]?.number ?? 0) + 1
  const next = {...same, number, ...undecided, changeReason: reason, ...noEarlierApproval}
  const {id: editionId} = await insertOrRejectDuplicate({execute: () => annualPlanEditions.insert(tx, next)}, () =>
    conflict('audit.problem.draftThere'),
  )
  const copies = (await listPlanEditionItems(tx.db, from.id)).map(
    ({id: _id, agencyName: _a, agencyClosedOn: _c, agencies: _all, risk: _r, ...item}) => ({...item, editionId}),
  )
  await annualPlanItems.insertAll(tx, copies)
  for (const {agencyName: _a, agencyClosedOn: _c, ...drop} of await listDroppedAudits(tx.db, from.id))
    await droppedAuditRecords.insert(tx, {...drop, editionId})
  await insertPlanOmissions(
    tx.db,
    (await listPlanOmissions(tx.db, from.id)).map((each) => ({...each, editionId})),
  )
  annualAuditPlans.tell(tx, plan, 'edition-begun', {after: {edition: number}, reason})
}

/**
 * Records the letter that published the plan to the agencies.
 * @throws Refusal invalid: the date is before the plan's approval, or in the future
 */
export async function publishPlan(
  tx: Tx,
  planId: string,
  {publishedOn, publishedLetter}: {publishedOn: string; publishedLetter: string},
): Promise<void> {
  const plan = await annualAuditPlans.lockForUpdate(tx, planId, 'propose', null)
  if (plan.approvedOn === null) throw conflict('audit.problem.notApproved')
  if (publishedOn > tx.today) throw invalidField('publishedOn', 'audit.problem.notYet')
  await annualAuditPlans.change(tx, plan, {publishedOn, publishedLetter}, 'published')
}

/**
 * Validates a plan item against the stored agencies, auditable areas, auditors and carried-over audits.
 * @throws Refusal invalid, with all field errors together
 */
async function validatePlanItem(
  tx: Tx,
  {plan, edition}: DraftPlan,
  input: PlanItemValues,
  current: PlanItemTable | null,
): Promise<void> {
  const problems: Problem[] = []
  const addProblem = (field: string, key: string) => problems.push({field, message: {key}})
  const agency = (await listAuditableAgencies(tx.db)).find(({id}) => id === input.agencyId)
  if (!agency) addProblem('agencyId', 'form.choiceUnknown')
  else if (agency.closedOn !== null) addProblem('agencyId', 'audit.problem.agencyClosed')
  const {otherAgencyIds = []} = input
  if (otherAgencyIds.length > 0 && isConsulting(input))
    addProblem('otherAgencyIds', 'engagementAgency.problem.consulting')
  else {
    const added = otherAgencyIds.filter((id) => !current?.otherAgencyIds?.includes(id))
    problems.push(
      ...(await validateFurtherAgencies(tx.db, 'otherAgencyIds', added, 1 + otherAgencyIds.length - added.length)),
    )
  }
  if (input.auditableId !== null) {
    const auditable = await visibleAuditable(tx.db, tx.ability, input.auditableId)
    if (!auditable || auditable.unitId !== plan.unitId || auditable.fiscalYear !== plan.fiscalYear)
      addProblem('auditableId', 'form.choiceUnknown')
    else if (auditable.withinRemit === 0) addProblem('auditableId', 'audit.problem.outsideRemit')
    else problems.push(...validateAuditableAgency(auditable, input.agencyId))
  }
  const carried = (await listPlanEditionItems(tx.db, edition.id)).filter(
    ({carriedFromYear}) => carriedFromYear !== null,
  )
  const isNewName = !current || !isSameAudit(current, input)
  if (isNewName && carried.some((item) => isSameAudit(item, input))) addProblem('what', 'carryOver.problem.twin')
  // The agency of an audit carried over from an earlier year's plan cannot be changed, unless that agency was closed or
  // merged. A change would make the existing engagement count as an audit of a different agency.
  if (carried.some((item) => item.id === current?.id && item.agencyId !== input.agencyId && !item.agencyClosedOn))
    addProblem('agencyId', 'carryOver.problem.agency')
  const people = new Set((await visibleAuditors(tx.db, tx.ability)).map(({id}) => id))
  const before = current ? readJson(current.auditors) : []
  if (input.auditors.some((id) => !people.has(id) && !before.includes(id))) addProblem('auditors', 'form.choiceUnknown')
  if (input.orderedOn !== null && input.orderedOn > tx.today) addProblem('orderedOn', 'audit.problem.notYet')
  if (problems.length > 0) throw invalid(problems)
}

const toItemColumns = ({months, auditors, otherAgencyIds = [], ...rest}: PlanItemValues) => ({
  ...rest,
  otherAgencyIds: otherAgencyIds.length > 0 ? JSON.stringify(otherAgencyIds) : null,
  months: JSON.stringify(months),
  auditors: JSON.stringify(auditors),
})

const planEventTarget = ({plan}: DraftPlan) => ({subjectId: plan.id, unitId: plan.unitId})

/** Adds an audit to the draft plan, and deletes any recorded reason for omitting its auditable area. */
export async function addAnnualPlanItem(
  tx: Tx,
  planId: string,
  {version: _version, ...input}: PlanItemInput,
): Promise<string> {
  const draft = await lockDraftAnnualPlan(tx, planId)
  await validatePlanItem(tx, draft, input, null)
  const editionId = draft.edition.id
  const id = newId()
  const position = ((await listPlanEditionItems(tx.db, editionId)).at(-1)?.position ?? 0) + 1
  if (input.auditableId) await deletePlanOmission(tx.db, editionId, input.auditableId)
  const row = {editionId, lineageId: id, position, ...toItemColumns(input)}
  return annualPlanItems.add(tx, row, 'item-added', planEventTarget(draft), id)
}

export async function changeAnnualPlanItem(tx: Tx, planId: string, itemId: string, {version, ...input}: PlanItemInput) {
  const draft = await lockDraftAnnualPlan(tx, planId)
  const item = await annualPlanItems.locked(tx, itemId, version, {editionId: draft.edition.id})
  await validatePlanItem(tx, draft, input, item)
  if (input.auditableId) await deletePlanOmission(tx.db, draft.edition.id, input.auditableId)
  await annualPlanItems.change(tx, item, toItemColumns(input), 'item-changed', planEventTarget(draft))
}

export async function removeAnnualPlanItem(tx: Tx, planId: string, itemId: string): Promise<void> {
  const draft = await lockDraftAnnualPlan(tx, planId)
  const item = await annualPlanItems.locked(tx, itemId, null, {editionId: draft.edition.id})
  await annualPlanItems.remove(tx, item, 'item-removed', planEventTarget(draft))
}

/** Records why a high-risk area is not in the plan, replacing any earlier reason. */
export async function recordPlanOmission(tx: Tx, planId: string, auditableId: string, {reason}: {reason: string}) {
  const {plan, edition} = await lockDraftAnnualPlan(tx, planId)
  const auditable = await visibleAuditable(tx.db, tx.ability, auditableId)
  if (!auditable || auditable.unitId !== plan.unitId || auditable.fiscalYear !== plan.fiscalYear) throw notFound()
  if ((await listPlanEditionItems(tx.db, edition.id)).some((item) => item.auditableId === auditableId))
    throw conflict('audit.problem.inPlan')
  await deletePlanOmission(tx.db, edition.id, auditableId)
  await insertPlanOmissions(tx.db, [{editionId: edition.id, auditableId, reason}])
  annualAuditPlans.tell(tx, plan, 'left-out', {after: {auditableId}, reason})
}
