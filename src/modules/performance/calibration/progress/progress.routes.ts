import {can, type Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {daysBetween, formatWithCommas} from '#thai'
import {type Ctx, confirmButton, formGroup, pageHead, type Routes, show, withQuery} from '#web'
import {appraisalsPath, formatAppraisalRoundName, roundPath, roundSubject} from '../../round/round.ts'
import {
  appraisalProgressPath,
  buildCalibrationTabs,
  type CalibrationUnitDirectory,
  pendingAppraisalsPath,
} from '../calibration.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import {loadRoundUnitDirectory} from '../round-names.ts'
import {
  buildEmptyCalibrationPage,
  type CalibrationContext,
  canSeeAppraisalProgress,
  canSeeRoundScores,
  loadCalibrationContext,
} from '../round-selection.ts'
import {
  type AppraisalStep,
  appraisalSteps,
  getAppraisalStepDueDate,
  getPendingAppraisalStep,
  isAppraisalStepOverdue,
  remindableAppraisalSteps,
} from '../step.ts'
import {type AppraisalStatusCount, countAppraisalsByUnitAndStatus} from './progress.store.ts'
import {sendAppraisalReminders} from './reminder.actions.ts'
import {loadLastReminderDates} from './reminder.store.ts'

type ProgressPageData = {
  round: CalibrationRound
  counts: readonly AppraisalStatusCount[]
  directory: CalibrationUnitDirectory
  /** The date of the latest reminder for each appraisal step, such as scoring or review, keyed by step. */
  reminded: ReadonlyMap<string, string>
}

type Tally = {total: number; done: number; waiting: Record<AppraisalStep, number>}

/** Totals the appraisals that are pending at each step, and those that are complete. */
function tallyByStep(counts: readonly AppraisalStatusCount[]): Tally {
  const tally: Tally = {total: 0, done: 0, waiting: {agree: 0, score: 0, review: 0, tell: 0, acknowledge: 0}}
  for (const {state, count, agreeing} of counts) {
    tally.total += count
    const step = getPendingAppraisalStep(state, false)
    if (step === null) tally.done += count
    else tally.waiting[step] += count - agreeing
    tally.waiting.agree += agreeing
  }
  return tally
}

/**
 * Builds the page `/appraisal/progress`, which shows each office's pending appraisals by step. Offices with the most
 * overdue appraisals come first.
 */
function progressPage(read: ProgressPageData, reading: CalibrationContext) {
  const {round, counts, directory} = read
  const {reader, rounds} = reading
  const {ability, today, t} = reader
  const title = t('calibration.progress.title')
  const all = tallyByStep(counts)
  const late = appraisalSteps.filter((step) => isAppraisalStepOverdue(step, round, today))
  const behind = ({waiting}: Tally) => late.reduce((sum, step) => sum + waiting[step], 0)
  const byOffice = Map.groupBy(counts, ({unitId}) => directory.get(unitId)?.officeId ?? unitId)
  const offices = [...directory.values()]
    .flatMap(({id, label}) => {
      const own = byOffice.get(id)
      return own ? [{id, name: label, tally: tallyByStep(own)}] : []
    })
    .sort((a, b) => behind(b.tally) - behind(a.tally))
  const waitingAt = (step: AppraisalStep, unit: string | null) =>
    withQuery(pendingAppraisalsPath, {round: round.id, step, unit})
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: formatAppraisalRoundName(round, reader), href: roundPath(round.id)},
    ),
    ...buildCalibrationTabs(
      appraisalProgressPath,
      round.id,
      ability,
      {scores: canSeeRoundScores(ability, reading), honours: true},
      t,
    ),
    rounds: rounds.map((each) => ({
      label: formatAppraisalRoundName(each, reader),
      href: withQuery(appraisalProgressPath, {round: each.id}),
      current: each.id === round.id,
    })),
    lead: t('calibration.progress.lead', {
      round: formatAppraisalRoundName(round, reader),
      count: all.total,
      done: all.done,
      late: behind(all),
    }),
    tiles: appraisalSteps.map((step) => ({
      label: t(`calibration.progress.step.${step}`),
      value: formatWithCommas(all.waiting[step]),
      note: dueText(step, round, all.waiting[step] > 0 ? today : getAppraisalStepDueDate(step, round), reading),
      href: all.waiting[step] > 0 ? waitingAt(step, null) : null,
      tone: all.waiting[step] === 0 ? 'neutral' : late.includes(step) ? 'attention' : 'info',
    })),
    columns: appraisalSteps.map((step) => t(`calibration.progress.column.${step}`)),
    items: offices.map(({id, name, tally}) => ({
      id,
      name,
      total: tally.total,
      percent: tally.total === 0 ? 0 : Math.floor((tally.done * 100) / tally.total),
      steps: appraisalSteps.map((step) => ({
        label: t(`calibration.progress.column.${step}`),
        count: tally.waiting[step],
        href: tally.waiting[step] > 0 ? waitingAt(step, id) : null,
        late: tally.waiting[step] > 0 && late.includes(step),
      })),
    })),
    next: null,
    total: offices.length,
    reminders: can(ability, 'remind', roundSubject, round) ? buildReminderButtons(read, all, reading) : [],
    empty: {why: t('calibration.progress.none'), todo: null, action: null},
  }
}

function dueText(
  step: AppraisalStep,
  round: CalibrationRound,
  today: string,
  {reader: {t}}: CalibrationContext,
): string {
  const day = getAppraisalStepDueDate(step, round)
  const days = daysBetween(day, today)
  return days > 0 ? t('calibration.progress.late', {day, days}) : t('calibration.progress.due', {day})
}

/**
 * Builds a reminder button for each appraisal step, such as scoring or review, with the date of that step's latest
 * reminder.
 */
function buildReminderButtons(
  {round, reminded}: ProgressPageData,
  {waiting}: Tally,
  {reader: {t}}: CalibrationContext,
) {
  return remindableAppraisalSteps
    .filter((step) => waiting[step] > 0)
    .map((step) => {
      const last = reminded.get(step)
      return {
        step,
        last: last === undefined ? null : t('calibration.remind.last', {day: last}),
        button: confirmButton(
          {
            action: `${roundPath(round.id)}/reminders/${step}`,
            label: t(`calibration.remind.step.${step}`),
            what: t('calibration.remind.what', {count: waiting[step]}),
            follows: [t('calibration.remind.follows')],
            submit: t('calibration.remind.submit'),
          },
          t,
        ),
      }
    })
}

/**
 * Registers the pages on a round's progress. Call it before registering the round routes, whose `:id` pattern would
 * match these URLs.
 */
export function appraisalProgressRoutes(router: Routes, deps: Deps): void {
  router.get(appraisalProgressPath, (ctx) => showProgress(ctx, deps))
  formGroup(router, deps, {messages: 'calibration'})('remind', {
    postTo: `${roundPath(':id')}/reminders/:step`,
    load({params}) {
      const {id = ''} = params
      const step = remindableAppraisalSteps.find((each) => each === params.step)
      if (!idPattern.test(id) || !step) throw notFound()
      return {id, step}
    },
    run: (tx, {id, step}) => sendAppraisalReminders(tx, id, step),
    redirect: (_, {id}) => withQuery(appraisalProgressPath, {round: id}),
    flash: (count) => ({key: 'calibration.remind.said', values: {count}}),
  })
}

async function showProgress(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSeeAppraisalProgress(ability)) throw notFound()
  const reading = await loadCalibrationContext(ctx, deps, 'progress')
  const {round} = reading
  if (!round)
    return show(ctx, deps, 'performance/calibration/none', buildEmptyCalibrationPage('progress', reading.reader))
  const data = {
    round,
    counts: await countAppraisalsByUnitAndStatus(db, ability, round.id),
    directory: await loadRoundUnitDirectory(db, round),
    reminded: await loadLastReminderDates(db, round.id),
  }
  show(ctx, deps, 'performance/calibration/progress', progressPage(data, reading))
}
