import type {Deps, Translate} from '#core'
import {conflict, orNotFound, pluckIds} from '#lib'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {serveList} from '#services/lists'
import {addDays, addMonths, type Day} from '#thai'
import {type Ctx, field, formGroup, getPageViewerContext, type Routes, show} from '#web'
import {buildFieldError} from '#web/fields'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {listBarredFindingIds} from '../finding/barring-impairments.ts'
import {isLetterDestroyed} from './letter-disposal.store.ts'
import {
  assertNothingSent,
  assertRoundOpen,
  changeFollowUpRound,
  discardFollowUpRound,
  draftReminders,
  listAgenciesToAsk,
  startFollowUpRound,
} from './round.actions.ts'
import {followUpRoundList} from './round.list.ts'
import {followUpRoundPage, roundCrumbs, roundListCrumbs} from './round.page.ts'
import {listFollowUpRounds, loadRoundProgress, type RoundProgress} from './round.store.ts'
import {
  followUpRoundPath,
  followUpRounds,
  followUpRoundsPath,
  formatQuarter,
  proposeQuarter,
  type Quarter,
  quarterOfDay,
} from './round.ts'

/** The days that a new letter and a new reminder propose to give the agency. They are no rule of law. */
const proposedDays = {letter: 21, reminder: 7}

const quarterKey = ({fiscalYear, quarter}: Quarter) => `${fiscalYear}-${quarter}`

/** A round can be started for the current quarter, or entered late for one of the four before it. */
const listOfferedQuarters = (today: Day) => [0, 1, 2, 3, 4].map((back) => quarterOfDay(addMonths(today, -3 * back)))

const dueOn = field.plannedDay({help: true})
const choices = (ids: readonly string[] = []) => field.checkboxes(ids, '', {label: 'followUpRound.field.agencyIds'})

type AgencyToAsk = Awaited<ReturnType<typeof listAgenciesToAsk>>[number]

const buildAgencyWidget = (agencies: readonly AgencyToAsk[], t: Translate) => ({
  options: agencies.map(({id, name, count}) => ({value: id, label: t('followUpRound.agencyOption', {name, count})})),
})

/** A due date may have passed, because a round can be entered late, but it is more likely to be mistyped. */
const askAboutPastDueDate = (day: Day, today: Day) =>
  day < today ? [{key: 'followUpRound.question.pastDue', values: {day}}] : []

export async function loadRequestedRound(ctx: Ctx, {db, clock}: Deps, action: 'read' | 'edit') {
  const round = await followUpRounds.require(db, ctx.state.caller.ability, String(ctx.params.id), action)
  return loadRoundProgress(db, round, clock.today())
}

/** Register these before the routes of a single finding, whose `:id` would match these addresses too. */
export function followUpRoundRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, followUpRoundList)
  startRoutes(router, deps)
  changeRoutes(router, deps)
  router.get(followUpRoundPath(':id'), (ctx) => showRound(ctx, deps))
}

function startRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  async function load(ctx: Ctx) {
    const unitId = await loadOwnAuditUnitId(deps, 'edit', 'FollowUpRound')(ctx)
    const rounds = (await listFollowUpRounds(db)).filter((round) => round.unitId === unitId)
    return {unitId, rounds, agencies: await listAgenciesToAsk(db, unitId, clock.today())}
  }
  const findQuarter = (key: string) =>
    orNotFound(listOfferedQuarters(clock.today()).find((it) => quarterKey(it) === key))
  formGroup(router, deps, {messages: 'followUpRound', load, above: (_, t) => roundListCrumbs(t)})('start', {
    path: followUpRoundPath('new'),
    elsewhere: ({agencies}) =>
      agencies.length > 0
        ? null
        : {location: followUpRoundsPath, flash: {key: 'followUpRound.problem.nothingToFollowUp'}},
    fields: {quarter: field.select([] as string[], ''), dueOn, agencyIds: choices()},
    adapt: ({agencies}) => ({
      quarter: field.select(listOfferedQuarters(clock.today()).map(quarterKey), ''),
      agencyIds: choices(pluckIds(agencies)),
    }),
    widgets: ({agencies}, t) => ({
      quarter: {
        options: listOfferedQuarters(clock.today()).map((it) => ({value: quarterKey(it), label: formatQuarter(it, t)})),
      },
      agencyIds: buildAgencyWidget(agencies, t),
    }),
    suggest: ({rounds, agencies}) => ({
      quarter: quarterKey(proposeQuarter(clock.today(), rounds)),
      dueOn: addDays(clock.today(), proposedDays.letter),
      agencyIds: pluckIds(agencies.filter(({closedOn}) => closedOn === null || closedOn > clock.today())),
    }),
    check: ({agencyIds}) =>
      agencyIds?.length === 0 ? [buildFieldError('agencyIds', 'followUpRound.problem.noAgency')] : [],
    questions: ({rounds}, input) => [
      ...(rounds.some((round) => quarterKey(round) === input.quarter) ? [{key: 'followUpRound.question.second'}] : []),
      ...askAboutPastDueDate(input.dueOn, clock.today()),
    ],
    run: (tx, {unitId}, {quarter, ...input}) => startFollowUpRound(tx, unitId, {...input, ...findQuarter(quarter)}),
    redirect: (id) => followUpRoundPath(id),
    created: true,
  })
}

function changeRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const path = followUpRoundPath(':id')
  const load = (ctx: Ctx) => loadRequestedRound(ctx, deps, 'edit')
  const form = formGroup<RoundProgress>(router, deps, {messages: 'followUpRound', load, above: roundCrumbs})
  async function loadWithAgencies(ctx: Ctx) {
    const round = await load(ctx)
    return {...round, agencies: await listAgenciesToAsk(db, round.unitId, clock.today(), round)}
  }
  form('edit', {
    path: `${path}/edit`,
    load: loadWithAgencies,
    requireOpen: assertRoundOpen,
    fields: {dueOn, agencyIds: choices()},
    adapt: ({agencies}) => ({agencyIds: choices(pluckIds(agencies))}),
    widgets: ({agencies}, t) => ({agencyIds: agencies.length > 0 ? buildAgencyWidget(agencies, t) : null}),
    values: ({dueOn, unsent}) => ({dueOn, agencyIds: unsent.flatMap((it) => (it.remindsId ? [] : it.agencyId))}),
    version: ({version}) => version,
    check: ({agencyIds}, {rows}) =>
      agencyIds?.length === 0 && !rows.some(({reply}) => reply)
        ? [buildFieldError('agencyIds', 'followUpRound.problem.noAgency')]
        : [],
    questions: (round, input) => (input.dueOn === round.dueOn ? [] : askAboutPastDueDate(input.dueOn, clock.today())),
    run: (tx, {id}, input, {version}) => changeFollowUpRound(tx, id, input, version),
  })
  form('discard', {
    path: `${path}/discard`,
    requireOpen: assertNothingSent,
    version: ({version}) => version,
    run: (tx, {id}, _, {version}) => discardFollowUpRound(tx, id, version),
    redirect: () => followUpRoundsPath,
  })
  const listAwaited = ({rows}: RoundProgress) => rows.filter(({awaited}) => awaited.length > 0)
  const listDrafts = ({unsent}: RoundProgress) => unsent.filter(({remindsId}) => remindsId)
  form('remind', {
    path: `${path}/reminders`,
    requireOpen(round) {
      assertRoundOpen(round)
      if (listAwaited(round).length === 0) throw conflict('followUpRound.problem.allReplied')
    },
    fields: {dueOn: field.plannedDay({label: 'followUpRound.field.newDueOn'}), letterIds: choices()},
    adapt: (round) => ({letterIds: choices(listAwaited(round).map(({first}) => first.id))}),
    widgets: (round, t) => ({
      letterIds: {
        options: listAwaited(round).map(({first, awaited, dueOn: day}) => ({
          value: first.id,
          label: t('followUpRound.reminderOption', {name: first.agencyName, count: awaited.length, day}),
        })),
      },
    }),
    suggest(round) {
      const drafts = listDrafts(round)
      if (drafts[0]) return {dueOn: drafts[0].dueOn, letterIds: drafts.map(({remindsId}) => remindsId)}
      const overdue = listAwaited(round).filter(({isOverdue}) => isOverdue)
      const rows = overdue.length > 0 ? overdue : listAwaited(round)
      const days = [addDays(clock.today(), proposedDays.reminder), ...rows.map((row) => row.dueOn)]
      return {dueOn: days.sort().at(-1), letterIds: rows.map(({first}) => first.id)}
    },
    check({dueOn: newDueOn, letterIds}, round) {
      const later = round.rows.find((row) => letterIds?.includes(row.first.id) && newDueOn && newDueOn < row.dueOn)
      return [
        ...(later ? [buildFieldError('dueOn', 'followUpRound.problem.earlierDue', {day: later.dueOn})] : []),
        ...(letterIds?.length === 0 && listDrafts(round).length === 0
          ? [buildFieldError('letterIds', 'followUpRound.problem.noAgency')]
          : []),
      ]
    },
    questions: (_, input) => askAboutPastDueDate(input.dueOn, clock.today()),
    run: (tx, {id}, input) => draftReminders(tx, id, input),
  })
}

async function showRound(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const round = await loadRequestedRound(ctx, deps, 'read')
  const findings = round.letters.flatMap((letter) => letter.findings)
  const barredIds = await listBarredFindingIds(deps, caller, findings)
  const destroyedIds = new Set<string>()
  for (const letter of round.letters) if (await isLetterDestroyed(deps.db, letter)) destroyedIds.add(letter.id)
  show(ctx, deps, 'audit/follow-up/round/show', {
    ...followUpRoundPage({round, barredIds, destroyedIds}, getPageViewerContext(ctx, deps)),
    ...toHistoryViewModel(await loadTimeline(deps, caller, 'FollowUpRound', round.id, lang)),
  })
}
