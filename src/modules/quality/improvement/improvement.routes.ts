import {type Action, can, canSome, type Deps} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {filesForMany, uploadsOf} from '#services/files'
import {timelineFor} from '#services/history'
import {type Ctx, changing, type FormState, formRoute, queryOf, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {assessmentById} from '../assessment/assessment.store.ts'
import {colleaguesOf, isHisOwn} from '../colleagues.ts'
import {followUpAction, planAction, verifyAction} from './improvement.actions.ts'
import {
  followUpForm,
  improvementPage,
  improvementsPage,
  planForm,
  type ShownList,
  verificationForm,
} from './improvement.page.ts'
import {followUpsOf, improvements, lineageOf, visibleActions} from './improvement.store.ts'
import {followUpText, improvementPath, improvementsPath, isStanding, planText, verificationText} from './improvement.ts'
import type {ImprovementActionTable} from './tables.ts'

const one = `${improvementsPath}/:id`

export function improvementRoutes(router: Routes, deps: Deps): void {
  const change = changing(actionOf, improvementPath, 'improvement.said.')
  router.get(improvementsPath, (ctx) => showAll(ctx as Ctx, deps))
  router.get(one, (ctx) => showOne(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/plan`,
    show: async (ctx, formState) => {
      const row = await standing(ctx, deps, 'plan', formState)
      const colleagues = await colleaguesOf(deps.db, row.unitId)
      show(ctx, deps, 'form', planForm(row, colleagues, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) => change(ctx, deps, 'planned', (tx, id) => planAction(tx, id, readForm(planText, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/follow-ups/new`,
    action: `${one}/follow-ups`,
    show: async (ctx, formState) => {
      const row = await standing(ctx, deps, 'improve', formState)
      show(ctx, deps, 'form', followUpForm(row, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'followed', (tx, id) =>
        followUpAction(tx, id, readForm(followUpText, ctx.state.body), uploadsOf(ctx.state.uploads)),
      ),
  })
  formRoute(router, {
    path: `${one}/verification`,
    show: async (ctx, formState) => {
      const row = await standing(ctx, deps, 'verify', formState)
      if (formState.values === null && row.state !== 'done') throw conflict('improvement.problem.notDone')
      show(ctx, deps, 'form', verificationForm(row, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'verified', (tx, id) => verifyAction(tx, id, readForm(verificationText, ctx.state.body))),
  })
}

async function actionOf(ctx: Ctx, deps: Deps): Promise<ImprovementActionTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await improvements.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/** An improvement that is over has no forms; but a form refused for that reason is shown with what was typed. */
async function standing(
  ctx: Ctx,
  deps: Deps,
  action: Action<'ImprovementAction'>,
  formState: FormState,
): Promise<ImprovementActionTable> {
  const row = await actionOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'ImprovementAction', row)) throw forbidden()
  if (formState.values === null && !isStanding(row)) throw conflict('improvement.problem.over')
  return row
}

const statesOf = {standing: ['open', 'done'], closed: ['closed']} as const satisfies Record<
  ShownList,
  ImprovementActionTable['state'][]
>

async function showAll(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ImprovementAction')) throw notFound()
  const which: ShownList = queryOf(ctx).show === 'closed' ? 'closed' : 'standing'
  const rows = await visibleActions(deps.db, ability, statesOf[which])
  show(ctx, deps, 'quality/improvement/index', improvementsPage(rows, which, readerOf(ctx, deps)))
}

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await actionOf(ctx, deps)
  const assessment = await assessmentById(deps.db, row.assessmentId)
  if (!assessment) throw notFound()
  const {actor} = ctx.state.caller
  const files = await filesForMany(deps, 'ImprovementAction', await lineageOf(deps.db, row), translatorFor(ctx))
  const read = {
    row,
    assessment,
    own: row.state === 'done' && (await isHisOwn(deps.db, row, actor.officialId)),
    followUps: await followUpsOf(deps.db, row.id),
    files: [...files.values()].flat(),
    history: await timelineFor(deps, ctx.state.caller, 'ImprovementAction', row.id, ctx.state.lang),
  }
  show(ctx, deps, 'quality/improvement/show', improvementPage(read, readerOf(ctx, deps)))
}
