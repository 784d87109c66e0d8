import test, {type ExecutionContext} from 'ava'
import {addDays} from '#thai'
import {submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {createApiClient} from '../../support/services/tokens.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {rows as centre} from '../../sweeps/duties/rows/centre.ts'
import {rows as findings} from '../../sweeps/duties/rows/findings.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

const followUp = {rule: 'comptroller-general/finding-followed-up', days: 60}
const report = {rule: 'state-audit/demand-reported', days: 60}
const delay = {rule: 'public-sector-development/permission-delay-explained', days: 7}

/** Sets up a recurring duty whose first four occurrences (rounds) are overdue. */
async function skippedRounds(t: ExecutionContext, {rule, days}: typeof delay) {
  const row = [...findings.deadlines, ...centre.deadlines].find((each) => each.rule === rule)
  if (!row) throw new Error(`${rule} has no row`)
  const duty = await row.arrange(t)
  const deadline = (round: number) => addDays(duty.dueOn, (round - 1) * days)
  setToday(duty.deps, addDays(deadline(4), 2))
  async function link(round: number): Promise<string> {
    const result = (await checkAndListRuleResults(duty, rule))[round - 1]
    return (await duty.owner.getJson(`/compliance/results/${result?.id}`)).json().mend.href
  }
  return {
    ...duty,
    deadline,
    link,
    states: async () => (await checkAndListRuleResults(duty, rule)).map(({state}) => state).join(' '),
    answer: async (round: number, day: string) =>
      duty.perform(day, createFormSubmitterForLink(t, duty.owner, await link(round))),
  }
}

for (const duty of [followUp, report, delay]) {
  test(`${duty.rule}: each overdue occurrence is met by an action entered through its link and dated on its deadline, in any order of entry`, async (t) => {
    const {owner, answer, deadline, states} = await skippedRounds(t, duty)
    await answer(3, deadline(3))
    await answer(4, deadline(4))
    t.is(await states(), 'past past met met due')
    const {location} = (await answer(1, deadline(1))) as {location: string}
    t.is(await states(), 'met past met met due')
    t.regex((await owner.get(location)).text, /วันเริ่มนับเวลาของรอบที่(ดำเนินการ|เกี่ยวข้อง)/, 'the history names the round')
  })

  test(`${duty.rule}: the form asks which occurrence of the duty is being fulfilled only if several are outstanding`, async (t) => {
    const {deps, owner, deadline, link} = await skippedRounds(t, duty)
    const href = await link(2)
    t.regex((await owner.get(href)).text, /selected>ครั้งที่ 2 ครบกำหนด /)
    setToday(deps, deadline(1))
    const {status, text} = await owner.get(href)
    t.deepEqual([status, text.includes('roundCountsFrom')], [200, false])
  })
}

for (const [duty, step, fieldsOn] of [
  [followUp, 'follow-ups', (onDay: string) => ({onDay, words: 'ติดตามแล้ว'})],
  [report, 'source-reply', (sentOn: string) => ({sentOn, letter: 'มห 1/3'})],
] as const)
  test(`${duty.rule}: a program selects the round with \`roundCountsFrom\``, async (t) => {
    const {owner, deadline, link, states} = await skippedRounds(t, duty)
    const path = (await link(3)).replace(/\?.*/, '')
    t.true(path.endsWith(step))
    const program = await createApiClient(owner, {lastDay: addDays(deadline(4), 30)})
    const saved = await program.postJson(path, {...fieldsOn(deadline(3)), roundCountsFrom: deadline(2)})
    t.is(saved.status, 201, saved.text)
    t.is(await states(), 'past past met open due')
  })

for (const duty of [followUp, report])
  test(`${duty.rule}: the result for an occurrence that was fulfilled late links to the form that withdraws the late entry`, async (t) => {
    const {owner, answer, deadline, link, states} = await skippedRounds(t, duty)
    await answer(3, deadline(3))
    await answer(1, addDays(deadline(4), 1))
    t.is(await states(), 'late past met past due')
    t.is((await submitWithScan(owner, await link(1), {reason: 'เลือกรอบผิด'}, [])).status, 303)
    t.is(await states(), 'past past met open due')
  })

test('correcting a letter that explains a delay can change the reporting period it covers, and keeps the period if the field is omitted', async (t) => {
  const {deps, owner, answer, deadline, link, states} = await skippedRounds(t, delay)
  await answer(2, deadline(4))
  const href = await link(2)
  async function correct(fields: Record<string, string>) {
    const {version} = await deps.db.selectFrom('permissionRequest').select('version').executeTakeFirstOrThrow()
    const letter = {why: 'รอลงนาม', explainedOn: deadline(4), reason: 'บันทึกผิด', version: String(version)}
    return (await owner.postJson(href, {...letter, ...fields})).status
  }
  t.regex((await owner.get(href)).text, /selected>ครั้งที่ 2 /)
  t.true((await correct({})) < 400)
  t.is(await states(), 'past late past due')
  t.is(await correct({roundCountsFrom: 'รอบสี่'}), 422)
  await correct({roundCountsFrom: deadline(3)})
  t.is(await states(), 'past past past met due')
})
