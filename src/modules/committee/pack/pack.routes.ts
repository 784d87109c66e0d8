import {hash} from 'node:crypto'
import {Readable} from 'node:stream'
import {setTimeout as pause} from 'node:timers/promises'
import {type Deps, recordReadAccess} from '#core'
import {forbidden, notFound, orNotFound, pluckIds, Refusal} from '#lib'
import {buildCombinedPdfInWorker, buildStampedPdfCopy, type UnstampedPdf} from '#lib/pdf'
import {formatFileSize, loadRenditionBytes} from '#services/files'
import {formatDay} from '#thai'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  pageHead,
  type Routes,
  releaseRequestSlot,
  show,
  withQuery,
} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import {asFileName} from '../agenda/download-name.ts'
import {isInquiryCommittee, isMeetingOver} from '../meeting/meeting.ts'
import {
  buildMemberSelectOptions,
  canEditMeeting,
  meetingCrumbs,
  requireEditableMeeting,
  requireVisibleMeeting,
} from '../meeting/meeting-reading.ts'
import {listSeatsOnDate, type Seat} from '../meeting/seat.store.ts'
import {type NumberedPack, numberPackPages} from './number-pack.ts'
import {
  issueSecretCopyWatermarks,
  listSecretPackItems,
  recordPackDownload,
  registerPrintedSecretCopies,
} from './pack.actions.ts'
import {listEmbeddedEnclosures} from './pack.paper.ts'
import {listPackEditions} from './pack.store.ts'
import {memberPacksPath, packFilePath, packPath} from './pack.ts'
import {buildMeetingPackLayout} from './pack-edition.paper.ts'
import {currentPackEdition, type PackRequest} from './read-pack.ts'

/**
 * A short-lived in-memory cache of meeting pack PDFs. The PDFs are never saved, because they contain secret pages.
 * Members who may read the same items share one cached PDF, and each member's name and copy number are stamped on
 * afterwards.
 */
const packCache = new Map<string, Promise<UnstampedPdf>>()
const cacheLifetimeMs = 5 * 60_000

/**
 * The number of packs in the cache. One meeting can need several, because members recused from different items get
 * different packs.
 */
const maxCached = 3

let assemblyQueue: Promise<unknown> = Promise.resolve()

/**
 * Builds the PDF of a pack. Permissions are checked on every call, and only the assembled pages are cached.
 * @returns the PDF in chunks
 */
async function makePack(deps: Deps, order: PackRequest, progress = (_done: number) => {}) {
  const pack = await numberPackPages(deps, order, (done) => progress(done / 2))
  const book = buildMeetingPackLayout(pack, order.since, new Set())
  const secret = listSecretPackItems(pack, book)
  const stamps = await issueSecretCopyWatermarks(deps, order, secret)
  const key = hash('sha256', JSON.stringify([book, listEmbeddedEnclosures(pack).map(({file}) => file.id)]))
  const read = () => loadBookWithFiles(deps, pack, order.since)
  const bound = await packCache.getOrInsertComputed(key, () =>
    assemblePack(read, key, (done) => progress(0.5 + done / 2)),
  )
  const pieces = await buildStampedPdfCopy(bound, stamps)
  return {pack, secret, pieces, size: pieces.reduce((sum, {length}) => sum + length, 0)}
}

/**
 * Combines a meeting's documents (its pack) into one PDF. Calls are queued and run one at a time, so that only one
 * pack's files are in memory.
 */
async function assemblePack(
  read: () => ReturnType<typeof loadBookWithFiles>,
  key: string,
  progress: (done: number) => void,
) {
  for (const oldest of packCache.keys()) if (packCache.size >= maxCached) packCache.delete(oldest)
  const mine = assemblyQueue.then(async () => {
    const {book, files} = await read()
    return buildCombinedPdfInWorker(book, files, progress)
  })
  assemblyQueue = Promise.allSettled([mine]).then(() => {})
  try {
    const bound = await mine
    setTimeout(() => packCache.delete(key), cacheLifetimeMs).unref()
    return bound
  } catch (error) {
    packCache.delete(key)
    throw error instanceof Refusal ? new Refusal('too-large', {key: 'pack.problem.tooLarge'}) : error
  }
}

async function loadBookWithFiles(deps: Deps, pack: NumberedPack, since: number | undefined) {
  const files: Uint8Array[] = []
  const lost = new Set<string>()
  for (const {file, rendition} of listEmbeddedEnclosures(pack)) {
    const bytes = await loadRenditionBytes(deps, file, rendition)
    if (!bytes) lost.add(file.id)
    files.push(bytes ?? new Uint8Array())
  }
  return {book: buildMeetingPackLayout(pack, since, lost), files}
}

type PackBuild = {done: number; ended: Promise<unknown>; size: number | null; error: unknown}

const runningBuilds = new Map<string, PackBuild>()
const progressWaitMs = 300

/**
 * Starts building the pack unless a build is running, and returns the progress. After a call has reported completion or
 * failure, the next call starts a new build.
 */
async function pollPackBuild(deps: Deps, order: PackRequest): Promise<{done: number; size: number | null}> {
  const key = [order.row.id, order.caller.actor.accountId, order.member?.id].join()
  const making = runningBuilds.getOrInsertComputed(key, () => {
    const begun: PackBuild = {done: 0, ended: Promise.resolve(), size: null, error: null}
    begun.ended = makePack(deps, order, (done) => Object.assign(begun, {done}))
      .then(
        ({size}) => Object.assign(begun, {size}),
        (error: unknown) => Object.assign(begun, {error}),
      )
      .then(() => setTimeout(() => runningBuilds.get(key) === begun && runningBuilds.delete(key), 60_000).unref())
    return begun
  })
  await Promise.race([making.ended, pause(progressWaitMs, undefined, {ref: false})])
  if (making.error || making.size !== null) runningBuilds.delete(key)
  if (making.error) throw making.error
  return making
}

export function packRoutes(router: Routes, deps: Deps): void {
  router.get(packFilePath(':id'), (ctx) => sendPack(ctx, deps))
  router.get(packPath(':id'), (ctx) => showPack(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'pack',
    async load(ctx) {
      const row = await requireEditableMeeting(ctx, deps)
      return {row, seats: await listSeatsOnDate(deps.db, row.committeeId, row.heldOn)}
    },
    above: ({row}, t) => meetingCrumbs(row, t),
  })
  form('paper', {
    path: `${packPath(':id')}/paper`,
    fields: {memberId: field.custom({kind: 'checkboxes'}, requiredCheckboxIdsSchema())},
    widgets: ({seats}) => ({memberId: {options: buildMemberSelectOptions(seats)}}),
    suggest: ({seats}) => ({memberId: pluckIds(seats)}),
    async run(tx, {row}, {memberId: memberIds}) {
      for (const id of memberIds) await registerPrintedSecretCopies(tx, row.id, id)
      return memberIds
    },
    redirect: (memberIds, {row, seats}) => memberPacksPath(row.id, pluckIds(seats), memberIds),
    flash: null,
  })
}

/** Reads whose pack is requested. `members` are all members that the address names, and `member` is the first. */
async function parsePackRequest(ctx: Ctx, deps: Deps): Promise<PackRequest & {members: Seat[]}> {
  const {caller} = ctx.state
  const row = await requireVisibleMeeting(ctx, deps)
  if ((ctx.query.member ?? ctx.query.seats) === undefined) return {row, caller, member: null, members: []}
  if (!canEditMeeting(row, caller)) throw forbidden()
  const seats = await listSeatsOnDate(deps.db, row.committeeId, row.heldOn)
  const members = seats.filter(({id}, at) => id === ctx.query.member || ctx.query.seats?.[at] === '1')
  return {row, caller, member: orNotFound(members[0]), members}
}

export async function sendPack(ctx: Ctx, deps: Deps): Promise<void> {
  const order = await parsePackRequest(ctx, deps)
  if (order.members.length > 1) throw notFound()
  if (ctx.query.since !== undefined)
    order.since = orNotFound(
      (await listPackEditions(deps.db, order.row.id)).find((it) => String(it) === ctx.query.since),
    )
  releaseRequestSlot(ctx)
  const {pack, secret, pieces, size} = await makePack(deps, order)
  await recordReadAccess(deps, order.caller, (tx) => recordPackDownload(tx, pack, secret))
  const {committeeName, number, year, heldOn} = pack.row
  // For an inquiry committee, the file name has the meeting's date instead of the committee's name, which may identify
  // the accused.
  const committee = isInquiryCommittee(pack.row) ? formatDay(heldOn, 'th', 'short') : committeeName
  const changes = order.since ? ` หน้าที่เปลี่ยนจากครั้งที่ ${order.since}` : ''
  const name = [`วาระ ${number}-${year} ฉบับจัดทำครั้งที่ ${pack.edition}${changes}`, order.member?.name, committee]
  ctx.attachment(asFileName(`${name.join(' ')}.pdf`), {fallback: 'pack.pdf'})
  ctx.type = 'application/pdf'
  ctx.body = Readable.from(pieces)
  ctx.length = size
}

async function showPack(ctx: Ctx, deps: Deps): Promise<void> {
  const order = await parsePackRequest(ctx, deps)
  const {row, member, members} = order
  const {t} = getPageViewerContext(ctx, deps)
  const {done, size} = await pollPackBuild(deps, order)
  const isForMany = members.length > 1
  const title = isForMany ? 'pack.titleForMany' : member ? 'pack.titleFor' : 'pack.title'
  show(ctx, deps, 'committee/pack/show', {
    ...pageHead(t(title, {name: member?.name ?? ''}), ...meetingCrumbs(row, t)),
    lead: t(row.state === 'draft' ? 'pack.leadDraft' : member ? 'pack.leadPaper' : 'pack.lead', {
      edition: await currentPackEdition(deps, row),
    }),
    href: withQuery(packPath(row.id), isForMany ? {seats: String(ctx.query.seats)} : {member: member?.id}),
    copies: (isForMany ? members : []).map(({id, name}) => ({
      name,
      href: withQuery(packPath(row.id), {member: id}),
      file: withQuery(packFilePath(row.id), {member: id}),
    })),
    file: withQuery(packFilePath(row.id), {member: member?.id}),
    changes: (await listPackEditions(deps.db, row.id)).slice(1).map((since) => ({
      label: t('pack.since', {since}),
      href: withQuery(packFilePath(row.id), {member: member?.id, since}),
    })),
    size: size === null ? null : formatFileSize(size),
    progress:
      size === null ? {id: 'making', label: t('pack.making'), percent: Math.floor(done * 100), note: null} : null,
    paper: canEditMeeting(row, order.caller) && !isMeetingOver(row) ? `${packPath(row.id)}/paper` : null,
  })
}
