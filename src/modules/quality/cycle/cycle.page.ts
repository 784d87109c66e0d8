import {type Day, daysBetween, formatDay, yearOf} from '#thai'
import type {PageViewerContext} from '#web'
import {assessmentPath, isSelfAssessment} from '../assessment/assessment.ts'
import {assessmentKindLabel} from '../assessment/assessment-text.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {type AssessmentCycle, cycleStepStatus} from './cycle.ts'
import {isPreparationStepDone, type PreparationStepLink} from './step-work.ts'
import type {CycleStepTable} from './tables.ts'

type Reader = Pick<PageViewerContext, 'lang' | 'today' | 't'>
type Mark = {id: string; day: Day; what: string; href: string | null; tone: string}
type CyclePanelData = {
  cycle: AssessmentCycle
  rows: readonly QualityAssessmentTable[]
  /** The unfinished preparation tasks for the next external assessment. */
  steps?: readonly CycleStepTable[]
}

/** The years between two external assessments as a timeline: what has been done, today, and what is due. */
export function buildAssessmentTimelinePanel({cycle, rows, steps = []}: CyclePanelData, reader: Reader) {
  const {lang, today, t} = reader
  const {from, dueOn} = cycle
  const summary = {...summariseCycle(cycle, rows, reader), steps: nextSteps(steps, reader)}
  if (from === null || dueOn === null) return {...summary, title: t('cycle.title'), marks: []}
  const mark = (id: string, day: Day, what: string, tone: string, href: string | null = null): Mark => ({
    id,
    day,
    what,
    href,
    tone,
  })
  const done = rows.flatMap((row) =>
    row.completedOn !== null && row.completedOn >= from
      ? [mark(row.id, row.completedOn, assessmentKindLabel(row, lang, t), 'good', assessmentPath(row.id))]
      : [],
  )
  const marks = [
    ...(cycle.counts === 'establishment' ? [mark('from', from, t('cycle.established'), 'neutral')] : []),
    ...done,
    mark('now', today, t('cycle.now'), 'info'),
    mark('due', dueOn, t('cycle.due'), dueOn < today ? 'danger' : 'attention'),
  ].sort((a, b) => (a.day < b.day ? -1 : 1))
  return {...summary, title: t('cycle.every', {years: yearOf(dueOn) - yearOf(from)}), marks}
}

/** How many upcoming steps the cycle panel shows. The assessment's own page lists all steps. */
const stepsShown = 3

const nextSteps = (steps: readonly CycleStepTable[], {today, t}: Reader) =>
  steps.slice(0, stepsShown).map((step) => {
    const status = cycleStepStatus(step, today)
    return {
      label: step.name,
      note: t(step.ownerName === null ? 'cycle.nextStep' : 'cycle.nextStepOf', {
        day: step.dueOn,
        name: step.ownerName ?? '',
      }),
      href: assessmentPath(step.assessmentId),
      tone: status === 'late' ? 'danger' : tones[status],
    }
  })

/** Summarises when the next external assessment is due, and links to the assessment in preparation, if any. */
function summariseCycle(
  {from, counts, dueOn, warnOn}: AssessmentCycle,
  rows: readonly QualityAssessmentTable[],
  {lang, today, t}: Reader,
) {
  if (from === null || dueOn === null || warnOn === null)
    return {tone: 'attention', text: t('cycle.unknown'), dueOn: null, underWay: null}
  const values = {from: formatDay(from, lang, 'long'), day: formatDay(dueOn, lang, 'long')}
  const coming = rows.find((row) => !isSelfAssessment(row) && row.completedOn === null)
  const key = dueOn < today ? 'over' : warnOn <= today ? 'near' : 'far'
  return {
    tone: {over: 'danger', near: 'attention', far: 'good'}[key],
    text: `${t(`cycle.since.${counts}`, values)} ${t(`cycle.${key}`, {...values, days: Math.abs(daysBetween(today, dueOn))})}`,
    dueOn,
    underWay: coming
      ? {href: assessmentPath(coming.id), label: t('cycle.underWay', {kind: assessmentKindLabel(coming, lang, t)})}
      : null,
  }
}

const tones = {done: 'good', late: 'attention', soon: 'info', ahead: 'neutral'} as const

/**
 * Builds the table rows for the tasks that prepare an external assessment. `taskOf` returns the link to the page where
 * a task is done, and is null for users who may not edit the tasks.
 */
export const buildPreparationStepRows = (
  steps: readonly CycleStepTable[],
  ofUnit: readonly QualityAssessmentTable[],
  taskOf: ((step: CycleStepTable) => PreparationStepLink | null) | null,
  {lang, today, t}: Reader,
) =>
  steps.map((step) => {
    const status = isPreparationStepDone(step, ofUnit) ? 'done' : cycleStepStatus(step, today)
    const task = taskOf?.(step) ?? null
    return {
      id: step.id,
      name: step.name,
      documents: step.documents?.replaceAll('\n', ' · ') ?? null,
      owner: step.ownerName,
      dueOn: formatDay(step.dueOn, lang, 'short'),
      doneOn: step.doneOn === null ? null : formatDay(step.doneOn, lang, 'short'),
      reference: step.reference,
      note: step.note,
      badge: {tone: tones[status], label: t(`cycle.step.${status}`)},
      href: taskOf ? cycleStepPath(step) : null,
      work: task && {label: task.label, href: task.href},
      tick: step.doneOn === null && task?.doneOn ? t('cycle.work.tick', {day: task.doneOn}) : null,
    }
  })

export const cycleStepPath = ({assessmentId, id}: Pick<CycleStepTable, 'assessmentId' | 'id'>): string =>
  `${assessmentPath(assessmentId)}/steps/${id}`
