import {canSome, inWork, type Parts} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {readingPanel, receiveTable, sentOf, versionSeen} from '#services/imports'
import {jobProgress} from '#services/jobs'
import {
  actionRoute,
  type Ctx,
  callerOf,
  formRoute,
  type Given,
  queryOf,
  type Routes,
  sendWorkbook,
  show,
  wordsFor,
} from '#web'
import {planPositions} from './position-import.actions.ts'
import {positionImportPage, sendPositionsPage} from './position-import.page.ts'
import {positionImports} from './position-import.store.ts'
import {positionImportsAddress} from './position-import.ts'
import {positionsExample} from './position-import-example.ts'

/** The pages to send a workbook of posts, look at its preview, and add the posts. */
export function positionImportRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: positionImportsAddress,
    show: async (ctx, given) => showSend(ctx, parts, given),
    submit: (ctx) => receiveTable(ctx, parts, 'positions'),
  })
  router.get(`${positionImportsAddress}/example.xlsx`, async (ctx) => {
    requireKeep(ctx as Ctx)
    const t = wordsFor(ctx as Ctx)
    sendWorkbook(ctx as Ctx, t('positionImport.exampleName'), await positionsExample(t))
  })
  router.get(`${positionImportsAddress}/:id`, (ctx) => showImport(ctx as Ctx, parts))
  actionRoute(router, `${positionImportsAddress}/:id/application`, async (ctx) => ({
    location: await inWork(parts, callerOf(ctx), (work) =>
      planPositions(work, String(ctx.params.id), versionSeen(ctx.state.body)),
    ),
    said: {key: 'positionImport.said.planned'},
  }))
}

function requireKeep(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'keep', 'Position')) throw forbidden()
}

function showSend(ctx: Ctx, parts: Parts, given: Given): void {
  requireKeep(ctx)
  show(ctx, parts, 'personnel/listed/send', sendPositionsPage(given, wordsFor(ctx)), given.status)
}

async function showImport(ctx: Ctx, parts: Parts): Promise<void> {
  const {caller, lang} = ctx.state
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await positionImports.one(parts.db, caller.ability, id) : undefined
  if (!row) throw notFound()
  const job = row.jobId ? await jobProgress(parts.db, row.jobId) : null
  const {events, all} = await timelineFor(parts, caller, 'PositionImport', row.id, lang)
  const underWay = row.state === 'previewed' && (job?.state === 'waiting' || job?.state === 'running')
  const reading = readingPanel(ctx, await sentOf(parts, id), row.state === 'previewed' && !underWay)
  const model = positionImportPage({row, job, underWay, reading, query: queryOf(ctx), t: wordsFor(ctx)})
  show(ctx, parts, 'personnel/position/import', {...model, history: events, allHistory: all})
}
