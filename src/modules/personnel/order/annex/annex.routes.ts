// The annex of a draft from a workbook: it is sent and checked, its good rows are added to the draft, and the others
// are returned with the reasons.

import {inWork, type Parts, recordSeen} from '#core'
import {conflict, notFound} from '#lib'
import {filesFor} from '#services/files'
import {keptTable, readingPanel, receiveTable, refusedWorkbook, sentOf, tableIn, versionSeen} from '#services/imports'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  formRoute,
  type Given,
  queryOf,
  type Routes,
  sendWorkbook,
  show,
  wordsFor,
} from '#web'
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
