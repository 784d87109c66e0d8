// The paper that asks the governor to amend or withdraw a finding on which he has decided.
import {heading, lines, namesSaid, type PaperKind} from '../../../platform/decision/index.ts'
import {throughDeputy, toGovernor} from '../../approval.ts'
import {auditUnitNames} from '../../auditor/auditor.store.ts'
import {engagementById} from '../../engagement/engagement.store.ts'
import {longDay} from '../finding.paper.ts'
import {editionEnded} from './edition.actions.ts'
import {editionLetter, editionToWrite} from './edition.letter.ts'
import {contentOf, editionAddress, editionSubject} from './edition.ts'
import {editionBlocks} from './edition.words.ts'

export const editionPaper: PaperKind = {
  label: 'edition.one',
  subject: editionSubject,
  routes: [toGovernor, throughDeputy],
  href: editionAddress,
  async draw(db, id, names) {
    const read = await editionToWrite(db, id)
    if (!read) return null
    const {edition, finding, act, about} = read
    const {unitId, agencyId, agencyName, engagementId} = finding
    const {say, said} = namesSaid(names)
    const decidedOn = (await engagementById(db, engagementId ?? ''))?.reportDecidedOn ?? null
    const {conditionFound, recommendation} = contentOf(edition).was
    return {
      unitId,
      unitName: (await auditUnitNames(db, [unitId])).get(unitId) ?? '',
      title: `ขอ${act}: ${finding.engagementTitle}`,
      amount: null,
      names: said,
      document: {
        opening: `ตามที่ได้รายงาน${about} ของ${say(agencyId, agencyName)} ซึ่งได้พิจารณาแล้วเมื่อวันที่ ${longDay(decidedOn)} นั้น ขอ${act} ดังนี้`,
        blocks: [
          heading('ข้อตรวจพบตามที่แจ้งไว้'),
          ...lines(`สภาพที่พบ ${conditionFound}`),
          ...lines(`ข้อเสนอแนะ ${recommendation}`),
          ...editionBlocks(edition),
        ],
        closing: `จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติให้${act} และแจ้งหน่วยรับตรวจต่อไป`,
      },
    }
  },
  printed: editionLetter,
  ended: editionEnded,
}
