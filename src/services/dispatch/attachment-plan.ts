// Decides for each document of a mail whether its signed scan, Mukda's copy or both are attached.
import {extname} from 'node:path'
import type {Deps, Translate} from '#core'
import {conflict} from '#lib'
import {type Enclosure, isSecretEnclosure, toSafeFileName} from '#services/documents'
import {fileById, readFileName} from '#services/files'
import {maxMailBytes} from '#services/mail'
import {
  type Attachment,
  type AttachmentCache,
  buildEnclosureAttachment,
  formatTitleWithLetterNumber,
  loadStoredAttachment,
} from './attachments.ts'
import type {DispatchContent} from './dispatch.ts'

type NoScanReason = 'unarchived' | 'private' | 'missing' | 'redacted' | 'large' | 'unreadable'
type PlannedDocument = {enclosure: Enclosure; scan: Attachment | NoScanReason}

/**
 * The number of bytes reserved for each generated copy. It is an estimate, because the form describes the attachments
 * before the copies exist.
 */
const copyBytes = 1024 * 1024

const storedBytes = ({files = []}: DispatchContent): number => files.reduce((sum, {size}) => sum + size, 0)
const isChanged = ({enclosure}: PlannedDocument): boolean => enclosure.original?.isChanged ?? false

/**
 * Whether the sender must replace a scan that is too large or unreadable. This applies if the signer changed the text
 * by hand, because only the scan then has the signed wording.
 */
const needsNewScan = (planned: PlannedDocument): boolean =>
  isChanged(planned) && (planned.scan === 'large' || planned.scan === 'unreadable')

/** Removes the confidential enclosures from an outgoing email's content. Returns null if nothing is left to send. */
export function removeSecretEnclosures(content: DispatchContent | null): DispatchContent | null {
  const enclosures = content?.enclosures.filter((each) => !isSecretEnclosure(each)) ?? []
  if (!content || (enclosures.length === 0 && !content.entry)) return null
  if (enclosures.length === content.enclosures.length) return content
  // At least one enclosure is confidential and was removed from the email. Omit all stored files and scans too, because
  // they may contain a copy of it.
  return {...content, enclosures: enclosures.map((each) => ({...each, isRedacted: true})), files: []}
}

async function planDocuments(deps: Deps, content: DispatchContent, cache: AttachmentCache): Promise<PlannedDocument[]> {
  const {enclosures} = content
  let room = maxMailBytes - storedBytes(content) - enclosures.length * copyBytes
  async function scanOf(enclosure: Enclosure): Promise<PlannedDocument['scan']> {
    const {original} = enclosure
    if (!original) return 'unarchived'
    if (original.isPrivate) return 'private'
    if (!original.scanId) return 'missing'
    // No scan is attached if any enclosure is redacted, because a letter is often scanned together with its enclosures.
    if (enclosures.some(({isRedacted}) => isRedacted)) return 'redacted'
    const file = await fileById(deps.db, original.scanId)
    if (file && file.size > room) return 'large'
    const scan = file && (await loadStoredAttachment(deps, file, cache))
    if (!scan) return 'unreadable'
    room -= scan.bytes.length
    return {
      ...scan,
      name: toSafeFileName(`ต้นฉบับ ${formatTitleWithLetterNumber(enclosure)}`, extname(scan.name).slice(1)),
    }
  }
  const plan: PlannedDocument[] = []
  for (const enclosure of enclosures) plan.push({enclosure, scan: await scanOf(enclosure)})
  return plan
}

/** Makes all attachments of one mail. @throws Refusal conflict: a necessary file is too large or unreadable */
export async function buildMailAttachments(
  deps: Deps,
  content: DispatchContent,
  cache: AttachmentCache,
): Promise<Attachment[]> {
  if (storedBytes(content) > maxMailBytes) throw conflict('dispatch.problem.large')
  const attachments: Attachment[] = []
  for (const planned of await planDocuments(deps, content, cache)) {
    const {enclosure, scan} = planned
    if (needsNewScan(planned)) throw conflict('dispatch.problem.scanNeeded')
    if (typeof scan !== 'string') attachments.push(scan)
    if (typeof scan === 'string' || !isChanged(planned))
      attachments.push(await buildEnclosureAttachment(deps, enclosure, cache))
  }
  for (const file of content.files ?? []) {
    const attachment = await loadStoredAttachment(deps, file, cache)
    if (!attachment) throw conflict('dispatch.problem.unreadable')
    attachments.push(attachment)
  }
  if (attachments.reduce((sum, {bytes}) => sum + bytes.length, 0) > maxMailBytes)
    throw conflict('dispatch.problem.large')
  return attachments
}

function describeAttachment(planned: PlannedDocument, t: Translate): string {
  const {scan} = planned
  if (typeof scan !== 'string') return t(`dispatch.attached.${isChanged(planned) ? 'scan' : 'both'}`)
  if (scan === 'unarchived') return t('dispatch.attached.copy')
  const reason = t(`dispatch.noScan.${scan}`)
  if (needsNewScan(planned)) return `${reason} ${t('dispatch.problem.scanNeeded')}`
  return `${t(`dispatch.attached.${isChanged(planned) ? 'outdatedCopy' : 'copy'}`)} ${reason}`
}

/** Builds the callout that shows the sender which files will be attached to the email. */
export async function buildEmailAttachmentsNotice(deps: Deps, content: DispatchContent | null, t: Translate) {
  if (!content?.enclosures.length) return null
  const plan = await planDocuments(deps, content, new Map())
  const lines = [
    ...plan.map((planned) => `${formatTitleWithLetterNumber(planned.enclosure)}: ${describeAttachment(planned, t)}`),
    ...(content.files ?? []).map((file) => readFileName(deps, file)),
  ]
  return {
    tone: plan.some((planned) => isChanged(planned) && typeof planned.scan === 'string') ? 'attention' : 'info',
    title: t('dispatch.attached.title'),
    text: plan.some(({scan}) => typeof scan !== 'string') ? t('dispatch.attached.checkScan') : null,
    items: lines.map((text) => ({text, href: null})),
  }
}
