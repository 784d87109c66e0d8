// The planned activities of a year, and what became of each.
import type {Reader, Translate} from '#core'
import {formatDay} from '#thai'
import {activitiesOf, readPlannedActivities} from './ethics.store.ts'

/** A planned activity counts as held only if a recorded activity refers to it. */
export async function readPlanProgress(db: Reader, dutyId: string) {
  const activities = await activitiesOf(db, dutyId)
  return (await readPlannedActivities(db, dutyId)).map((planned) => ({
    ...planned,
    heldOn: activities.find(({plannedId}) => plannedId === planned.id)?.heldOn ?? null,
  }))
}
type Progress = Awaited<ReturnType<typeof readPlanProgress>>[number]

export function describeOutcome({heldOn, notHeldReason}: Progress, t: Translate): string {
  if (heldOn) return t('ethics.outcome.held', {day: heldOn})
  return notHeldReason ? t('ethics.outcome.notHeld', {reason: notHeldReason}) : t('ethics.outcome.open')
}

export async function drawPlanTable(db: Reader, dutyId: string, t: Translate) {
  return {
    head: ['plannedOn', 'activity', 'activityKind', 'target'].map((name) => t(`duty.field.${name}`)),
    rows: (await readPlannedActivities(db, dutyId)).map(({plannedOn, title, kind, target}) => [
      formatDay(plannedOn, 'th', 'short'),
      title,
      t(`duty.activityKind.${kind}`),
      target ?? '-',
    ]),
  }
}

/** Returns the report's comparison with the plan, or no block for a year without a plan. */
export async function drawPlanProgress(db: Reader, dutyId: string, t: Translate) {
  const plan = await readPlanProgress(db, dutyId)
  if (plan.length === 0) return []
  const table = {
    head: [t('duty.field.plannedOn'), t('duty.field.activity'), t('ethics.outcome.title')],
    rows: plan.map((each) => [formatDay(each.plannedOn, 'th', 'short'), each.title, describeOutcome(each, t)]),
  }
  const counts = {planned: plan.length, done: plan.filter(({heldOn}) => heldOn).length}
  return [{heading: t('ethics.progress'), text: t('ethics.progressCount', counts), table}]
}
