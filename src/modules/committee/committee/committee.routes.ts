import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {directoryFor, isGroup} from '#modules/personnel'
import {timelineFor} from '#services/history'
import {type Day, isDay, readThaiDate} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import type {CommitteeTable} from '../tables.ts'
import {changeCommittee, closeCommittee, establishCommittee} from './committee.actions.ts'
import {committeePage, type DayParams} from './committee.page.ts'
import {committees, visibleCommittees} from './committee.store.ts'
import {committeeChange, committeeClosure, committeePath, committeesPath, newCommittee} from './committee.ts'
import {changeForm, closureForm, establishmentForm} from './committee-form.page.ts'
import {committeeKinds} from './committee-kind.ts'
import {committeesPage, type PageReader} from './committees.page.ts'
import {readCommittees} from './read-committee.ts'

export const readerOf = (ctx: Ctx, deps: Deps): PageReader => ({
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  today: deps.clock.today(),
  t: translatorFor(ctx),
})

const one = `${committeesPath}/:id`
const change = changing(committeeOf, committeePath, 'committee.said.')

export function committeeRoutes(router: Routes, deps: Deps): void {
  router.get(committeesPath, (ctx) => showCommittees(ctx as Ctx, deps))
  formRoute(router, {
    path: `${committeesPath}/new`,
    action: committeesPath,
    show: (ctx, formState) => showEstablishment(ctx, deps, formState),
    submit: (ctx) => submitEstablishment(ctx, deps),
  })
  router.get(one, (ctx) => showCommittee(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/change`,
    show: async (ctx, formState) => {
      const page = changeForm(await committeeToKeep(ctx, deps), formState, readerOf(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'changed', (tx, id) => changeCommittee(tx, id, readForm(committeeChange, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/closure`,
    show: async (ctx, formState) => {
      const page = closureForm(await committeeToKeep(ctx, deps), formState, readerOf(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'closed', (tx, id) => closeCommittee(tx, id, readForm(committeeClosure, ctx.state.body))),
  })
}

/** The number of events in the history on the page; a link leads to the rest. */
const maxShown = 6

const text = (value: unknown): string => (typeof value === 'string' ? value.trim().slice(0, 100) : '')

async function showCommittees(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'read', 'Committee')) throw forbidden()
  const {query} = ctx
  const filter = {
    kind: committeeKinds.find((kind) => kind === query.kind) ?? null,
    closed: query.closed === 'yes',
    text: text(query.q),
  }
  const rows = await visibleCommittees(deps.db, reader.ability, filter)
  const read = await readCommittees(deps.db, rows, reader.today)
  show(ctx, deps, 'committee/committee/index', committeesPage(read, filter, reader))
}

/** The committee of the address, if the reader may see it. */
export async function committeeOf(ctx: Ctx, deps: Deps): Promise<CommitteeTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await committees.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/** The same, but only for readers who may change it. */
export async function committeeToKeep(ctx: Ctx, deps: Deps): Promise<CommitteeTable> {
  const row = await committeeOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', 'Committee', row)) throw forbidden()
  return row
}

function requestedDay(value: unknown, today: Day): DayParams {
  const typed = text(value)
  if (typed === '') return {day: today, typed, problem: null}
  if (isDay(typed)) return {day: typed, typed, problem: null}
  const read = readThaiDate(typed)
  return read.ok ? {day: read.day, typed, problem: null} : {day: today, typed, problem: read.problem}
}

async function showCommittee(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await committeeOf(ctx, deps)
  const {caller, lang} = ctx.state
  const reader = readerOf(ctx, deps)
  const params = requestedDay(ctx.query.on, reader.today)
  const [read] = await readCommittees(deps.db, [row], params.day)
  if (!read) throw notFound()
  const around = {
    asked: params,
    office: (await directoryFor(deps.db, caller.ability)).get(row.unitId)?.label ?? null,
    panels: await panelsOf(deps, caller, {subject: 'Committee', id: row.id}, lang),
    history: await timelineFor(deps, caller, 'Committee', row.id, lang, maxShown),
  }
  show(ctx, deps, 'committee/committee/show', committeePage(read, around, reader))
}

async function showEstablishment(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'edit', 'Committee')) throw forbidden()
  const offices = [...(await directoryFor(deps.db, reader.ability)).values()]
    .filter((unit) => unit.closedOn === null && !isGroup(unit))
    .filter(({id}) => can(reader.ability, 'edit', 'Committee', {unitId: id}))
    .map(({id, label}) => ({value: id, label}))
  show(ctx, deps, 'form', establishmentForm(offices, formState, reader), formState.status)
}

async function submitEstablishment(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Committee')) throw forbidden()
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    committeePath(await establishCommittee(tx, readForm(newCommittee, ctx.state.body))),
  )
  return {location, flash: {key: 'committee.said.established'}, created: true}
}
