// The document templates for the Service Link letter, its reminder, and the memorandum that submits the letter for
// signature.

import {hash} from 'node:crypto'
import {type Caller, type Deps, type Office, type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {
  type ApprovalKind,
  delegatedSignature,
  findOfficeHolderName,
  formatOfficePosition,
  formatSignerNameLine,
  listRecordDecisions,
  loadOfficeNames,
  parseFrozenNames,
  type RouteTemplate,
} from '#services/approvals'
import {
  type Authorship,
  applyWording,
  type DocumentTemplate,
  fillModelPassages,
  loadLastEditionModel,
  markWithheld,
  readSignatureLines,
  redactModelPassages,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {bangkokDateTime, bangkokDay, type Day, formatDay} from '#thai'
import {listMatterBars, listMatterParties} from '../concern/concern.store.ts'
import {listMatterScanReaders, requireMatterAuthor} from '../letters/authorship.ts'
import {lastWordingId} from '../letters/letters.store.ts'
import {matterNumber} from '../matter/matter.ts'
import {loadLinkDeadlines} from './clock.ts'
import {hasRevealedInformant, informantFieldNames, loadInformantDetails} from './informant.ts'
import {applyLinkLetterDecision, resubmitLinkLetter} from './letter.actions.ts'
import {loadAgencyHeadTitle} from './letter.ts'
import {
  buildLinkLetterBody,
  buildLinkMemorandumBody,
  buildLinkReminderBody,
  linkWordingKinds,
} from './letter.wording.ts'
import {linkById, linkEntryById, listLinkEntries, loadOriginMatter, serviceLinks} from './link.store.ts'
import {
  disclosesInformant,
  isImportedLink,
  linkDocumentType,
  linkPath,
  linkPlaceholderValues,
  linkSubject,
  parseEnclosedFileIds,
} from './link.ts'
import {linkRemarksPolicy} from './remarks.ts'
import {buildMatterSignature, resolveMatterSigner} from './signer.ts'
import type {LinkTable} from './tables.ts'

const thai = translator('th')
const longDay = (day: Day) => formatDay(day, 'th', 'long')

/**
 * Builds the signature lines of a referral letter. The signer signs for the governor only under a recorded delegation,
 * and otherwise in their own position.
 */
export async function linkSignature(deps: Deps, db: Reader, link: LinkTable) {
  const letter = {unitId: link.unitId, day: link.sentOn ?? deps.clock.today(), matter: linkDocumentType}
  const {office, isSecret, concernsGovernor} = await resolveMatterSigner(db, link.matterId, letter.day)
  async function ownLines(): Promise<string[]> {
    if (link.signature) return readSignatureLines(link.signature)
    if (isSecret || !office) return (await buildMatterSignature(deps, db, link.matterId, letter)).signature
    const name = await findOfficeHolderName(deps, db, office, link.unitId)
    return [formatSignerNameLine(name), formatOfficePosition(office, await loadOfficeNames(deps, db, link.unitId))]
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
  const link = await serviceLinks.require(db, caller.ability, id, 'edit')
  return {
    ...(await requireMatterAuthor(deps, db, caller, link.originId)),
    record: {subject: linkSubject, subjectId: id, unitId: link.unitId},
    href: linkPath(id),
    stage: link.state === 'returned' ? 'draft' : 'frozen',
    fill: linkPlaceholderValues(link),
  }
}

const letterWordingId = (db: Reader, link: LinkTable) => lastWordingId(db, Object.values(linkWordingKinds), link)

async function buildLetterFrame(deps: Deps, db: Reader, link: LinkTable, signature: string[]) {
  const names = await loadOfficeNames(deps, db, link.unitId)
  const {isSecret, concernsGovernor} = await resolveMatterSigner(db, link.matterId, deps.clock.today())
  return {
    crumbs: [],
    back: linkPath(link.id),
    office: names.office,
    province: names.office.replace(/^สำนักงาน/, ''),
    // Without a delegation, the Chief of the Provincial Office can sign only in the name of that office, not of the
    // province.
    isOfficeLetter: signature.at(-1) === formatOfficePosition('head-of-office', names),
    to: link.addressee,
    secrecy: isSecret ? 'ลับ' : null,
    asked: link.asked === 1 || concernsGovernor,
    answerTo: isSecret ? 'ศูนย์ดำรงธรรมจังหวัด' : 'จังหวัด',
    signature,
  }
}

async function drawLetter(deps: Deps, db: Reader, link: LinkTable) {
  const origin = await loadOriginMatter(db, link)
  const [request] = link.state === 'returned' ? [] : await listRecordDecisions(db, linkSubject, link.id)
  const wordingId = request ? parseFrozenNames(request)?.letterWording : await letterWordingId(db, link)
  const isSameDay = bangkokDay(origin.recordedAt) === origin.receivedOn
  const hour = isSameDay ? ` เวลา ${bangkokDateTime(origin.recordedAt).slice(11).replace(':', '.')} น.` : ''
  const frame = await buildLetterFrame(deps, db, link, (await linkSignature(deps, db, link)).lines)
  const model = {
    ...frame,
    // A letter submitted under an earlier release keeps the letterhead that its signer saw.
    isOfficeLetter: frame.isOfficeLetter && (!request || parseFrozenNames(request)?.draftCode !== undefined),
    title: markWithheld('title', ''),
    letter: link.letter,
    date: link.sentOn && longDay(link.sentOn),
    enclosed: formatEnclosureLine(link),
    reference: matterNumber(origin),
    received: longDay(origin.receivedOn) + hour,
    spot: link.spot && markWithheld('spot', ''),
    what: markWithheld('what', ''),
    soFar: thai(`link.soFar.${link.soFar}`),
    informant: disclosesInformant(link, origin)
      ? informantFieldNames.map((at) => ({label: thai(`link.of.${at}`), value: markWithheld(at, '')}))
      : null,
    days: (await loadLinkDeadlines(deps, db)).days(request?.proposedOn ?? link.sentOn ?? deps.clock.today()),
    draft: link.sentOn === null ? calculateDraftCode(link, wordingId) : null,
  }
  const {document, wording} = buildLinkLetterBody(link.unitId, model)
  return {model: {...model, document: toDocumentView(document)}, wording, requestId: request?.id, named: []}
}

/**
 * The template of the referral letter. The archived copy has only placeholders for the informant's encrypted details
 * and for the officer's text. That text is stored on the referral, where only a redaction can change it after signing.
 */
export const linkLetterTemplate: DocumentTemplate = {
  name: linkDocumentType,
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
    (await import('./numbering.actions.ts')).renumberLinkLetter(tx, deps, id, numbered),
  unkept: async () => [],
}

/**
 * The template of the letter that reminds an agency to answer a referral. An issued reminder is archived under the ID
 * of its entry in the referral's log. A nightly job issues reminders, so staff edit the wording beforehand; passing the
 * referral's ID selects that upcoming reminder. The referral's title is inserted at display time.
 */
export const linkReminderTemplate: DocumentTemplate = {
  name: 'link-reminder',
  view: 'damrongtham/link/reminder',
  async draw(deps, db, id) {
    const entry = await linkEntryById(db, id)
    const link = await linkById(db, entry?.linkId ?? id)
    if (!link?.sentOn) return null
    const earlier = (await listLinkEntries(db, [link.id])).filter((each) => !entry || each.id < id)
    const nextNumber = earlier.filter(({kind}) => kind === 'reminder').length + 1
    const {nth, onDay, dueOn, letter} = entry ?? {...link, nth: nextNumber, onDay: deps.clock.today(), letter: null}
    const moved = earlier.find(({kind}) => kind === 'moved')
    const signed = {unitId: link.unitId, day: onDay, matter: linkDocumentType}
    const {signature} = await buildMatterSignature(deps, db, link.matterId, signed)
    const addressee = moved?.agencyId ? await loadAgencyHeadTitle(deps, db, moved.agencyId) : link.addressee
    const model = {
      ...(await buildLetterFrame(deps, db, {...link, addressee}, signature)),
      title: `${link.asked ? 'ขอทราบผลการดำเนินการ' : 'เร่งรัดการรายงานผล'} (ครั้งที่ ${nth})`,
      letter,
      date: entry ? longDay(onDay) : null,
      about: markWithheld('title', ''),
      refersToOffice:
        (await loadLastEditionModel<{isOfficeLetter?: boolean}>(db, linkDocumentType, link.id))?.isOfficeLetter ??
        false,
      refers: `ที่ ${link.letter} ลงวันที่ ${longDay(link.sentOn)}`,
      due: longDay(dueOn ?? onDay),
    }
    const {document, wording} = buildLinkReminderBody(link.unitId, model)
    const drawn = {model: {...model, document: toDocumentView(document)}, wording, named: []}
    if (!entry) return drawn
    return {...(await applyWording(db, 'link-reminder', link.id, {...drawn, requestId: id})), wording: undefined}
  },
  async requireAuthor(deps, db, caller, id) {
    const entry = await linkEntryById(db, id)
    const author = await requireLinkAuthor(deps, db, caller, entry?.linkId ?? id)
    const isNext = (await linkById(db, id))?.state === 'sent'
    return {...author, href: `${author.href}/reminders/${entry?.nth ?? 'next'}`, stage: isNext ? 'draft' : 'frozen'}
  },
  hasPrivateScan: true,
  hasReplaceableNumber: true,
  recordNumber: async (tx, deps, id, numbered): Promise<void> =>
    (await import('./numbering.actions.ts')).renumberLinkReminder(tx, deps, id, numbered),
  unkept: unarchivedDocumentsQuery('link-reminder', 'linkEntry', 'onDay', {kind: 'reminder'}),
}

/**
 * Builds the view model of a referral letter or reminder from its current record, with the office's custom wording
 * applied.
 */
export async function buildRewordedLinkModel(deps: Deps, template: DocumentTemplate, id: string) {
  return (await applyWording(deps.db, template.name, id, orNotFound(await template.draw(deps, deps.db, id)))).model
}

/**
 * Returns the letter's body, without the informant, for the signer to read on screen. Returns null unless the office
 * has customised the wording.
 */
export async function findRewordedLinkBody(deps: Deps, link: LinkTable) {
  if (isImportedLink(link) || !(await letterWordingId(deps.db, link))) return null
  const model = redactModelPassages(
    fillModelPassages(await buildRewordedLinkModel(deps, linkLetterTemplate, link.id), linkPlaceholderValues(link)),
    () => false,
  )
  return 'document' in model ? model.document : null
}

function formatEnclosureLine(link: LinkTable): string | null {
  const {length} = parseEnclosedFileIds(link)
  const parts = [
    link.enclosures && markWithheld('enclosures', ''),
    length > 0 && `ภาพถ่ายหรือเอกสารประกอบเรื่อง จำนวน ${length} รายการ`,
  ]
  return parts.filter(Boolean).join(' และ') || null
}

/**
 * Calculates the draft code, a short hash that identifies one version of a letter. Enclosures are hashed only if there
 * are any, so that already submitted letters without enclosures keep their codes.
 */
const calculateDraftCode = (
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
 * The approval type for referral letters. The approval request stores only a hash of the letter (the draft code).
 * Approvers can read the request forever, but must lose access to the content if the matter is handed over to HR. The
 * letter's subject, addressee and text are shown only to users who can currently read the letter. They are omitted for
 * a confidential letter, because the covering memorandum is not marked confidential.
 */
export const linkApprovalKind: ApprovalKind = {
  label: 'link.one',
  subject: linkSubject,
  routes: [routeTo('head-of-office'), routeTo('deputy-governor'), routeTo('governor')],
  href: linkPath,
  async draw(db, id, frozen) {
    const link = await linkById(db, id)
    if (!link) return null
    const reference = matterNumber(await loadOriginMatter(db, link))
    const isSecret = (await listMatterBars(db, link.matterId)).length > 0
    const letterWording = frozen ? frozen.letterWording : await letterWordingId(db, link)
    // An approval request that predates custom wordings keeps its original last sentence.
    const [secret, ordinary] = letterWording === undefined ? ['หนังสือ', 'หนังสือแทนผู้ว่าราชการจังหวัด'] : ['หนังสือลับ', 'หนังสือ']
    const mark = calculateDraftCode(link, letterWording)
    const draftCode = frozen ? frozen.draftCode : mark
    return {
      ...buildLinkMemorandumBody(
        link.unitId,
        {reference, mark, toSign: isSecret ? secret : ordinary},
        draftCode === undefined,
      ),
      unitId: link.unitId,
      unitName: 'กลุ่มงานศูนย์ดำรงธรรมจังหวัด',
      title: `หนังสือส่งต่อของศูนย์ดำรงธรรม เรื่องที่ ${reference}`,
      amount: null,
      ...(letterWording !== undefined && {names: {letterWording, ...(draftCode !== undefined && {draftCode})}}),
    }
  },
  requireAuthor: requireLinkAuthor,
  async particulars(db, ability, {id, subjectId}) {
    const link = await serviceLinks.one(db, ability, subjectId)
    const [last] = await listRecordDecisions(db, linkSubject, subjectId)
    if (!link || last?.id !== id || !parseFrozenNames(last)?.draftCode) return []
    // Unless the request is open or approved, the letter may have been rewritten since it was submitted.
    if (!['open', 'approved'].includes(last.state) || (await listMatterBars(db, link.matterId)).length > 0) return []
    return [{kind: 'text', text: `ร่างหนังสือดังกล่าวมีถึง${link.addressee} เรื่อง ${link.title}`}]
  },
  async toSign(db, id, signature, caller, deps) {
    const link = await serviceLinks.one(db, caller.ability, id)
    if (!link || (await listMatterBars(db, link.matterId)).length > 0) return null
    const drawn = await drawLetter(deps, db, {...link, signature: JSON.stringify(signature)})
    const {model} = await applyWording(db, linkDocumentType, id, drawn)
    const informant = (await hasRevealedInformant(deps, caller, link)) ? await loadInformantDetails(deps, link) : {}
    return {
      view: linkLetterTemplate.view,
      model: redactModelPassages(fillModelPassages(model, {...informant, ...linkPlaceholderValues(link)}), () => false),
    }
  },
  async scanReaders(deps, ability, id) {
    const link = await serviceLinks.one(deps.db, ability, id)
    return link ? listMatterScanReaders(deps, ability, await loadOriginMatter(deps.db, link)) : []
  },
  remarks: linkRemarksPolicy,
  async drifted(deps, db, {subjectId, names, proposedOn}, on) {
    const link = await linkById(db, subjectId)
    const isChanged = link && names?.draftCode && names.draftCode !== calculateDraftCode(link, names.letterWording)
    const {days} = await loadLinkDeadlines(deps, db)
    const values = {was: days(proposedOn), now: days(on)}
    return [
      ...(isChanged ? [{key: 'link.changedSinceProposal'}] : []),
      ...(values.was === values.now ? [] : [{key: 'link.problem.otherDays', values}]),
    ]
  },
  async earliestDay(db, id) {
    const link = await linkById(db, id)
    return link && (await loadOriginMatter(db, link)).receivedOn
  },
  propose: resubmitLinkLetter,
  printed: linkLetterTemplate,
  stake: async ({db}, id) => ({concerned: await listMatterParties(db, (await linkById(db, id))?.matterId ?? '')}),
  ended: applyLinkLetterDecision,
}
