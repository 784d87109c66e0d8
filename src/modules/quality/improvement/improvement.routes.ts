import {canSome, type Deps} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {requireAuditors} from '#modules/audit'
import {filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {
  type Ctx,
  field,
  formGroup,
  loadById,
  loadEntry,
  queryOf,
  type Routes,
  readerOf,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {assessmentById} from '../assessment/assessment.store.ts'
import {colleagueOptions, isHisOwn} from '../colleagues.ts'
import {followUpAction, followUpWithdrawal, planAction, verifyAction} from './improvement.actions.ts'
import {followUpFields, planFields, verificationFields} from './improvement.fields.ts'
import {improvementPage, improvementsPage, type ShownList} from './improvement.page.ts'
import {actionsOfAssessment, followUpsOf, improvements, lineageOf, visibleActions} from './improvement.store.ts'
import {improvementPath, improvementsPath, isStanding} from './improvement.ts'
import type {ImprovementActionTable} from './tables.ts'

const one = `${improvementsPath}/:id`

export function improvementRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: improvementsPath,
    view: 'quality/improvement/index',
    page: (ctx) => loadList(ctx, deps),
  })
  router.get(one, (ctx) => showOne(ctx, deps))
  const form = formGroup<ImprovementActionTable>(router, deps, {
    messages: 'improvement',
    keyOf: (name) => `improvement.${name}`,
    above: ({id, practice}, t) => [
      {label: t('improvement.many'), href: improvementsPath},
      {label: t('improvement.name', {practice}), href: improvementPath(id)},
    ],
  })
  form('planForm', {
    path: `${one}/plan`,
    load: loadById(deps, improvements, 'plan'),
    requireOpen(row, ctx) {
      requireStanding(row)
      return requireAuditors(deps)(row, ctx)
    },
    fields: planFields,
    widgets: async ({unitId}) => ({ownerId: {options: await colleagueOptions(deps.db, unitId)}}),
    values: (row) => row,
    version: (row) => row.version,
    page: (row) => ({lead: row.gap}),
    run: (tx, {id}, input, {version}) => planAction(tx, id, {...input, version}),
    flash: 'improvement.said.planned',
  })
  const ofOutcome = {
    values: () => ({onDay: deps.clock.today()}),
    version: (row: ImprovementActionTable) => row.version,
    page: (row: ImprovementActionTable) => ({lead: row.remedy}),
  }
  form('followUpForm', {
    path: `${one}/follow-ups/new`,
    postTo: `${one}/follow-ups`,
    load: loadById(deps, improvements, 'improve'),
    requireOpen: requireStanding,
    fields: {...followUpFields, files: field.files({label: 'improvement.files'})},
    ...ofOutcome,
    run: (tx, {id}, {files, ...input}, {version}) => followUpAction(tx, id, {...input, version}, files),
    flash: 'improvement.said.followed',
  })
  const improvable = loadById(deps, improvements, 'improve')
  const loadFollowUp = loadEntry(deps, improvable, followUpsOf, 'step')
  form('withdrawal', {
    path: `${one}/follow-ups/:step/mistake`,
    load: loadFollowUp,
    ...withdrawalForm(deps, followUpWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t(`improvement.followed.${entry.kind}`), day: entry.onDay}),
    }),
    async follows(db, {id, assessmentId}, t) {
      const row = (await actionsOfAssessment(db, assessmentId)).find((each) => each.id === id)
      return (['doneOn', 'closedOn'] as const).map((name) => ({
        label: t(`improvement.fact.${name}`),
        value: row?.[name] ? t('auditCorrection.day', {day: row[name]}) : null,
      }))
    },
  })
  form('verificationForm', {
    path: `${one}/verification`,
    load: loadById(deps, improvements, 'verify'),
    requireOpen(row) {
      requireStanding(row)
      if (row.state !== 'done') throw conflict('improvement.problem.notDone')
    },
    fields: verificationFields,
    ...ofOutcome,
    run: (tx, {id}, input, {version}) => verifyAction(tx, id, {...input, version}),
    flash: 'improvement.said.verified',
  })
}

function requireStanding(row: ImprovementActionTable): void {
  if (!isStanding(row)) throw conflict('improvement.problem.over')
}

const statesOf = {standing: ['open', 'done'], closed: ['closed']} as const satisfies Record<
  ShownList,
  ImprovementActionTable['state'][]
>

async function loadList(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ImprovementAction')) throw notFound()
  const which: ShownList = queryOf(ctx).show === 'closed' ? 'closed' : 'standing'
  const rows = await visibleActions(deps.db, ability, statesOf[which])
  return improvementsPage(rows, which, readerOf(ctx, deps))
}

async function showOne(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadById(deps, improvements, 'read')(ctx)
  const assessment = orNotFound(await assessmentById(deps.db, row.assessmentId))
  const {actor} = ctx.state.caller
  const files = await filesForMany(deps, 'ImprovementAction', await lineageOf(deps.db, row), translatorFor(ctx))
  const details = {
    row,
    assessment,
    own: row.state === 'done' && (await isHisOwn(deps.db, row, actor.officialId, deps.clock.today())),
    followUps: await followUpsOf(deps.db, row.id),
    files: [...files.values()].flat(),
    history: await timelineFor(deps, ctx.state.caller, 'ImprovementAction', row.id, ctx.state.lang),
  }
  show(ctx, deps, 'quality/improvement/show', improvementPage(details, readerOf(ctx, deps)))
}
