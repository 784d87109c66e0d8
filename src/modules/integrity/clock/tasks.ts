// The docket tasks on the Today page. Bystanders may see that page, so the tasks show references and steps, never names.
import type {Caller, Deps} from '#core'
import {buildSummaryTask, defineDeadlineSource, defineTaskSource, summariseAsOneLine, type Task} from '#services/tasks'
import type {Day} from '#thai'
import {canAccessSomeDocket} from '../docket/access.store.ts'
import {complaintsPath, docketPath, newStepPath} from '../docket/docket.ts'
import {disciplineParameters, docketDeadlineRuleIds} from '../law.ts'
import type {ActiveDocket} from './clock.store.ts'
import {docketDeadlinesPath} from './clock.ts'
import {type DocketObligation, listDocketObligations} from './open-deadlines.ts'
import {listDocketsWithDeadlines, loadReadableDockets} from './unmet-deadlines.ts'

type ReadableObligation = DocketObligation & {docket: ActiveDocket}

async function filterReadable(deps: Deps, caller: Caller, all: readonly DocketObligation[]) {
  const readable = await loadReadableDockets(deps, caller)
  return all.flatMap((obligation): ReadableObligation[] => {
    const docket = readable.get(obligation.docketId)
    return docket ? [{...obligation, docket}] : []
  })
}

const isUserResponsible = ({docket, unmet}: ReadableObligation) =>
  (unmet?.clock.whose === 'committee' ? docket.investigator : docket.edit) === 1

/**
 * Whether an obligation is a task for this user. Users who can edit a docket chase its committee once the deadline has
 * passed, or from the start if no member of the committee works in Mukda.
 */
const isTaskForUser = (obligation: ReadableObligation, today: Day) =>
  isUserResponsible(obligation) ||
  (obligation.docket.edit === 1 && (obligation.dueOn < today || !obligation.hasInvestigator))

/**
 * Finds the form that a docket's deadline task links to. There is one only if a single docket step meets all the given
 * deadlines and the user may take that step.
 */
function findTaskForm(obligations: readonly ReadableObligation[]): Pick<Task, 'form'> {
  const [form, ...others] = new Set(
    obligations.map((obligation) => {
      const way = obligation.unmet?.way
      return way?.isOnly && obligation.docket[way.by] === 1 && isUserResponsible(obligation) ? way.href : null
    }),
  )
  return form && others.length === 0 ? {form} : {}
}

const nameDocket = ({reference}: ActiveDocket) => ({key: 'deadline.about', values: {reference}})

function buildTaskLabels(obligation: ReadableObligation): Pick<Task, 'label' | 'about'> {
  const {docket, unmet} = obligation
  if (!unmet) return {label: {key: 'deadline.duty'}, about: nameDocket(docket)}
  const {name} = unmet.clock
  if (name === 'ruleOnAppeal') return {label: {key: 'deadline.chaseAppeal'}, about: nameDocket(docket)}
  return isUserResponsible(obligation)
    ? {label: {key: `deadline.${name}.name`}, about: nameDocket(docket)}
    : {label: {key: 'deadline.chase'}, about: {key: 'deadline.aboutClock', values: {reference: docket.reference, name}}}
}

/** Builds one task for each step and date, however many accused it concerns. */
async function buildDeadlineTasks(deps: Deps, caller: Caller, open: readonly DocketObligation[]): Promise<Task[]> {
  const today = deps.clock.today()
  const own = (await filterReadable(deps, caller, open)).filter((each) => isTaskForUser(each, today))
  const alike = Map.groupBy(own, ({docketId, unmet, dueOn}) => `${docketId} ${unmet?.clock.name} ${dueOn}`)
  return [...alike.values()].flatMap((some) =>
    some.slice(0, 1).map((first) => ({
      ...buildTaskLabels(first),
      href: docketPath(first.docketId),
      dueOn: first.dueOn,
      ...(first.duty && {duty: first.duty}),
      ...findTaskForm(some),
    })),
  )
}

const docketReaders = ({ability}: Caller) => canAccessSomeDocket(ability)

export const docketDeadlines = defineDeadlineSource(docketReaders, {
  // The Damrongtham centre's matters share the rule on answering the complainant, so this source cannot claim it. The
  // `deadlineTask` of dockets leaves its results to this source instead.
  rules: docketDeadlineRuleIds.filter((id) => id !== disciplineParameters.tellComplainantDays.rule),
  list: listDocketObligations,
  toTasks: buildDeadlineTasks,
  summariseOverdue: async (deps, caller, overdue) =>
    summariseAsOneLine(
      'deadline.tile.overdue',
      docketDeadlinesPath,
      (await filterReadable(deps, caller, overdue)).length,
    ),
})

/** Lists the notices to the paying office, and the user's dockets that have no deadline for the user. */
export const undatedDocketTasks = defineTaskSource(docketReaders, async (deps, caller) => {
  const all = await listDocketsWithDeadlines(deps, caller)
  if (all.length === 0) return []
  const dated = new Set(
    (await buildDeadlineTasks(deps, caller, await listDocketObligations(deps))).map(({href}) => href),
  )
  const undated = all.map(({docket}) => docket).filter(({id}) => !dated.has(docketPath(id)))
  const assigned = undated.filter(
    ({closedOn, officer, investigator}) => !closedOn && (officer === 1 || investigator === 1),
  )
  const fresh = undated.filter(
    (docket) => docket.assign === 1 && docket.state === 'received' && !assigned.includes(docket),
  )
  return [
    ...buildSummaryTask('deadline.tile.fresh', fresh.length, complaintsPath, {
      items: fresh.map((docket) => ({about: nameDocket(docket), form: docketPath(docket.id)})),
    }),
    ...all.flatMap(({docket, payerUntold}) =>
      (docket.edit === 1 ? payerUntold : []).map((accusedId) => ({
        label: {key: 'deadline.tellPayer'},
        about: nameDocket(docket),
        href: newStepPath(docket.id, 'payer-told', accusedId),
      })),
    ),
    ...assigned.map(({id, reference, state}) => ({
      label: {key: 'deadline.duty'},
      about: {key: 'deadline.aboutState', values: {reference, state}},
      href: docketPath(id),
    })),
  ]
})
