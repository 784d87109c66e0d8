// What the audit, referral and control reports count, and what they say about it.
import test, {type ExecutionContext} from 'ava'
import {controlAssessmentList} from '#modules/control/assessment/assessment.list.ts'
import {readyReportPath} from '#services/lists'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Line = {key: string; count: number; cells: {value: number | null; lacks: string | null}[]}

async function signIn(t: ExecutionContext, account = 'chief-auditor') {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), account)
  const read = async (href: string) => (await client.getJson(href)).json()
  const readTable = async (href: string): Promise<{lines: Line[]; total: Line}> => (await read(href)).summary
  return {deps, client, read, readTable}
}

const valuesOf = ({cells}: Line) => cells.map(({value}) => value)

test('a returned referral is no answer, and the average has the overdue and returned letters beside it', async (t) => {
  const {deps, read, readTable} = await signIn(t, 'centre-head')
  const table = '/damrongtham/links?show=all&countBy=state&measure=avg:daysToAnswer'
  const {lines} = await readTable(table)
  const returned = lines.find(({key}) => key === 'state.not-ours') as Line
  t.deepEqual(valuesOf(returned), [returned.count, null, 0, 0, returned.count])
  const late = await deps.db
    .selectFrom('link')
    .select('id')
    .where((where) => where.and({state: 'sent', hidden: 0}))
    .where('dueOn', '<', deps.clock.today())
    .execute()
  t.is(lines.find(({key}) => key === 'overdue')?.cells[3]?.value, late.length)
  const {summary} = await read(table.replace('=state', '=agency'))
  t.is(summary.overall, `เฉลี่ยทั้งหมด ${summary.total.cells[1].text}`)
  const cross = await readTable(table.replace('=state', '=state,sentOn'))
  t.is(cross.lines.find(({key}) => key === 'state.not-ours')?.cells.at(-1)?.value, null)
})

test('work that has not begun lacks no person-days', async (t) => {
  const {readTable} = await signIn(t)
  for (const table of ['auditor-days?countBy=state', 'engagements?countBy=state&measure=sum:actualDays']) {
    const planned = (await readTable(`/audit/${table}`)).lines.find(({key}) => key === 'planned') as Line
    t.false(valuesOf(planned).includes(null), table)
  }
})

test('the report of unsubmitted assessments leaves out the year that is still running', async (t) => {
  const {read} = await signIn(t)
  const [report] = controlAssessmentList.reports?.filter(({title}) => title.endsWith('unsubmitted')) ?? []
  const {items} = await read(readyReportPath(controlAssessmentList, report ?? t.fail()))
  t.deepEqual([...new Set(items.map(({fiscalYear}: {fiscalYear: string}) => fiscalYear))], ['ปีงบประมาณ 2569'])
})

test('the overview counts steps of planning, and leads to the share of the plan that is done', async (t) => {
  const {client, read, readTable} = await signIn(t)
  t.regex((await client.get('/audit')).text, /href="\/audit\/plan-progress\?year.*ขั้นตอนการจัดทำแผน/s)
  t.regex((await read('/audit/plan-progress')).lead, /1 จาก 4 .* 25$/)
  const {lines} = await readTable('/audit/plan-progress?countBy=state')
  t.deepEqual(
    lines.map(({key}) => key),
    ['unopened', 'preparing', 'underWay', 'done'],
  )
})

test('Today says that a task to chase an agency again is not dated by the agency’s deadline', async (t) => {
  const {client} = await signIn(t)
  t.regex((await client.get('/')).text, /ยาใกล้หมดอายุในคลังเกิดซ้ำ \(กำหนดของหน่วยรับตรวจคือ.{1,400}เลยรอบติดตาม 14 วัน/s)
})

test('money due less money recovered is the money outstanding, which must not be added to that of torts', async (t) => {
  const {client, readTable} = await signIn(t)
  const table = '/audit/findings?state=all&from.toReturn=0.01&countBy=agency&measure=sum:toReturn'
  const {lines, total} = await readTable(table)
  for (const line of [...lines, total]) {
    const [, due, outstanding, recovered] = valuesOf(line)
    t.is(due, Number(outstanding) + Number(recovered))
  }
  const receipts = await readTable('/audit/findings/recoveries?countBy=agency')
  t.is(total.cells[3]?.value, receipts.total.cells[1]?.value)
  for (const href of [table, '/audit/torts?countBy=agency'])
    t.regex((await client.get(href)).text, /ไม่ควรนำยอดทั้งสองมารวมกัน/)
})
