import test, {type ExecutionContext} from 'ava'
import {listWithdrawalLinks, resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {submitWithTextFile} from '../../support/modules/audit/external-findings.ts'
import {setRetirementDate} from '../../support/modules/personnel/leaving.ts'
import {
  submitAllPracticeScores,
  submitAssessmentConclusion,
  submitPracticeForm,
} from '../../support/modules/quality/assessments.ts'

const assessments = '/audit/quality/assessments'

/** A self-assessment that was concluded with one improvement. */
async function improving(t: ExecutionContext) {
  const office = await setUpAuditOffice(t)
  const {chief} = office
  const assess = async (year: string, who: TestPersonWithClient, gap: string | null) => {
    const address = await postAndAssertAccepted(t, who, assessments, {year})
    await submitAllPracticeScores(t, who, address, '4')
    const code: string = (await readPageJson(who, address)).groups[0].items[0].code
    if (gap) await submitPracticeForm(t, who, address, code, {gap, remedy: `แก้${gap}`})
    await submitAssessmentConclusion(t, chief, address)
    return address
  }
  const first = await assess('2569', chief, 'กฎบัตรไม่ได้ทบทวน')
  const [action] = (await readPageJson(chief, first)).actions
  return {...office, assess, first, action: action.href as string}
}

/** Makes an official responsible for the improvement. */
async function plan(t: ExecutionContext, chief: TestPersonWithClient, action: string, owner: string) {
  const {form} = await readPageJson(chief, `${action}/plan`)
  const {value: remedy} = form.fields.remedy
  await postAndAssertAccepted(t, chief, `${action}/plan`, {
    remedy,
    ownerId: owner,
    dueOn: '31/3/2570',
    version: String(form.version),
  })
}

const followed = {onDay: '15/1/2570', words: 'ทบทวนและเผยแพร่แล้ว'}

test('an improvement action gets an owner and due date, is followed up, and is closed by someone other than its owner', async (t) => {
  const {chief, auditor, first, action} = await improving(t)
  const owner = auditor.caller.actor.officialId ?? ''
  const day = async () =>
    (await readPageJson(chief, first)).facts.find(({label}: {label: string}) => label === 'วันที่จัดทำแผนปรับปรุง').value
  t.is(await day(), null)
  t.is((await auditor.client.get(`${action}/plan`)).status, 403)
  await plan(t, chief, action, owner)
  t.is(await day(), '15 มกราคม พ.ศ. 2570', 'the plan is made with its last owner')
  t.is((await chief.client.post(`${action}/verification`, {...followed, outcome: 'closed', version: '2'})).status, 409)
  await postAndAssertAccepted(t, auditor, `${action}/follow-ups`, {...followed, outcome: 'done', version: '2'})
  const own = await auditor.client.post(`${action}/verification`, {...followed, outcome: 'closed', version: '3'})
  t.is(own.status, 403, 'it is his own')
  await postAndAssertAccepted(t, chief, `${action}/verification`, {...followed, outcome: 'not-done', version: '3'})
  t.is((await readPageJson(chief, action)).badge.label, 'กำลังดำเนินการ')
  await postAndAssertAccepted(t, auditor, `${action}/follow-ups`, {...followed, outcome: 'done', version: '4'})
  await postAndAssertAccepted(t, chief, `${action}/verification`, {...followed, outcome: 'closed', version: '5'})
  const page = await readPageJson(chief, action)
  t.is(page.badge.label, 'เสร็จแล้ว')
  t.is(page.followUps.length, 4)
  t.is((await auditor.client.get(`${action}/follow-ups/new`)).status, 409)
  t.is((await readPageJson(chief, '/audit/quality/improvements')).total, 0)
  t.is((await readPageJson(chief, '/audit/quality/improvements?show=closed')).total, 1)
})

test('a later assessment’s finding on the same audit practice does not change the earlier recommendation, its status or its evidence', async (t) => {
  const {chief, auditor, assess, action} = await improving(t)
  await submitWithTextFile(auditor, `${action}/follow-ups`, {...followed, outcome: 'done', version: '1'}, 'กฎบัตร.txt')
  const before = await readPageJson(chief, action)
  const second = await readPageJson(chief, await assess('2570', auditor, 'เรื่องอื่น'))
  t.like(second, {actions: [{gap: 'เรื่องอื่น', badge: {label: 'ยังไม่มีผู้รับผิดชอบ'}}], earlier: [{href: action}]})
  t.like(await readPageJson(chief, action), {badge: before.badge, parts: before.parts, files: [{name: 'กฎบัตร.txt'}]})
  t.is((await readPageJson(chief, '/audit/quality/improvements')).total, 2)
})

test('the chief auditor can mark a recommendation as a duplicate of another, and can undo that', async (t) => {
  const {chief, auditor, assess, action} = await improving(t)
  const [second] = (await readPageJson(chief, await assess('2570', auditor, 'เรื่องเดิม'))).actions
  const countOpen = async () => (await readPageJson(chief, '/audit/quality/improvements')).total
  await resubmitForm(t, chief, `${second.href}/sameness`, {...followed, sameAsId: second.id}, 422)
  await resubmitForm(t, chief, `${second.href}/sameness`, {...followed, sameAsId: idFromPath(action)})
  await resubmitForm(t, chief, `${action}/sameness`, {...followed, sameAsId: second.id}, 422)
  t.is(await countOpen(), 1)
  const [undo] = await listWithdrawalLinks(chief, second.href)
  await resubmitForm(t, auditor, undo, {}, 403)
  await resubmitForm(t, chief, undo)
  t.is(await countOpen(), 2)
})

test('a backdated progress entry does not undo a completion with a later date', async (t) => {
  const {chief, auditor, action} = await improving(t)
  await resubmitForm(t, auditor, `${action}/follow-ups/new`, {...followed, outcome: 'done'})
  await resubmitForm(t, auditor, `${action}/follow-ups/new`, {...followed, outcome: 'progress', onDay: '5/1/2570'})
  await resubmitForm(t, chief, `${action}/verification`, {...followed, outcome: 'closed', onDay: '6/1/2570'}, 422)
  await resubmitForm(t, chief, `${action}/verification`, {...followed, outcome: 'closed'})
})

test('concluding a reopened assessment keeps its recommendations and the remedy that the audit unit wrote', async (t) => {
  const {chief, auditor, first, action} = await improving(t)
  await resubmitForm(t, chief, `${action}/plan`, {
    remedy: 'วิธีของหน่วย',
    ownerId: auditor.caller.actor.officialId ?? '',
    dueOn: '31/3/2570',
  })
  await postAndAssertAccepted(t, chief, `${first}/reopening`)
  await resubmitForm(t, chief, `${first}/conclusion`, {'recommendation-1': 'ข้อเพิ่มเติม'})
  await postAndAssertAccepted(t, chief, `${first}/reopening`)
  await submitAssessmentConclusion(t, chief, first)
  t.deepEqual(
    (await readPageJson(chief, first)).actions.map(({remedy}: {remedy: string}) => remedy),
    ['วิธีของหน่วย', 'ข้อเพิ่มเติม'],
  )
  await postAndAssertAccepted(t, chief, `${first}/reopening`)
  await resubmitForm(t, chief, `${first}/removal`)
})

test('the comparison shows assessments side by side, with the change for each standard', async (t) => {
  const {chief, auditor, assess} = await improving(t)
  const second = await assess('2570', auditor, 'ยังไม่ได้เผยแพร่')
  const [code = ''] = (await readPageJson(chief, second)).groups[0].items.map((each: {code: string}) => each.code)
  await postAndAssertAccepted(t, chief, `${second}/reopening`)
  await submitPracticeForm(t, auditor, second, code, {score: '5'})
  await submitAssessmentConclusion(t, chief, second)
  const {columns, items} = await readPageJson(chief, `${assessments}/comparison`)
  t.deepEqual(
    columns.map(({name}: {name: string}) => name),
    ['ประเมินตนเอง ปีงบประมาณ 2569', 'ประเมินตนเอง ปีงบประมาณ 2570'],
  )
  t.regex(items[0].cells[1].change, /^▲/)
  t.is(items[1].cells[1].change, null)
  t.is((await readPageJson(chief, second)).actions.length, 1, 'concluded twice, planned once')
  t.is((await readPageJson(chief, `${assessments}/comparison?which=external`)).columns.length, 0)
})

test('withdrawing a follow-up recalculates the improvement action’s status from the remaining follow-ups', async (t) => {
  const {chief, auditor, action, deps, assess} = await improving(t)
  const row = () => deps.db.selectFrom('improvementAction').selectAll().executeTakeFirstOrThrow()
  await plan(t, chief, action, auditor.caller.actor.officialId ?? '')
  for (const outcome of ['progress', 'progress', 'done'])
    await resubmitForm(t, auditor, `${action}/follow-ups/new`, {...followed, outcome})
  await resubmitForm(t, chief, `${action}/verification`, {...followed, outcome: 'closed'})
  const [closed, done, second, first] = await listWithdrawalLinks(chief, action)
  await resubmitForm(t, auditor, second)
  t.like(await row(), {state: 'closed'})
  await resubmitForm(t, auditor, done, {}, 409)
  await resubmitForm(t, auditor, closed, {}, 403)
  await resubmitForm(t, chief, closed)
  t.like(await row(), {state: 'done', closedOn: null})
  await resubmitForm(t, auditor, done)
  t.like(await row(), {state: 'open', doneOn: null})
  await assess('2570', chief, null)
  await resubmitForm(t, auditor, first)
})

test('an improvement action whose owner has left needs a new owner, and the next plan does not name the former owner', async (t) => {
  const {deps, chief, auditor, action, assess} = await improving(t)
  const ownerId = auditor.caller.actor.officialId ?? ''
  await plan(t, chief, action, ownerId)
  const waits = async () => (await chief.client.get('/')).text.includes('มอบหมายผู้รับผิดชอบข้อปรับปรุงคุณภาพ')
  t.false(await waits())
  await setRetirementDate(deps, auditor, '2027-01-15')
  t.true(await waits())
  t.like((await readPageJson(chief, '/audit/quality/improvements')).items, [{owner: null}])
  t.is(
    (await chief.client.post(`${action}/plan`, {remedy: 'แก้', ownerId, dueOn: '31/3/2570', version: '2'})).status,
    422,
  )
  t.like((await readPageJson(chief, await assess('2570', chief, null))).earlier, [{owner: null}])
})
