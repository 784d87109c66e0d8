// The documents of a consumer dispute. They are archived with a placeholder for the buyer's name, which is filled in
// when they are shown.
import {type Deps, translator} from '#core'
import {notFound, orNotFound} from '#lib'
import {heading, lines, text} from '#services/approvals'
import {archiveIssued, type DocumentTemplate, unarchivedIn} from '#services/documents'
import type {Day} from '#thai'
import {documentOf, documentView, drawLetters, facts, type Leaf, type Letters, numbered} from '../counter/paper.ts'
import {requireMatterAuthor} from '../letters/authorship.ts'
import {assertSignedBetween, numberingReason} from '../letters/numbering.ts'
import {matters} from '../matter/matter.store.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {disputes, mediations, meetingOf, meetingsOf, type NumberedDispute, numberedDispute} from './consumer.store.ts'
import {documentPath, notices} from './consumer.ts'
import {buyer, evidenceLetter, invitationLetters, referralLetters, sheet, sides} from './consumer.wording.ts'
import type {MediationTable} from './tables.ts'

const thai = translator('th')

/** The content of a document: a record that the parties sign, or letters whose wording the centre can edit. */
type Content = [Leaf] | Letters

const about = (row: NumberedDispute) => ({
  unitId: row.unitId,
  matterId: row.id,
  reference: `เรื่องที่ ${matterNumber(row)}`,
  back: matterPath(row.id),
})

const bothSides: NonNullable<Leaf['signers']> = [['ผู้บริโภค', buyer], ['ผู้ประกอบธุรกิจหรือผู้รับมอบอำนาจ'], ['ผู้ไกล่เกลี่ย']]

/**
 * Builds the receipt for the consumer, with the complaint's details and the four required notices. It always reflects
 * the current data, and is not archived.
 */
export const noticesDocument = (deps: Deps, row: NumberedDispute) =>
  documentOf(deps, deps.db, about(row), [
    {
      title: 'ใบรับเรื่องร้องทุกข์และแจ้งสิทธิของผู้บริโภค',
      on: row.receivedOn,
      blocks: [
        sheet(row),
        heading('สิทธิและหน้าที่ที่ผู้บริโภคควรทราบ'),
        ...numbered(notices.map((notice) => thai(`consumer.notice.${notice}`))),
      ],
      signers: [['ผู้บริโภค ผู้รับทราบ', buyer], ['เจ้าหน้าที่ผู้แจ้ง']],
    },
  ])

const disputePages = {evidenceAskedOn: 'evidence', settledOn: 'agreement', referredOn: 'referral'}

function ofDispute(
  name: string,
  day: keyof typeof disputePages,
  contentOf: (row: NumberedDispute, on: Day, meetings: MediationTable[]) => Content,
): DocumentTemplate {
  return {
    name,
    view: documentView,
    async draw(deps, db, id, on) {
      const row = await numberedDispute(db, id)
      const date = row?.[day]
      if (!row || !date) return null
      const content = contentOf(row, date, await meetingsOf(db, [id]))
      if (Array.isArray(content)) return documentOf(deps, db, about(row), content)
      return drawLetters(deps, db, {...about(row), name, subjectId: id, on}, content)
    },
    async requireAuthor(deps, db, caller, id) {
      const author = await requireMatterAuthor(deps, db, caller, id)
      if (!(await numberedDispute(db, id))?.[day]) throw notFound()
      return {...author, href: documentPath(id, disputePages[day]), stage: day === 'settledOn' ? 'frozen' : 'unsigned'}
    },
    hasPrivateScan: true,
    unkept: unarchivedIn(name, 'consumerDispute', day),
  }
}

function ofMeeting(
  name: string,
  day: 'invitedOn' | 'heldOn',
  contentOf: (row: NumberedDispute, on: Day, meeting: MediationTable) => Content,
): DocumentTemplate {
  const isRecord = day === 'heldOn'
  return {
    name,
    view: documentView,
    async draw(deps, db, id, on) {
      const meeting = await meetingOf(db, id)
      const row = meeting && (await numberedDispute(db, meeting.disputeId))
      const date = meeting?.[day]
      if (!meeting || !row || !date) return null
      const content = contentOf(row, date, meeting)
      if (Array.isArray(content)) return documentOf(deps, db, {...about(row), secret: true}, content)
      return drawLetters(deps, db, {...about(row), name, subjectId: id, on}, content)
    },
    async requireAuthor(deps, db, caller, id) {
      const {disputeId, round, withdrawnOn, heldOn} = orNotFound(await meetingOf(db, id))
      const author = await requireMatterAuthor(deps, db, caller, disputeId)
      if (withdrawnOn) throw notFound()
      const href = `${documentPath(disputeId, isRecord ? 'record' : 'invitation')}?round=${round}`
      return {...author, href, stage: isRecord || heldOn ? 'frozen' : 'unsigned'}
    },
    hasPrivateScan: true,
    unkept: unarchivedIn(name, 'mediation', day),
  }
}

const reason = numberingReason

const evidence: DocumentTemplate = {
  ...ofDispute('consumer-evidence', 'evidenceAskedOn', evidenceLetter),
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    assertSignedBetween((await matters.lockForUpdate(tx, id, 'edit', null)).receivedOn, signedOn)
    const dispute = await disputes.locked(tx, id, null)
    await disputes.change(tx, dispute, {evidenceLetter: letter, evidenceAskedOn: signedOn}, 'changed', {reason})
    await archiveIssued(tx, deps, evidence, id, {on: signedOn, reason, isSamePaper: true})
  },
}

const invitation: DocumentTemplate = {
  ...ofMeeting('mediation-invitation', 'invitedOn', invitationLetters),
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    const {disputeId} = orNotFound(await meetingOf(tx.db, id))
    const {receivedOn, unitId} = await matters.lockForUpdate(tx, disputeId, 'edit', null)
    const meeting = await mediations.locked(tx, id, null)
    assertSignedBetween(receivedOn, signedOn, meeting.plannedOn)
    await mediations.change(tx, meeting, {letter, invitedOn: signedOn}, 'meeting-corrected', {unitId, reason})
    await disputes.update(tx, await disputes.locked(tx, disputeId, null), {})
    await archiveIssued(tx, deps, invitation, id, {on: signedOn, reason, isSamePaper: true})
  },
}

const referral: DocumentTemplate = {
  ...ofDispute('consumer-referral', 'referredOn', referralLetters),
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    await matters.lockForUpdate(tx, id, 'edit', null)
    const dispute = await disputes.locked(tx, id, null)
    assertSignedBetween(dispute.unsettledKnownOn, signedOn, dispute.decidedOn)
    await disputes.change(tx, dispute, {letter, referredOn: signedOn}, 'changed', {reason})
    await archiveIssued(tx, deps, referral, id, {on: signedOn, reason, isSamePaper: true})
  },
}

export const disputeTemplates = {
  evidence,
  invitation,
  record: ofMeeting('mediation-record', 'heldOn', (row, on, {round, venue, present, offer, result}) => [
    {
      title: `บันทึกการไกล่เกลี่ย ครั้งที่ ${round}`,
      on,
      blocks: [
        facts({...sides(row), สถานที่: venue, ผู้เข้าร่วม: present, ข้อเสนอ: offer, ผล: thai(`consumer.result.${result}`)}),
      ],
      signers: bothSides,
    },
  ]),

  agreement: ofDispute('consumer-agreement', 'settledOn', (row, on) => [
    {
      title: 'บันทึกข้อตกลงระงับข้อพิพาท',
      on,
      blocks: [
        facts(sides(row)),
        text('คู่กรณีทั้งสองฝ่ายตกลงระงับข้อพิพาทด้วยความสมัครใจ ดังนี้'),
        ...lines(row.terms),
        text('คู่กรณีได้อ่านและเข้าใจข้อความโดยตลอดแล้ว จึงลงลายมือชื่อไว้เป็นหลักฐาน และต่างเก็บไว้ฝ่ายละหนึ่งฉบับ'),
      ],
      signers: [...bothSides, ['พยาน']],
    },
  ]),
  referral,
}
