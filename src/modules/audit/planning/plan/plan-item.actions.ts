import type {Tx} from '#core'
import {conflict, invalid, newId, notFound, type Problem} from '#lib'
import {agencies} from '../../agencies.ts'
import type {PlanItemTable} from '../../tables.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems} from '../universe/subject-choice.ts'
import {type DraftPlan, draftOf} from './annual-audit-plan.actions.ts'
import type {PlanItemInput, PlanItemValues} from './annual-audit-plan.fields.ts'
import {plans} from './annual-audit-plan.store.ts'
import {deleteOmission, insertOmissions, items, itemsOf} from './plan-item.store.ts'

/** Checks what the form alone cannot tell. @throws Refusal invalid, with all fields at once */
async function assertKnown(
  tx: Tx,
  {plan}: DraftPlan,
  input: PlanItemValues,
  current: PlanItemTable | null,
): Promise<void> {
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  const agency = (await agencies(tx.db, tx.ability)).find(({id}) => id === input.agencyId)
  if (!agency) wrong('agencyId', 'form.choiceUnknown')
  else if (agency.closedOn !== null) wrong('agencyId', 'audit.problem.agencyClosed')
  if (input.auditableId !== null) {
    const thing = await visibleAuditable(tx.db, tx.ability, input.auditableId)
    if (!thing || thing.unitId !== plan.unitId || thing.fiscalYear !== plan.fiscalYear)
      wrong('auditableId', 'form.choiceUnknown')
    else if (thing.withinRemit === 0) wrong('auditableId', 'audit.problem.outsideRemit')
    else problems.push(...agencyProblems(thing, input.agencyId))
  }
  const people = new Set((await visibleAuditors(tx.db, tx.ability)).map(({id}) => id))
  const before = current ? (JSON.parse(current.auditors) as string[]) : []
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

/** Adds an audit to the plan. If its item had been left out with a reason, that reason is removed. */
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

/** Saves why a high-risk item is not in the plan. Replaces an earlier reason. */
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
