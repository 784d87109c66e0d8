// Uploads files to each registered import: with an unknown column, with a title that names another year, period or
// agency, and with the headings that Mukda itself exports.

import test, {type ExecutionContext} from 'ava'
import {type Deps, nameImportColumn, translator} from '#core'
import {readSheets} from '#lib/sheets'
import {type Column, readTable} from '#lib/tables'
import {ledgerKinds} from '#modules/audit/analytics/ledger/ledger.ts'
import {buildLedgerImportDefinition} from '#modules/audit/analytics/ledger/ledger-form.ts'
import {buildPopulationImportForm} from '#modules/audit/fieldwork/paper/sample-params.ts'
import {committeeKinds, committeeRequirementsOn} from '#modules/committee/committee/committee-kind.ts'
import {buildMemberImportFormat} from '#modules/committee/from-paper/member-import.actions.ts'
import type {AgreementScale} from '#modules/performance/framework/framework.ts'
import {
  buildIndicatorImportColumns,
  numeratorDenominatorColumns,
  resultImportColumns,
} from '#modules/performance/import/columns.ts'
import {levelPointsByScale} from '#modules/performance/indicator/score.ts'
import {leaveTotalsPath} from '#modules/personnel'
import {annexHeadings} from '#modules/personnel/order/annex/annex.ts'
import {buildPersonnelImportFormat} from '#modules/personnel/workbook/officials-form.ts'
import {findUploadedTable} from '#services/imports'
import {runJobs} from '#services/jobs'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {parseSheet} from '../../support/formats/sheet.ts'
import {readCleanTable} from '../../support/formats/table-forms.ts'
import {setUpEngagementWithLedger} from '../../support/modules/audit/analysis.ts'
import {setUpAuditUnitWithDraftPlan} from '../../support/modules/audit/audit-paper.ts'
import {setUpWorkingPaperWithSampleTests} from '../../support/modules/audit/tick-sheets.ts'
import {setUpCommitteeWithMembers} from '../../support/modules/committee/meetings.ts'
import {setUpDamrongthamCentre} from '../../support/modules/damrongtham/centre.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {setUpAgreementOffice} from '../../support/modules/performance/agreements.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {setUpOfficeForLeaveTests} from '../../support/modules/personnel/leave.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {fakeNationalId} from '../../support/modules/personnel/personnel-file.ts'
import {setUpSalaryRoundOffice} from '../../support/modules/salary/salary.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {callerForTestAccount, signedInClient} from '../../support/people.ts'
import {importTestExpectations} from '../../support/services/import-facts.ts'
import {
  earlierFindingCsvLines,
  findingImportCsvHeader,
  planItemCsvLines,
} from '../../support/services/moving-in/audit.ts'
import {
  followToImportPreview,
  setUpTableImportOffice,
  uploadAndPreview,
  uploadCsvLines,
} from '../../support/services/sent-tables.ts'

const once = onceOf(test)
const agency = 'สำนักงานคลังจังหวัดมุกดาหาร'
const stranger = 'นายไม่มี ตัวตน'

/**
 * A sample upload for one import. `unmatched` means that its last row matches no person. `replaces` means that a second
 * upload replaces the first, so no row counts as already imported.
 */
type Sample = {
  deps: Deps
  client: Client
  path: string
  lines: string[]
  fields?: Record<string, string>
  unmatched?: true
  replaces?: true
}

const officials = [
  'เลขประจำตัวประชาชน,ชื่อ-สกุล,วันเกิด,วันบรรจุ,ประเภทบุคลากร,ตำแหน่ง,หน่วยงาน',
  `${fakeNationalId(1)},นายสมชาย ใจดี,5/3/2531,1/10/2555,ข้าราชการ,นิติกร,${agency}`,
]

const byHr =
  (path: string, lines: string[], fields = {}) =>
  async (t: ExecutionContext) => ({...(await setUpTableImportOffice(t, 'hr-officer')), path, lines, fields})

const byAuditor =
  (path: string, lines: string[], fields = {}) =>
  async (t: ExecutionContext) => {
    const {deps, chief, plan} = await setUpAuditUnitWithDraftPlan(t)
    return {deps, client: chief.client, path: path.replace(':plan', plan), lines, fields}
  }

const bySecretary = (what: string, lines: string[]) => async (t: ExecutionContext) => {
  const {deps, secretary: client, committeeId} = await setUpCommitteeWithMembers(t, {kind: 'working-group', members: 1})
  return {deps, client, path: `/committees/${committeeId}/${what}/import`, lines, unmatched: true as const}
}

const byCentre = (what: string, lines: string[]) => async (t: ExecutionContext) => {
  const {deps, officer: client} = await setUpDamrongthamCentre(t)
  return {deps, client, path: `/damrongtham/${what}/import`, lines}
}

const scores = ['ชื่อ-สกุล,คะแนนรวม', 'วีระ ขยันยิ่ง,90']

const samples: Record<string, (t: ExecutionContext) => Promise<Sample>> = {
  officials: byHr('/personnel/imports', officials),
  comparison: byHr('/personnel/liaison/comparisons/new', officials, {system: 'DPIS', covers: 'all'}),
  positions: byHr('/personnel/positions/imports', [
    'ประเภทบุคลากร,เลขที่ตำแหน่ง,ชื่อตำแหน่ง,หน่วยงาน,กระทรวง,กรม',
    `ข้าราชการ,1,นิติกร,${agency},กระทรวงการคลัง,กรมบัญชีกลาง`,
  ]),
  'plan-items': byAuditor(':plan/import', planItemCsvLines(agency)),
  'earlier-findings': byAuditor('/audit/findings/import', [
    findingImportCsvHeader,
    ...earlierFindingCsvLines(agency).slice(0, 2),
  ]),
  universe: byAuditor('/audit/universe/import', ['หน่วยรับตรวจ,ชื่อ,ประเภท', `${agency},ขุดลอกคลอง,โครงการ`], {
    year: '2571',
  }),
  'committee-members': bySecretary('members', [
    'ชื่อ-สกุล,ตำแหน่งในคณะ,วันครบวาระ',
    'หัวหน้าสำนักงานจังหวัด,เลขานุการ,30/9/2571',
    `${stranger},กรรมการ,`,
  ]),
  'committee-resolutions': bySecretary('resolutions', [
    'ครั้งที่,วันที่ประชุม,เรื่อง,มติ,ผู้รับผิดชอบ,กำหนดเสร็จ',
    `4,18/11/2569,อัตรากำลัง,ให้สำรวจ,${stranger},31/3/2570`,
  ]),
  outside: byCentre('outside', ['เลขที่เรื่อง,วันที่รับ,ชื่อเรื่อง', 'T-7,18/11/2569,ถนนชำรุด']),
  'open-matters': byCentre('matters', [
    'วันที่รับ,เรื่อง,หน่วยงานนอกทะเบียน,เลขที่หนังสือส่ง,วันที่ส่งต่อ,วันที่รายงานผล,ผลที่รายงาน',
    '18/11/2569,ถนนชำรุด,เทศบาล,มห 1/2,19/11/2569,25/11/2569,ซ่อมแล้ว',
  ]),
  async units(t) {
    const lines = ['ชื่อหน่วยงาน,อยู่ภายใต้,กระทรวง,ประเภทหน่วยงาน', 'จังหวัดยโสธร,,กระทรวงมหาดไทย,province']
    return {...(await setUpTableImportOffice(t, 'administrator')), path: '/personnel/units/import', lines}
  },
  async annex(t) {
    const {deps, client} = await setUpTableImportOffice(t, 'hr-officer')
    const {location} = await client.post('/personnel/orders', {
      kind: 'relocate',
      subject: 'ย้าย',
      effectiveOn: '1/4/2570',
    })
    const lines = ['ชื่อ-สกุล,ตำแหน่งใหม่,เลขที่ตำแหน่งใหม่,หน่วยงานใหม่', `${stranger},นิติกร,5,${agency}`]
    return {deps, client, path: `${location}/annexes`, lines, unmatched: true}
  },
  async 'leave-totals'(t) {
    const {deps, clerk: client} = await setUpOfficeForLeaveTests(t)
    const lines = ['ชื่อ-สกุล,มาสาย', 'สมชาย ใจดี,1', `${stranger},2`]
    return {deps, client, path: `${leaveTotalsPath('2026-10-01')}/import`, lines, unmatched: true}
  },
  async contracts(t) {
    const {deps, id, client} = await setUpTableImportOffice(t, 'hr-officer')
    const employee = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''}
    await insertOfficialFromForm(deps, 1, id(agency), {...employee, firstName: 'วีระ', surname: 'ขยันยิ่ง'})
    const contract = '1/2568,1/10/2567,30/9/2571'
    const lines = ['ชื่อ-สกุล,เลขที่สัญญา,วันเริ่มสัญญา,วันสิ้นสุดสัญญา', `วีระ ขยันยิ่ง,${contract}`, `${stranger},${contract}`]
    return {deps, client, path: '/personnel/officials/contracts/import', lines, unmatched: true}
  },
  async decorations(t) {
    const {deps, hr: client} = await setUpPersonnelOrderOffice(t)
    const lines = ['ชื่อ-สกุล,ชั้นตรา,วันที่ได้รับ', 'สมชาย ใจดี,ต.ม.,28/7/2562', `${stranger},ต.ช.,28/7/2562`]
    return {deps, client, path: '/duties/decorations/import', lines, unmatched: true}
  },
  async agreement(t) {
    const {deps, hr, drafted} = await setUpAgreementOffice(t)
    const lines = [
      'ตัวชี้วัด,น้ำหนัก,หน่วยวัด,ระดับ 1,ระดับ 2,ระดับ 3,ระดับ 4,ระดับ 5,ผู้รับผิดชอบ',
      `การเบิกจ่าย,33.33333,ร้อยละ,60,70,80,90,100,${stranger}`,
    ]
    return {deps, client: hr.client, path: `${await drafted()}/imports/indicators`, lines, unmatched: true}
  },
  async 'appraisal-scores'(t) {
    const {deps, hr: client, path} = await setUpSalaryRoundOffice(t)
    return {deps, client, path: `${path}/paper-scores`, lines: scores}
  },
  async 'salary-scores'(t) {
    const {deps, hr: client, confirmTable, begin} = await setUpSalaryRoundOffice(t)
    await confirmTable()
    return {deps, client, path: `${(await begin()).round}/scores`, lines: scores, replaces: true}
  },
  async 'duty-list'(t) {
    const {deps, hr: client, year} = await setUpYearlyDutiesOffice(t)
    return {deps, client, path: `${(await year('ethics')).address}/workbook`, lines: ['ข้อ,รายการ', '1,ประกาศเจตนารมณ์']}
  },
  async ledger(t) {
    const {deps, auditor, address} = await setUpWorkingPaperWithSampleTests(t, 'paper')
    const lines = ['เลขที่เอกสาร,วันที่,ผู้รับเงิน,จำนวนเงิน', '1,18/11/2569,ร้านช่าง,500']
    return {
      deps,
      client: auditor.client,
      path: address.replace(/\w+$/, 'new'),
      lines,
      fields: {kind: 'payments', title: 'จ่าย'},
    }
  },
  async population(t) {
    const {deps, auditor, paper} = await setUpEngagementWithLedger(t, 'payments', [])
    const fields = {population: 'workbook', column: 'ฎีกา', size: '1', method: 'random'}
    return {
      deps,
      client: auditor.client,
      path: `${await paper()}/sample`,
      lines: ['ฎีกา', 'ฎ.1', 'ฎ.2'],
      fields,
      replaces: true,
    }
  },
  async ticks(t) {
    const {
      deps,
      auditor: {client, cookie},
      path,
    } = await setUpWorkingPaperWithSampleTests(t, 'paper')
    const {headings, rows} = await readCleanTable(
      await (await fetch(`${client.url}${path}/sheet.xlsx`, {headers: {cookie}})).bytes(),
    )
    const lines = [`${headings.at(-2)},ข้อ 2 มีใบเสร็จรับเงิน`, `${rows[0]?.at(-2)},ผ่าน`]
    return {deps, client, path: `${path}/import`, lines}
  },
}

/** For each import: a cell value of its sample, the replacement value, and the heading of that column. */
const changedCells = {
  'plan-items': [',30,', ',40,', 'คนวัน'],
  'earlier-findings': ['31/3/2570', '30/4/2570', 'กำหนดแล้วเสร็จ'],
  'committee-members': ['30/9/2571', '30/9/2572', 'วาระสิ้นสุดวันที่'],
  'committee-resolutions': ['31/3/2570', '30/4/2570', 'กำหนดแล้วเสร็จ'],
  outside: ['ถนนชำรุด', 'ไฟดับ', '[^<,]*เรื่อง'],
  'open-matters': ['25/11/2569', '26/11/2569', 'วันที่รายงานผล'],
  units: ['มหาดไทย', 'การคลัง', 'กระทรวง'],
} as const

for (const [kind, [before, after, column]] of Object.entries(changedCells))
  test(`the import ${kind} names the column in which a previously imported row differs`, async (t) => {
    const {client, path, lines} = await samples[kind]!(t)
    await (await uploadAndPreview(client, path, lines)).confirm()
    const preview = await uploadAndPreview(client, path, lines.with(1, lines[1]!.replace(before, after)))
    t.like(preview, {taken: 0, rows: {differs: [2]}, notes: [{unfolded: true}]})
    t.regex(preview.html, new RegExp(`ต่างกันที่ ${column}<`))
  })

test('an additional recommendation for a previously imported finding is imported exactly once', async (t) => {
  const {client, path, lines} = await samples['earlier-findings']!(t)
  await (await uploadAndPreview(client, path, lines)).confirm()
  const more = [...lines, lines[1]!.replace('จัดหาให้ครบ', 'อบรมเจ้าหน้าที่')]
  const preview = await uploadAndPreview(client, path, more)
  t.like(preview, {taken: 1, rows: {known: [2, 3], noted: [4]}})
  await preview.confirm()
  t.deepEqual((await uploadAndPreview(client, path, more)).rows, {known: [2, 3, 4]})
})

once('every registered import has a sample upload in this test file', async (t) => {
  const kinds = (await testDeps(t)).modules.flatMap(({imports = {}}) => Object.keys(imports))
  t.deepEqual(Object.keys(samples).sort(), kinds.sort())
  t.deepEqual(Object.keys(importTestExpectations).sort(), kinds)
})

for (const [kind, sampleIn] of Object.entries(samples))
  once(`the preview of the import ${kind} shows the columns and rows that it will skip`, async (t) => {
    const {deps, client, path, lines, fields, unmatched, replaces} = await sampleIn(t)
    async function preview() {
      const sent = await uploadCsvLines(
        client,
        path,
        lines.map((line, at) => `${line},${at ? 'ฟ้า' : 'สีที่ชอบ'}`),
        fields,
      )
      await runJobs(deps)
      return followToImportPreview(client, sent)
    }
    const first = await preview()
    t.like(first, {problems: null, unreadColumns: ['สีที่ชอบ']})
    t.regex(first.html, /คอลัมน์ที่ไม่ได้อ่าน: สีที่ชอบ/)
    t.deepEqual(await listHtmlValidationErrors(first.html), [])
    if (unmatched) t.deepEqual(first.rows.unmatched ?? first.rows.outside, [lines.length])
    // An import with its own preview page is applied on that page, which its own tests cover.
    if (first.taken === null) return t.false(first.html.includes('ยืนยันและดำเนินการต่อ'))
    t.true(first.taken > 0)
    t.is((await preview()).taken, first.taken, 'a preview saves nothing')
    t.notRegex((await first.confirm()).location ?? '/tables', /^\/tables/)
    if (!replaces) t.like(await preview(), {taken: 0, problems: null, rows: {known: {0: 2}}})
  })

for (const [kind, {titles}] of Object.entries(importTestExpectations)) {
  if (typeof titles === 'string') continue
  once(
    `the import ${kind} asks for confirmation if the table’s title names another year, period or agency`,
    async (t) => {
      const {deps, client, path, lines, fields} = await samples[kind]!(t)
      async function preview(title: string) {
        const sent = await uploadCsvLines(client, path, [title, ...lines], fields)
        await runJobs(deps)
        return followToImportPreview(client, sent)
      }
      t.deepEqual((await preview(titles.own)).questions, [])
      for (const title of titles.others) {
        const asked = await preview(title)
        t.like(asked, {taken: null, confirms: false, questions: {length: 1}}, title)
        t.notRegex(asked.html, /ไม่พบคอลัมน์/)
        t.true(asked.html.includes(`ตารางนี้ระบุว่า “${title}” แต่ท่านกำลังนำเข้าข้อมูลของ`))
        const answered = await asked.confirm({[asked.questions[0].field.name]: 'readAnyway'})
        await runJobs(deps)
        const read = await followToImportPreview(client, answered)
        t.like(read, {problems: null, questions: {length: 0}})
        t.true(read.html.includes(`ระบบรวม “${title}” ไว้ด้วย`))
      }
    },
  )
}

for (const kind of ['leave-totals', 'appraisal-scores', 'salary-scores'])
  once(`the example workbook of the import ${kind} names its half-year`, async (t) => {
    const {client, path} = await samples[kind]!(t)
    const file = await fetch(`${client.url}${path}/example.xlsx`, {headers: {cookie: client.cookie ?? ''}})
    t.like(await readSheets(await file.bytes()), [{name: 'ต.ค. 2569 - มี.ค. 2570'}])
  })

/** Opens the handler of the file that was uploaded last. */
async function loadLastImportHandler(deps: Deps, kind: string) {
  const {id} = await deps.db.selectFrom('sentTable').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
  const sent = (await findUploadedTable(deps, id))!
  const open = deps.modules.map(({imports}) => imports?.[kind]).find(Boolean)!
  return open(deps, await callerForTestAccount(deps, sent.accountId!, 'ผู้ส่ง', null), sent.about)
}

/**
 * How each import with a preview page of its own finds what confirming would refuse. The others are previewed by
 * running them (`atOnce`).
 */
const ownPreviews: Record<string, string> = {
  agreement: 'tried',
  positions: 'tried',
  universe: 'tried',
  annex: 'Both run `validateAnnexRows`.',
  'appraisal-scores': 'Both run `validateScoreRows`.',
  'duty-list': 'Both run `parseChecklistTable`.',
  officials: 'Both run `findExceededImportChangeLimit`. The job that confirms it lists files that were changed since.',
  ledger: 'Confirming validates only the control total, which is typed then.',
  comparison: 'It has nothing to confirm.',
}

for (const [kind, sampleIn] of Object.entries(samples))
  once(`the import ${kind} is validated before it is confirmed, and names the words that it accepts`, async (t) => {
    const {deps, client, path, lines, fields} = await sampleIn(t)
    const {location} = await uploadCsvLines(client, path, lines, fields)
    const handler = await loadLastImportHandler(deps, kind)
    t.is('atOnce' in handler, !(kind in ownPreviews))
    if (ownPreviews[kind] === 'tried') t.is((await client.getJson(location ?? '')).json().blocked, null)
    for (const {heading, kind: words} of 'form' in handler ? handler.form.columns : []) {
      // Units are too many to name. Their error suggests the nearest ones.
      if (typeof words === 'string' || ['unit', 'group'].includes(words.name)) continue
      const error = words.read('ฮฮฮฮ', null)
      const named = typeof error === 'string' ? '' : String(error.hint?.values?.choices ?? '')
      t.true(
        named !== '' && words.all.some(({label}) => named.split(', ').some((word) => String(label).includes(word))),
        heading,
      )
    }
  })

/** Opens a preview, and returns why it cannot be confirmed and whether it offers the confirmation. */
async function readConfirmation(client: Client, location: string | null) {
  const {blocked, apply} = (await client.getJson(location ?? '')).json()
  const isOffered = (await client.get(location ?? '')).text.includes(`action="${apply.action}"`)
  return {reason: blocked?.items[0].text ?? null, isOffered, confirm: () => client.post(apply.action)}
}

test('the preview of indicators whose weights total 119.75 gives the refusal that confirming would', async (t) => {
  const {client, path, lines} = await samples.agreement!(t)
  const send = async (...weights: number[]) => {
    const rows = weights.map((weight, at) => `ตัวชี้วัด ก${at},${weight},ร้อยละ,60,70,80,90,100,`)
    return readConfirmation(client, (await uploadCsvLines(client, path, [lines[0]!, ...rows])).location)
  }
  const over = await send(60, 59.75)
  t.regex(over.reason, /119\.75/)
  t.false(over.isOffered)
  t.is((await over.confirm()).status, 409)
  t.like(await send(60, 40), {reason: null, isOffered: true})
  t.is((await client.getJson(path.replace(/\/imports.*/, ''))).json().indicators.length, 0, 'a preview saves nothing')
})

test('the preview of positions says that their numbers were taken after the file was read', async (t) => {
  const {deps, client, path, lines} = await samples.positions!(t)
  const send = () => uploadCsvLines(client, path, [`${lines[0]},ระดับต่ำสุด,ระดับสูงสุด`, `${lines[1]},ปฏิบัติการ,ชำนาญการ`])
  const [first, second] = [await send(), await send()]
  await (await readConfirmation(client, first.location)).confirm()
  await runJobs(deps)
  const stale = await readConfirmation(client, second.location)
  t.regex(stale.reason, /เลขที่ตำแหน่งมีการเปลี่ยนแปลง/)
  t.false(stale.isOffered)
})

test('the preview of the audit universe says that an agency was closed after the file was read', async (t) => {
  const {deps, client, path, lines, fields} = await samples.universe!(t)
  const withBudget = [`${lines[0]},แหล่งเงิน,งบประมาณ`, `${lines[1]},งบจังหวัด,1000`]
  const {location} = await uploadCsvLines(client, path, withBudget, fields)
  t.like(await readConfirmation(client, location), {reason: null, isOffered: true})
  await deps.db.updateTable('unit').set({closedOn: deps.clock.today()}).where('name', '=', agency).execute()
  t.like(await readConfirmation(client, location), {
    reason: translator('th')('audit.import.agencyGone'),
    isOffered: false,
  })
})

for (const [kind, {exports}] of Object.entries(importTestExpectations)) {
  if (typeof exports === 'string') continue
  once(`the import ${kind} reads the headings of Mukda's own files in both languages`, async (t) => {
    const {deps, client, path, lines, fields} = await samples[kind]!(t)
    await uploadCsvLines(client, path, lines, fields)
    const intake = await loadLastImportHandler(deps, kind)
    if (!('form' in intake)) return t.fail('the import has no form')
    for (const [address, expected] of Object.entries(exports))
      for (const lang of ['th', 'en']) {
        const url = `${client.url}${address.replace(':form', path)}`
        const file = await fetch(`${url}${url.includes('?') ? '&' : '?'}lang=${lang}`, {
          headers: {cookie: client.cookie ?? ''},
        })
        t.is(file.status, 200, address)
        const {headings} = await readCleanTable(await file.bytes())
        const sheet = {name: '', from1904: false, rows: [{row: 1, cells: headings}]}
        const columns = readTable([sheet], intake.form, {today: deps.clock.today()}).reading.questions.filter(
          ({samples}) => samples,
        )
        const read = columns.flatMap(({answer}) => (answer === null || answer === 'unread' ? [] : answer))
        if (expected === 'all') t.is(read.length, headings.length, `${address} ${lang}`)
        else t.deepEqual(read, expected.split(' '), `${address} ${lang}`)
      }
  })
}

once(
  'an exported list of positions can be re-imported in both languages, and its positions are recognised as existing',
  async (t) => {
    const {deps, client, path, lines} = await samples.positions!(t)
    const {location} = await uploadCsvLines(client, path, [
      `${lines[0]},ระดับต่ำสุด,ระดับสูงสุด`,
      `${lines[1]},ปฏิบัติการ,ชำนาญการ`,
    ])
    await client.post((await client.getJson(location ?? '')).json().apply.action)
    await runJobs(deps)
    for (const lang of ['th', 'en']) {
      const file = await fetch(`${client.url}/personnel/positions/export.xlsx?state=vacant&lang=${lang}`, {
        headers: {cookie: client.cookie ?? ''},
      })
      const sent = await client.upload(path, {}, {field: 'file', name: 'ก.xlsx', bytes: await file.bytes()})
      t.like(await followToImportPreview(client, sent), {questions: {length: 0}, rows: {known: [2]}}, lang)
    }
  },
)

/** Lists of accepted values that are names or official abbreviations, and headings that the user typed. */
const thaiByDesign = {lists: /unit|group|district|decoration/i, headings: /^ข้อ \d+ |^ฎีกา$/}

/** Lists the headings and accepted words of `columns` that have no English. */
const listUntranslated = (columns: readonly (Pick<Column, 'heading'> & Partial<Column>)[]): string[] =>
  columns
    .flatMap(({heading, kind}) => [
      ...(thaiByDesign.headings.test(heading) ? [] : [heading]),
      ...(typeof kind === 'object' && !thaiByDesign.lists.test(kind.name) ? kind.all.map(({label}) => label) : []),
    ])
    .filter((text) => typeof text === 'string')
    .filter((text) => /\p{Script=Thai}/u.test(nameImportColumn(text, 'en').replace(/“.*”/, '')))

for (const [kind, sampleIn] of Object.entries(samples))
  once(`every column and accepted word of the import ${kind} has English`, async (t) => {
    const {deps, client, path, lines, fields} = await sampleIn(t)
    await uploadCsvLines(client, path, lines, fields)
    const handler = await loadLastImportHandler(deps, kind)
    // The next test covers the imports that a job reads.
    if (!('form' in handler)) return t.true(['officials', 'ledger'].includes(kind))
    t.is(listUntranslated(handler.form.columns).join(' | '), '')
  })

once('every column and accepted word of the other variants of imports has English', (t) => {
  const today = '2027-01-25'
  const columns = [
    ...buildPersonnelImportFormat([], today).columns,
    ...ledgerKinds.flatMap((kind) => buildLedgerImportDefinition(kind).columns),
    ...buildPopulationImportForm('').columns,
    ...committeeKinds.flatMap((kind) => buildMemberImportFormat(committeeRequirementsOn(kind, today)).columns),
    ...Object.keys(levelPointsByScale).flatMap((scale) => buildIndicatorImportColumns(scale as AgreementScale)),
    ...resultImportColumns,
    ...numeratorDenominatorColumns,
    ...Object.values(annexHeadings).map((heading) => ({heading})),
  ]
  t.is([...new Set(listUntranslated(columns as Column[]))].join(' | '), '')
})

once('an import that is rejected as a whole states its errors in English on an English page', async (t) => {
  const {client, path, lines} = await samples['earlier-findings']!(t)
  const {text} = await uploadCsvLines(
    client,
    `${path}?lang=en`,
    lines.with(1, lines[1]!.replace('31/3/2570', '31/13/2570')),
  )
  t.regex(text, /Row 2, Due date \(“กำหนดแล้วเสร็จ”\): [^<ก-๙]{10}/)
})

once('the notes under an exported list of findings are not read as findings', async (t) => {
  const {deps, client, path, lines, fields} = await samples['earlier-findings']!(t)
  await uploadCsvLines(client, path, lines, fields)
  const intake = await loadLastImportHandler(deps, 'earlier-findings')
  if (!('form' in intake)) return t.fail('the import has no form')
  const example = await createSeededTestDeps(t, exampleProvince)
  const chief = await signedInClient(example, await serve(t, example), 'chief-auditor')
  const file = await fetch(`${chief.url}/audit/findings/export.xlsx`, {headers: {cookie: chief.cookie ?? ''}})
  const {rows} = await parseSheet(await file.bytes())
  t.regex(String(rows.at(-1)?.cells[0]), /^\* /)
  const table = readTable([{name: '', from1904: false, rows}], intake.form, {today: deps.clock.today()})
  t.is(table.rows.length, (await chief.getJson('/audit/findings')).json().total)
})
