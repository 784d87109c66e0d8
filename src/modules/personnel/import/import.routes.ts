import {canSome, inWork, type Parts, recordSeen} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {keptTable, readingPanel, receiveTable, refusedWorkbook, sentOf} from '#services/imports'
import {jobProgress} from '#services/jobs'
import {readSetting} from '#services/settings'
import {actionRoute, type Ctx, callerOf, formRoute, type Given, type Routes, sendWorkbook, show, wordsFor} from '#web'
import {readForm} from '#web/fields'
import {cellsOfRows} from '../workbook/cells-of-rows.ts'
import {openFileName, planImport, removeImport} from './import.actions.ts'
import {importPage, isUnderWay} from './import.page.ts'
import {imports, importsOf} from './import.store.ts'
import {importsAddress, mayIn, seenVersion} from './import.ts'
import {importDirectory} from './import-directory.ts'
import {exampleWorkbook} from './import-example.ts'
import {importsPage} from './import-list.page.ts'
import {tooManyMoved} from './import-moves.ts'
import {rowsPage} from './import-rows.page.ts'
import {readRows, refusedRows} from './import-rows.ts'
import {touchedLines} from './import-touched-lines.ts'
import type {ImportTable} from './tables.ts'

const pageSize = 20

/** The pages to send a workbook, look at its preview, apply it, undo it, and delete it. */
export function importRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: importsAddress,
    show: (ctx, given) => listImports(ctx, parts, given),
    submit: (ctx) => receiveTable(ctx, parts, 'officials'),
  })
  router.get(`${importsAddress}/example.xlsx`, (ctx) => sendExample(ctx as Ctx))
  router.get(`${importsAddress}/:id`, (ctx) => showImport(ctx as Ctx, parts))
  router.get(`${importsAddress}/:id/refused.xlsx`, (ctx) => sendRefused(ctx as Ctx, parts))
  for (const [noun, verb] of [
    ['preview', 'preview'],
    ['application', 'apply'],
    ['reversal', 'reverse'],
  ] as const)
    actionRoute(router, `${importsAddress}/:id/${noun}`, async (ctx) => ({
      location: await inWork(parts, callerOf(ctx), (work) => planImport(work, seenIn(ctx), verb)),
      said: {key: 'import.said.planned'},
    }))
  actionRoute(router, `${importsAddress}/:id/removal`, async (ctx) => ({
    location: await inWork(parts, callerOf(ctx), (work) => removeImport(work, seenIn(ctx))),
    said: {key: 'import.said.removed'},
  }))
}

const seenIn = (ctx: Ctx) => ({id: String(ctx.params.id), ...readForm(seenVersion, ctx.state.body)})

async function listImports(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {ability} = ctx.state.caller
  const mayUpload = canSome(ability, 'create', 'Official')
  if (!mayUpload && !canSome(ability, 'read', 'Import')) throw forbidden()
  const before = typeof ctx.query.before === 'string' && idPattern.test(ctx.query.before) ? ctx.query.before : null
  const rows = await importsOf(parts.db, ability, before, pageSize + 1)
  const imports = rows.slice(0, pageSize).map((row) => ({row, fileName: openFileName(parts.keys, row)}))
  const keptDays = await readSetting(parts.db, 'imports.keptDays', parts.clock.today())
  const t = wordsFor(ctx)
  const model = importsPage({imports, before, more: rows.length > pageSize, mayUpload, keptDays, given, t})
  show(ctx, parts, 'personnel/import/index', model, given.status)
}

async function load(ctx: Ctx, parts: Parts): Promise<ImportTable> {
  const row = await imports.one(parts.db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  return row
}

async function showImport(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await load(ctx, parts)
  const {caller, lang} = ctx.state
  const job = row.jobId ? await jobProgress(parts.db, row.jobId) : null
  const {namesOf} = await importDirectory(parts.db, caller.ability)
  const t = wordsFor(ctx)
  const seen = {row, fileName: openFileName(parts.keys, row), job, ability: caller.ability, t, lang}
  const touched = await touchedLines(parts, caller.ability, row)
  const tooMany =
    row.state === 'previewed' ? await tooManyMoved({db: parts.db, today: parts.clock.today()}, row.id) : null
  const {events, all} = await timelineFor(parts, caller, 'Import', row.id, lang)
  const sent = isUnderWay(job) ? null : await sentOf(parts, row.fileId)
  const reading = readingPanel(ctx, sent, mayIn('preview', row.state))
  show(ctx, parts, 'personnel/import/show', {
    ...importPage({...seen, touched, tooMany, unanswered: reading?.questions.length ?? 0}),
    reading,
    ...rowsPage(row, await readRows(parts, row, ctx.query), {namesOf, lang}),
    history: events,
    allHistory: all,
  })
}

async function sendExample(ctx: Ctx): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'create', 'Official')) throw forbidden()
  const t = wordsFor(ctx)
  sendWorkbook(ctx, t('import.guide.exampleName'), await exampleWorkbook(t))
}

/** The cells of refused rows are read from the file again, because they are stored nowhere else. */
async function sendRefused(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await load(ctx, parts)
  if (row.fileId === null || row.refused === 0) throw notFound()
  const refused = await refusedRows(parts, row)
  const {units} = await importDirectory(parts.db, ctx.state.caller.ability)
  const rows = refused.map((each) => each.row)
  const table = await cellsOfRows({...(await keptTable(parts, row.fileId)), units, today: parts.clock.today(), rows})
  await recordSeen(parts, ctx.state.caller, async (work) =>
    imports.tell(work, row, 'downloaded', {after: {refused: refused.length}}),
  )
  const name = `${wordsFor(ctx)('import.page.refusedName')} ${openFileName(parts.keys, row).replace(/\.[^.]*$/, '')}`
  sendWorkbook(ctx, name, await refusedWorkbook(table, refused, ctx.state.lang))
}
