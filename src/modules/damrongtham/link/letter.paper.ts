// The document templates for the Service Link letter and its reminder.

import {hash} from 'node:crypto'
import {type Caller, type Deps, type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {buildBodyAsSubmitted, findPendingSigner, listRecordDecisions, parseNamesAtSubmission} from '#services/approvals'
import {
  applyWording,
  type DocumentAuthorAccess,
  type DocumentTemplate,
  fillRestrictedPassagesInModel,
  loadLastEditionModel,
  markRestrictedPassage,
  redactModelPassages,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {formatOfficePosition, listSigners, loadOfficeNames, loadSignatureLines} from '#services/signatures'
import {bangkokDateTime, bangkokDay, type Day, formatDay} from '#thai'
import {requireMatterLetterEditor} from '../letters/authorship.ts'
import {centreDelegableDocuments} from '../letters/delegable.ts'
import {findLatestLetterWordingId} from '../letters/letters.store.ts'
import {buildCopyOfArchivedLetter, isActingCapacity, loadCentreLetterSigning} from '../letters/signing.ts'
import {matterNumber} from '../matter/matter.ts'
import {loadReferralDeadlines} from './clock.ts'
import {informantFieldNames} from './informant.ts'
import {loadAgencyHeadTitle} from './letter.ts'
import {buildReferralLetterBody, buildReferralReminderBody, referralWordingKinds} from './letter.wording.ts'
import {
  listReferralEntries,
  loadReferralOriginalMatter,
  referralById,
  referralEntity,
  referralEntryById,
} from './link.store.ts'
import {
  disclosesInformant,
  isImportedReferral,
  parseEnclosedFileIds,
  referralDocumentType,
  referralPath,
  referralPlaceholderValues,
  referralSubject,
} from './link.ts'
import {resolveMatterSigner} from './signer.ts'
import type {ReferralTable} from './tables.ts'

const thai = translator('th')
const longDay = (day: Day) => formatDay(day, 'th', 'long')

/**
 * Builds the signature lines of a referral letter. The signer signs for the governor only under a recorded mandate,
 * and otherwise in their own position.
 * @param expected the lines of the person for whom a signing copy is printed
 */
export async function buildReferralSignatureLines(deps: Deps, db: Reader, link: ReferralTable, expected?: string[]) {
  const {unitId, matterId} = link
  const day = link.sentOn ?? deps.clock.today()
  const {office, concernsGovernor} = await resolveMatterSigner(db, matterId, day)
  const letter = {unitId, day, matterId, approvalType: referralDocumentType, ...(office && {office})}
  const {signers} = await loadCentreLetterSigning(deps, db, letter)
  const lines =
    expected ??
    (await loadSignatureLines(db, link.signatureId)) ??
    ((await findPendingSigner(deps, db, {matter: referralDocumentType, subjectId: link.id})) ?? signers[0]).lines
  if (!office || office === 'governor' || concernsGovernor) return {lines, lacksDelegation: false}
  const matter = [centreDelegableDocuments.matter, referralDocumentType]
  const forGovernor = (await listSigners(deps, db, {unitId, matter}, day)).filter(
    ({capacity, name}) => capacity !== 'holder' && signers.some((each) => each.name === name),
  )
  return {
    lines: forGovernor.find((each) => each.lines[0] === lines[0])?.lines ?? lines,
    lacksDelegation: forGovernor.length === 0,
  }
}

/**
 * Loads the signers of a reminder. Nobody checks a reminder before the nightly job issues it, so a signer who was chosen
 * earlier is left out while away.
 */
async function loadReminderSigning(deps: Deps, db: Reader, {unitId, matterId}: ReferralTable, day: Day) {
  const signing = await loadCentreLetterSigning(deps, db, {
    unitId,
    matterId,
    day,
    earliestDay: day,
    approvalType: referralDocumentType,
  })
  const [usual, ...others] = signing.signers
  if (isActingCapacity(usual)) signing.signers = [usual, ...others.filter(({capacity}) => capacity !== 'holder')]
  return signing
}

/**
 * Checks that the caller may edit a referral, and returns the rules for editing its letter's wording.
 * @throws Refusal not-found, forbidden
 */
export async function requireReferralLetterEditor(
  deps: Deps,
  db: Reader,
  caller: Caller,
  id: string,
): Promise<DocumentAuthorAccess> {
  const link = await referralEntity.require(db, caller.ability, id, 'edit')
  return {
    ...(await requireMatterLetterEditor(deps, db, caller, link.originId)),
    record: {subject: referralSubject, subjectId: id, unitId: link.unitId},
    href: referralPath(id),
    stage: link.state === 'returned' ? 'draft' : 'frozen',
    fill: referralPlaceholderValues(link),
    // The referral's own form sets these lines, because its checks and its memorandum depend on them.
    editableLetterFields: {to: false, enclosed: false},
  }
}

export const letterWordingId = (db: Reader, link: ReferralTable) =>
  findLatestLetterWordingId(db, Object.values(referralWordingKinds), link)

async function buildLetterFrame(deps: Deps, db: Reader, link: ReferralTable, signature: string[]) {
  const names = await loadOfficeNames(deps, db, link.unitId)
  const {isSecret, concernsGovernor} = await resolveMatterSigner(db, link.matterId, deps.clock.today())
  return {
    crumbs: [],
    back: referralPath(link.id),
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

export async function drawLetter(deps: Deps, db: Reader, link: ReferralTable, expected?: string[]) {
  const origin = await loadReferralOriginalMatter(db, link)
  const [request] = link.state === 'returned' ? [] : await listRecordDecisions(db, referralSubject, link.id)
  const wordingId = request ? parseNamesAtSubmission(request)?.letterWording : await letterWordingId(db, link)
  const isSameDay = bangkokDay(origin.recordedAt) === origin.receivedOn
  const hour = isSameDay ? ` เวลา ${bangkokDateTime(origin.recordedAt).slice(11).replace(':', '.')} น.` : ''
  const {lines} = await buildReferralSignatureLines(deps, db, link, expected)
  const frame = await buildLetterFrame(deps, db, link, lines)
  const model = {
    ...frame,
    // An approval request without a `draftCode` was submitted in an earlier Mukda release. Its letter keeps the
    // letterhead used then, because that is what the signer saw.
    isOfficeLetter: frame.isOfficeLetter && (!request || parseNamesAtSubmission(request)?.draftCode !== undefined),
    title: markRestrictedPassage('title', ''),
    letter: link.letter,
    date: link.sentOn && longDay(link.sentOn),
    enclosed: formatEnclosureLine(link),
    reference: matterNumber(origin),
    received: longDay(origin.receivedOn) + hour,
    spot: link.spot && markRestrictedPassage('spot', ''),
    what: markRestrictedPassage('what', ''),
    soFar: thai(`link.soFar.${link.soFar}`),
    informant: disclosesInformant(link, origin)
      ? informantFieldNames.map((at) => ({label: thai(`link.of.${at}`), value: markRestrictedPassage(at, '')}))
      : null,
    days: (await loadReferralDeadlines(deps, db)).days(request?.proposedOn ?? link.sentOn ?? deps.clock.today()),
    draft: link.sentOn === null ? calculateDraftCode(link, wordingId) : null,
  }
  const {document, wording} = buildBodyAsSubmitted(
    buildReferralLetterBody(link.unitId, model),
    request && parseNamesAtSubmission(request),
  )
  return {model: {...model, document: toDocumentView(document)}, wording, requestId: request?.id, named: []}
}

/**
 * The template of the letter that refers a matter to an agency. In the archived letter, placeholders stand in for the
 * informant's encrypted details and for the text that the officer wrote. The officer's text is stored on the referral
 * instead, and after signing it can only be redacted.
 */
export const referralLetterTemplate: DocumentTemplate = {
  name: referralDocumentType,
  view: 'damrongtham/link/letter',
  async draw(deps, db, id) {
    const link = await referralById(db, id)
    return link ? drawLetter(deps, db, link) : null
  },
  requireAuthor: requireReferralLetterEditor,
  hasPrivateScan: true,
  hasReplaceableNumber: true,
  unkept: async () => [],
}

/**
 * The template of the letter that reminds an agency to answer a referral. For an issued reminder, pass the ID of its
 * entry in the referral's log. For the next reminder, pass the referral's ID, so that staff can edit the wording before
 * the nightly job issues it. The referral's title is filled in when the letter is displayed.
 */
export const referralReminderTemplate: DocumentTemplate = {
  name: 'link-reminder',
  view: 'damrongtham/link/reminder',
  async draw(deps, db, id) {
    const entry = await referralEntryById(db, id)
    const link = await referralById(db, entry?.linkId ?? id)
    if (!link?.sentOn) return null
    const earlier = (await listReferralEntries(db, [link.id])).filter((each) => !entry || each.id < id)
    const nextNumber = earlier.filter(({kind}) => kind === 'reminder').length + 1
    const {nth, onDay, dueOn, letter} = entry ?? {...link, nth: nextNumber, onDay: deps.clock.today(), letter: null}
    const moved = earlier.find(({kind}) => kind === 'moved')
    const signing = await loadReminderSigning(deps, db, link, onDay)
    const addressee = moved?.agencyId ? await loadAgencyHeadTitle(deps, db, moved.agencyId) : link.addressee
    const model = {
      ...(await buildLetterFrame(deps, db, {...link, addressee}, signing.model.signature)),
      ...signing.model,
      title: `${link.asked ? 'ขอทราบผลการดำเนินการ' : 'เร่งรัดการรายงานผล'} (ครั้งที่ ${nth})`,
      letter,
      date: entry ? longDay(onDay) : null,
      about: markRestrictedPassage('title', ''),
      refersToOffice:
        (await loadLastEditionModel<{isOfficeLetter?: boolean}>(db, referralDocumentType, link.id))?.isOfficeLetter ??
        false,
      refers: `ที่ ${link.letter} ลงวันที่ ${longDay(link.sentOn)}`,
      due: longDay(dueOn ?? onDay),
    }
    const {document, wording} = buildReferralReminderBody(link.unitId, model)
    const drawn = {model: {...model, document: toDocumentView(document)}, wording, named: []}
    if (!entry) return {...drawn, signing}
    // The entry's ID only fixes the wording as of the day of issue. A reminder has no approval request.
    const issued = await applyWording(db, 'link-reminder', link.id, {...drawn, requestId: id})
    return {model: issued.model, named: [], signing}
  },
  async requireAuthor(deps, db, caller, id) {
    const entry = await referralEntryById(db, id)
    const author = await requireReferralLetterEditor(deps, db, caller, entry?.linkId ?? id)
    const isNext = (await referralById(db, id))?.state === 'sent'
    return {
      ...author,
      href: `${author.href}/reminders/${entry?.nth ?? 'next'}`,
      stage: isNext ? 'draft' : 'frozen',
      // A typed subject would keep one reminder's count for all later reminders.
      editableLetterFields: {subject: false},
    }
  },
  hasPrivateScan: true,
  hasReplaceableNumber: true,
  unkept: unarchivedDocumentsQuery('link-reminder', 'linkEntry', 'onDay', {kind: 'reminder'}),
}

/**
 * Builds the view model of a referral letter or reminder from its current record, with the office's custom wording
 * applied.
 */
export async function buildRewordedReferralModel(deps: Deps, template: DocumentTemplate, id: string) {
  return buildCopyOfArchivedLetter(deps.db, template.name, id, orNotFound(await template.draw(deps, deps.db, id)))
}

/**
 * Returns a referral letter's body for the signer to read on screen, with the complainant's details redacted. Returns
 * null if the letter uses the standard wording.
 */
export async function findRewordedReferralBody(deps: Deps, link: ReferralTable) {
  if (isImportedReferral(link) || !(await letterWordingId(deps.db, link))) return null
  const model = redactModelPassages(
    fillRestrictedPassagesInModel(
      await buildRewordedReferralModel(deps, referralLetterTemplate, link.id),
      referralPlaceholderValues(link),
    ),
    () => false,
  )
  return 'document' in model ? model.document : null
}

function formatEnclosureLine(link: ReferralTable): string | null {
  const {length} = parseEnclosedFileIds(link)
  const parts = [
    link.enclosures && markRestrictedPassage('enclosures', ''),
    length > 0 && `ภาพถ่ายหรือเอกสารประกอบเรื่อง จำนวน ${length} รายการ`,
  ]
  return parts.filter(Boolean).join(' และ') || null
}

/**
 * Calculates the draft code, a short hash that identifies one version of a letter. Enclosures are hashed only if there
 * are any, so that already submitted letters without enclosures keep their codes.
 */
export const calculateDraftCode = (
  {addressee, asked, title, what, spot, soFar, informant, enclosures, enclosedFiles}: ReferralTable,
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
