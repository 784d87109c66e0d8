// Builds the text of the development plan and of the decorations list from the records of their year.
import {inBatches, type Reader, translator} from '#core'
import {directoryOn, type PostHeld, postsHeldOn} from '#modules/personnel'
import {type ApprovalKind, markAmendment, nameFreezer, toDocumentBlocks} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {fiscalYearEnd} from '#thai'
import {listedProposals} from '../decoration/decoration.store.ts'
import {referenceDay} from '../decoration/list.ts'
import {readPlanSections} from '../year/year.live.ts'
import {findDocument, readRequests} from './document.store.ts'
import {type DocumentKey, documentTitle, planMatter} from './document.ts'

type FreezeName = ReturnType<typeof nameFreezer>['say']

async function buildPlan(db: Reader, {unitId, matter, year}: DocumentKey, province: string) {
  const sections = await readPlanSections(db, {unitId, fiscalYear: year}, fiscalYearEnd(year), translator('th'))
  return shippedBody({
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
      เป้าหมาย: toDocumentBlocks(sections?.aims),
      หลักสูตร: toDocumentBlocks(sections?.courses),
      งบประมาณ: toDocumentBlocks(sections?.budget),
    },
    optional: {
      จังหวัด: province,
      ปีงบประมาณ: String(year),
      ความจำเป็น: toDocumentBlocks(sections?.needs),
      เกณฑ์วัดผล: toDocumentBlocks(sections?.measures),
    },
  })
}

async function buildList(db: Reader, {unitId, matter, year}: DocumentKey, province: string, freezeName: FreezeName) {
  const day = referenceDay(year)
  const proposals = await listedProposals(db, unitId, year)
  const posts = new Map<string, PostHeld>()
  await inBatches(
    proposals.map(({officialId}) => officialId),
    async (ids) => {
      for (const post of await postsHeldOn(db, ids, day)) posts.set(post.officialId, post)
    },
  )
  const units = await directoryOn(db, day)
  const rows = proposals.map(({officialId, family, decoration, ground}, at) => {
    const {name = '', post, agencyId = ''} = posts.get(officialId) ?? {}
    const officeId = units.get(agencyId)?.officeId ?? agencyId
    const office = freezeName(officeId, units.get(officeId)?.name ?? '')
    // The number is frozen so that a withdrawn row does not make the following rows differ from the signed list.
    const number = freezeName(`row-${officialId}-${family}`, String(at + 1))
    return [number, freezeName(officialId, name), `${post ?? ''} ${office}`.trim(), decoration, ground ?? '-']
  })
  const table = {
    head: ['ลำดับ', 'ชื่อ-นามสกุล', 'ตำแหน่งและสังกัด', 'ชั้นที่ขอ', 'หมายเหตุ'],
    rows,
  }
  return shippedBody({
    kind: matter,
    unitId,
    shipped: `
      {จังหวัด}เสนอรายชื่อเพื่อขอพระราชทานเครื่องราชอิสริยาภรณ์ ประจำปี พ.ศ. {ปี} จำนวน {จำนวนราย} ราย รวม {จำนวนรายการ} รายการ ดังนี้
      {บัญชีรายชื่อ}`,
    required: {บัญชีรายชื่อ: toDocumentBlocks([{table}])},
    optional: {จังหวัด: province, ปี: String(year), จำนวนราย: String(posts.size), จำนวนรายการ: String(rows.length)},
  })
}

export const drawDocument: ApprovalKind['draw'] = async (db, id, frozenNames) => {
  const document = await findDocument(db, {id})
  if (!document) return null
  const {unitId, matter} = document
  const {say: freezeName, usedNames: names} = nameFreezer(frozenNames)
  const province = freezeName(unitId, (await directoryOn(db)).get(unitId)?.name ?? '')
  const body = await (matter === planMatter ? buildPlan : buildList)(db, document, province, freezeName)
  // The amendment number is frozen, so that it does not increase when this request is approved.
  const amendment = freezeName('amendment', String((await readRequests(db, document)).approved.length))
  const title = markAmendment(documentTitle(document), amendment)
  return {unitId, unitName: province, title, amount: null, names, ...body}
}
