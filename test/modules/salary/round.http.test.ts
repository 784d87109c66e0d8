import test from 'ava'
import {newId} from '#lib'
import {verifyTrail} from '#services/seals'
import {extractErrorText} from '../../support/modules/committee/meetings.ts'
import {testRecordedByColumns} from '../../support/modules/compliance/rule-subjects.ts'
import {moveOfficialToUnit, runJobsOrFail, treasuryOfficeName} from '../../support/modules/performance/appraisals.ts'
import {insertTestLeave} from '../../support/modules/personnel/leave.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {
  energyOfficeName,
  ratesWithinBudget,
  readPageModel,
  salaryRoundsTestPath,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../support/modules/salary/salary.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'

test('a salary round cannot start until HR has confirmed a salary table in force, and cannot start twice', async (t) => {
  const {hr, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  const tables = `${salaryRoundsTestPath}/tables/new`
  t.true((await hr.get(`${salaryRoundsTestPath}/new`)).location?.startsWith(tables))
  const swapped = await submitWithOverrides(hr, tables, {
    validFrom: '1/5/2570',
    'lowerBase-0': '18,110',
    'upperBase-0': '12,310',
  })
  t.is(swapped.status, 422)
  for (const words of ['ฐานล่างต้องไม่สูงกว่า', 'ฐานบนต้องไม่ต่ำกว่า', 'value="18,110"'])
    t.true(swapped.text.includes(words), words)
  await confirmTable({validFrom: '1/5/2570'})
  t.is((await submitWithOverrides(hr, tables, {validFrom: '1/5/2570', source: 'ซ้ำ'})).status, 422)
  const start = (round: string) => hr.post(`${salaryRoundsTestPath}/new`, {round})
  t.is((await start('2027-04-01-officials')).status, 409)
  await confirmTable()
  const {round} = await begin()
  t.is((await start('2027-04-01-officials')).status, 422)
  t.is((await start('2027-10-01-officials')).status, 422, 'its payroll day has not come')
  t.is((await start('2026-10-01-employees')).status, 422, 'there are none')
  t.is((await hr.post(`${round}/removal`, {reason: 'เริ่มผิด'})).status, 303)
  t.is((await hr.get(round)).status, 404)
})

test('a salary round asks for missing data before orders can be drafted, and marks agency heads as getting their increase elsewhere', async (t) => {
  const {hr, save, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  await confirmTable()
  const {round, row} = await begin()
  const page = await readPageModel(hr, round)
  t.like(page.totals, {payroll: 0, people: {eligible: 0, unanswered: 7, elsewhere: 2}})
  t.deepEqual(
    page.next.blocks.map(({text}: {text: string}) => text.slice(-6)),
    Array.from({length: 6}, () => '(7 คน)'),
  )
  t.deepEqual(await listHtmlValidationErrors((await hr.get(round)).text), [])
  const refused = extractErrorText((await hr.post(`${round}/orders`, {cites: 'กฎ'})).text)
  t.regex(refused, /ข้อมูลยังไม่ครบ 5 คน.*กลั่นกรอง/)
  const answers = {isHere: 'yes', score: '80', leaveDays: '23', unexcusedAbsenceDays: '0'}
  const {href} = await row('เอก')
  await save(`${href}/answers`, {...answers, penaltyAboveProbation: 'no'})
  t.like(await row('เอก'), {verdict: 'unanswered', why: 'ยังไม่ได้ยืนยันว่าต้องคำพิพากษาในคดีอาญาหรือไม่'})
  await save(`${href}/answers`, {criminalSentence: 'no'})
  t.like(await row('เอก'), {verdict: 'eligible', grade: 'ดีมาก'})
  await save(`${href}/answers`, {leaveDays: '23.5'})
  t.like(await row('เอก'), {verdict: 'not-eligible', why: 'วันลาเกินเกณฑ์'})
  t.is((await submitWithOverrides(hr, `${href}/answers`, {poolId: newId()})).status, 422)
})

test('eligibility for a salary increase depends on length of service, leave, lateness, penalties and the appraisal score', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {deps, save} = office
  const halfYearFrom = '2026-10-01'
  const punished = (officialId: string, penalty: string) => {
    const {recordedAt, recordedByName} = testRecordedByColumns
    const entry = {
      id: newId(),
      entryId: newId(),
      officialId,
      kind: 'penalty',
      validFrom: '2027-02-01',
      deed: 'recorded',
    }
    const rest = {details: JSON.stringify({penalty}), recordedAt, recordedByName, removed: 0, version: 1}
    return deps.db
      .insertInto('officialEntry')
      .values({...entry, ...rest} as never)
      .execute()
  }
  const total = (officialId: string, figures: object) =>
    deps.db
      .insertInto('officialLeaveTotal')
      .values({id: newId(), officialId, halfYearFrom, ...figures, ...testRecordedByColumns, version: 1} as never)
      .execute()
  const cases: [why: string, file: object, records?: (id: string) => Promise<unknown>][] = [
    ['วันลาเกินเกณฑ์', {}, (id) => total(id, {leaveHalves: 48})],
    ['เวลาปฏิบัติราชการไม่ถึงเกณฑ์', {enteredOn: '2026-12-03', positionSince: '2026-12-03'}],
    ['ขาดราชการ', {}, (id) => total(id, {unexcusedHalves: 2})],
    ['ถูกลงโทษหนักกว่าภาคทัณฑ์', {}, (id) => punished(id, 'ตัดเงินเดือน')],
    ['มาสายเกินที่กำหนด', {}, (id) => total(id, {lateTimes: 19})],
    ['เงินเดือนของผู้นี้สูงกว่าขั้นสูง โปรดตรวจสอบแฟ้มประวัติและตารางฐานในการคำนวณ', {salary: 5_840_000}],
    ['แฟ้มประวัติไม่มีข้อมูลเงินเดือน โปรดเพิ่มในแฟ้มประวัติ', {salary: null}],
    [
      'ระบบคำนวณระยะเวลาปฏิบัติราชการไม่ได้ เนื่องจากแฟ้มประวัติไม่ได้ระบุวันเริ่มลาศึกษาหรือพักราชการ · ยังไม่ทราบระยะเวลาที่ถูกพักราชการ',
      {status: 'ลาศึกษาต่อ'},
    ],
    ['', {enteredOn: '2026-12-01', positionSince: '2026-12-01'}],
    ['', {}, (id) => punished(id, 'ภาคทัณฑ์')],
    ['', {}, (id) => insertTestLeave(deps, id, ['maternity', '2027-01-11', '2027-03-21'])],
    [
      '',
      {},
      async (id) => {
        await insertTestLeave(deps, id, ['sick', '2026-11-02', '2026-11-27'])
        await insertTestLeave(deps, id, ['vacation', '2027-03-08', '2027-03-19'])
      },
    ],
  ]
  const nameOf = (at: number) => `คน${'กขคงจฉชซญฎฏฐ'[at]}`
  const {round, row, poolOf} = await office.answered(async () => {
    for (const [at, [, file, records]] of cases.entries()) {
      const {id} = await office.somebody(energyOfficeName, {firstName: nameOf(at), ...file})
      await records?.(id)
    }
    await office.score(cases.map((_, at) => `${nameOf(at)} ใจดี,60`))
  })
  t.is((await submitWithOverrides(office.hr, `${round}/conditions`, {lateTimesLimit: '18'})).status, 422)
  await save(`${round}/conditions`, {lateTimesLimit: '18', limitsWrittenOn: '30/9/2569'})
  for (const [at, [why]] of cases.entries()) t.is((await row(nameOf(at))).why, why, nameOf(at))
  await save(`${round}/conditions`, {limitsWrittenOn: '1/10/2569'})
  t.is((await row(nameOf(4))).verdict, 'eligible', 'limits that were not written beforehand do not count')
  const {items} = await readPageModel(office.hr, `${await poolOf(treasuryOfficeName)}?verdict=not-eligible`)
  t.like(items, [{name: 'นายมานะ อดทน', why: 'คะแนนต่ำกว่าเกณฑ์'}])
})

test('percentages can be previewed without saving, and exceeding the budget by 9.80 baht is rejected', async (t) => {
  const {hr, save, answered} = await setUpSalaryRoundOffice(t)
  const {pool, row} = await answered()
  const tried = (typed: object) =>
    readPageModel(hr, `${pool}?${new URLSearchParams({try: 'yes', ...ratesWithinBudget, ...typed})}`)
  const over = {'rate-วิชาการ-ดีเด่น': '3.6'}
  t.like((await tried({})).totals, {payroll: 14_334_000, budget: 430_020, used: 429_000, remainder: 1020})
  t.like((await tried(over)).tiles[3], {value: '9.80', tone: 'danger'})
  t.regex((await tried({'rate-ทั่วไป-ดี': 'สาม'})).trial, /ร้อยละบางรายการไม่ถูกต้อง/)
  t.like((await readPageModel(hr, pool)).totals, {used: 0, withoutRate: 5})
  const refused = await submitWithOverrides(hr, pool, {...ratesWithinBudget, ...over})
  t.is(refused.status, 422)
  t.regex(refused.text, /เกินวงเงินอยู่ 9\.80 บาท \(วงเงิน 4,300\.20 บาท\)[\s\S]*value="3\.6"/)
  t.deepEqual(await listHtmlValidationErrors(refused.text), [])
  t.is((await submitWithOverrides(hr, pool, {'rate-ทั่วไป-ดี': '6.01'})).status, 422)
  await save(pool, ratesWithinBudget)
  t.like(await row('เอก'), {percent: '3.50', raised: '860', salaryAfter: '28,860'})
  const {own} = await row('โท')
  t.is((await submitWithOverrides(hr, own, {ownPercent: '2'})).status, 422, 'it needs a reason')
  t.is(
    (await submitWithOverrides(hr, own, {ownPercent: '3.1', remark: 'ผลงานเด่น'})).status,
    422,
    'it is over the budget',
  )
  await save(own, {ownPercent: '2', remark: 'เหตุผล'})
  t.like(await row('โท'), {percent: '2.00', raised: '730', isOwn: true})
  const proposed = await readPageModel(hr, `${pool}?try=propose&reservePercent=0.1`)
  t.true(proposed.totals.remainder >= 14_334 && proposed.totals.withoutRate === 0)
  t.not(proposed.form.fields['rate-วิชาการ-ดีเด่น'].value, '3.50')
})

test('when two officers edit the same salary budget pool, the second gets a conflict, even after a preview', async (t) => {
  const {hr, as, save, answered} = await setUpSalaryRoundOffice(t)
  const {pool} = await answered()
  const second = await as({roles: ['hr-officer']})
  const began = prefilledValues((await readPageModel(second, pool)).form)
  await save(pool, ratesWithinBudget)
  const {form} = await readPageModel(second, `${pool}?try=propose&version=${began.version}`)
  const answer = await second.post(pool, prefilledValues(form))
  t.is(answer.status, 409)
  t.regex(answer.text, /3\.50/)
  t.is((await readPageModel(hr, pool)).totals.used, 429_000)
})

test('a score correction and a transfer during a salary round block its orders until HR applies them, which keeps the chosen percentages', async (t) => {
  const {deps, hr, id, people, save, score, answered} = await setUpSalaryRoundOffice(t)
  const {round, pool, row} = await answered()
  await save(pool, ratesWithinBudget)
  await save(`${round}/proposal`)
  await save(`${round}/screening`, {screenedOn: '10/5/2570', screening: 'เห็นชอบ'})
  await score(['จัตวา ทดสอบ,91'])
  await moveOfficialToUnit(deps, people.โท.id, id(treasuryOfficeName), '2027-03-15')
  t.like(await row('จัตวา'), {grade: 'พอใช้'})
  const changes = await readPageModel(hr, `${round}/changes`)
  t.is(changes.count, 2)
  t.deepEqual(changes.items.find(({name}: {name: string}) => /จัตวา/.test(name)).what, ['คะแนน: 65.00 → 91.00'])
  t.regex(extractErrorText((await hr.post(`${round}/orders`, {cites: 'กฎ'})).text), /ข้อมูลของบุคลากร 2 คนมีการเปลี่ยนแปลง/)
  await save(`${round}/changes`)
  t.like(await row('จัตวา'), {grade: 'ดีเด่น', percent: '3.50'})
  t.regex((await row('โท')).under, /เปลี่ยนแปลงระหว่างรอบ/, 'he stays in the pool that has his salary')
  const refused = await hr.post(`${round}/orders`, {cites: 'กฎ'})
  t.regex(extractErrorText(refused.text), /เกินวงเงินอยู่ 149\.80 บาท/)
  await save(`${round}/proposal`)
  await save(`${round}/orders`, {cites: 'กฎ'})
  await runJobsOrFail(t, deps)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('government employees get one increase a year, based on both half-year scores and capped at their pay group’s maximum', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {hr, deps, save, confirmTable, begin, settle, issue, salaryOf} = office
  const employee = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null, salary: 1_890_000}
  const {id} = await office.somebody(energyOfficeName, {...employee, firstName: 'สัญญา'})
  await office.somebody(energyOfficeName, {...employee, firstName: 'ครึ่งปี'})
  await confirmTable({'maximum-services': '19,430'})
  const {round, pool, row} = await begin('2026-10-01-employees')
  await save(`${round}/conditions`, {postsDeclared: 'yes'})
  await save(`${(await row('ครึ่งปี')).href}/answers`, {score: '90', payGroup: 'services'})
  t.like(await row('ครึ่งปี'), {verdict: 'not-eligible', why: 'มีผลการประเมินไม่ครบสองครึ่งปี'})
  const answers = `${(await row('สัญญา')).href}/answers`
  await save(answers, {firstScore: '86', score: '95', payGroup: 'technical'})
  t.like(await row('สัญญา'), {verdict: 'unanswered', grade: 'ดีเด่น'})
  await save(answers, {payGroup: 'services'})
  await save(pool, {'rate-พนักงานราชการ-ดีเด่น': '4.5'})
  t.like((await readPageModel(hr, pool)).totals, {budget: 151_200, used: 53_000})
  const orders = await settle(round)
  t.is(orders.length, 1)
  await issue(orders[0] ?? '')
  t.is(await salaryOf(id), 1_943_000)
  const results = await deps.db
    .selectFrom('ruleResult')
    .selectAll()
    .where('ruleId', 'like', '%employee-rise%')
    .where('subject', '<>', 'employee-rise-year')
    .execute()
  t.deepEqual(
    results.filter(({outcome}) => outcome !== 'not-applicable').map(({outcome}) => outcome),
    ['met', 'met'],
  )
})

test('when an official’s duplicate files are merged during a salary round, the official is listed once and the payroll total includes the salary once', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {hr, people, save, answered} = office
  let twin = ''
  const {pool} = await answered(async () => {
    twin = await insertTestOfficial(office.deps, office.id(energyOfficeName), {
      firstName: 'เอก',
      surname: 'ทดสอบ',
      salary: 2_800_000,
    })
  })
  t.is((await readPageModel(hr, pool)).totals.payroll, 14_334_000 + 2_800_000)
  await save(`/personnel/officials/${people.เอก.id}/merger/${twin}`, {reason: 'แฟ้มซ้ำ'})
  t.like((await readPageModel(hr, pool)).totals, {payroll: 14_334_000, people: {eligible: 5, unanswered: 0}})
})

test('HR can correct the source citation of a salary table', async (t) => {
  const {deps, hr, confirmTable} = await setUpSalaryRoundOffice(t)
  await confirmTable()
  const table = () => deps.db.selectFrom('salaryTable').select(['id', 'source']).executeTakeFirstOrThrow()
  const {id} = await table()
  t.is((await submitWithOverrides(hr, `${salaryRoundsTestPath}/tables/${id}`, {source: 'หนังสือเวียน ว 9'})).status, 303)
  t.deepEqual(await table(), {id, source: 'หนังสือเวียน ว 9'})
})
