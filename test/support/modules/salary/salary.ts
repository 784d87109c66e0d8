import type {ExecutionContext} from 'ava'
import {newId} from '#lib'
import type {Client} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {extractErrorText, postAcceptedForm} from '../committee/meetings.ts'
import {testRecordedByColumns} from '../compliance/rule-subjects.ts'
import {provinceName, runJobsOrFail, treasuryOfficeName} from '../performance/appraisals.ts'
import {sendWithScan, setUpAppraisalRoundOnPaper} from '../performance/paper-rounds.ts'
import {type Fields, prefilledValues} from '../personnel/official-form.ts'

export const salaryRoundsTestPath = '/personnel/salary-rounds'

const general = {positionType: 'ทั่วไป', positionTitle: 'เจ้าพนักงานธุรการ'}

/** The five officials of the worked budget example, whose salaries total 143,340 baht. */
const staff = {
  เอก: {score: 95, salary: 2_800_000},
  โท: {score: 85, salary: 2_934_000},
  ตรี: {score: 75, salary: 4_500_000, positionLevel: 'ชำนาญการพิเศษ'},
  จัตวา: {score: 65, salary: 1_900_000, positionLevel: 'ปฏิบัติการ'},
  เบญจ: {score: 75, salary: 2_200_000, positionLevel: 'ชำนาญงาน', ...general},
}

export const energyOfficeName = 'สำนักงานพลังงานจังหวัดมุกดาหาร'

/** The percentages of increase that use 4,290 baht of the five example officials' budget of 4,300.20 baht. */
export const ratesWithinBudget = {
  'rate-วิชาการ-ดีเด่น': '3.5',
  'rate-วิชาการ-ดีมาก': '3',
  'rate-วิชาการ-ดี': '2.8',
  'rate-วิชาการ-พอใช้': '2.6',
  'rate-ทั่วไป-ดี': '2.5',
}

export const readPageModel = async (client: Client, path: string) => (await client.getJson(path)).json()

/** Opens a form and submits its prefilled values, overridden by `typed`. */
export const submitWithOverrides = async (client: Client, path: string, typed: Fields = {}) =>
  client.post(path, {...prefilledValues((await readPageModel(client, path)).form), ...typed})

/**
 * Sets up a province on 20 May 2570 whose first appraisal round is announced, with five example officials at the energy
 * office.
 */
export async function setUpSalaryRoundOffice(t: ExecutionContext, today?: string) {
  const office = await setUpAppraisalRoundOnPaper(t, today)
  const {deps, hr, governor, id, nobody} = office
  await office.announce()
  const people = {} as Record<keyof typeof staff, {id: string; client: Client}>
  for (const [firstName, {score: _, ...own}] of Object.entries(staff))
    people[firstName as keyof typeof staff] = await office.somebody(energyOfficeName, {
      firstName,
      surname: 'ทดสอบ',
      ...own,
    })

  async function save(path: string, typed: Fields = {}, by = hr) {
    const answer = await submitWithOverrides(by, path, typed)
    t.is(answer.status, 303, `${path}: ${extractErrorText(answer.text)}`)
    return answer.location?.replace(/\?.*/, '') ?? ''
  }

  async function score(rows: string[]) {
    const bytes = Buffer.from(['ชื่อ-สกุล,คะแนนรวม', ...rows].join('\n'))
    const {location} = await hr.upload(`${office.path}/paper-scores`, {}, {field: 'file', name: 'คะแนน.csv', bytes})
    t.is((await sendWithScan(hr, location?.replace(/\?.*/, '') ?? '', {doneOn: '20/4/2570'})).status, 303)
  }

  async function stateLeaveComplete(halfYearFrom = '2026-10-01') {
    for (const unitId of [energyOfficeName, treasuryOfficeName].map(id))
      await deps.db
        .insertInto('leaveStatement')
        .values({id: newId(), unitId, halfYearFrom, ...testRecordedByColumns, version: 1})
        .execute()
  }

  const confirmTable = (typed: Fields = {}) =>
    save(`${salaryRoundsTestPath}/tables/new`, {validFrom: '1/10/2560', source: 'ตารางของสำนักงาน', ...typed})

  async function begin(which = '2027-04-01-officials') {
    const round = await save(`${salaryRoundsTestPath}/new`, {round: which})
    const poolOf = async (name: string): Promise<string> =>
      (await readPageModel(hr, round)).pools.find((each: {name: string}) => each.name === name).href.replace(/\?.*/, '')
    const pool = await poolOf(energyOfficeName)
    const row = async (name: string) =>
      (await readPageModel(hr, pool)).items.findLast((each: {name: string}) => each.name.includes(name))
    return {round, pool, poolOf, row}
  }

  /** Starts a salary round with all required facts recorded. `before` can add people and records first. */
  async function answered(before?: () => Promise<unknown>) {
    await score([
      ...Object.entries(staff).map(([name, {score}]) => `${name} ทดสอบ,${score}`),
      'วีระ ขยันยิ่ง,90',
      'มานะ อดทน,59',
    ])
    await stateLeaveComplete()
    await confirmTable()
    await before?.()
    const begun = await begin()
    await save(`${begun.round}/conditions`, {postsDeclared: 'yes', conductDeclared: 'yes'})
    return begun
  }

  /**
   * Takes a round through its proposal and screening, and drafts its orders.
   * @returns The paths of the draft orders.
   */
  async function settle(round: string): Promise<string[]> {
    await save(`${round}/proposal`)
    await save(`${round}/screening`, {screenedOn: '10/5/2570', screening: 'เห็นชอบ'})
    await save(`${round}/orders`, {cites: 'กฎ ก.พ.'})
    return (await readPageModel(hr, round)).orders.map(({href}: {href: string}) => href)
  }

  async function issue(order: string) {
    const paper = await postAcceptedForm(t, hr, `${order}/proposal`, {route: 'governor', together: 'yes'})
    await postAcceptedForm(t, governor, `${paper.replace(/\?.*/, '')}/signature`, {outcome: 'approve', version: '1'})
    await save(`${order}/issue`)
    await runJobsOrFail(t, deps)
  }

  const salaryOf = async (officialId: string) =>
    (await deps.db.selectFrom('official').select('salary').where('id', '=', officialId).executeTakeFirstOrThrow())
      .salary

  const as = async (who: Parameters<typeof createTestPerson>[1]) =>
    nobody.as((await createTestPerson(deps, {unitId: id(provinceName), ...who})).cookie)

  return {
    ...office,
    people,
    as,
    save,
    score,
    stateLeaveComplete,
    confirmTable,
    begin,
    answered,
    settle,
    issue,
    salaryOf,
  }
}
