import {assertUnchanged, can, type Deps, insertOrRefuse, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, notFound, type Problem, readJson} from '#lib'
import {type Ended, isBeingCorrected, proposalDay, propose, type Routing} from '#services/approvals'
import {agencies} from '../../agencies.ts'
import {changesOf} from '../../approval.ts'
import {toItems} from '../../set-up.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, PlanItemTable} from '../../tables.ts'
import {auditUnits, visibleAuditors} from '../auditor/auditor.store.ts'
import {longTermPlansFor} from '../long-term-plan/long-term-audit-plan.store.ts'
import {freezeAssessment, thawAssessment} from '../risk/risk-freeze.ts'
import {visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems} from '../universe/subject-choice.ts'
import type {PlanFoundation, PlanItemInput, PlanItemValues} from './annual-audit-plan.fields.ts'
import {editions, editionsOfPlans, plans, supersedeEditions} from './annual-audit-plan.store.ts'
import {carryOverPath, planMatter, planPath} from './annual-audit-plan.ts'
import {drops, dropsOf, unfinishedAudits} from './carry-over.store.ts'
import {deleteOmission, insertOmissions, items, itemsOf, omissionsOf} from './plan-item.store.ts'
import {isSameAudit} from './plan-matching.ts'
import {hasStayingAuditor, headcount, listsOf, staffProblems, withHeadcount} from './plan-staff.store.ts'

/**
 * The default days per auditor that are unavailable for audits: leave, about 40 hours of training, and other work. The
 * unit can enter its own numbers.
 */
const usual = {leaveDays: 10, trainingDays: 6, otherDays: 20, reserveDays: 0, reserveBudget: 0}

const notEarlier = {earlierOn: null, earlierBy: null, earlierLetter: null}
const undecided = {state: 'draft', approvedOn: null, approvedBy: null, decisionId: null} as const

/**
 * Creates a year's annual plan with its first edition as a draft.
 * @throws Refusal invalid at `year`: the year already has a plan
 */
export async function makePlan(tx: Tx, unitId: string, year: number): Promise<string> {
  const unit = (await auditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('draft', 'AnnualAuditPlan', {unitId})
  const plan = {unitId, provinceId: unit.provinceId, fiscalYear: year}
  const planId = await insertOrRefuse({execute: () => plans.add(tx, 'draft', plan, 'drafted')}, () =>
    invalidField('year', 'audit.problem.planThere', {year}),
  )
  const [longTerm] = await longTermPlansFor(tx.db, unitId, year)
  await editions.insert(tx, {
    planId,
    unitId,
    number: 1,
    ...undecided,
    longTermPlanId: longTerm?.id ?? null,
    auditors: await headcount(tx.db, plan),
    ...usual,
  })
  return planId
}

type DraftPlan = {plan: AnnualAuditPlanTable; edition: PlanEditionTable}

/**
 * Locks an annual plan and its draft edition.
 * @throws Refusal not-found, forbidden; conflict: the plan has no draft
 */
export async function draftOf(tx: Tx, planId: string, action: 'draft' | 'propose' = 'draft'): Promise<DraftPlan> {
  const plan = await plans.lockForUpdate(tx, planId, action, null)
  const [latest] = await editionsOfPlans(tx.db, [planId])
  if (!latest) throw notFound()
  if (latest.state !== 'draft' && !isBeingCorrected(tx, planId)) throw conflict('audit.problem.notADraft')
  return {plan, edition: await editions.locked(tx, latest.id, null)}
}

/** Saves the basis and the capacity of the plan. @throws Refusal invalid at `longTermPlanId`; conflict */
export async function settleFoundation(tx: Tx, planId: string, {version, ...input}: PlanFoundation): Promise<void> {
  const {plan, edition} = await draftOf(tx, planId)
  assertUnchanged(edition, version)
  const known = await longTermPlansFor(tx.db, plan.unitId, plan.fiscalYear)
  if (input.longTermPlanId !== null && !known.some(({id}) => id === input.longTermPlanId))
    throw invalidField('longTermPlanId', 'form.choiceUnknown')
  if (input.earlierOn !== null && input.earlierOn > tx.today) throw invalidField('earlierOn', 'audit.problem.notYet')
  // Only a first edition can have been approved before the office started using Mukda.
  const changes = edition.number === 1 ? input : {...input, ...notEarlier}
  // Compares with the headcount that the form showed, so that the audit trail records the number of auditors only if
  // the user changed it.
  await editions.change(tx, await withHeadcount(tx.db, plan, edition), changes, 'foundation-settled')
}

/**
 * Submits the draft plan to the governor and freezes its risk assessment.
 * @throws Refusal conflict: the plan has no items, names closed agencies or departing auditors, or treats a finished
 * audit as unfinished
 */
export async function proposePlan(tx: Tx, deps: Deps, planId: string, input: Routing): Promise<string> {
  const {plan, edition} = await draftOf(tx, planId, 'propose')
  const planned = await itemsOf(tx.db, edition.id)
  if (planned.length === 0) throw conflict('audit.problem.noItems', toItems(planPath(planId)))
  if (planned.some(({agencyClosedOn}) => agencyClosedOn !== null)) throw conflict('audit.problem.closedAgencies')
  if (
    (await unfinishedAudits(tx.db, plan.unitId, plan.fiscalYear, proposalDay(tx, input))).some(
      ({outdatedOn}) => outdatedOn,
    )
  ) {
    const remedy = {label: 'carryOver.title', href: `${carryOverPath}?year=${plan.fiscalYear}`}
    throw conflict('carryOver.problem.outdated', {remedy})
  }
  // A plan approved before the office used Mukda is recorded unchanged, even if it names auditors who have left.
  const namesLeaver = !edition.earlierOn && (await staffProblems(tx.db, plan, planned.map(listsOf))).length > 0
  if (namesLeaver && (await hasStayingAuditor(tx.db, plan))) throw conflict('auditHandover.items')
  await freezeAssessment(tx, plan)
  const {auditors} = await withHeadcount(tx.db, plan, edition)
  const {after} = await editions.update(tx, edition, {state: 'proposed', auditors})
  const decisionId = await propose(tx, deps, {matter: planMatter, subjectId: plan.id, ...input})
  plans.tell(tx, plan, 'proposed', {after: {...after, edition: edition.number, decisionId}})
  return decisionId
}

/** Applies the governor's decision on an edition to the plan. */
export async function planEnded(tx: Tx, planId: string, ended: Ended): Promise<void> {
  const plan = await plans.locked(tx, planId, null)
  const [latest] = await editionsOfPlans(tx.db, [planId])
  if (latest?.state !== 'proposed') throw notFound()
  const edition = await editions.locked(tx, latest.id, null)
  const changes = recordedAs(edition, changesOf(ended))
  await editions.update(tx, edition, changes)
  if (changes.state === 'approved') {
    await supersedeEditions(tx.db, edition)
    // An earlier approval by an unauthorised person is replaced by this approval.
    if (plan.approvedOn === null || plan.approvedBy === 'other')
      await plans.update(tx, plan, {approvedOn: changes.approvedOn, approvedBy: changes.approvedBy})
  } else if (plan.approvedOn === null) await thawAssessment(tx, plan)
  plans.tell(tx, plan, ended.state, {after: {edition: edition.number, day: ended.on}})
}

/**
 * Keeps the original approval date and approver of a plan that was approved before the office used Mukda. The new
 * decision only confirms them.
 */
const recordedAs = (edition: PlanEditionTable, changes: ReturnType<typeof changesOf>) =>
  changes.state === 'approved' && edition.earlierOn !== null
    ? {...changes, approvedOn: edition.earlierOn, approvedBy: edition.earlierBy}
    : changes

/** Creates a new edition of an approved plan, with all items of the one in force. */
export async function beginEdition(tx: Tx, planId: string, {reason}: {reason: string}): Promise<void> {
  const plan = await plans.lockForUpdate(tx, planId, 'draft', null)
  const all = await editionsOfPlans(tx.db, [planId])
  if (all.some(({state}) => state === 'draft' || state === 'proposed')) throw conflict('audit.problem.draftThere')
  const from = all.find(({state}) => state === 'approved') ?? all[0]
  if (!from) throw notFound()
  const {id: _, ...same} = from
  const number = (all[0]?.number ?? 0) + 1
  const next = {...same, number, ...undecided, changeReason: reason, ...notEarlier}
  const {id: editionId} = await insertOrRefuse({execute: () => editions.insert(tx, next)}, () =>
    conflict('audit.problem.draftThere'),
  )
  const copies = (await itemsOf(tx.db, from.id)).map(
    ({id: _id, agencyName: _a, agencyClosedOn: _c, risk: _r, ...item}) => ({...item, editionId}),
  )
  await items.insertAll(tx, copies)
  for (const {agencyName: _a, agencyClosedOn: _c, ...drop} of await dropsOf(tx.db, from.id))
    await drops.insert(tx, {...drop, editionId})
  await insertOmissions(
    tx.db,
    (await omissionsOf(tx.db, from.id)).map((each) => ({...each, editionId})),
  )
  plans.tell(tx, plan, 'edition-begun', {after: {edition: number}, reason})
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
  const plan = await plans.lockForUpdate(tx, planId, 'propose', null)
  if (plan.approvedOn === null) throw conflict('audit.problem.notApproved')
  if (publishedOn > tx.today) throw invalidField('publishedOn', 'audit.problem.notYet')
  if (publishedOn < plan.approvedOn) throw invalidField('publishedOn', 'audit.problem.beforeApproval')
  await plans.change(tx, plan, {publishedOn, publishedLetter}, 'published')
}

/**
 * Validates a plan item against the stored agencies, auditable areas, auditors and carried-over audits.
 * @throws Refusal invalid, with all field errors together
 */
async function assertKnown(
  tx: Tx,
  {plan, edition}: DraftPlan,
  input: PlanItemValues,
  current: PlanItemTable | null,
): Promise<void> {
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  const agency = (await agencies(tx.db)).find(({id}) => id === input.agencyId)
  if (!agency) wrong('agencyId', 'form.choiceUnknown')
  else if (agency.closedOn !== null) wrong('agencyId', 'audit.problem.agencyClosed')
  if (input.auditableId !== null) {
    const thing = await visibleAuditable(tx.db, tx.ability, input.auditableId)
    if (!thing || thing.unitId !== plan.unitId || thing.fiscalYear !== plan.fiscalYear)
      wrong('auditableId', 'form.choiceUnknown')
    else if (thing.withinRemit === 0) wrong('auditableId', 'audit.problem.outsideRemit')
    else problems.push(...agencyProblems(thing, input.agencyId))
  }
  const carried = (await itemsOf(tx.db, edition.id)).filter(({carriedFromYear}) => carriedFromYear !== null)
  const isNewName = !current || !isSameAudit(current, input)
  if (isNewName && carried.some((item) => isSameAudit(item, input))) wrong('what', 'carryOver.problem.twin')
  // A carried-over item keeps its agency unless that agency was closed or merged. Otherwise its engagement would count
  // as an audit of another agency.
  if (carried.some((item) => item.id === current?.id && item.agencyId !== input.agencyId && !item.agencyClosedOn))
    wrong('agencyId', 'carryOver.problem.agency')
  const people = new Set((await visibleAuditors(tx.db, tx.ability)).map(({id}) => id))
  const before = current ? readJson(current.auditors) : []
  if (input.auditors.some((id) => !people.has(id) && !before.includes(id))) wrong('auditors', 'form.choiceUnknown')
  if (input.orderedOn !== null && input.orderedOn > tx.today) wrong('orderedOn', 'audit.problem.notYet')
  if (problems.length > 0) throw invalid(problems)
}

const columnsOf = ({months, auditors, ...rest}: PlanItemValues) => ({
  ...rest,
  months: JSON.stringify(months),
  auditors: JSON.stringify(auditors),
})

const ofPlan = ({plan}: DraftPlan) => ({subjectId: plan.id, unitId: plan.unitId})

/** Adds an audit to the draft plan, and deletes any recorded reason for omitting its auditable area. */
export async function addItem(tx: Tx, planId: string, {version: _version, ...input}: PlanItemInput): Promise<string> {
  const draft = await draftOf(tx, planId)
  await assertKnown(tx, draft, input, null)
  const editionId = draft.edition.id
  const id = newId()
  const position = ((await itemsOf(tx.db, editionId)).at(-1)?.position ?? 0) + 1
  if (input.auditableId) await deleteOmission(tx.db, editionId, input.auditableId)
  const row = {editionId, lineageId: id, position, ...columnsOf(input)}
  return items.add(tx, row, 'item-added', ofPlan(draft), id)
}

export async function changeItem(tx: Tx, planId: string, itemId: string, {version, ...input}: PlanItemInput) {
  const draft = await draftOf(tx, planId)
  const item = await items.locked(tx, itemId, version, {editionId: draft.edition.id})
  await assertKnown(tx, draft, input, item)
  if (input.auditableId) await deleteOmission(tx.db, draft.edition.id, input.auditableId)
  await items.change(tx, item, columnsOf(input), 'item-changed', ofPlan(draft))
}

export async function removeItem(tx: Tx, planId: string, itemId: string): Promise<void> {
  const draft = await draftOf(tx, planId)
  const item = await items.locked(tx, itemId, null, {editionId: draft.edition.id})
  await items.remove(tx, item, 'item-removed', ofPlan(draft))
}

/** Records why a high-risk area is not in the plan, replacing any earlier reason. */
export async function leaveOut(tx: Tx, planId: string, auditableId: string, {reason}: {reason: string}) {
  const {plan, edition} = await draftOf(tx, planId)
  const thing = await visibleAuditable(tx.db, tx.ability, auditableId)
  if (!thing || thing.unitId !== plan.unitId || thing.fiscalYear !== plan.fiscalYear) throw notFound()
  if ((await itemsOf(tx.db, edition.id)).some((item) => item.auditableId === auditableId))
    throw conflict('audit.problem.inPlan')
  await deleteOmission(tx.db, edition.id, auditableId)
  await insertOmissions(tx.db, [{editionId: edition.id, auditableId, reason}])
  plans.tell(tx, plan, 'left-out', {after: {auditableId}, reason})
}
