import {canSome, type Deps, recordSeen} from '#core'
import {forbidden, idPattern, notFound, orNotFound} from '#lib'
import {timelineFor} from '#services/history'
import {readingPanel, receiving, refusedWorkbook, sentOf, storedTable, tableUpload} from '#services/imports'
import {isUnderWay, jobProgress} from '#services/jobs'
import {listRoutes} from '#services/lists'
import {readSetting} from '#services/settings'
import {type Ctx, formGroup, type Routes, type ShownForm, sendWorkbook, translatorFor} from '#web'
import {countWithoutPost} from '../position/position-fill.store.ts'
import {fillPath} from '../position/position-import.ts'
import {cellsOfRows} from '../workbook/cells-of-rows.ts'
import {openFileName, planImport, removeImport} from './import.actions.ts'
import {importPage} from './import.page.ts'
import {imports, importsOf} from './import.store.ts'
import {importsPath, mayIn} from './import.ts'
import {importDirectory} from './import-directory.ts'
import {exampleWorkbook} from './import-example.ts'
import {importsPage} from './import-list.page.ts'
import {missingCallout} from './import-missing.ts'
import {tooManyMoved} from './import-moves.ts'
import {warningsOf} from './import-remarks.page.ts'
import {rowsPage} from './import-rows.page.ts'
import {readRows, refusedRows} from './import-rows.ts'
import {touchedRowViews} from './import-touched-lines.ts'
import type {ImportTable} from './tables.ts'

const pageSize = 20

/** The pages to send a workbook, look at its preview, apply it, undo it, and delete it. */
export function importRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'import'})
  form('send', {
    path: importsPath,
    load({state: {caller}}: Ctx) {
      if (!canSome(caller.ability, 'create', 'Official') && !canSome(caller.ability, 'read', 'Import'))
        throw forbidden()
    },
    fields: {file: tableUpload('import.upload.file')},
    view: 'personnel/import/index',
    model: (_, shown, ctx) => listImports(ctx, deps, shown),
    ...receiving(deps, 'officials'),
  })
  router.get(`${importsPath}/example.xlsx`, (ctx) => sendExample(ctx))
  listRoutes(router, deps, {
    path: `${importsPath}/:id`,
    view: 'personnel/import/show',
    page: (ctx) => loadImport(ctx, deps),
  })
  router.get(`${importsPath}/:id/refused.xlsx`, (ctx) => sendRefused(ctx, deps))
  for (const [noun, verb] of [
    ['preview', 'preview'],
    ['application', 'apply'],
    ['reversal', 'reverse'],
    ['removal', 'remove'],
  ] as const)
    form(noun, {
      postTo: `${importsPath}/:id/${noun}`,
      requireVersion: true,
      run(tx, _, __, {param, version}) {
        const seen = {id: param('id'), version}
        return verb === 'remove' ? removeImport(tx, seen) : planImport(tx, seen, verb)
      },
      redirect: (location) => location,
      flash: verb === 'remove' ? 'import.said.removed' : 'import.said.planned',
    })
}

async function listImports(ctx: Ctx, deps: Deps, shown: ShownForm) {
  const {ability} = ctx.state.caller
  const mayUpload = canSome(ability, 'create', 'Official')
  const before = typeof ctx.query.before === 'string' && idPattern.test(ctx.query.before) ? ctx.query.before : null
  const rows = await importsOf(deps.db, ability, before, pageSize + 1)
  const imports = rows.slice(0, pageSize).map((row) => ({row, fileName: openFileName(deps.keys, row)}))
  const retentionDays = await readSetting(deps.db, 'imports.keptDays', deps.clock.today())
  const t = translatorFor(ctx)
  return importsPage({imports, before, more: rows.length > pageSize, mayUpload, keptDays: retentionDays, shown, t})
}

async function load(ctx: Ctx, deps: Deps): Promise<ImportTable> {
  return orNotFound(await imports.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
}

async function loadImport(ctx: Ctx, deps: Deps) {
  const row = await load(ctx, deps)
  const {caller, lang} = ctx.state
  const job = row.jobId ? await jobProgress(deps.db, row.jobId) : null
  const {namesOf} = await importDirectory(deps.db, caller.ability)
  const t = translatorFor(ctx)
  const seen = {row, fileName: openFileName(deps.keys, row), job, ability: caller.ability, t, lang}
  const touched = await touchedRowViews(deps, caller.ability, row)
  const tooMany =
    row.state === 'previewed' ? await tooManyMoved({db: deps.db, today: deps.clock.today()}, row.id) : null
  const {events, all} = await timelineFor(deps, caller, 'Import', row.id, lang)
  const sent = isUnderWay(job) ? null : await sentOf(deps, row.fileId)
  const reading = readingPanel(ctx, sent, mayIn('preview', row.state))
  const unanswered = reading?.questions.length ?? 0
  const count = row.state === 'applied' ? await countWithoutPost(deps.db, caller.ability) : 0
  const fill = [{text: t('positionImport.fill.title'), href: fillPath}]
  return {
    ...importPage({...seen, touched, tooMany, unanswered}),
    reading,
    missing: await missingCallout(deps.db, caller.ability, warningsOf(row), t),
    posts: count > 0 ? {tone: 'info', title: null, text: t('positionImport.fill.offer', {count}), items: fill} : null,
    ...rowsPage(row, await readRows(deps, row, ctx.query), {namesOf, lang}),
    history: events,
    allHistory: all,
  }
}

async function sendExample(ctx: Ctx): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'create', 'Official')) throw forbidden()
  const t = translatorFor(ctx)
  sendWorkbook(ctx, t('import.guide.exampleName'), await exampleWorkbook(t))
}

/** The cells of refused rows are read from the file again, because they are stored nowhere else. */
async function sendRefused(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await load(ctx, deps)
  if (row.fileId === null || row.refused === 0) throw notFound()
  const refused = await refusedRows(deps, row)
  const {units} = await importDirectory(deps.db, ctx.state.caller.ability)
  const rows = refused.map((each) => each.row)
  const table = await cellsOfRows({...(await storedTable(deps, row.fileId)), units, today: deps.clock.today(), rows})
  await recordSeen(deps, ctx.state.caller, async (tx) =>
    imports.tell(tx, row, 'downloaded', {after: {refused: refused.length}}),
  )
  const name = `${translatorFor(ctx)('import.page.refusedName')} ${openFileName(deps.keys, row).replace(/\.[^.]*$/, '')}`
  sendWorkbook(ctx, name, await refusedWorkbook(table, refused, ctx.state.lang))
}
