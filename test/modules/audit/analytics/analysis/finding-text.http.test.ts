import test, {type ExecutionContext} from 'ava'
import {onceOf} from '../../../../support/database.ts'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {postAndAssertAccepted} from '../../../../support/modules/audit/audit-plans.ts'
import type {TestLedgerRow} from '../../../../support/modules/audit/ledgers.ts'

const contract = (project: number, amount: number, referencePrice: number) => ({
  reference: String(68_110_000_000 + project),
  number: `${project}/2569`,
  day: '2026-03-02',
  party: 'ห้างหุ้นส่วนจำกัด ริมโขงก่อสร้าง',
  description: 'จ้างก่อสร้างถนนคอนกรีตเสริมเหล็ก',
  amount,
  referencePrice,
})

async function tested(t: ExecutionContext, rows: TestLedgerRow[]) {
  const {auditor, run, read} = await setUpEngagementWithLedger(t, 'contracts', rows)
  const result = await run('aboveReference')
  const drafted = async () => `${await postAndAssertAccepted(t, auditor, `${result}/findings`, {hit: 'all'})}/print`
  return {auditor, read, result, drafted}
}

onceOf(test)(
  'a finding tabulates each project’s excess over the reference price, and totals the excess instead of the contract values',
  async (t) => {
    const {auditor, result, drafted} = await tested(t, [
      contract(1, 190_000_000_00, 189_999_000_00),
      contract(2, 600_000_07, 1_000_000_00),
      contract(2, 500_000_00, 1_000_000_00),
      contract(3, 100_00, 100_00),
    ])
    const print = await drafted()
    const text = await fetchPageText(auditor, print)
    t.regex((await auditor.client.get(print)).text, /<td[^>]*>68110000002<\/td>/)
    t.regex(text, /68110000002.*1,100,000\.07\s*100,000\.07.*68110000001.*1,000\.00\s*รวมทั้งสิ้น\s*101,000\.07/s)
    t.notRegex(text, /191,100,000|68110000003/)
    for (const path of [print, result])
      t.regex(await fetchPageText(auditor, path), /ส่วนที่สูงกว่าราคากลางรวม 101,000\.07 บาท/)
  },
)

onceOf(test)(
  'a finding’s total amount covers all unexplained flagged items, including those beyond the display and storage limits',
  async (t) => {
    const rows = Array.from({length: 5101}, (_, at) => contract(at, 110_00, 100_00))
    const {auditor, read, result, drafted} = await tested(t, rows)
    const {hits} = await read(auditor, result)
    const {href} = hits[0].explain
    await postAndAssertAccepted(t, auditor, href, {
      reason: 'อนุมัติแล้ว',
      hits: (await read(auditor, href)).form.fields.hits.options[0].value,
    })
    t.regex(
      await fetchPageText(auditor, await drafted()),
      /อีก 5,0(\d\d) รายการ ตามกระดาษทำการ\s*50,\1[0]\.00\s*รวมทั้งสิ้น\s*51,000\.00/,
    )
  },
)

onceOf(test)(
  'a direct purchase over the limit is listed with its excess, date, supplier, description and buyer',
  async (t) => {
    const rows = [{...contract(1, 600_000_00, 600_000_00), method: 'เฉพาะเจาะจง', office: 'กองช่าง'}]
    const {auditor, run} = await setUpEngagementWithLedger(t, 'contracts', rows)
    const result = await run('methodLimit', {limit: '500,000'})
    const list = await fetchPageText(auditor, result.replace(/results.*/, 'tests'))
    t.regex(list, /ส่วนที่เกินวงเงินรวม 100,000 บาท/)
    t.notRegex(list, /600,000/)
    const text = await fetchPageText(
      auditor,
      `${await postAndAssertAccepted(t, auditor, `${result}/findings`, {hit: 'all'})}/print`,
    )
    t.regex(text, /68110000001\s*2 มี.ค. 2569 \/ [^/]*ริมโขง[^/]*\/ จ้างก่อสร้าง[^/]*\/ กองช่าง\s*600,000/)
  },
)
