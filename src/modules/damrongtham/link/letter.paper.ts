// The document templates for the Service Link letter, its reminder, and the memorandum that submits the letter for
// signature.

import {hash} from 'node:crypto'
import {type Caller, type Deps, type Office, type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {
  type ApprovalKind,
  decisionsOf,
  delegatedSignature,
  holderName,
  nameLine,
  namesOf,
  officeNames,
  postOf,
  type RouteTemplate,
} from '#services/approvals'
import {
  type Authorship,
  applyWording,
  type DocumentTemplate,
  filledIn,
  lastModel,
  modelReadBy,
  readSignatureLines,
  shownDocument,
  unarchivedIn,
  withheld,
} from '#services/documents'
import {bangkokDay, bangkokMinute, type Day, formatDay} from '#thai'
import {barsOf, concernedBy} from '../concern/concern.store.ts'
import {requireMatterAuthor, scanReadersOf} from '../letters/authorship.ts'
import {lastWordingId} from '../letters/letters.store.ts'
import {matterNumber} from '../matter/matter.ts'
import {linkClock} from './clock.ts'
import {hasRevealedInformant, informantFill, informantParts} from './informant.ts'
import {letterEnded, resubmitLetter} from './letter.actions.ts'
import {headOf} from './letter.ts'
import {letterBody, letterKinds, reminderBody, requestBody} from './letter.wording.ts'
import {entriesOf, entryById, linkById, links, originOf} from './link.store.ts'
import {enclosedIn, isEarlierLetter, letterFill, linkMatter, linkPath, linkSubject, namesInformant} from './link.ts'
import {letterRemarks} from './remarks.ts'
import {signatureInMatter, signingOf} from './signer.ts'
import type {LinkTable} from './tables.ts'

const thai = translator('th')
const longDay = (day: Day) => formatDay(day, 'th', 'long')

/**
 * Builds the signature lines of a referral letter. The signer signs for the governor only under a recorded delegation,
 * and otherwise in their own position.
 */
export async function linkSignature(deps: Deps, db: Reader, link: LinkTable) {
  const letter = {unitId: link.unitId, day: link.sentOn ?? deps.clock.today(), matter: linkMatter}
  const {office, isSecret, concernsGovernor} = await signingOf(db, link.matterId, letter.day)
  async function ownLines(): Promise<string[]> {
    if (link.signature) return readSignatureLines(link.signature)
    if (isSecret || !office) return (await signatureInMatter(deps, db, link.matterId, letter)).signature
    const name = await holderName(deps, db, office, link.unitId)
    return [nameLine(name), postOf(office, await officeNames(deps, db, link.unitId))]
  }
  const lines = await ownLines()
  if (!office || office === 'governor' || concernsGovernor) return {lines, lacksDelegation: false}
  const delegated = await delegatedSignature(deps, db, office, letter)
  const isDelegate = delegated !== null && delegated.signature[0] === lines[0]
  return {lines: isDelegate ? delegated.signature : lines, lacksDelegation: delegated === null}
}

/**
 * Checks that the caller may edit a referral, and returns the rules for editing its letter's wording.
 * @throws Refusal not-found, forbidden
 */
export async function requireLinkAuthor(deps: Deps, db: Reader, caller: Caller, id: string): Promise<Authorship> {
  const link = await links.require(db, caller.ability, id, 'edit')
  return {
    ...(await requireMatterAuthor(deps, db, caller, link.originId)),
    record: {subject: linkSubject, subjectId: id, unitId: link.unitId},
    href: linkPath(id),
    stage: link.state === 'returned' ? 'draft' : 'frozen',
    fill: letterFill(link),
  }
}

const letterWordingId = (db: Reader, link: LinkTable) => lastWordingId(db, Object.values(letterKinds), link)

async function frameOf(deps: Deps, db: Reader, link: LinkTable, signature: string[]) {
  const names = await officeNames(deps, db, link.unitId)
  const {isSecret, concernsGovernor} = await signingOf(db, link.matterId, deps.clock.today())
  return {
    crumbs: [],
    back: linkPath(link.id),
    office: names.office,
    province: names.office.replace(/^สำนักงาน/, ''),
    // Without a delegation, the Chief of the Provincial Office can sign only in the name of that office, not of the
    // province.
    isOfficeLetter: signature.at(-1) === postOf('head-of-office', names),
    to: link.addressee,
    secrecy: isSecret ? 'ลับ' : null,
    asked: link.asked === 1 || concernsGovernor,
    answerTo: isSecret ? 'ศูนย์ดำรงธรรมจังหวัด' : 'จังหวัด',
    signature,
  }
}

async function drawLetter(deps: Deps, db: Reader, link: LinkTable) {
  const origin = await originOf(db, link)
  const [request] = link.state === 'returned' ? [] : await decisionsOf(db, linkSubject, link.id)
  const wordingId = request ? namesOf(request)?.letterWording : await letterWordingId(db, link)
  const isSameDay = bangkokDay(origin.recordedAt) === origin.receivedOn
  const hour = isSameDay ? ` เวลา ${bangkokMinute(origin.recordedAt).slice(11).replace(':', '.')} น.` : ''
  const frame = await frameOf(deps, db, link, (await linkSignature(deps, db, link)).lines)
  const model = {
    ...frame,
    // A letter submitted under an earlier release keeps the letterhead that its signer saw.
    isOfficeLetter: frame.isOfficeLetter && (!request || namesOf(request)?.draftCode !== undefined),
    title: withheld('title', ''),
    letter: link.letter,
    date: link.sentOn && longDay(link.sentOn),
    enclosed: enclosedLine(link),
    reference: matterNumber(origin),
    received: longDay(origin.receivedOn) + hour,
    spot: link.spot && withheld('spot', ''),
    what: withheld('what', ''),
    soFar: thai(`link.soFar.${link.soFar}`),
    informant: namesInformant(link, origin)
      ? informantParts.map((at) => ({label: thai(`link.of.${at}`), value: withheld(at, '')}))
      : null,
    days: (await linkClock(deps, db)).days(request?.proposedOn ?? link.sentOn ?? deps.clock.today()),
    draft: link.sentOn === null ? markOf(link, wordingId) : null,
  }
  const {document, wording} = letterBody(link.unitId, model)
  return {model: {...model, document: shownDocument(document)}, wording, requestId: request?.id, named: []}
}

/**
 * The template of the referral letter. The archived copy has only placeholders for the informant's encrypted details
 * and for the officer's text. That text is stored on the referral, where only a redaction can change it after signing.
 */
export const letterForm: DocumentTemplate = {
  name: linkMatter,
  view: 'damrongtham/link/letter',
  async draw(deps, db, id) {
    const link = await linkById(db, id)
    return link ? drawLetter(deps, db, link) : null
  },
  requireAuthor: requireLinkAuthor,
  hasPrivateScan: true,
  hasReplaceableNumber: true,
  // Imported lazily to avoid a cycle, because the numbering actions import this template.
  recordNumber: async (tx, deps, id, numbered): Promise<void> =>
    (await import('./numbering.actions.ts')).numberLetter(tx, deps, id, numbered),
  unkept: async () => [],
}

/**
 * The template of a reminder, which is archived under its entry's ID. Reminders are issued at night, so the wording is
 * edited in advance, with the referral's ID standing for the next reminder. The referral's title is inserted when the
 * reminder is displayed.
 */
export const reminderForm: DocumentTemplate = {
  name: 'link-reminder',
  view: 'damrongtham/link/reminder',
  async draw(deps, db, id) {
    const entry = await entryById(db, id)
    const link = await linkById(db, entry?.linkId ?? id)
    if (!link?.sentOn) return null
    const earlier = (await entriesOf(db, [link.id])).filter((each) => !entry || each.id < id)
    const nextNumber = earlier.filter(({kind}) => kind === 'reminder').length + 1
    const {nth, onDay, dueOn, letter} = entry ?? {...link, nth: nextNumber, onDay: deps.clock.today(), letter: null}
    const moved = earlier.find(({kind}) => kind === 'moved')
    const signed = {unitId: link.unitId, day: onDay, matter: linkMatter}
    const {signature} = await signatureInMatter(deps, db, link.matterId, signed)
    const addressee = moved?.agencyId ? await headOf(deps, db, moved.agencyId) : link.addressee
    const model = {
      ...(await frameOf(deps, db, {...link, addressee}, signature)),
      title: `${link.asked ? 'ขอทราบผลการดำเนินการ' : 'เร่งรัดการรายงานผล'} (ครั้งที่ ${nth})`,
      letter,
      date: entry ? longDay(onDay) : null,
      about: withheld('title', ''),
      refersToOffice: (await lastModel<{isOfficeLetter?: boolean}>(db, linkMatter, link.id))?.isOfficeLetter ?? false,
      refers: `ที่ ${link.letter} ลงวันที่ ${longDay(link.sentOn)}`,
      due: longDay(dueOn ?? onDay),
    }
    const {document, wording} = reminderBody(link.unitId, model)
    const drawn = {model: {...model, document: shownDocument(document)}, wording, named: []}
    if (!entry) return drawn
    return {...(await applyWording(db, 'link-reminder', link.id, {...drawn, requestId: id})), wording: undefined}
  },
  async requireAuthor(deps, db, caller, id) {
    const entry = await entryById(db, id)
    const author = await requireLinkAuthor(deps, db, caller, entry?.linkId ?? id)
    const isNext = (await linkById(db, id))?.state === 'sent'
    return {...author, href: `${author.href}/reminders/${entry?.nth ?? 'next'}`, stage: isNext ? 'draft' : 'frozen'}
  },
  hasPrivateScan: true,
  hasReplaceableNumber: true,
  recordNumber: async (tx, deps, id, numbered): Promise<void> =>
    (await import('./numbering.actions.ts')).numberReminder(tx, deps, id, numbered),
  unkept: unarchivedIn('link-reminder', 'linkEntry', 'onDay', {kind: 'reminder'}),
}

/**
 * Builds the view model of a referral letter or reminder from its current record, with the office's custom wording
 * applied.
 */
export async function drawReworded(deps: Deps, template: DocumentTemplate, id: string) {
  return (await applyWording(deps.db, template.name, id, orNotFound(await template.draw(deps, deps.db, id)))).model
}

/**
 * Returns the letter's body, without the informant, for the signer to read on screen. Returns null unless the office
 * has customised the wording.
 */
export async function rewordedLetter(deps: Deps, link: LinkTable) {
  if (isEarlierLetter(link) || !(await letterWordingId(deps.db, link))) return null
  const model = modelReadBy(filledIn(await drawReworded(deps, letterForm, link.id), letterFill(link)), () => false)
  return 'document' in model ? model.document : null
}

function enclosedLine(link: LinkTable): string | null {
  const {length} = enclosedIn(link)
  const parts = [
    link.enclosures && withheld('enclosures', ''),
    length > 0 && `ภาพถ่ายหรือเอกสารประกอบเรื่อง จำนวน ${length} รายการ`,
  ]
  return parts.filter(Boolean).join(' และ') || null
}

/**
 * Calculates the draft code, a short hash that identifies one version of a letter. Absent enclosures add nothing to the
 * hash, so a letter without them keeps the code under which it was submitted.
 */
const markOf = (
  {addressee, asked, title, what, spot, soFar, informant, enclosures, enclosedFiles}: LinkTable,
  wordingId = '',
): string =>
  hash(
    'sha256',
    JSON.stringify([addressee, asked, title, what, spot, soFar, informant]) +
      (enclosures ?? '') +
      (enclosedFiles ?? '') +
      wordingId,
  )
    .slice(0, 12)
    .toUpperCase()

const routeTo = (office: Office): RouteTemplate => ({
  id: office,
  label: `role.${office}`,
  steps: [{office, kind: 'decision'}],
})

/**
 * The approval type for referral letters. The request freezes only the letter's draft code, because its participants
 * can read it permanently, whereas the matter may later be handed over to HR. The subject, addressee and text are
 * printed for users who can currently read the letter. They are omitted for a confidential letter, because the
 * memorandum has no confidentiality marking.
 */
export const proposedLetter: ApprovalKind = {
  label: 'link.one',
  subject: linkSubject,
  routes: [routeTo('head-of-office'), routeTo('deputy-governor'), routeTo('governor')],
  href: linkPath,
  async draw(db, id, frozen) {
    const link = await linkById(db, id)
    if (!link) return null
    const reference = matterNumber(await originOf(db, link))
    const isSecret = (await barsOf(db, link.matterId)).length > 0
    const letterWording = frozen ? frozen.letterWording : await letterWordingId(db, link)
    // An approval request that predates custom wordings keeps its original last sentence.
    const [secret, ordinary] = letterWording === undefined ? ['หนังสือ', 'หนังสือแทนผู้ว่าราชการจังหวัด'] : ['หนังสือลับ', 'หนังสือ']
    const mark = markOf(link, letterWording)
    const draftCode = frozen ? frozen.draftCode : mark
    return {
      ...requestBody(link.unitId, {reference, mark, toSign: isSecret ? secret : ordinary}, draftCode === undefined),
      unitId: link.unitId,
      unitName: 'กลุ่มงานศูนย์ดำรงธรรมจังหวัด',
      title: `หนังสือส่งต่อของศูนย์ดำรงธรรม เรื่องที่ ${reference}`,
      amount: null,
      ...(letterWording !== undefined && {names: {letterWording, ...(draftCode !== undefined && {draftCode})}}),
    }
  },
  requireAuthor: requireLinkAuthor,
  async particulars(db, ability, {id, subjectId}) {
    const link = await links.one(db, ability, subjectId)
    const [last] = await decisionsOf(db, linkSubject, subjectId)
    if (!link || last?.id !== id || !namesOf(last)?.draftCode) return []
    // Unless the request is open or approved, the letter may have been rewritten since it was submitted.
    if (!['open', 'approved'].includes(last.state) || (await barsOf(db, link.matterId)).length > 0) return []
    return [{kind: 'text', text: `ร่างหนังสือดังกล่าวมีถึง${link.addressee} เรื่อง ${link.title}`}]
  },
  async toSign(db, id, signature, caller, deps) {
    const link = await links.one(db, caller.ability, id)
    if (!link || (await barsOf(db, link.matterId)).length > 0) return null
    const drawn = await drawLetter(deps, db, {...link, signature: JSON.stringify(signature)})
    const {model} = await applyWording(db, linkMatter, id, drawn)
    const informant = (await hasRevealedInformant(deps, caller, link)) ? await informantFill(deps, link) : {}
    return {
      view: letterForm.view,
      model: modelReadBy(filledIn(model, {...informant, ...letterFill(link)}), () => false),
    }
  },
  async scanReaders(deps, ability, id) {
    const link = await links.one(deps.db, ability, id)
    return link ? scanReadersOf(deps, ability, await originOf(deps.db, link)) : []
  },
  remarks: letterRemarks,
  async drifted(deps, db, {subjectId, names, proposedOn}, on) {
    const link = await linkById(db, subjectId)
    const isChanged = link && names?.draftCode && names.draftCode !== markOf(link, names.letterWording)
    const {days} = await linkClock(deps, db)
    const values = {was: days(proposedOn), now: days(on)}
    return [
      ...(isChanged ? [{key: 'link.changedSinceProposal'}] : []),
      ...(values.was === values.now ? [] : [{key: 'link.problem.otherDays', values}]),
    ]
  },
  async earliestDay(db, id) {
    const link = await linkById(db, id)
    return link && (await originOf(db, link)).receivedOn
  },
  propose: resubmitLetter,
  printed: letterForm,
  stake: async ({db}, id) => ({concerned: await concernedBy(db, (await linkById(db, id))?.matterId ?? '')}),
  ended: letterEnded,
}
