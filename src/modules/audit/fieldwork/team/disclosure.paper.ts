// The memorandum in which the head of the audit unit discloses an impairment to the governor.

import {can, type Reader, rowById} from '#core'
import {notFound} from '#lib'
import {linesToBlocks} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentTemplate, findLastEditionNumber} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {buildMemoToGovernor} from '../../memorandum.ts'
import {loadAuditorNames} from '../../planning/auditor/auditor.store.ts'
import {withAgencyNamesAsOf} from '../agency/engagement-agency.store.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {formatAuditWorkPhrase, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import {teamPath} from './team.ts'

export const disclosurePrintPath = (engagementId: string, id: string): string =>
  `${teamPath(engagementId)}/impairments/${id}/print`

const defaultWording = `
  ด้วยข้าพเจ้า {ชื่อ} {ตำแหน่ง} มีเหตุที่อาจกระทบต่อความเที่ยงธรรมในการปฏิบัติงาน{งานที่ปฏิบัติ} ของ{หน่วยรับตรวจ} งานที่ {เลขที่งาน} จึงขอเปิดเผยเหตุดังกล่าวและมาตรการที่ใช้รองรับ ดังนี้
  # เหตุที่อาจกระทบต่อความเที่ยงธรรม
  {เหตุ}
  # มาตรการที่ใช้รองรับ
  {มาตรการ}
  จึงเรียนมาเพื่อโปรดทราบ`

async function readDisclosure(db: Reader, id: string) {
  const row = await rowById(db, 'impairment', id)
  if (!row || (!row.disclosedOn && !row.safeguard) || row.withdrawnReason !== null) return null
  const engagement = await engagementById(db, row.engagementId)
  return engagement ? {row, engagement} : null
}

export const disclosureMemo: DocumentTemplate = {
  name: 'impairment-disclosure',
  view: 'audit/print',
  async draw(deps, db, id) {
    const read = await readDisclosure(db, id)
    if (!read) return null
    const {row} = read
    const day = row.disclosedOn ?? deps.clock.today()
    const engagement = await withAgencyNamesAsOf(db, read.engagement, day)
    const {unitId} = engagement
    const signerName = (await loadAuditorNames(db, [row.officialId], day)).get(row.officialId) ?? ''
    const body = buildBodyFromStandardWording({
      kind: 'impairment-disclosure',
      unitId,
      shipped: defaultWording,
      required: {เหตุ: linesToBlocks(row.what), มาตรการ: linesToBlocks(row.safeguard)},
      optional: {
        ชื่อ: signerName,
        ตำแหน่ง: formatOfficePosition('unit-head', await loadOfficeNames(deps, db, unitId, day)),
        เรื่องที่ตรวจสอบ: engagement.title,
        งานที่ปฏิบัติ: formatAuditWorkPhrase(engagement.title),
        หน่วยรับตรวจ: engagement.agencyName,
        เลขที่งาน: `${engagement.number}/${engagement.fiscalYear}`,
      },
    })
    const title = `รายงานเหตุที่อาจกระทบต่อความเที่ยงธรรมในการ${formatAuditWorkPhrase(engagement.title)}`
    const details = {day, back: teamPath(engagement.id), letter: row.disclosureLetter, signerName}
    return buildMemoToGovernor(deps, db, {unitId, title, ...body}, details)
  },
  async requireAuthor(_, db, {ability}, id) {
    const read = await readDisclosure(db, id)
    if (!read) throw notFound()
    const {row, engagement} = read
    const {unitId} = engagement
    if (!can(ability, 'disclose', 'Impairment', {officialId: row.officialId, unitId})) throw notFound()
    return {
      record: {subject: 'Impairment', subjectId: id, unitId},
      href: disclosurePrintPath(engagement.id, id),
      signatureForm: `${teamPath(engagement.id)}/impairments/${id}/disclosure`,
      stage:
        isEngagementClosedOrCancelled(engagement) || (await findLastEditionNumber(db, disclosureMemo.name, id)) > 0
          ? 'frozen'
          : 'draft',
    }
  },
  // Report no past disclosures as needing to be archived. Those from earlier releases would lose the office's custom
  // wording if archived now, so they are rendered from their stored records instead.
  unkept: async () => [],
}
