import test from 'ava'
import {rowField} from '#web'
import {
  energyOfficeName,
  readPageModel,
  salaryRoundsTestPath,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../support/modules/salary/salary.ts'

test('a salary base or maximum wage with a missing digit needs confirmation', async (t) => {
  const {hr} = await setUpSalaryRoundOffice(t)
  const send = (typed: Record<string, string>) =>
    submitWithOverrides(hr, `${salaryRoundsTestPath}/tables/new`, {
      validFrom: '1/10/2569',
      source: 'ตาราง',
      confirmed: 'none',
      ...typed,
    })
  t.is((await send({validFrom: '1/10/2560'})).status, 303)
  const mistyped = {[rowField('lowerBase', '5')]: '2,441', [rowField('maximum', 'services')]: '2,021'}
  const {status, text} = await send(mistyped)
  t.is(status, 409)
  t.regex(text, /วิชาการ ชำนาญการ[^<]*2,441 บาท ต่างจากอัตราเดิม \(24,410 บาท\)/)
  t.regex(text, /2,021 บาท สูงหรือต่ำผิดปกติ/)
  t.is((await send({...mistyped, confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''})).status, 303)
})

test('government employees are rated by the office’s own bands, and no increase is proposed for the lowest rating', async (t) => {
  const {hr, as, somebody, save, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  const employee = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null, salary: 1_890_000}
  const scores = Object.entries({เก่ง: '92', อ่อน: '50'})
  for (const [firstName] of scores) await somebody(energyOfficeName, {...employee, firstName, surname: 'ทดสอบ'})
  await confirmTable({[rowField('maximum', 'services')]: '20,210'})
  const asked = await hr.post(`${salaryRoundsTestPath}/new`, {round: '2026-10-01-employees', confirmed: 'none'})
  t.regex(asked.text, /ดีเด่น 90, ดีมาก 80.*คะแนนตั้งแต่ 0 ขึ้นไป/)
  const {round, pool, row} = await begin('2026-10-01-employees')
  await save(`${round}/conditions`, {postsDeclared: 'yes'})
  for (const [name, score] of scores)
    await save(`${(await row(name)).href}/answers`, {firstScore: score, score, payGroup: 'services'})
  t.is((await row('เก่ง')).grade, 'ดีเด่น')
  const admin = await as({roles: ['administrator']})
  t.is((await admin.get('/settings/appraisal.employeeBands')).text.match(/คะแนนต่ำสุดของระดับดีเด่น/g)?.length, 1)
  const set = (value: string) => admin.post('/settings/appraisal.employeeBands', {value, reason: 'ประกาศจังหวัด'})
  for (const wrong of ['85, 95, 75, 65', '95, 85', 'ก, ข, ค, ง']) t.is((await set(wrong)).status, 422)
  t.is((await set('๙๕,85 75, 65')).status, 303)
  await save(`${round}/changes`)
  t.is((await row('เก่ง')).grade, 'ดีมาก')
  await save(`${round}/proposal`)
  t.like((await readPageModel(hr, pool)).form.fields, {
    'rate-พนักงานราชการ-ดีมาก': {value: '6.00'},
    'rate-พนักงานราชการ-ต้องปรับปรุง': {value: '0.00'},
  })
  const typed = {'rate-พนักงานราชการ-ต้องปรับปรุง': '1', confirmed: 'none'}
  t.regex((await submitWithOverrides(hr, pool, typed)).text, /ได้เลื่อนร้อยละ 1.00 ทั้งที่ผลการประเมินอยู่ในระดับต่ำสุด/)
})
