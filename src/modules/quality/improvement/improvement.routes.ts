import {type Action, can, canSome, type Parts} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {filesForMany, uploadsOf} from '#services/files'
import {timelineFor} from '#services/history'
import {type Ctx, changing, formRoute, type Given, queryOf, type Routes, show, wordsFor} from '#web'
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
import {
  followUpText,
  improvementAddress,
  improvementsAddress,
  isStanding,
  planText,
  verificationText,
} from './improvement.ts'
import type {ImprovementActionTable} from './tables.ts'

const one = `${improvementsAddress}/:id`

export function improvementRoutes(router: Routes, parts: Parts): void {
  const change = changing(actionOf, improvementAddress, 'improvement.said.')
  router.get(improvementsAddress, (ctx) => showAll(ctx as Ctx, parts))
  router.get(one, (ctx) => showOne(ctx as Ctx, parts))
  formRoute(router, {
    path: `${one}/plan`,
    show: async (ctx, given) => {
      const row = await standing(ctx, parts, 'plan', given)
      const colleagues = await colleaguesOf(parts.db, row.unitId)
      show(ctx, parts, 'form', planForm(row, colleagues, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, 'planned', (work, id) => planAction(work, id, readForm(planText, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/follow-ups/new`,
    action: `${one}/follow-ups`,
    show: async (ctx, given) => {
      const row = await standing(ctx, parts, 'improve', given)
      show(ctx, parts, 'form', followUpForm(row, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, 'followed', (work, id) =>
        followUpAction(work, id, readForm(followUpText, ctx.state.body), uploadsOf(ctx.state.uploads)),
      ),
  })
  formRoute(router, {
    path: `${one}/verification`,
    show: async (ctx, given) => {
      const row = await standing(ctx, parts, 'verify', given)
      if (given.values === null && row.state !== 'done') throw conflict('improvement.problem.notDone')
      show(ctx, parts, 'form', verificationForm(row, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, 'verified', (work, id) => verifyAction(work, id, readForm(verificationText, ctx.state.body))),
  })
}

async function actionOf(ctx: Ctx, parts: Parts): Promise<ImprovementActionTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await improvements.one(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/** An improvement that is over has no forms; but a form refused for that reason is shown with what was typed. */
async function standing(
  ctx: Ctx,
  parts: Parts,
  action: Action<'ImprovementAction'>,
  given: Given,
): Promise<ImprovementActionTable> {
  const row = await actionOf(ctx, parts)
  if (!can(ctx.state.caller.ability, action, 'ImprovementAction', row)) throw forbidden()
  if (given.values === null && !isStanding(row)) throw conflict('improvement.problem.over')
  return row
}

const statesOf = {standing: ['open', 'done'], closed: ['closed']} as const satisfies Record<
  ShownList,
  ImprovementActionTable['state'][]
>

async function showAll(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ImprovementAction')) throw notFound()
  const which: ShownList = queryOf(ctx).show === 'closed' ? 'closed' : 'standing'
  const rows = await visibleActions(parts.db, ability, statesOf[which])
  show(ctx, parts, 'quality/improvement/index', improvementsPage(rows, which, readerOf(ctx, parts)))
}

async function showOne(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await actionOf(ctx, parts)
  const assessment = await assessmentById(parts.db, row.assessmentId)
  if (!assessment) throw notFound()
  const {actor} = ctx.state.caller
  const files = await filesForMany(parts, 'ImprovementAction', await lineageOf(parts.db, row), wordsFor(ctx))
  const read = {
    row,
    assessment,
    own: row.state === 'done' && (await isHisOwn(parts.db, row, actor.officialId)),
    followUps: await followUpsOf(parts.db, row.id),
    files: [...files.values()].flat(),
    history: await timelineFor(parts, ctx.state.caller, 'ImprovementAction', row.id, ctx.state.lang),
  }
  show(ctx, parts, 'quality/improvement/show', improvementPage(read, readerOf(ctx, parts)))
}
