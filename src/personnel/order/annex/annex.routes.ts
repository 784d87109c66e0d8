// The annex of a draft from a workbook: it is sent and checked, its good rows are added to the draft, and the others
// are returned with the reasons.
import {fileContent, filesFor} from '../../../platform/files/index.ts'
import type {Ctx} from '../../../platform/http/context.ts'
import {actionRoute, callerOf, type Done, formRoute, type Given} from '../../../platform/http/form-route.ts'
import {show, wordsFor} from '../../../platform/http/page.ts'
import {queryOf} from '../../../platform/http/query.ts'
import {sendWorkbook} from '../../../platform/http/send-workbook.ts'
import {conflict, notFound} from '../../../platform/refusal.ts'
import {recordSeen} from '../../../platform/seen.ts'
import {readSheet} from '../../../platform/sheets/read-sheet.ts'
import type {Parts, Routes} from '../../../platform/slice.ts'
import {refusedWorkbook} from '../../../platform/table/refused-workbook.ts'
import {inWork} from '../../../platform/work.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {atFile, bareHeading, sheetSent} from '../../workbook/listed-rows.ts'
import {draftSeen} from '../order.routes.ts'
import {actionSaid, orders} from '../order.store.ts'
import {orderAddress, ordersAddress} from '../order.ts'
import type {OrderTable} from '../tables.ts'
import {annexSubject, checkAnnex, keepAnnex, takeAnnex} from './annex.actions.ts'
import {annexPage, sendAnnexPage} from './annex.page.ts'
import {annexColumns, annexHeadings} from './annex.ts'
import {annexExample} from './example.ts'

const annexes = `${ordersAddress}/:id/annexes`
const headings = Object.values(annexHeadings)

export function annexRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: annexes,
    show: (ctx, given) => showSend(ctx, parts, given),
    submit: (ctx) => submitFile(ctx, parts),
  })
  router.get(`${annexes}/example.xlsx`, (ctx) => sendExample(ctx as Ctx, parts))
  router.get(`${annexes}/:annex`, (ctx) => showAnnex(ctx as Ctx, parts))
  router.get(`${annexes}/:annex/refused.xlsx`, (ctx) => sendRefused(ctx as Ctx, parts))
  actionRoute(router, `${annexes}/:annex/application`, (ctx) => submitAnnex(ctx, parts))
}

async function columnsOf(parts: Parts, order: OrderTable) {
  const action = await actionSaid(parts.db, order)
  const columns = action && annexColumns(action)
  if (!columns) throw conflict('annex.problem.oneByOne')
  return columns
}

async function showSend(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const order = await draftSeen(ctx, parts)
  const t = wordsFor(ctx)
  const read = {columns: await columnsOf(parts, order), files: await filesFor(parts, annexSubject, order.id, t)}
  show(ctx, parts, 'personnel/order/annexes', sendAnnexPage(order, read, given, t), given.status)
}

/** Reads the file before storing it, so that a file that cannot be read is refused at its field. */
async function submitFile(ctx: Ctx, parts: Parts): Promise<Done> {
  const order = await draftSeen(ctx, parts)
  const file = await sheetSent(ctx.state.uploads)
  const sight = {db: parts.db, ...ctx.state.caller}
  await atFile(async () => checkAnnex(sight, parts.keys, order, await readSheet(file.bytes, {headings})))
  const location = await inWork(parts, callerOf(ctx), (work) => keepAnnex(work, parts.keys, order.id, file))
  return {location, said: {key: 'annex.said.read'}, created: true}
}

async function annexOf(ctx: Ctx, parts: Parts) {
  const order = await draftSeen(ctx, parts)
  const file = (await filesFor(parts, annexSubject, order.id, wordsFor(ctx))).find(({id}) => id === ctx.params.annex)
  if (!file) throw notFound()
  const bytes = Buffer.concat(await Array.fromAsync(fileContent(parts, file.id)))
  return {order, file, sheet: await readSheet(bytes, {headings})}
}

async function showAnnex(ctx: Ctx, parts: Parts): Promise<void> {
  const {order, file, sheet} = await annexOf(ctx, parts)
  const {caller} = ctx.state
  const seen = {
    file,
    annex: await checkAnnex({db: parts.db, ...caller}, parts.keys, order, sheet),
    directory: await directoryFor(parts.db, caller.ability),
  }
  show(ctx, parts, 'personnel/order/annex', annexPage(order, seen, queryOf(ctx), wordsFor(ctx)))
}

async function submitAnnex(ctx: Ctx, parts: Parts): Promise<Done> {
  const {order, sheet} = await annexOf(ctx, parts)
  let count = 0
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    count = await takeAnnex(work, parts.keys, order.id, sheet)
    return orderAddress(order.id)
  })
  return {location, said: {key: 'annex.said.taken', values: {count}}}
}

async function sendExample(ctx: Ctx, parts: Parts): Promise<void> {
  const columns = await columnsOf(parts, await draftSeen(ctx, parts))
  const t = wordsFor(ctx)
  sendWorkbook(ctx, t('annex.exampleName'), await annexExample(columns, t))
}

async function sendRefused(ctx: Ctx, parts: Parts): Promise<void> {
  const {order, file, sheet} = await annexOf(ctx, parts)
  const {caller, lang} = ctx.state
  const {headings: written, refused} = await checkAnnex({db: parts.db, ...caller}, parts.keys, order, sheet)
  if (refused.length === 0) throw notFound()
  const rows = refused.map(({row, cells, problems}) => ({
    row,
    cells,
    problems: problems.map(({column, problem, todo}) => ({row, column, value: '', problem, hint: todo})),
  }))
  await recordSeen(parts, caller, async (work) =>
    orders.tell(work, order, 'annex-downloaded', {after: {refused: refused.length}}),
  )
  const named = (heading: string) => headings.find((each) => each === bareHeading(heading))
  const name = `${wordsFor(ctx)('import.page.refusedName')} ${file.name.replace(/\.[^.]*$/, '')}`
  sendWorkbook(ctx, name, await refusedWorkbook({headings: written, refused: rows}, lang, named))
}
