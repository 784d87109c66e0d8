import {canSome, type Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {readingPanel, receiving, sentOf, versionSeen} from '#services/imports'
import {isUnderWay, jobProgress} from '#services/jobs'
import {listRoutes} from '#services/lists'
import {type Ctx, formGroup, queryOf, type Routes, sendWorkbook, translatorFor} from '#web'
import {listFile} from '../workbook/listed.page.ts'
import {planPositions} from './position-import.actions.ts'
import {positionImportPage, sendPositionsPage} from './position-import.page.ts'
import {positionImports} from './position-import.store.ts'
import {positionImportsPath} from './position-import.ts'
import {positionsExample} from './position-import-example.ts'

/** The pages to send a workbook of posts, look at its preview, and add the posts. */
export function positionImportRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'positionImport'})
  form('send', {
    path: positionImportsPath,
    load: requireEdit,
    fields: {file: listFile},
    view: 'personnel/listed/send',
    model: (_, shown, ctx) => sendPositionsPage(shown.form, translatorFor(ctx)),
    ...receiving(deps, 'positions'),
  })
  router.get(`${positionImportsPath}/example.xlsx`, async (ctx) => {
    requireEdit(ctx)
    const t = translatorFor(ctx)
    sendWorkbook(ctx, t('positionImport.exampleName'), await positionsExample(t))
  })
  listRoutes(router, deps, {
    path: `${positionImportsPath}/:id`,
    view: 'personnel/position/import',
    page: (ctx) => loadImport(ctx, deps),
  })
  form('application', {
    postTo: `${positionImportsPath}/:id/application`,
    run: (tx, _, __, {param, ctx}) => planPositions(tx, param('id'), versionSeen(ctx.state.body)),
    redirect: (location) => location,
    flash: 'positionImport.said.planned',
  })
}

function requireEdit(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Position')) throw forbidden()
}

async function loadImport(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await positionImports.one(deps.db, caller.ability, id) : undefined
  if (!row) throw notFound()
  const job = row.jobId ? await jobProgress(deps.db, row.jobId) : null
  const {events, all} = await timelineFor(deps, caller, 'PositionImport', row.id, lang)
  const underWay = row.state === 'previewed' && isUnderWay(job)
  const reading = readingPanel(ctx, await sentOf(deps, id), row.state === 'previewed' && !underWay)
  const model = positionImportPage({row, job, underWay, reading, query: queryOf(ctx), t: translatorFor(ctx)})
  return {...model, history: events, allHistory: all}
}
