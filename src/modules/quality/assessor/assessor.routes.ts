import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {officialsCalled, provinceOfUnit} from '#modules/personnel'
import {timelineFor} from '#services/history'
import {type Ctx, callerOf, changing, type Done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {visibleAssessments} from '../assessment/assessment.store.ts'
import {changeAssessor, registerAssessor, settleNamesake} from './assessor.actions.ts'
import {assessorPage, assessorsPage} from './assessor.page.ts'
import {assessors, visibleAssessors} from './assessor.store.ts'
import {assessorInput, assessorPath, assessorSubject, assessorsPath, namesakeAnswer} from './assessor.ts'
import {assessorForm, namesakeForm} from './assessor-form.page.ts'
import {partsOf} from './selection.store.ts'
import type {AssessorTable} from './tables.ts'
import {tiesOn} from './tie.store.ts'

const one = `${assessorsPath}/:id`
const change = changing(assessorOf, assessorPath, 'assessor.said.')

/** The pages of the register of external assessors. */
export function assessorRoutes(router: Routes, deps: Deps): void {
  router.get(assessorsPath, (ctx) => showAssessors(ctx as Ctx, deps))
  formRoute(router, {
    path: `${assessorsPath}/new`,
    action: assessorsPath,
    show: async (ctx, formState) => {
      if (!canSome(ctx.state.caller.ability, 'edit', assessorSubject)) throw refused(ctx)
      show(ctx, deps, 'form', assessorForm(null, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showAssessor(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, formState) => {
      const row = await assessorToKeep(ctx, deps)
      show(ctx, deps, 'form', assessorForm(row, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'changed', (tx, id) => changeAssessor(tx, id, readForm(assessorInput, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/namesakes/:official`,
    show: (ctx, formState) => showNamesake(ctx, deps, formState),
    submit: async (ctx) => {
      const official = await namesakeOf(ctx, deps, await assessorToKeep(ctx, deps))
      return change(ctx, deps, 'settled', (tx, id) =>
        settleNamesake(tx, id, official.id, readForm(namesakeAnswer, ctx.state.body)),
      )
    },
  })
}

/** Readers of the register are told that they may not do this; for everybody else the page does not exist. */
const refused = (ctx: Ctx) => (canSome(ctx.state.caller.ability, 'read', assessorSubject) ? forbidden() : notFound())

async function assessorOf(ctx: Ctx, deps: Deps): Promise<AssessorTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await assessors.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function assessorToKeep(ctx: Ctx, deps: Deps): Promise<AssessorTable> {
  const row = await assessorOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', assessorSubject, row)) throw forbidden()
  return row
}

async function showAssessors(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'read', assessorSubject)) throw notFound()
  const rows = await visibleAssessors(deps.db, reader.ability)
  const ties = new Map<string, Awaited<ReturnType<typeof tiesOn>>>()
  for (const [unitId, own] of Map.groupBy(rows, (row) => row.unitId))
    ties.set(unitId, await tiesOn(deps.db, unitId, own, reader.today))
  const tiesOf = ({id, unitId}: AssessorTable) => ties.get(unitId)?.get(id) ?? []
  show(ctx, deps, 'quality/assessor/index', assessorsPage({rows, tiesOf}, reader))
}

async function showAssessor(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await assessorOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const read = {
    row,
    ties: (await tiesOn(deps.db, row.unitId, [row], reader.today)).get(row.id) ?? [],
    parts: await partsOf(deps.db, row.id),
    assessments: await visibleAssessments(deps.db, reader.ability),
    history: await timelineFor(deps, ctx.state.caller, assessorSubject, row.id, reader.lang),
  }
  show(ctx, deps, 'quality/assessor/show', assessorPage(read, reader))
}

/** Officials who have the assessor's name. */
async function namesakeOf(ctx: Ctx, deps: Deps, {unitId, name}: AssessorTable) {
  const called = await officialsCalled(deps.db, await provinceOfUnit(deps.db, unitId), [name])
  const official = called.get(name)?.find(({id}) => id === ctx.params.official)
  if (!official) throw notFound()
  return official
}

async function showNamesake(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await assessorToKeep(ctx, deps)
  const official = await namesakeOf(ctx, deps, row)
  show(ctx, deps, 'form', namesakeForm(row, official, formState, readerOf(ctx, deps)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'edit', assessorSubject)) throw refused(ctx)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    assessorPath(await registerAssessor(tx, readForm(assessorInput, ctx.state.body))),
  )
  return {location, flash: {key: 'assessor.said.registered'}, created: true}
}
