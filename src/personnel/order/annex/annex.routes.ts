// The annex of a draft from a workbook: it is sent and checked, its good rows are added to the draft, and the others
// are returned with the reasons.
import {filesFor} from '../../../platform/files/index.ts'
import type {Ctx} from '../../../platform/http/context.ts'
import {actionRoute, callerOf, type Done, formRoute, type Given} from '../../../platform/http/form-route.ts'
import {show, wordsFor} from '../../../platform/http/page.ts'
import {queryOf} from '../../../platform/http/query.ts'
import {sendWorkbook} from '../../../platform/http/send-workbook.ts'
import {conflict, notFound} from '../../../platform/refusal.ts'
import {recordSeen} from '../../../platform/seen.ts'
import type {Parts, Routes} from '../../../platform/slice.ts'
import {versionSeen} from '../../../platform/table/previewed.ts'
import {refusedWorkbook} from '../../../platform/table/refused-workbook.ts'
import {keptTable, receiveTable, tableIn} from '../../../platform/table/sent/sent.actions.ts'
import {readingPanel} from '../../../platform/table/sent/sent.page.ts'
import {sentOf} from '../../../platform/table/sent/sent.ts'
import {inWork} from '../../../platform/work.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {draftSeen} from '../order.routes.ts'
import {orders} from '../order.store.ts'
import {orderAddress, ordersAddress} from '../order.ts'
import {annexSubject, checkAnnex, columnsOf, formOf, takeAnnex, versionOf} from './annex.actions.ts'
import {annexPage, sendAnnexPage} from './annex.page.ts'
import {annexExample} from './example.ts'

const annexes = `${ordersAddress}/:id/annexes`

export function annexRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: annexes,
    show: (ctx, given) => showSend(ctx, parts, given),
    submit: (ctx) => receiveTable(ctx, parts, 'annex', {orderId: String(ctx.params.id)}),
  })
  router.get(`${annexes}/example.xlsx`, (ctx) => sendExample(ctx as Ctx, parts))
  router.get(`${annexes}/:annex`, (ctx) => showAnnex(ctx as Ctx, parts))
  router.get(`${annexes}/:annex/refused.xlsx`, (ctx) => sendRefused(ctx as Ctx, parts))
  actionRoute(router, `${annexes}/:annex/application`, (ctx) => submitAnnex(ctx, parts))
}

async function showSend(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const order = await draftSeen(ctx, parts)
  const t = wordsFor(ctx)
  const read = {columns: await columnsOf(parts.db, order), files: await filesFor(parts, annexSubject, order.id, t)}
  show(ctx, parts, 'personnel/order/annexes', sendAnnexPage(order, read, given, t), given.status)
}

async function annexOf(ctx: Ctx, parts: Parts) {
  const order = await draftSeen(ctx, parts)
  const file = (await filesFor(parts, annexSubject, order.id, wordsFor(ctx))).find(({id}) => id === ctx.params.annex)
  if (!file) throw notFound()
  const {bytes, answers} = await keptTable(parts, file.id)
  return {order, file, table: await tableIn(parts, bytes, await formOf(parts.db, order), answers)}
}

async function showAnnex(ctx: Ctx, parts: Parts): Promise<void> {
  const {order, file, table} = await annexOf(ctx, parts)
  const {caller} = ctx.state
  const sent = await sentOf(parts, file.id)
  const seen = {
    file,
    reading: readingPanel(ctx, sent && {...sent, reading: table.reading}, true),
    sheets: table.reading.sheets,
    version: versionOf(table),
    annex: await checkAnnex({db: parts.db, ...caller}, parts.keys, order, table),
    directory: await directoryFor(parts.db, caller.ability),
  }
  show(ctx, parts, 'personnel/order/annex', annexPage(order, seen, queryOf(ctx), wordsFor(ctx)))
}

async function submitAnnex(ctx: Ctx, parts: Parts): Promise<Done> {
  const {order, table} = await annexOf(ctx, parts)
  const version = versionSeen(ctx.state.body)
  if (version !== null && version !== versionOf(table)) throw conflict('listed.readAgain')
  let count = 0
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    count = await takeAnnex(work, parts.keys, order.id, table)
    return orderAddress(order.id)
  })
  return {location, said: {key: 'annex.said.taken', values: {count}}}
}

async function sendExample(ctx: Ctx, parts: Parts): Promise<void> {
  const columns = await columnsOf(parts.db, await draftSeen(ctx, parts))
  const t = wordsFor(ctx)
  sendWorkbook(ctx, t('annex.exampleName'), await annexExample(columns, t))
}

async function sendRefused(ctx: Ctx, parts: Parts): Promise<void> {
  const {order, file, table} = await annexOf(ctx, parts)
  const {caller, lang} = ctx.state
  const {refused} = await checkAnnex({db: parts.db, ...caller}, parts.keys, order, table)
  if (refused.length === 0) throw notFound()
  const rows = refused.map(({row, problems}) => ({
    row,
    problems: problems.map(({column, problem, todo}) => ({column, problem, hint: todo})),
  }))
  await recordSeen(parts, caller, async (work) =>
    orders.tell(work, order, 'annex-downloaded', {after: {refused: refused.length}}),
  )
  const name = `${wordsFor(ctx)('import.page.refusedName')} ${file.name.replace(/\.[^.]*$/, '')}`
  sendWorkbook(ctx, name, await refusedWorkbook(table.plain(rows.map(({row}) => row)), rows, lang))
}
