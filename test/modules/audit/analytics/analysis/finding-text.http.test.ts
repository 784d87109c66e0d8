import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {issueFindings} from '#modules/audit/follow-up/finding/draft/draft.actions.ts'
import {onceOf} from '../../../../support/database.ts'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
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

const otherParts = {criteria: 'ก', cause: 'ข', effect: 'ค', recommendation: 'ง', owner: 'จ', dueOn: '31/3/2570'}

/** Drafts a finding from two contracts that exceed their reference prices by 30,000 and 12,000 baht. */
async function setUpDraft(t: ExecutionContext) {
  const office = await setUpEngagementWithLedger(t, 'contracts', [
    contract(1, 130_000_00, 100_000_00),
    contract(2, 112_000_00, 100_000_00),
  ])
  const {deps, chief, auditor, run, read} = office
  const result = await run('aboveReference')
  const finding = await postAndAssertAccepted(t, auditor, `${result}/findings`, {hit: 'all'})
  return {
    ...office,
    result,
    finding,
    readAmount: async (path = finding) =>
      /ส่วนที่สูงกว่าราคากลางรวม (\S+)/.exec(await fetchPageText(auditor, `${path}/print`))?.[1],
    async explainFirst() {
      const {href} = (await read(auditor, result)).hits[0].explain
      const hits = (await read(auditor, href)).form.fields.hits.options[0].value
      await postAndAssertAccepted(t, auditor, href, {reason: 'อนุมัติแล้ว', hits})
    },
    async issue() {
      const engagement = await deps.db.selectFrom('engagement').selectAll().executeTakeFirstOrThrow()
      return transact(deps, chief.caller, (tx) => issueFindings(tx, deps, engagement, tx.today))
    },
    async edit(changes: Record<string, string>, status = 303) {
      await resubmitForm(t, auditor, `${finding}/edit`, changes, status)
    },
  }
}

test('a draft finding follows the explanations of its flagged items, also after its form was saved', async (t) => {
  const {auditor, result, finding, readAmount, explainFirst, edit} = await setUpDraft(t)
  t.is(await readAmount(), '42,000')
  await edit({cause: 'ไม่ได้สอบราคา'})
  await explainFirst()
  t.is(await readAmount(), '12,000')
  await explainFirst()
  t.regex(await fetchPageText(auditor, finding), /ได้รับคำอธิบายครบทุกรายการแล้ว/)
  const [revocation = ''] = /(?<=href=")[^"]*\/revocation/.exec((await auditor.client.get(result)).text) ?? []
  await resubmitForm(t, auditor, revocation)
  t.is(await readAmount(), '30,000')
})

test('an edited draft finding keeps its text after an explanation, and its page and form show the difference', async (t) => {
  const {auditor, read, finding, readAmount, explainFirst, edit, issue} = await setUpDraft(t)
  const {value} = (await read(auditor, `${finding}/edit`)).form.fields.conditionFound
  await edit({...otherParts, conditionFound: `${value}\nสอบถามเจ้าหน้าที่แล้ว`})
  t.falsy((await read(auditor, finding)).changedSource)
  await explainFirst()
  t.is(await readAmount(), '42,000')
  t.is((await read(auditor, finding)).changedSource, `${finding}/edit`)
  t.regex(await fetchPageText(auditor, `${finding}/edit`), /ส่วนที่สูงกว่าราคากลางรวม 12,000/)
  const {basis} = (await read(auditor, `${finding}/edit`)).form.fields.conditionFound.proposal
  await t.throwsAsync(issue(), {message: /proposedText.reviewFirst/})
  await edit({'basis:conditionFound': basis, 'difference:conditionFound': 'apply'})
  t.is(await readAmount(), '12,000')
  t.regex(await fetchPageText(auditor, finding), /สอบถามเจ้าหน้าที่แล้ว/)
  t.is(await issue(), 1)
  const hasTask = async () => (await auditor.client.get('/')).text.includes('/changed-sources/audit.ledger-finding/')
  t.false(await hasTask())
  await explainFirst()
  t.deepEqual([await readAmount(), await hasTask()], ['12,000', true], 'an issued finding stays, and gets a task')
})

test('a finding drafted from a ranked row follows the explanations of that row', async (t) => {
  const {auditor, result, explainFirst} = await setUpDraft(t)
  const ranked = await postAndAssertAccepted(t, auditor, result.replace(/results.*/, 'ranking/findings'), {line: '1'})
  const isExplained = async () => (await fetchPageText(auditor, ranked)).includes('ได้รับคำอธิบายครบทุกรายการแล้ว')
  t.false(await isExplained())
  await explainFirst()
  t.true(await isExplained())
})

test('explaining one item changes only its row and the totals of an edited finding', async (t) => {
  const rows = [4, 3, 2, 1].map((at) => contract(at, 100_000_00 + at * 1000_00, 100_000_00))
  const {auditor, read, result} = await tested(t, rows)
  const form = `${await postAndAssertAccepted(t, auditor, `${result}/findings`, {hit: 'all'})}/edit`
  const readField = async () => (await read(auditor, form)).form.fields.conditionFound
  await resubmitForm(t, auditor, form, {conditionFound: `${(await readField()).value}\nสอบถามแล้ว`})
  const {href} = (await read(auditor, result)).hits[0].explain
  const hits = (await read(auditor, href)).form.fields.hits.options[0].value
  await postAndAssertAccepted(t, auditor, href, {reason: 'อนุมัติแล้ว', hits})
  const {notes} = (await readField()).proposal.difference
  t.deepEqual(notes.join().match(/6811\d+/g), ['68110000004'])
})

test('an unsigned working paper follows the explanations of its result, until its sentence is reworded', async (t) => {
  const {deps, auditor, explainFirst} = await setUpDraft(t)
  const readPaper = () => deps.db.selectFrom('workingPaper').selectAll().executeTakeFirstOrThrow()
  const before = await readPaper()
  await explainFirst()
  const followed = await readPaper()
  t.regex(followed.result ?? '', /ไม่นับ 1 รายการที่อธิบายแล้ว/)
  t.not(followed.ledgerResults, before.ledgerResults)
  const path = `/audit/engagements/${before.engagementId}/papers/${before.id}`
  await resubmitForm(t, auditor, `${path}/edit`, {result: 'เหลือหนึ่งโครงการ'})
  await explainFirst()
  t.like(await readPaper(), {result: 'เหลือหนึ่งโครงการ', ledgerResults: followed.ledgerResults})
})
