import {can, canSome, type Deps} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {isSubunitWithinOffice, unitDirectory} from '#modules/personnel'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {type Day, isDay, readThaiDate} from '#thai'
import {
  type Ctx,
  correctionReason,
  formGroup,
  getPageViewerContext,
  idParam,
  loadRecordPanels,
  type Routes,
  show,
} from '#web'
import type {CommitteeTable} from '../tables.ts'
import {
  changeCommittee,
  closeCommittee,
  committeeClosureFields,
  committeeDetailFields,
  establishCommittee,
  newCommitteeFields,
  reopenCommittee,
} from './committee.actions.ts'
import {committeeList} from './committee.list.ts'
import {type CommitteeAsOfParams, committeePage} from './committee.page.ts'
import {committees} from './committee.store.ts'
import {committeeCrumbs, committeePath, committeesPath} from './committee.ts'
import {committeeKindName, committeeKinds} from './committee-kind.ts'
import {readCommittees} from './read-committee.ts'
import {seatList} from './seat.list.ts'

const committeeRoute = `${committeesPath}/:id`

export function committeeRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, committeeList)
  serveList(router, deps, seatList)
  formGroup(router, deps, {messages: 'committee'})('new', {
    path: `${committeesPath}/new`,
    postTo: committeesPath,
    load: (ctx) => editableOffices(ctx, deps),
    fields: newCommitteeFields,
    widgets: (offices, _, {state}) => ({
      kind: {options: committeeKinds.map((value) => ({value, label: committeeKindName(value, state.lang)}))},
      unitId: {options: offices.map(({id, label}) => ({value: id, label}))},
    }),
    values: (offices) => (offices.length === 1 ? {unitId: offices[0]?.id} : {}),
    page: (_, t) => ({above: [{label: t('committee.many'), href: committeesPath}], back: committeesPath}),
    run: (tx, _, input) => establishCommittee(tx, input),
    redirect: committeePath,
    flash: 'committee.said.established',
    created: true,
  })
  router.get(committeeRoute, (ctx) => showCommittee(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'committee',
    load: (ctx) => loadEditableCommittee(ctx, deps),
    above: committeeCrumbs,
  })
  form('change', {
    path: `${committeeRoute}/change`,
    fields: committeeDetailFields,
    requireVersion: true,
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => changeCommittee(tx, id, {...input, version}),
    flash: 'committee.said.changed',
  })
  form('closure', {
    path: `${committeeRoute}/closure`,
    fields: committeeClosureFields,
    requireVersion: true,
    version: (row) => row.version,
    page: () => ({grave: true}),
    run: (tx, {id}, input, {version}) => closeCommittee(tx, id, {...input, version}),
    flash: 'committee.said.closed',
  })
  form('reopening', {
    path: `${committeeRoute}/reopening`,
    fields: {reason: correctionReason},
    version: (row) => row.version,
    run: (tx, {id}, {reason}, {version}) => reopenCommittee(tx, id, reason, version),
  })
}

/** The number of events in the history on the page; a link leads to the rest. */
const maxHistoryEvents = 6

export const trimQueryParam = (value: unknown): string => (typeof value === 'string' ? value.trim().slice(0, 100) : '')

/** Loads the committee whose ID is in the URL, if the user may see it. */
export async function loadRequestedCommittee(ctx: Ctx, deps: Deps): Promise<CommitteeTable> {
  return orNotFound(await committees.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/** Loads the committee whose ID is in the URL, if the user may edit it. */
export async function loadEditableCommittee(ctx: Ctx, deps: Deps): Promise<CommitteeTable> {
  const row = await loadRequestedCommittee(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', 'Committee', row)) throw forbidden()
  return row
}

function requestedDay(value: unknown, today: Day): CommitteeAsOfParams {
  const typed = trimQueryParam(value)
  if (typed === '') return {day: today, typed, problem: null}
  if (isDay(typed)) return {day: typed, typed, problem: null}
  const date = readThaiDate(typed)
  return date.ok ? {day: date.day, typed, problem: null} : {day: today, typed, problem: date.problem}
}

async function showCommittee(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadRequestedCommittee(ctx, deps)
  const {caller, lang} = ctx.state
  const reader = getPageViewerContext(ctx, deps)
  const params = requestedDay(ctx.query.on, reader.today)
  const [committee] = await readCommittees(deps, [row], params.day)
  if (!committee) throw notFound()
  const around = {
    asked: params,
    office: (await unitDirectory(deps.db)).get(row.unitId)?.label ?? null,
    panels: await loadRecordPanels(deps, caller, {subject: 'Committee', id: row.id}, lang),
    history: await loadTimeline(deps, caller, 'Committee', row.id, lang, maxHistoryEvents),
  }
  show(ctx, deps, 'committee/committee/show', committeePage(committee, around, reader))
}

/** Lists the offices whose committees the user may manage. */
async function editableOffices(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'edit', 'Committee')) throw forbidden()
  return [...(await unitDirectory(db)).values()]
    .filter((unit) => unit.closedOn === null && !isSubunitWithinOffice(unit))
    .filter(({id}) => can(ability, 'edit', 'Committee', {unitId: id}))
}
