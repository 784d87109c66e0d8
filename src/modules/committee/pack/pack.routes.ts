import {Readable} from 'node:stream'
import {type Deps, recordSeen} from '#core'
import {forbidden, notFound} from '#lib'
import {tidyName} from '#lib/file-kinds'
import {fileSize} from '#services/files'
import {type Ctx, field, formGroup, leaveQueue, pageHead, type Routes, readerOf, show, withQuery} from '#web'
import {isOver} from '../meeting/meeting.ts'
import {editableMeetingOf, mayEdit, meetingCrumbs, meetingOf, seatOptions} from '../meeting/meeting-reading.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {followPack, makePack} from './make-pack.ts'
import {givePaperPack, recordDownload} from './pack.actions.ts'
import {packFilePath, packPath} from './pack.ts'
import {editionOf, type PackOrder} from './read-pack.ts'

export function packRoutes(router: Routes, deps: Deps): void {
  router.get(packFilePath(':id'), (ctx) => sendPack(ctx, deps))
  router.get(packPath(':id'), (ctx) => showPack(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'pack',
    load: (ctx) => editableMeetingOf(ctx, deps),
    above: meetingCrumbs,
  })
  form('paper', {
    path: `${packPath(':id')}/paper`,
    fields: {memberId: field.reference()},
    widgets: async (row) => ({memberId: {options: seatOptions(await seatsOn(deps.db, row.committeeId, row.heldOn))}}),
    async run(tx, {id}, {memberId}) {
      await givePaperPack(tx, id, memberId)
      return memberId
    },
    redirect: (member, {id}) => withQuery(packPath(id), {member}),
    flash: null,
  })
}

async function orderOf(ctx: Ctx, deps: Deps): Promise<PackOrder> {
  const {caller} = ctx.state
  const row = await meetingOf(ctx, deps)
  if (ctx.query.member === undefined) return {row, caller, member: null}
  if (!mayEdit(row, caller)) throw forbidden()
  const member = (await seatsOn(deps.db, row.committeeId, row.heldOn)).find(({id}) => id === ctx.query.member)
  if (!member) throw notFound()
  return {row, caller, member}
}

async function sendPack(ctx: Ctx, deps: Deps): Promise<void> {
  const order = await orderOf(ctx, deps)
  leaveQueue(ctx)
  const {pack, pieces, size} = await makePack(deps, order)
  await recordSeen(deps, order.caller, (tx) => recordDownload(tx, pack))
  const {committeeName, number, year} = pack.row
  const name = [`วาระ ${number}-${year} ฉบับจัดทำครั้งที่ ${pack.edition}`, order.member?.name, committeeName]
  ctx.attachment(tidyName(`${name.join(' ').replace(/[/\\]/g, '-')}.pdf`), {fallback: 'pack.pdf'})
  ctx.type = 'application/pdf'
  ctx.body = Readable.from(pieces)
  ctx.length = size
}

async function showPack(ctx: Ctx, deps: Deps): Promise<void> {
  const order = await orderOf(ctx, deps)
  const {row, member} = order
  const {t} = readerOf(ctx, deps)
  const {done, size} = await followPack(deps, order)
  show(ctx, deps, 'committee/pack/show', {
    ...pageHead(member ? t('pack.titleFor', {name: member.name}) : t('pack.title'), ...meetingCrumbs(row, t)),
    lead: t(row.state === 'draft' ? 'pack.leadDraft' : 'pack.lead', {edition: await editionOf(deps, row)}),
    href: withQuery(packPath(row.id), {member: member?.id}),
    file: withQuery(packFilePath(row.id), {member: member?.id}),
    size: size === null ? null : fileSize(size),
    progress:
      size === null ? {id: 'making', label: t('pack.making'), percent: Math.floor(done * 100), note: null} : null,
    paper: mayEdit(row, order.caller) && !isOver(row) ? `${packPath(row.id)}/paper` : null,
  })
}
