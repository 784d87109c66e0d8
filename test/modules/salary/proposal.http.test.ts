import test, {type ExecutionContext} from 'ava'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {
  energyOfficeName,
  readPageModel,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../support/modules/salary/salary.ts'

/**
 * Sets up a salary budget pool and has the system propose its increase percentages. The pool has the five example
 * officials, plus one extra official for each entry of `salaries`. The extra officials have a failing appraisal score
 * if `failed` is true, and otherwise no score.
 */
async function proposedWith(t: ExecutionContext, salaries: number[], failed: boolean) {
  const {deps, id, hr, answered, score, save} = await setUpSalaryRoundOffice(t)
  const {round, pool} = await answered(async () => {
    for (const [at, salary] of salaries.entries()) {
      const firstName = `สม${'กขคงจฉ'[at]}`
      await insertTestOfficial(deps, id(energyOfficeName), {firstName, surname: 'ทดสอบ', salary})
      if (failed) await score([`${firstName} ทดสอบ,50`])
    }
  })
  await save(`${round}/proposal`)
  const send = (typed = {}) => submitWithOverrides(hr, pool, {confirmed: 'none', ...typed})
  return {...(await readPageModel(hr, pool)), send}
}

const budgetOfFive = 430_020

test('proposed percentages do not spend the budget share of officials whose data is incomplete', async (t) => {
  const {totals} = await proposedWith(t, [4_000_000, 4_000_000], false)
  t.is(totals.budget, budgetOfFive + 240_000)
  t.true(totals.used <= budgetOfFive && totals.used > 420_000)
})

test('a salary above its ceiling adds nothing to the proposed spending, and is flagged before percentages are saved', async (t) => {
  const {totals, notes, send} = await proposedWith(t, [24_410_000], true)
  t.true(totals.used <= budgetOfFive)
  t.regex(notes.join(), /244,100/)
  t.is((await send()).status, 409)
})

test('the proposed increase percentages of the appraisal ratings keep their ratios when the highest is capped at the legal limit', async (t) => {
  const {spread} = await proposedWith(t, Array(6).fill(4_000_000), true)
  t.deepEqual(
    spread.map(({percent}: {percent: string}) => percent),
    ['4.66', '6.00', '5.33', '4.66', '4.00'],
  )
})

test('a higher percentage for a lower rating needs one confirmation', async (t) => {
  const {send} = await proposedWith(t, [], false)
  t.is((await send({'rate-วิชาการ-พอใช้': '2'})).status, 303)
  const inverted = {'rate-วิชาการ-ดีเด่น': '1'}
  const {status, text} = await send(inverted)
  t.is(status, 409)
  t.regex(text, /พอใช้ ได้เลื่อนร้อยละ 2.00 แต่ วิชาการ ดีเด่น/)
  t.is((await send({...inverted, confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1]})).status, 303)
  t.is((await send()).status, 303)
})
