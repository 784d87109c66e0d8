import {canSome} from '../../platform/access/ability.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {actionRoute, callerOf, formRoute, type Given} from '../../platform/http/form-route.ts'
import {show, wordsFor} from '../../platform/http/page.ts'
import {queryOf} from '../../platform/http/query.ts'
import {sendWorkbook} from '../../platform/http/send-workbook.ts'
import {idPattern} from '../../platform/ids.ts'
import {jobProgress} from '../../platform/jobs/index.ts'
import {forbidden, notFound} from '../../platform/refusal.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {versionSeen} from '../../platform/table/previewed.ts'
import {receiveTable} from '../../platform/table/sent/sent.actions.ts'
import {readingPanel} from '../../platform/table/sent/sent.page.ts'
import {sentOf} from '../../platform/table/sent/sent.ts'
import {timelineFor} from '../../platform/trail/index.ts'
import {inWork} from '../../platform/work.ts'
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
