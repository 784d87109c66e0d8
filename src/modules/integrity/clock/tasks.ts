// The docket tasks on the 'My work' page. Bystanders may see that page, so the tasks show references and steps, never
// names.
import type {Caller, Deps} from '#core'
import {buildSummaryTask, type Task, type TaskTone} from '#services/tasks'
import type {Day} from '#thai'
import {complaintsPath, docketPath, newStepPath} from '../docket/docket.ts'
import type {ActiveDocket} from './clock.store.ts'
import {type DocketDeadline, docketDeadlineState, docketDeadlinesPath, isDeadlineOpen} from './clock.ts'
import {type DocketWithDeadlines, listDocketsWithDeadlines} from './unmet-deadlines.ts'

/**
 * The maximum number of docket tasks listed individually. The rest are counted, with a link to the list of deadlines.
 */
const maxTasks = 30

/**
 * Whether an open deadline obliges the office or its committee to act. Requesting a review is optional, so it does not
 * count.
 */
const isObligation = (clock: DocketDeadline, today: Day) =>
  (clock.whose === 'office' || clock.whose === 'committee') &&
  clock.name !== 'askReview' &&
  isDeadlineOpen(docketDeadlineState(clock, clock.dueOn, today))

const isUserResponsible = ({edit, investigator}: ActiveDocket, {whose}: DocketDeadline) =>
  (whose === 'committee' ? investigator : edit) === 1

/**
 * Whether a deadline is a task for this user. Users who can edit a docket must also chase its committee's overdue
 * deadlines.
 */
const isTaskForUser = (docket: ActiveDocket, clock: DocketDeadline, today: Day) =>
  isObligation(clock, today) && (isUserResponsible(docket, clock) || (docket.edit === 1 && clock.dueOn < today))

function buildDocketTasks(dockets: DocketWithDeadlines[], today: Day): Task[] {
  const tasks = dockets.flatMap(({docket, clocks}): Task[] => {
    const {reference, state} = docket
    const href = docketPath(docket.id)
    const own = clocks.filter(({clock}) => isTaskForUser(docket, clock, today))
    const alike = Map.groupBy(own, ({clock}) => `${clock.name} ${clock.dueOn}`)
    if (alike.size > 0)
      return [...alike.values()].flatMap((some) =>
        some.slice(-1).map(({clock}) => ({
          ...buildTaskLabels(docket, clock),
          href,
          dueOn: clock.dueOn,
          ...findTaskForm(docket, some),
        })),
      )
    const hasDuty = docket.closedOn === null && (docket.officer === 1 || docket.investigator === 1)
    const about = {key: 'deadline.aboutState', values: {reference, state}}
    return hasDuty ? [{label: {key: 'deadline.duty'}, about, href}] : []
  })
  const dated = tasks.filter(({dueOn}) => dueOn).sort((one, other) => (`${one.dueOn}` < `${other.dueOn}` ? -1 : 1))
  const undated = [...dockets.flatMap(payerTasks), ...tasks.filter(({dueOn}) => !dueOn)]
  return [...dated.slice(0, maxTasks), ...undated.slice(0, maxTasks)]
}

/**
 * Finds the form that a docket's deadline task links to. There is one only if a single docket step meets all the given
 * deadlines and the user may take that step.
 */
function findTaskForm(docket: ActiveDocket, clocks: DocketWithDeadlines['clocks']): Pick<Task, 'form'> {
  const [form, ...others] = new Set(
    clocks.map(({clock, way}) =>
      way?.isOnly && docket[way.by] === 1 && isUserResponsible(docket, clock) ? way.href : null,
    ),
  )
  return form && others.length === 0 ? {form} : {}
}

function buildTaskLabels(docket: ActiveDocket, clock: DocketDeadline): Pick<Task, 'label' | 'about'> {
  const {reference} = docket
  return isUserResponsible(docket, clock)
    ? {label: {key: `deadline.${clock.name}.name`}, about: {key: 'deadline.about', values: {reference}}}
    : {label: {key: 'deadline.chase'}, about: {key: 'deadline.aboutClock', values: {reference, name: clock.name}}}
}

const payerTasks = ({docket, payerUntold}: DocketWithDeadlines): Task[] =>
  (docket.edit === 1 ? payerUntold : []).map((accusedId) => ({
    label: {key: 'deadline.tellPayer'},
    about: {key: 'deadline.about', values: {reference: docket.reference}},
    href: newStepPath(docket.id, 'payer-told', accusedId),
  }))

export async function docketDeadlineTasks(deps: Deps, caller: Caller): Promise<Task[]> {
  const all = await listDocketsWithDeadlines(deps, caller)
  const today = deps.clock.today()
  // A user who is only an investigator is not responsible for the office's deadlines.
  const owed = all.flatMap(({docket, clocks}) =>
    clocks
      .filter(
        ({clock}) => isObligation(clock, today) && (docket.edit === docket.inquire || isUserResponsible(docket, clock)),
      )
      .map(({clock}) => ({docket, clock})),
  )
  const overdue = owed.filter(({clock}) => clock.dueOn < today)
  const own = overdue.filter(({docket, clock}) => isTaskForUser(docket, clock, today))
  const fresh = all.filter(({docket}) => docket.assign === 1 && docket.state === 'received')
  const tasks = buildDocketTasks(all, today)
  const named = new Set(tasks.map(({href}) => href))
  // Builds a summary task that shows a count of dockets. If each of those dockets already has its own task, the summary
  // neither lists them nor triggers a notification.
  const waiting = (key: string, some: {docket: ActiveDocket}[], href: string, tone: TaskTone) => {
    const isNamed = some.every(({docket}) => named.has(docketPath(docket.id)))
    const items = some.map(({docket: {id, reference}}) => ({
      about: {key: 'deadline.about', values: {reference}},
      form: docketPath(id),
    }))
    return buildSummaryTask(key, some.length, href, {tone, ...(isNamed ? {notice: 'none'} : {items})})
  }
  return [
    ...waiting('deadline.tile.overdue', own, docketDeadlinesPath, 'breached'),
    ...waiting('deadline.tile.fresh', fresh, complaintsPath, 'due'),
    ...buildSummaryTask('deadline.tile.passed', overdue.length - own.length, docketDeadlinesPath, {tone: 'info'}),
    ...buildSummaryTask('deadline.tile.running', owed.length - overdue.length, docketDeadlinesPath, {tone: 'neutral'}),
    ...tasks,
  ]
}
