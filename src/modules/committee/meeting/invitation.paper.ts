// The meeting notice (หนังสือเชิญประชุม): the letter that invites members to a meeting, or notifies them of its
// postponement.

import type {Deps, Reader, Tx} from '#core'
import {invalidField, orNotFound} from '#lib'
import {
  applyWording,
  archiveIssuedDocument,
  buildBodyFromStandardWording,
  type DocumentBody,
  type DocumentTemplate,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {formatSecretariatName, prependSpaceIfAbbreviated} from '../committee/committee.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {loadCommitteeLetterSigning} from '../committee/letter-signing.ts'
import {hasReducedQuorum} from '../room/sitting.ts'
import {buildMeetingHeading, getMeetingCommitteeRef, highestSecrecyLabel} from './agenda.paper.ts'
import {type MeetingRow, meetingById, meetings} from './meeting.store.ts'
import {
  calculateMeetingNoticeDeadline,
  invitationPath,
  isInquiryCommittee,
  isPostponementLetterPending,
  meetingPath,
  toMeetingRecordRef,
} from './meeting.ts'

export const invitationTemplate: DocumentTemplate = {
  name: 'invitation',
  view: 'committee/resolution/letter',
  async draw(deps, db, id) {
    const row = await meetingById(db, id)
    if (!row) return null
    const {office} = await loadOfficeNames(deps, db, row.unitId)
    // An inquiry may concern the holder of an office, so only its own officers sign for it.
    const letter = {...row, usual: 'secretary', hasOffices: !isInquiryCommittee(row), day: row.noticeSentOn} as const
    const signing = await loadCommitteeLetterSigning(deps, db, letter)
    const {document, wording} = invitationBody(row)
    const drawn = {
      model: {...invitationSheet(row, office, document), ...signing.model},
      wording,
      named: [getMeetingCommitteeRef(row)],
    }
    const edited = await applyWording(db, invitationTemplate.name, id, drawn)
    return {...drawn, signing, model: {...drawn.model, secrecy: await findInvitationSecrecy(db, row, edited.model)}}
  },
  async requireAuthor(_, db, {ability}, id) {
    const row = await meetings.require(db, ability, id, 'edit')
    const stage = row.state === 'draft' ? 'draft' : isPostponementLetterPending(row) ? 'unsigned' : 'frozen'
    return {
      record: toMeetingRecordRef(row),
      href: invitationPath(id),
      signatureForm: `${meetingPath(id)}/notice`,
      stage,
    }
  },
  recordNumber: recordPostponementNumber,
  unkept: unarchivedDocumentsQuery('invitation', 'meeting', 'noticeSentOn'),
}

/**
 * Finds the secrecy mark of an invitation. Secret items are sent separately, so only an item whose title the letter
 * mentions makes it secret. The very name of an inquiry committee can identify its case.
 */
export async function findInvitationSecrecy(db: Reader, row: MeetingRow, model: object): Promise<string | null> {
  const toSearchText = (value: unknown) => JSON.stringify(value).slice(1, -1).replace(/\s/g, '')
  const text = toSearchText(model)
  const items = await listAllAgendaItems(db, row.id)
  return highestSecrecyLabel(items.filter(({title}) => isInquiryCommittee(row) || text.includes(toSearchText(title))))
}

/** Stores the number and date of a signed postponement. @throws Refusal invalid: the letter is dated too late */
async function recordPostponementNumber(
  tx: Tx,
  deps: Deps,
  id: string,
  {letter, signedOn}: {letter: string; signedOn: Day},
): Promise<void> {
  const row = await meetings.lockForUpdate(tx, id, 'edit', null)
  const law = committeeRequirementsOn(orNotFound(await meetingById(tx.db, id)).committeeKind, row.heldOn)
  const last = calculateMeetingNoticeDeadline(row.heldOn, law)
  // A letter signed after the legal deadline is rejected unless a reason for urgency is recorded. Once the meeting has
  // begun, that reason can no longer be added, so the late letter is accepted and the compliance rules report it.
  if (row.state === 'called' && signedOn > last && signedOn <= row.heldOn && row.urgentReason === null)
    throw invalidField('signedOn', 'meeting.problem.signedLate', {last})
  await meetings.change(tx, row, {noticeLetter: letter, noticeSentOn: signedOn})
  await archiveIssuedDocument(tx, deps, invitationTemplate, id, {on: signedOn, isSamePaper: true})
}

const invitationEnding = `
  {องค์ประชุมเมื่อเรียกประชุมใหม่}
  จึงเรียนมาเพื่อโปรดเข้าร่วมประชุมตามวันและเวลาดังกล่าว หากไม่สามารถเข้าร่วมประชุมได้ โปรดแจ้งเหตุผลให้เลขานุการทราบก่อนวันประชุม`
const shippedInvitation = `ด้วยจะมีการประชุม{คณะกรรมการ} {ครั้งที่ประชุม} ใน{วันและเวลาประชุม} {สถานที่ประชุม} ตามระเบียบวาระการประชุมที่ส่งมาพร้อมนี้${invitationEnding}`
const shippedPostponement = `ตามที่ได้เชิญประชุม{คณะกรรมการ} ในวันที่ {วันประชุมเดิม} นั้น เนื่องจาก{เหตุที่เลื่อน} จึงขอเลื่อนการประชุมเป็น{วันและเวลาประชุม} {สถานที่ประชุม} ตามระเบียบวาระการประชุมที่ส่งมาพร้อมนี้${invitationEnding}`

function invitationBody(row: MeetingRow) {
  const {unitId, postponedFrom, postponeReason} = row
  const {nth, when, where} = buildMeetingHeading(row)
  const required = {
    คณะกรรมการ: prependSpaceIfAbbreviated(row.committeeName),
    วันและเวลาประชุม: when,
    สถานที่ประชุม: where,
    องค์ประชุมเมื่อเรียกประชุมใหม่: isReconvenedInvitation(row) ? reducedQuorumText : '',
  }
  const optional = {ครั้งที่ประชุม: nth}
  if (postponedFrom === null)
    return buildBodyFromStandardWording({
      kind: 'meeting-invitation',
      unitId,
      shipped: shippedInvitation,
      required,
      optional,
    })
  return buildBodyFromStandardWording({
    kind: 'meeting-postponement',
    unitId,
    shipped: shippedPostponement,
    required: {...required, วันประชุมเดิม: formatDay(postponedFrom, 'th', 'long')},
    optional: {...optional, เหตุที่เลื่อน: withoutBecause(postponeReason ?? '')},
  })
}

/** Removes a leading Thai 'because' from a reason, since the letter's sentence already contains that word. */
const withoutBecause = (reason: string): string => reason.replace(/^(เนื่องจาก|เนื่องด้วย|เพราะว่า|เพราะ)\s*/, '')

function invitationSheet(row: MeetingRow, office: string, document: DocumentBody) {
  const {nth} = buildMeetingHeading(row)
  const committee = prependSpaceIfAbbreviated(row.committeeName)
  return {
    title: `${row.postponedFrom === null ? 'ขอเชิญประชุม' : 'ขอเลื่อนการประชุม'}${committee} ${nth}`,
    crumbs: [],
    back: meetingPath(row.id),
    letter: row.noticeLetter,
    office,
    date: row.noticeSentOn === null ? null : formatDay(row.noticeSentOn, 'th', 'long'),
    to: 'กรรมการทุกท่าน',
    enclosure: 'ระเบียบวาระการประชุมและเอกสารประกอบ จำนวน 1 ชุด',
    document: toDocumentView(document),
    responsibleUnit: formatSecretariatName(row.committeeName),
  }
}

/**
 * Whether the meeting is reconvened after lacking a quorum. Such a meeting needs only a third of the members, but only
 * if the invitation says so (MT-02).
 */
const isReconvenedInvitation = (row: MeetingRow): boolean =>
  hasReducedQuorum(row.state === 'draft' ? {...row, recallStated: 1} : row)

const reducedQuorumText =
  'การประชุมครั้งนี้เป็นการเรียกประชุมใหม่เพราะครั้งก่อนไม่ครบองค์ประชุม หากมีกรรมการมาประชุมไม่น้อยกว่าหนึ่งในสามของจำนวนกรรมการทั้งหมด ให้ถือเป็นองค์ประชุม ตามมาตรา 79 วรรคสอง แห่งพระราชบัญญัติวิธีปฏิบัติราชการทางปกครอง พ.ศ. 2539'
