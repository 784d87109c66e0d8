import {canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {readingPanel, receiveTable, sentOf, versionSeen} from '#services/imports'
import {jobProgress} from '#services/jobs'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type FormState,
  formRoute,
  queryOf,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {planPositions} from './position-import.actions.ts'
import {positionImportPage, sendPositionsPage} from './position-import.page.ts'
import {positionImports} from './position-import.store.ts'
import {positionImportsPath} from './position-import.ts'
import {positionsExample} from './position-import-example.ts'

/** The pages to send a workbook of posts, look at its preview, and add the posts. */
export function positionImportRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: positionImportsPath,
    show: async (ctx, formState) => showSend(ctx, deps, formState),
    submit: (ctx) => receiveTable(ctx, deps, 'positions'),
  })
  router.get(`${positionImportsPath}/example.xlsx`, async (ctx) => {
    requireKeep(ctx as Ctx)
    const t = translatorFor(ctx as Ctx)
    sendWorkbook(ctx as Ctx, t('positionImport.exampleName'), await positionsExample(t))
  })
  router.get(`${positionImportsPath}/:id`, (ctx) => showImport(ctx as Ctx, deps))
  actionRoute(router, `${positionImportsPath}/:id/application`, async (ctx) => ({
    location: await transact(deps, callerOf(ctx), (tx) =>
      planPositions(tx, String(ctx.params.id), versionSeen(ctx.state.body)),
    ),
    flash: {key: 'positionImport.said.planned'},
  }))
}

function requireKeep(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Position')) throw forbidden()
}

function showSend(ctx: Ctx, deps: Deps, formState: FormState): void {
  requireKeep(ctx)
  show(ctx, deps, 'personnel/listed/send', sendPositionsPage(formState, translatorFor(ctx)), formState.status)
}

async function showImport(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await positionImports.one(deps.db, caller.ability, id) : undefined
  if (!row) throw notFound()
  const job = row.jobId ? await jobProgress(deps.db, row.jobId) : null
  const {events, all} = await timelineFor(deps, caller, 'PositionImport', row.id, lang)
  const underWay = row.state === 'previewed' && (job?.state === 'waiting' || job?.state === 'running')
  const reading = readingPanel(ctx, await sentOf(deps, id), row.state === 'previewed' && !underWay)
  const model = positionImportPage({row, job, underWay, reading, query: queryOf(ctx), t: translatorFor(ctx)})
  show(ctx, deps, 'personnel/position/import', {...model, history: events, allHistory: all})
}
