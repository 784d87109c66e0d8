// Builds the text of the development plan and of the decorations list from the records of their year.
import {inBatches, type Reader, translator} from '#core'
import {loadOfficialPositionsOnDate, loadUnitDirectoryOnDate, type OfficialPositionSummary} from '#modules/personnel'
import {
  type ApprovalKind,
  appendAmendmentNumberToTitle,
  createSubmittedNameLookup,
  toDocumentBlocks,
} from '#services/approvals'
import {buildBodyFromStandardWording} from '#services/documents'
import {fiscalYearEnd} from '#thai'
import {listProvinceDecorationProposals} from '../decoration/decoration.store.ts'
import {decorationReferenceDate} from '../decoration/list.ts'
import {loadDevelopmentPlanContent} from '../year/year.live.ts'
import {findDevelopmentDocument, readDevelopmentApprovals} from './document.store.ts'
import {type DevelopmentDocumentKey, developmentDocumentTitle, developmentPlanDocumentType} from './document.ts'

type FreezeName = ReturnType<typeof createSubmittedNameLookup>['say']

async function buildPlan(db: Reader, {unitId, matter, year}: DevelopmentDocumentKey, province: string) {
  const content = await loadDevelopmentPlanContent(
    db,
    {unitId, fiscalYear: year},
    fiscalYearEnd(year),
    translator('th'),
  )
  const body = buildBodyFromStandardWording({
    kind: matter,
    unitId,
    shipped: `
      {จังหวัด}กำหนดแผนพัฒนาบุคลากร ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ดังนี้
      {เป้าหมาย}
      {ความจำเป็น}
      {หลักสูตร}
      {งบประมาณ}
      {เกณฑ์วัดผล}`,
    required: {
      เป้าหมาย: toDocumentBlocks(content?.sections.aims),
      หลักสูตร: toDocumentBlocks(content?.sections.courses),
      งบประมาณ: toDocumentBlocks(content?.sections.budget),
    },
    optional: {
      จังหวัด: province,
      ปีงบประมาณ: String(year),
      ความจำเป็น: toDocumentBlocks(content?.sections.needs),
      เกณฑ์วัดผล: toDocumentBlocks(content?.sections.measures),
    },
  })
  return {...body, facts: content?.facts ?? {เป้าหมาย: null}}
}

async function buildList(
  db: Reader,
  {unitId, matter, year}: DevelopmentDocumentKey,
  province: string,
  freezeName: FreezeName,
) {
  const day = decorationReferenceDate(year)
  const proposals = await listProvinceDecorationProposals(db, unitId, year)
  const posts = new Map<string, OfficialPositionSummary>()
  await inBatches(
    proposals.map(({officialId}) => officialId),
    async (ids) => {
      for (const post of await loadOfficialPositionsOnDate(db, ids, day)) posts.set(post.officialId, post)
    },
  )
  const units = await loadUnitDirectoryOnDate(db, day)
  const nominees = proposals.map(({officialId, family, decoration, ground}) => {
    const {name = '', post, agencyId = ''} = posts.get(officialId) ?? {}
    const officeId = units.get(agencyId)?.officeId ?? agencyId
    const office = freezeName(officeId, units.get(officeId)?.name ?? '')
    return {
      id: `${officialId}-${family}`,
      ชื่อ: freezeName(officialId, name),
      ตำแหน่งและสังกัด: `${post ?? ''} ${office}`.trim(),
      ชั้นที่ขอ: decoration,
      หมายเหตุ: ground ?? '-',
    }
  })
  const rows = nominees.map(({id: _, ...cells}, at) => [String(at + 1), ...Object.values(cells)])
  const table = {
    head: ['ลำดับ', 'ชื่อ-นามสกุล', 'ตำแหน่งและสังกัด', 'ชั้นที่ขอ', 'หมายเหตุ'],
    rows,
  }
  const body = buildBodyFromStandardWording({
    kind: matter,
    unitId,
    shipped: `
      {จังหวัด}เสนอรายชื่อเพื่อขอพระราชทานเครื่องราชอิสริยาภรณ์ ประจำปี พ.ศ. {ปี} จำนวน {จำนวนราย} ราย รวม {จำนวนรายการ} รายการ ดังนี้
      {บัญชีรายชื่อ}`,
    required: {บัญชีรายชื่อ: toDocumentBlocks([{table}])},
    optional: {จังหวัด: province, ปี: String(year), จำนวนราย: String(posts.size), จำนวนรายการ: String(rows.length)},
  })
  // The counts follow from the rows.
  return {...body, facts: {จำนวนราย: undefined, จำนวนรายการ: undefined, บัญชีรายชื่อ: nominees}}
}

export const buildDevelopmentDocument: ApprovalKind['draw'] = async (db, id, frozenNames) => {
  const document = await findDevelopmentDocument(db, {id})
  if (!document) return null
  const {unitId, matter} = document
  const {say: freezeName, usedNames: names} = createSubmittedNameLookup(frozenNames)
  const province = freezeName(unitId, (await loadUnitDirectoryOnDate(db)).get(unitId)?.name ?? '')
  const body = await (matter === developmentPlanDocumentType ? buildPlan : buildList)(
    db,
    document,
    province,
    freezeName,
  )
  // The amendment number is the count of approvals so far. Store it with the request, because approving this request
  // raises the count and would otherwise change the title.
  const amendment = freezeName('amendment', String((await readDevelopmentApprovals(db, document)).approved.length))
  const title = appendAmendmentNumberToTitle(developmentDocumentTitle(document), amendment)
  return {unitId, unitName: province, title, amount: null, names, ...body}
}
