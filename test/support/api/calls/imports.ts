import {runJobs} from '#services/jobs'
import {submitSetUpForm} from '../../client.ts'
import {readCleanTable} from '../../formats/table-forms.ts'
import {signedInClient} from '../../people.ts'
import {earlierFindingCsvLines, findingImportCsvHeader, planItemCsvLines} from '../../services/moving-in/audit.ts'
import type {ApiCalls} from '../generated-client.ts'

const agency = 'สำนักงานคลังจังหวัดมุกดาหาร'

const table = (...lines: string[]) => ({file: new File([lines.join('\n')], 'ตาราง.csv')})

const callPersonnelImports: ApiCalls = async ({t, deps, as}) => {
  const admin = await as('admin')
  const units = table('ชื่อหน่วยงาน,อยู่ภายใต้,กระทรวง,ประเภทหน่วยงาน', 'จังหวัดยโสธร,,กระทรวงมหาดไทย,province')
  t.like(await admin.postPersonnelUnitsImport(units), {imported: {rowsRead: 1, rowsImported: 1}})

  const hr = await as('hr-head')
  const {id, version} = await hr.postPersonnelPositionsImports(
    table(
      'ประเภทบุคลากร,เลขที่ตำแหน่ง,ชื่อตำแหน่ง,หน่วยงาน,กระทรวง,กรม,ระดับต่ำสุด,ระดับสูงสุด',
      `ข้าราชการ,88001,นิติกร,${agency},กระทรวงการคลัง,กรมบัญชีกลาง,ปฏิบัติการ,ชำนาญการ`,
    ),
  )
  t.is((await hr.postPersonnelPositionsImportsByIdApplication(id, {version})).state, 'applying')
  await runJobs(deps)
  t.like(await hr.getPersonnelPositionsImportsById(id), {state: 'applied', counts: {new: 1}})
}

const callAuditImports: ApiCalls = async ({t, deps, nobody, as}) => {
  const chief = await as('chief-auditor')
  const areas = table('หน่วยรับตรวจ,ชื่อ,ประเภท,แหล่งเงิน,งบประมาณ', `${agency},ขุดลอกคลอง,โครงการ,งบจังหวัด,1000`)
  const {id} = await chief.postAuditUniverseImport({...areas, year: 2571})
  t.like(await chief.getAuditUniverseImportsByImport(id), {state: 'previewed', counts: {new: 1}})
  t.is((await chief.postAuditUniverseImportsByImportApplication(id, {})).state, 'applied')

  const person = await signedInClient(deps, nobody, 'chief-auditor')
  const planId = (await submitSetUpForm(person, '/audit/plans', {year: 2571})).slice(-26)
  const items = table(...planItemCsvLines(agency).toSpliced(1, 1))
  t.is((await chief.postAuditPlansByIdImport(planId, items)).imported.rowsImported, 1)
  const findings = table(findingImportCsvHeader, ...earlierFindingCsvLines(agency).slice(0, 2))
  t.is((await chief.postAuditFindingsImport(findings)).imported.rowsImported, 2)

  const auditor = await as('auditor')
  const {id: paperId, engagementId} = await deps.db
    .selectFrom('workingPaper')
    .select(['id', 'engagementId'])
    .where('state', '=', 'draft')
    .where('tickSheets', 'is not', null)
    .executeTakeFirstOrThrow()
  const sheet = await fetch(`${person.url}/audit/engagements/${engagementId}/papers/${paperId}/ticks/own/sheet.xlsx`, {
    headers: {cookie: person.cookie ?? ''},
  })
  const {headings, rows} = await readCleanTable(await sheet.bytes())
  const ticks = table(`${headings.at(-2)},ข้อ 1 ยอดตรงกับทะเบียนคุม`, `${rows.at(-1)?.at(-2)},ผ่าน`)
  const ticked = await auditor.postAuditEngagementsByIdPapersByPaperIdTicksBySampleIdImport(
    ...[engagementId, paperId, 'own', ticks],
  )
  t.is(ticked.imported.rowsRead, 1)
  const payments = table('เลขที่เอกสาร,วันที่,ผู้รับเงิน,จำนวนเงิน', '1,18/11/2569,ร้านช่าง,500')
  const ledger = await auditor.postAuditEngagementsByIdLedgersNew(engagementId, {...payments, title: 'รายการจ่าย'})
  t.is((await person.getJson(ledger.href)).json().title, 'รายการจ่าย')
}

const callCommitteeImports: ApiCalls = async ({t, deps, as}) => {
  const secretary = await as('secretary')
  const {id} = await deps.db
    .selectFrom('committee')
    .select('id')
    .where('kind', '=', 'screening')
    .executeTakeFirstOrThrow()
  const members = table('ชื่อ-สกุล,ตำแหน่งในคณะ', 'นายภายนอก นำเข้า,กรรมการ')
  t.like((await secretary.postCommitteesByIdMembersImport(id, members)).imported, {notes: [{kind: 'outside'}]})
  const resolutions = table(
    'ครั้งที่,วันที่ประชุม,เรื่อง,มติ,ผู้รับผิดชอบ,กำหนดเสร็จ',
    `44,18/11/2569,อัตรากำลัง,ให้สำรวจ,${agency},31/3/2570`,
  )
  t.is((await secretary.postCommitteesByIdResolutionsImport(id, resolutions)).imported.rowsImported, 1)
}

const callMatterImports: ApiCalls = async ({t, as}) => {
  const centre = await as('centre-head')
  const open = table('วันที่รับ,เรื่อง', '18/11/2569,ถนนหน้าวัดชำรุด')
  t.is((await centre.postDamrongthamMattersImport(open)).imported.rowsImported, 1)
  const outside = table('เลขที่เรื่อง,วันที่รับ,ชื่อเรื่อง', 'T-7007,18/11/2569,ไฟทางดับ')
  const {href, imported} = await centre.postDamrongthamOutsideImport(outside, {system: 'e-CMIS'})
  t.is(imported.rowsImported, 1)
  t.regex(href, /^\/damrongtham/)
}

const callAgreementImports: ApiCalls = async ({t, deps, nobody, as}) => {
  const unit = await deps.db.selectFrom('unit').select('id').where('name', '=', agency).executeTakeFirstOrThrow()
  const draft = {kind: 'governor.agency', fiscalYear: 2571, unitId: unit.id}
  const id = (await submitSetUpForm(await signedInClient(deps, nobody, 'hr-head'), '/agreements', draft)).slice(-26)
  const hr = await as('hr-head')
  const preview = await hr.postAgreementsByIdImportsByWhat(
    ...[id, 'indicators'],
    table('ตัวชี้วัด,น้ำหนัก,หน่วยวัด,ระดับ 1,ระดับ 2,ระดับ 3,ระดับ 4,ระดับ 5', 'การเบิกจ่าย,40,ร้อยละ,60,70,80,90,100'),
  )
  t.deepEqual(await hr.getAgreementsByIdImportsByWhatByImport(id, 'indicators', preview.id), preview)
  const applied = await hr.postAgreementsByIdImportsByWhatByImportApplication(id, 'indicators', preview.id, {})
  t.like(applied, {state: 'applied', counts: {new: 1}})
}

export const callImports: ApiCalls = async (context) => {
  await callAuditImports(context)
  await callCommitteeImports(context)
  await callMatterImports(context)
  await callAgreementImports(context)
  // This comes last, because it adds a second province.
  await callPersonnelImports(context)
}
