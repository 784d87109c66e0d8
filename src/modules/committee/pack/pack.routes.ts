import {hash} from 'node:crypto'
import {Readable} from 'node:stream'
import {setTimeout as pause} from 'node:timers/promises'
import {type Deps, recordSeen} from '#core'
import {forbidden, notFound, orNotFound, Refusal} from '#lib'
import {type BoundBook, bindBook, copyOf} from '#lib/pdf'
import {fileSize, pagesOf} from '#services/files'
import {formatDay} from '#thai'
import {type Ctx, field, formGroup, leaveQueue, pageHead, type Routes, readerOf, show, withQuery} from '#web'
import {asFileName} from '../agenda/download-name.ts'
import {isInquiry, isOver} from '../meeting/meeting.ts'
import {editableMeetingOf, mayEdit, meetingCrumbs, meetingOf, seatOptions} from '../meeting/meeting-reading.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {type NumberedPack, numberPack} from './number-pack.ts'
import {givePaperPack, recordDownload, secretItemsIn, stampsOf} from './pack.actions.ts'
import {enclosuresIn} from './pack.paper.ts'
import {editionsOf} from './pack.store.ts'
import {packFilePath, packPath} from './pack.ts'
import {bookOf} from './pack-edition.paper.ts'
import {editionOf, type PackOrder} from './read-pack.ts'

/**
 * A short-lived in-memory cache of assembled packs, which are never stored because they contain secret pages. Members
 * who may read the same items share one entry, and their stamps are added afterwards.
 */
const cache = new Map<string, Promise<BoundBook>>()
const cachedMs = 5 * 60_000

/**
 * The number of packs in the cache. One meeting can need several, because members recused from different items get
 * different packs.
 */
const maxCached = 3

let last: Promise<unknown> = Promise.resolve()

/**
 * Builds the PDF of a pack. Permissions are checked on every call, and only the assembled pages are cached.
 * @returns the PDF in chunks
 */
async function makePack(deps: Deps, order: PackOrder, progress = (_done: number) => {}) {
  const pack = await numberPack(deps, order, (done) => progress(done / 2))
  const book = bookOf(pack, order.since, new Set())
  const secret = secretItemsIn(pack, book)
  const stamps = await stampsOf(deps, order, secret)
  const key = hash('sha256', JSON.stringify([book, enclosuresIn(pack).map(({file}) => file.id)]))
  const read = () => withFiles(deps, pack, order.since)
  const bound = await cache.getOrInsertComputed(key, () => bind(read, key, (done) => progress(0.5 + done / 2)))
  const pieces = await copyOf(bound, stamps)
  return {pack, secret, pieces, size: pieces.reduce((sum, {length}) => sum + length, 0)}
}

/**
 * Assembles a pack's PDF. Packs are queued and assembled one at a time, so that only one pack's files are in memory.
 */
async function bind(read: () => ReturnType<typeof withFiles>, key: string, progress: (done: number) => void) {
  for (const oldest of cache.keys()) if (cache.size >= maxCached) cache.delete(oldest)
  const mine = last.then(async () => {
    const {book, files} = await read()
    return bindBook(book, files, progress)
  })
  last = Promise.allSettled([mine]).then(() => {})
  try {
    const bound = await mine
    setTimeout(() => cache.delete(key), cachedMs).unref()
    return bound
  } catch (error) {
    cache.delete(key)
    throw error instanceof Refusal ? new Refusal('too-large', {key: 'pack.problem.tooLarge'}) : error
  }
}

async function withFiles(deps: Deps, pack: NumberedPack, since: number | undefined) {
  const files: Uint8Array[] = []
  const lost = new Set<string>()
  for (const {file, rendition} of enclosuresIn(pack)) {
    const bytes = await pagesOf(deps, file, rendition)
    if (!bytes) lost.add(file.id)
    files.push(bytes ?? new Uint8Array())
  }
  return {book: bookOf(pack, since, lost), files}
}

type Making = {done: number; ended: Promise<unknown>; size: number | null; error: unknown}

const underWay = new Map<string, Making>()
const patienceMs = 300

/**
 * Starts building the pack unless a build is running, and returns the progress. After a call has reported completion or
 * failure, the next call starts a new build.
 */
async function followPack(deps: Deps, order: PackOrder): Promise<{done: number; size: number | null}> {
  const key = [order.row.id, order.caller.actor.accountId, order.member?.id].join()
  const making = underWay.getOrInsertComputed(key, () => {
    const begun: Making = {done: 0, ended: Promise.resolve(), size: null, error: null}
    begun.ended = makePack(deps, order, (done) => Object.assign(begun, {done}))
      .then(
        ({size}) => Object.assign(begun, {size}),
        (error: unknown) => Object.assign(begun, {error}),
      )
      .then(() => setTimeout(() => underWay.get(key) === begun && underWay.delete(key), 60_000).unref())
    return begun
  })
  await Promise.race([making.ended, pause(patienceMs, undefined, {ref: false})])
  if (making.error || making.size !== null) underWay.delete(key)
  if (making.error) throw making.error
  return making
}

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
  if (ctx.query.since !== undefined)
    order.since = orNotFound((await editionsOf(deps.db, order.row.id)).find((it) => String(it) === ctx.query.since))
  leaveQueue(ctx)
  const {pack, secret, pieces, size} = await makePack(deps, order)
  await recordSeen(deps, order.caller, (tx) => recordDownload(tx, pack, secret))
  const {committeeName, number, year, heldOn} = pack.row
  // the name of an inquiry may be that of the accused
  const committee = isInquiry(pack.row) ? formatDay(heldOn, 'th', 'short') : committeeName
  const changes = order.since ? ` หน้าที่เปลี่ยนจากครั้งที่ ${order.since}` : ''
  const name = [`วาระ ${number}-${year} ฉบับจัดทำครั้งที่ ${pack.edition}${changes}`, order.member?.name, committee]
  ctx.attachment(asFileName(`${name.join(' ')}.pdf`), {fallback: 'pack.pdf'})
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
    lead: t(row.state === 'draft' ? 'pack.leadDraft' : member ? 'pack.leadPaper' : 'pack.lead', {
      edition: await editionOf(deps, row),
    }),
    href: withQuery(packPath(row.id), {member: member?.id}),
    file: withQuery(packFilePath(row.id), {member: member?.id}),
    changes: (await editionsOf(deps.db, row.id)).slice(1).map((since) => ({
      label: t('pack.since', {since}),
      href: withQuery(packFilePath(row.id), {member: member?.id, since}),
    })),
    size: size === null ? null : fileSize(size),
    progress:
      size === null ? {id: 'making', label: t('pack.making'), percent: Math.floor(done * 100), note: null} : null,
    paper: mayEdit(row, order.caller) && !isOver(row) ? `${packPath(row.id)}/paper` : null,
  })
}
