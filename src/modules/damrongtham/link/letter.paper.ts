// The document templates for the Service Link letter, its reminder, and the memorandum that submits the letter for
// signature.

import {hash} from 'node:crypto'
import {type Caller, type Deps, type Office, type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {
  type ApprovalKind,
  type ApprovalRouteTemplate,
  findDelegatedLetterSignature,
  findOfficeHolderName,
  formatOfficePosition,
  formatSignerNameLine,
  listRecordDecisions,
  loadOfficeNames,
  parseNamesAtSubmission,
} from '#services/approvals'
import {
  applyWording,
  type DocumentAuthorAccess,
  type DocumentTemplate,
  fillRestrictedPassagesInModel,
  loadLastEditionModel,
  markRestrictedPassage,
  readSignatureLines,
  redactModelPassages,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {bangkokDateTime, bangkokDay, type Day, formatDay} from '#thai'
import {listMatterAccessExclusions, listMatterParties} from '../concern/concern.store.ts'
import {listAccountsAllowedToOpenScans, requireMatterLetterEditor} from '../letters/authorship.ts'
import {findLatestLetterWordingId} from '../letters/letters.store.ts'
import {matterNumber} from '../matter/matter.ts'
import {loadReferralDeadlines} from './clock.ts'
import {hasRevealedInformant, informantFieldNames, loadInformantDetails} from './informant.ts'
import {applyReferralLetterDecision, resubmitReferralLetter} from './letter.actions.ts'
import {loadAgencyHeadTitle} from './letter.ts'
import {
  buildReferralLetterBody,
  buildReferralMemorandumBody,
  buildReferralReminderBody,
  referralWordingKinds,
} from './letter.wording.ts'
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
import {referralRemarksPolicy} from './remarks.ts'
import {buildMatterSignature, resolveMatterSigner} from './signer.ts'
import type {ReferralTable} from './tables.ts'

const thai = translator('th')
const longDay = (day: Day) => formatDay(day, 'th', 'long')

/**
 * Builds the signature lines of a referral letter. The signer signs for the governor only under a recorded delegation,
 * and otherwise in their own position.
 */
export async function buildReferralSignatureLines(deps: Deps, db: Reader, link: ReferralTable) {
  const letter = {unitId: link.unitId, day: link.sentOn ?? deps.clock.today(), matter: referralDocumentType}
  const {office, isSecret, concernsGovernor} = await resolveMatterSigner(db, link.matterId, letter.day)
  async function ownLines(): Promise<string[]> {
    if (link.signature) return readSignatureLines(link.signature)
    if (isSecret || !office) return (await buildMatterSignature(deps, db, link.matterId, letter)).signature
    const name = await findOfficeHolderName(deps, db, office, link.unitId)
    return [formatSignerNameLine(name), formatOfficePosition(office, await loadOfficeNames(deps, db, link.unitId))]
  }
  const lines = await ownLines()
  if (!office || office === 'governor' || concernsGovernor) return {lines, lacksDelegation: false}
  const delegated = await findDelegatedLetterSignature(deps, db, office, letter)
  const isDelegate = delegated !== null && delegated.signature[0] === lines[0]
  return {lines: isDelegate ? delegated.signature : lines, lacksDelegation: delegated === null}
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
  }
}

const letterWordingId = (db: Reader, link: ReferralTable) =>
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

async function drawLetter(deps: Deps, db: Reader, link: ReferralTable) {
  const origin = await loadReferralOriginalMatter(db, link)
  const [request] = link.state === 'returned' ? [] : await listRecordDecisions(db, referralSubject, link.id)
  const wordingId = request ? parseNamesAtSubmission(request)?.letterWording : await letterWordingId(db, link)
  const isSameDay = bangkokDay(origin.recordedAt) === origin.receivedOn
  const hour = isSameDay ? ` เวลา ${bangkokDateTime(origin.recordedAt).slice(11).replace(':', '.')} น.` : ''
  const frame = await buildLetterFrame(deps, db, link, (await buildReferralSignatureLines(deps, db, link)).lines)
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
  const {document, wording} = buildReferralLetterBody(link.unitId, model)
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
    const signed = {unitId: link.unitId, day: onDay, matter: referralDocumentType}
    const {signature} = await buildMatterSignature(deps, db, link.matterId, signed)
    const addressee = moved?.agencyId ? await loadAgencyHeadTitle(deps, db, moved.agencyId) : link.addressee
    const model = {
      ...(await buildLetterFrame(deps, db, {...link, addressee}, signature)),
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
    if (!entry) return drawn
    return {...(await applyWording(db, 'link-reminder', link.id, {...drawn, requestId: id})), wording: undefined}
  },
  async requireAuthor(deps, db, caller, id) {
    const entry = await referralEntryById(db, id)
    const author = await requireReferralLetterEditor(deps, db, caller, entry?.linkId ?? id)
    const isNext = (await referralById(db, id))?.state === 'sent'
    return {...author, href: `${author.href}/reminders/${entry?.nth ?? 'next'}`, stage: isNext ? 'draft' : 'frozen'}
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
  return (await applyWording(deps.db, template.name, id, orNotFound(await template.draw(deps, deps.db, id)))).model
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
const calculateDraftCode = (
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

const routeTo = (office: Office): ApprovalRouteTemplate => ({
  id: office,
  label: `role.${office}`,
  steps: [{office, kind: 'decision'}],
})

/**
 * The approval type for referral letters. A request stores only a hash of its letter (the draft code), not the content.
 * Approvers can read the request forever, but must lose access to the content if the matter is handed over to HR. The
 * subject, addressee and text are therefore shown only to users who may still read the letter. They are never shown for
 * a confidential letter, because the request's memorandum is not marked confidential.
 * `index.ts` adds `printed`.
 */
export const referralApprovalKind: ApprovalKind = {
  label: 'link.one',
  subject: referralSubject,
  routes: [routeTo('head-of-office'), routeTo('deputy-governor'), routeTo('governor')],
  href: referralPath,
  async draw(db, id, frozen) {
    const link = await referralById(db, id)
    if (!link) return null
    const reference = matterNumber(await loadReferralOriginalMatter(db, link))
    const isSecret = (await listMatterAccessExclusions(db, link.matterId)).length > 0
    const letterWording = frozen ? frozen.letterWording : await letterWordingId(db, link)
    // Choose how the memorandum's last sentence describes the letter to be signed. Approval requests submitted before
    // letters had editable wording lack `letterWording`, and keep the old phrases.
    const [secret, ordinary] = letterWording === undefined ? ['หนังสือ', 'หนังสือแทนผู้ว่าราชการจังหวัด'] : ['หนังสือลับ', 'หนังสือ']
    const mark = calculateDraftCode(link, letterWording)
    const draftCode = frozen ? frozen.draftCode : mark
    return {
      ...buildReferralMemorandumBody(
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
  requireAuthor: requireReferralLetterEditor,
  async particulars(db, ability, {id, subjectId}) {
    const link = await referralEntity.one(db, ability, subjectId)
    const [last] = await listRecordDecisions(db, referralSubject, subjectId)
    if (!link || last?.id !== id || !parseNamesAtSubmission(last)?.draftCode) return []
    // Quote the letter's addressee and title only while its approval request is open or approved. In any other state,
    // the letter may have been rewritten since it was submitted.
    if (!['open', 'approved'].includes(last.state) || (await listMatterAccessExclusions(db, link.matterId)).length > 0)
      return []
    return [{kind: 'text', text: `ร่างหนังสือดังกล่าวมีถึง${link.addressee} เรื่อง ${link.title}`}]
  },
  async toSign(db, id, signature, caller, deps) {
    const link = await referralEntity.one(db, caller.ability, id)
    if (!link || (await listMatterAccessExclusions(db, link.matterId)).length > 0) return null
    const drawn = await drawLetter(deps, db, {...link, signature: JSON.stringify(signature)})
    const {model} = await applyWording(db, referralDocumentType, id, drawn)
    const informant = (await hasRevealedInformant(deps, caller, link)) ? await loadInformantDetails(deps, link) : {}
    return {
      view: referralLetterTemplate.view,
      model: redactModelPassages(
        fillRestrictedPassagesInModel(model, {...informant, ...referralPlaceholderValues(link)}),
        () => false,
      ),
    }
  },
  async scanReaders(deps, ability, id) {
    const link = await referralEntity.one(deps.db, ability, id)
    return link ? listAccountsAllowedToOpenScans(deps, ability, await loadReferralOriginalMatter(deps.db, link)) : []
  },
  remarks: referralRemarksPolicy,
  async drifted(deps, db, {subjectId, names, proposedOn}, on) {
    const link = await referralById(db, subjectId)
    const isChanged = link && names?.draftCode && names.draftCode !== calculateDraftCode(link, names.letterWording)
    const {days} = await loadReferralDeadlines(deps, db)
    const values = {was: days(proposedOn), now: days(on)}
    return [
      ...(isChanged ? [{key: 'link.changedSinceProposal'}] : []),
      ...(values.was === values.now ? [] : [{key: 'link.problem.otherDays', values}]),
    ]
  },
  async earliestDay(db, id) {
    const link = await referralById(db, id)
    return link && (await loadReferralOriginalMatter(db, link)).receivedOn
  },
  propose: resubmitReferralLetter,
  stake: async ({db}, id) => ({concerned: await listMatterParties(db, (await referralById(db, id))?.matterId ?? '')}),
  ended: applyReferralLetterDecision,
}
