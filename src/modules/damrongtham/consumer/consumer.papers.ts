// The documents of a consumer dispute. They are archived with a placeholder for the buyer's name, which is filled in
// when they are shown.
import {type Deps, translator} from '#core'
import {notFound, orNotFound} from '#lib'
import {headingBlock, linesToBlocks, textBlock} from '#services/approvals'
import {
  archiveIssuedDocument,
  type DocumentTemplate,
  loadLastEditionModel,
  unarchivedDocumentsQuery,
} from '#services/documents'
import type {Day} from '#thai'
import {
  buildServiceCounterDocument,
  buildServiceCounterLetters,
  labelledValuesBlock,
  numberedParagraphs,
  type ServiceCounterDocumentPart,
  type ServiceCounterLetterSet,
  serviceCounterPrintViewName,
} from '../counter/paper.ts'
import {requireMatterLetterEditor} from '../letters/authorship.ts'
import {letterNumberingReason} from '../letters/numbering.ts'
import {matters} from '../matter/matter.store.ts'
import {matterNumber, matterPath} from '../matter/matter.ts'
import {
  type DisputeWithMatterNumber,
  disputes,
  findDisputeWithNumber,
  listMediations,
  mediationById,
  mediations,
} from './consumer.store.ts'
import {consumerNotices, disputeDocumentPath} from './consumer.ts'
import {
  buildDisputePartyDetails,
  buildDisputeReferralLetters,
  buildEvidenceRequestLetter,
  buildMediationInvitationLetters,
  buyerNamePlaceholder,
  complaintDetailsBlock,
} from './consumer.wording.ts'
import type {MediationTable} from './tables.ts'

const thai = translator('th')

/** The content of a document: a record that the parties sign, or letters whose wording the centre can edit. */
type Content = [ServiceCounterDocumentPart] | ServiceCounterLetterSet

const documentContext = (row: DisputeWithMatterNumber) => ({
  unitId: row.unitId,
  matterId: row.id,
  reference: `เรื่องที่ ${matterNumber(row)}`,
  back: matterPath(row.id),
})

const bothSides: NonNullable<ServiceCounterDocumentPart['signers']> = [
  ['ผู้บริโภค', buyerNamePlaceholder],
  ['ผู้ประกอบธุรกิจหรือผู้รับมอบอำนาจ'],
  ['ผู้ไกล่เกลี่ย'],
]

/**
 * Builds the receipt for the consumer, with the complaint's details and the four required notices. It always reflects
 * the current data, and is not archived.
 */
export const buildConsumerReceipt = (deps: Deps, row: DisputeWithMatterNumber) =>
  buildServiceCounterDocument(deps, deps.db, documentContext(row), [
    {
      title: 'ใบรับเรื่องร้องทุกข์และแจ้งสิทธิของผู้บริโภค',
      on: row.receivedOn,
      blocks: [
        complaintDetailsBlock(row),
        headingBlock('สิทธิและหน้าที่ที่ผู้บริโภคควรทราบ'),
        ...numberedParagraphs(consumerNotices.map((notice) => thai(`consumer.notice.${notice}`))),
      ],
      signers: [['ผู้บริโภค ผู้รับทราบ', buyerNamePlaceholder], ['เจ้าหน้าที่ผู้แจ้ง']],
    },
  ])

/** The petitioner's name is only a placeholder in the addressee's line, so staff may type another addressee. */
const editableLetterFields = {to: true}

const disputePages = {evidenceAskedOn: 'evidence', settledOn: 'agreement', referredOn: 'referral'}

function disputeTemplate(
  name: string,
  day: keyof typeof disputePages,
  contentOf: (row: DisputeWithMatterNumber, on: Day, meetings: MediationTable[]) => Content,
): DocumentTemplate {
  return {
    name,
    view: serviceCounterPrintViewName,
    async draw(deps, db, id, on) {
      const row = await findDisputeWithNumber(db, id)
      const date = row?.[day]
      if (!row || !date) return null
      const content = contentOf(row, date, await listMediations(db, [id]))
      if (Array.isArray(content)) return buildServiceCounterDocument(deps, db, documentContext(row), content)
      return buildServiceCounterLetters(deps, db, {...documentContext(row), name, subjectId: id, on}, content)
    },
    async requireAuthor(deps, db, caller, id) {
      const author = await requireMatterLetterEditor(deps, db, caller, id)
      if (!(await findDisputeWithNumber(db, id))?.[day]) throw notFound()
      return {
        ...author,
        editableLetterFields,
        href: disputeDocumentPath(id, disputePages[day]),
        stage: day === 'settledOn' ? 'frozen' : 'unsigned',
      }
    },
    hasPrivateScan: true,
    unkept: unarchivedDocumentsQuery(name, 'consumerDispute', day),
  }
}

function mediationTemplate(
  name: string,
  day: 'invitedOn' | 'heldOn',
  contentOf: (row: DisputeWithMatterNumber, on: Day, meeting: MediationTable, issuedTo?: string) => Content,
): DocumentTemplate {
  const isRecord = day === 'heldOn'
  return {
    name,
    view: serviceCounterPrintViewName,
    async draw(deps, db, id, on) {
      const meeting = await mediationById(db, id)
      const row = meeting && (await findDisputeWithNumber(db, meeting.disputeId))
      const date = meeting?.[day]
      if (!meeting || !row || !date) return null
      const archived = isRecord ? null : await loadLastEditionModel<{leaves: {to: string}[]}>(db, name, id)
      const content = contentOf(row, date, meeting, on ? row.firmName : archived?.leaves[0]?.to)
      if (Array.isArray(content))
        return buildServiceCounterDocument(deps, db, {...documentContext(row), secret: true}, content)
      return buildServiceCounterLetters(deps, db, {...documentContext(row), name, subjectId: id, on}, content)
    },
    async requireAuthor(deps, db, caller, id) {
      const {disputeId, round, withdrawnOn, heldOn} = orNotFound(await mediationById(db, id))
      const author = await requireMatterLetterEditor(deps, db, caller, disputeId)
      if (withdrawnOn) throw notFound()
      const href = `${disputeDocumentPath(disputeId, isRecord ? 'record' : 'invitation')}?round=${round}`
      return {...author, editableLetterFields, href, stage: isRecord || heldOn ? 'frozen' : 'unsigned'}
    },
    hasPrivateScan: true,
    unkept: unarchivedDocumentsQuery(name, 'mediation', day),
  }
}

const reason = letterNumberingReason

const evidence: DocumentTemplate = {
  ...disputeTemplate('consumer-evidence', 'evidenceAskedOn', buildEvidenceRequestLetter),
  async recordNumber(tx, deps, id, {letter, signedOn}) {
    await matters.lockForUpdate(tx, id, 'edit', null)
    const dispute = await disputes.locked(tx, id, null)
    await disputes.change(tx, dispute, {evidenceLetter: letter, evidenceAskedOn: signedOn}, 'changed', {reason})
    await archiveIssuedDocument(tx, deps, evidence, id, {on: signedOn, reason, isSamePaper: true})
  },
}

const invitation: DocumentTemplate = {
  ...mediationTemplate('mediation-invitation', 'invitedOn', buildMediationInvitationLetters),
  hasSecondLetter: true,
  async recordNumber(tx, deps, id, {letter, secondLetter = null, signedOn}) {
    const {disputeId} = orNotFound(await mediationById(tx.db, id))
    const {unitId} = await matters.lockForUpdate(tx, disputeId, 'edit', null)
    const meeting = await mediations.locked(tx, id, null)
    await mediations.change(tx, meeting, {letter, secondLetter, invitedOn: signedOn}, 'meeting-corrected', {
      unitId,
      reason,
    })
    await disputes.update(tx, await disputes.locked(tx, disputeId, null), {})
    await archiveIssuedDocument(tx, deps, invitation, id, {on: signedOn, reason, isSamePaper: true})
  },
}

const referral: DocumentTemplate = {
  ...disputeTemplate('consumer-referral', 'referredOn', buildDisputeReferralLetters),
  hasSecondLetter: true,
  async recordNumber(tx, deps, id, {letter, secondLetter = null, signedOn}) {
    await matters.lockForUpdate(tx, id, 'edit', null)
    const dispute = await disputes.locked(tx, id, null)
    await disputes.change(tx, dispute, {letter, secondLetter, referredOn: signedOn}, 'changed', {reason})
    await archiveIssuedDocument(tx, deps, referral, id, {on: signedOn, reason, isSamePaper: true})
  },
}

export const disputeTemplates = {
  evidence,
  invitation,
  record: mediationTemplate('mediation-record', 'heldOn', (row, on, {round, venue, present, offer, result}) => [
    {
      title: `บันทึกการไกล่เกลี่ย ครั้งที่ ${round}`,
      on,
      blocks: [
        labelledValuesBlock({
          ...buildDisputePartyDetails(row),
          สถานที่: venue,
          ผู้เข้าร่วม: present,
          ข้อเสนอ: offer,
          ผล: thai(`consumer.result.${result}`),
        }),
      ],
      signers: bothSides,
    },
  ]),

  agreement: disputeTemplate('consumer-agreement', 'settledOn', (row, on) => [
    {
      title: 'บันทึกข้อตกลงระงับข้อพิพาท',
      on,
      blocks: [
        labelledValuesBlock(buildDisputePartyDetails(row)),
        textBlock('คู่กรณีทั้งสองฝ่ายตกลงระงับข้อพิพาทด้วยความสมัครใจ ดังนี้'),
        ...linesToBlocks(row.terms),
        textBlock('คู่กรณีได้อ่านและเข้าใจข้อความโดยตลอดแล้ว จึงลงลายมือชื่อไว้เป็นหลักฐาน และต่างเก็บไว้ฝ่ายละหนึ่งฉบับ'),
      ],
      signers: [...bothSides, ['พยาน']],
    },
  ]),
  referral,
}
