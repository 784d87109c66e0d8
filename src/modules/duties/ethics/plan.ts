// A year's planned ethics activities and their outcomes.

import type {Reader, Translate} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import {codedFact, type FactRow, parseNamesAtSubmission} from '#services/approvals'
import {formatDay} from '#thai'
import {readEthicsDocumentState} from './document-state.ts'
import {listEthicsActivities, readPlannedActivities} from './ethics.store.ts'
import {signedEthicsPlanSchema} from './signed-plan.schema.ts'

type Planned = Awaited<ReturnType<typeof readPlannedActivities>>[number]
type PlanRow = Pick<Planned, 'id' | 'kind' | 'title' | 'plannedOn' | 'target' | 'notHeldReason'>

export const parseEthicsPlanSnapshot = createImmutableJsonReader<
  AssertSchemaAccepts<typeof signedEthicsPlanSchema, PlanRow[]>
>('signed plan', signedEthicsPlanSchema)

/** Serialises the planned activities as the JSON snapshot that is stored with an approval request. */
export const serialiseEthicsPlan = (plan: PlanRow[]): string =>
  JSON.stringify(plan, ['id', 'kind', 'title', 'plannedOn', 'target', 'notHeldReason'])

/** Returns the activities of the signed plan with their present outcomes, or null if no plan is signed. */
export async function readSignedEthicsPlan(db: Reader, dutyId: string): Promise<PlanRow[] | null> {
  const {signed} = await readEthicsDocumentState(db, dutyId, 'plan')
  if (!signed) return null
  const current = await readPlannedActivities(db, dutyId)
  const rows = parseEthicsPlanSnapshot(parseNamesAtSubmission(signed)?.plan ?? serialiseEthicsPlan(current))
  return rows.map((row) => ({...row, notHeldReason: (current.find(({id}) => id === row.id) ?? row).notHeldReason}))
}

/**
 * Returns the planned activities with the date on which each was held. A planned activity counts as held only if a
 * recorded activity refers to it.
 */
export async function readEthicsPlanProgress(db: Reader, dutyId: string, plan?: PlanRow[] | null) {
  const activities = await listEthicsActivities(db, dutyId)
  const rows: PlanRow[] = plan ?? (await readPlannedActivities(db, dutyId))
  return rows.map((planned) => ({
    ...planned,
    heldOn: activities.find(({plannedId}) => plannedId === planned.id)?.heldOn ?? null,
  }))
}
type Progress = Awaited<ReturnType<typeof readEthicsPlanProgress>>[number]

export function describeActivityOutcome({heldOn, notHeldReason}: Progress, t: Translate): string {
  if (heldOn) return t('ethics.outcome.held', {day: heldOn})
  return notHeldReason ? t('ethics.outcome.notHeld', {reason: notHeldReason}) : t('ethics.outcome.open')
}

export function buildEthicsPlanTable(plan: PlanRow[], t: Translate) {
  return {
    head: ['plannedOn', 'activity', 'activityKind', 'target'].map((name) => t(`duty.field.${name}`)),
    rows: plan.map(({plannedOn, title, kind, target}) => [
      formatDay(plannedOn, 'th', 'short'),
      title,
      t(`duty.activityKind.${kind}`),
      target ?? '-',
    ]),
  }
}

export const listEthicsPlanFacts = (plan: PlanRow[], t: Translate): FactRow[] =>
  plan.map(({id, title, plannedOn, kind, target}) => ({
    id,
    กิจกรรม: title,
    วันที่ตามแผน: formatDay(plannedOn, 'th', 'short'),
    ประเภท: codedFact(kind, t(`duty.activityKind.${kind}`)),
    เป้าหมาย: target,
  }))

/** Builds the report section that compares the activities held with the plan. It is empty for a year without a plan. */
export function buildPlanProgressSection(plan: Progress[], t: Translate) {
  if (plan.length === 0) return []
  const table = {
    head: [t('duty.field.plannedOn'), t('duty.field.activity'), t('ethics.outcome.title')],
    rows: plan.map((each) => [formatDay(each.plannedOn, 'th', 'short'), each.title, describeActivityOutcome(each, t)]),
  }
  const counts = {planned: plan.length, done: plan.filter(({heldOn}) => heldOn).length}
  return [{heading: t('ethics.progress'), text: t('ethics.progressCount', counts), table}]
}
