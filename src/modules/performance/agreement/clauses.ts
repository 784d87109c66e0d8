// The clauses of a performance agreement. The approval request and the printed agreement use the same clauses, so the
// archived text is the text that the signers read.
import {type Ability, can} from '#core'
import {forbidden} from '#lib'
import {
  buildBodyFromStandardWording,
  type DocumentAuthorGuard,
  type DocumentBlock,
  type DocumentBody,
  mapStrings,
} from '#services/documents'
import {fiscalYearEnd, fiscalYearStart, formatDay} from '#thai'
import {frameworkName} from '../framework/framework.ts'
import type {AgreementTable} from '../tables.ts'
import {agreements} from './agreement.store.ts'
import {
  agreementDocumentType,
  agreementPath,
  agreementSubject,
  formatAgreementParty,
  getAgreementSigners,
} from './agreement.ts'

const defaultClauses = `
  1. คำรับรองระหว่าง {ผู้รับคำรับรอง} ผู้รับคำรับรอง และ {ผู้ทำคำรับรอง} ผู้ทำคำรับรอง
  2. คำรับรองนี้ใช้สำหรับระยะเวลาตั้งแต่วันที่ {วันเริ่มต้น} ถึงวันที่ {วันสิ้นสุด}
  3. รายละเอียดของคำรับรอง ได้แก่ ตัวชี้วัด น้ำหนัก เป้าหมายและเกณฑ์การให้คะแนน ตาม{กรอบการประเมิน} ที่กำหนดไว้ในเอกสารแนบท้ายคำรับรองนี้
  {ตัวชี้วัด}
  4. ข้าพเจ้า {ผู้รับคำรับรอง} ได้พิจารณาและเห็นชอบกับรายละเอียดของคำรับรองแล้ว และยินดีให้การสนับสนุนเพื่อให้การปฏิบัติราชการเป็นไปตามคำรับรอง
  5. ข้าพเจ้า {ผู้ทำคำรับรอง} ได้ทำความเข้าใจรายละเอียดของคำรับรองแล้ว ขอให้คำรับรองว่าจะมุ่งมั่นปฏิบัติราชการให้เกิดผลตามเป้าหมายของตัวชี้วัดแต่ละตัวในระดับสูงสุด
  6. ผู้รับคำรับรองและผู้ทำคำรับรองเข้าใจคำรับรองและเห็นพ้องกันแล้ว จึงได้ลงลายมือชื่อไว้เป็นสำคัญ`

/**
 * Builds the clauses of an agreement. `indicators` is empty for the printed agreement, which lists them in its annex.
 */
export const buildAgreementClauses = (row: AgreementTable, indicators: DocumentBlock[]) =>
  buildBodyFromStandardWording({
    kind: row.officialId === null ? agreementDocumentType : 'personal-agreement',
    unitId: row.unitId,
    shipped: defaultClauses,
    required: {
      ผู้รับคำรับรอง: formatAgreementParty(row.receiverName, row.receiverPost),
      ผู้ทำคำรับรอง: formatAgreementParty(row.makerName, row.makerPost),
      วันเริ่มต้น: formatDay(fiscalYearStart(row.fiscalYear), 'th', 'long'),
      วันสิ้นสุด: formatDay(fiscalYearEnd(row.fiscalYear), 'th', 'long'),
      กรอบการประเมิน: frameworkName(row.framework, 'th'),
      ตัวชี้วัด: indicators,
    },
  })

/** Names each person who signs on a party's behalf, with the capacity, wherever the clauses name that party. */
export function nameStandInsInClauses(
  row: AgreementTable,
  clauses: DocumentBody,
  signatures: string[][],
): DocumentBody {
  const signers = getAgreementSigners(
    row,
    signatures.map((lines) => ({lines})),
  )
  const nameStandIns = (text: string) =>
    (['maker', 'receiver'] as const).reduce((result, party) => {
      const signer = signers[party]
      if (!signer?.isStandIn || row[`${party}Name`] === '') return result
      const named = formatAgreementParty(row[`${party}Name`], row[`${party}Post`])
      return result.replaceAll(named, () => formatAgreementParty(signer.name, signer.post))
    }, text)
  return mapStrings(clauses, nameStandIns)
}

/**
 * Whether the user may edit the wording of a performance agreement's clauses. Anyone who may do so can also set the
 * default wording for the whole unit. Permission to submit only their own agreement is therefore not enough.
 */
export const mayRewordAgreement = (ability: Ability, row: AgreementTable): boolean =>
  can(ability, 'propose', agreementSubject, {...row, officialId: null})

export const requireAgreementAuthor: DocumentAuthorGuard = async (_, db, {ability}, id) => {
  const row = await agreements.require(db, ability, id, 'propose')
  if (!mayRewordAgreement(ability, row)) throw forbidden()
  const record = {subject: agreementSubject, subjectId: id, unitId: row.unitId}
  return {
    record,
    href: `${agreementPath(id)}/print`,
    signatureForm: `${agreementPath(id)}/from-paper`,
    stage: row.state === 'draft' ? 'draft' : 'frozen',
  }
}
