import {can, type Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {listRoutes} from '#services/lists'
import {daysBetween, grouped} from '#thai'
import {type Ctx, confirmButton, formGroup, pageHead, type Routes, withQuery} from '#web'
import {appraisalsPath, roundName, roundPath, roundSubject} from '../../round/round.ts'
import {type Directory, progressPath, tabsOf, waitingPath} from '../calibration.ts'
import {followsForms, knowsScores, noRoundPage, type Reading, readingOf} from '../round-read.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import {dueOn, isLate, remindable, type Step, stepOf, steps} from '../step.ts'
import {countForms, type FormCount} from './progress.store.ts'
import {remind} from './reminder.actions.ts'
import {lastReminders} from './reminder.store.ts'

type ProgressRead = {
  round: FollowedRound
  counts: readonly FormCount[]
  directory: Directory
  /** The day on which people at each step were last reminded. */
  reminded: ReadonlyMap<string, string>
}

type Tally = {total: number; done: number; waiting: Record<Step, number>}

/** Totals the appraisals that are pending at each step, and those that are complete. */
function tallyOf(counts: readonly FormCount[]): Tally {
  const tally: Tally = {total: 0, done: 0, waiting: {agree: 0, score: 0, review: 0, tell: 0, acknowledge: 0}}
  for (const {state, count, agreeing} of counts) {
    tally.total += count
    const step = stepOf(state, false)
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
function progressPage(read: ProgressRead, reading: Reading) {
  const {round, counts, directory} = read
  const {reader, rounds} = reading
  const {ability, today, t} = reader
  const title = t('calibration.progress.title')
  const all = tallyOf(counts)
  const late = steps.filter((step) => isLate(step, round, today))
  const behind = ({waiting}: Tally) => late.reduce((sum, step) => sum + waiting[step], 0)
  const byOffice = Map.groupBy(counts, ({unitId}) => directory.get(unitId)?.officeId ?? unitId)
  const offices = [...directory.values()]
    .flatMap(({id, label}) => {
      const own = byOffice.get(id)
      return own ? [{id, name: label, tally: tallyOf(own)}] : []
    })
    .sort((a, b) => behind(b.tally) - behind(a.tally))
  const waitingAt = (step: Step, unit: string | null) => withQuery(waitingPath, {round: round.id, step, unit})
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: roundName(round, reader), href: roundPath(round.id)},
    ),
    ...tabsOf(progressPath, round.id, ability, {scores: knowsScores(ability, reading), honours: true}, t),
    rounds: rounds.map((each) => ({
      label: roundName(each, reader),
      href: withQuery(progressPath, {round: each.id}),
      current: each.id === round.id,
    })),
    lead: t('calibration.progress.lead', {
      round: roundName(round, reader),
      count: all.total,
      done: all.done,
      late: behind(all),
    }),
    tiles: steps.map((step) => ({
      label: t(`calibration.progress.step.${step}`),
      value: grouped(all.waiting[step]),
      note: dueText(step, round, all.waiting[step] > 0 ? today : dueOn(step, round), reading),
      href: all.waiting[step] > 0 ? waitingAt(step, null) : null,
      tone: all.waiting[step] === 0 ? 'neutral' : late.includes(step) ? 'attention' : 'info',
    })),
    columns: steps.map((step) => t(`calibration.progress.column.${step}`)),
    items: offices.map(({id, name, tally}) => ({
      id,
      name,
      total: tally.total,
      percent: tally.total === 0 ? 0 : Math.floor((tally.done * 100) / tally.total),
      steps: steps.map((step) => ({
        label: t(`calibration.progress.column.${step}`),
        count: tally.waiting[step],
        href: tally.waiting[step] > 0 ? waitingAt(step, id) : null,
        late: tally.waiting[step] > 0 && late.includes(step),
      })),
    })),
    next: null,
    total: offices.length,
    reminders: can(ability, 'remind', roundSubject, round) ? remindersOf(read, all, reading) : [],
    empty: {why: t('calibration.progress.none'), todo: null, action: null},
  }
}

function dueText(step: Step, round: FollowedRound, today: string, {reader: {t}}: Reading): string {
  const day = dueOn(step, round)
  const days = daysBetween(day, today)
  return days > 0 ? t('calibration.progress.late', {day, days}) : t('calibration.progress.due', {day})
}

/** A button to remind people at each step, with the day of the last reminder. */
function remindersOf({round, reminded}: ProgressRead, {waiting}: Tally, {reader: {t}}: Reading) {
  return remindable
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
export function progressRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: progressPath,
    view: 'performance/calibration/progress',
    page: (ctx) => loadProgress(ctx, deps),
  })
  formGroup(router, deps, {messages: 'calibration'})('remind', {
    postTo: `${roundPath(':id')}/reminders/:step`,
    load({params}) {
      const {id = ''} = params
      const step = remindable.find((each) => each === params.step)
      if (!idPattern.test(id) || !step) throw notFound()
      return {id, step}
    },
    run: (tx, {id, step}) => remind(tx, id, step),
    redirect: (_, {id}) => withQuery(progressPath, {round: id}),
    flash: (count) => ({key: 'calibration.remind.said', values: {count}}),
  })
}

async function loadProgress(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!followsForms(ability)) throw notFound()
  const reading = await readingOf(ctx, deps, 'progress')
  const {round} = reading
  if (!round) return {view: 'performance/calibration/none', model: noRoundPage('progress', reading.reader)}
  const data = {
    round,
    counts: await countForms(db, ability, round.id),
    directory: await unitDirectory(db),
    reminded: await lastReminders(db, round.id),
  }
  return progressPage(data, reading)
}
