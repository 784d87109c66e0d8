import test, {type ExecutionContext} from 'ava'
import {resultNeedsAction} from '#modules/compliance/result.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpAuditUnitForYearlyDuties} from '../../../../support/modules/audit/yearly-duties.ts'
import {recordOrderAndPutInForce} from '../../../../support/modules/personnel/leaving.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {checkAndListRuleResults, setToday} from '../../../../sweeps/duties/scenarios.ts'

const rule = 'comptroller-general/auditor-no-incompatible-duty'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

async function dutyOffice(t: ExecutionContext) {
  const office = await setUpAuditUnitForYearlyDuties(t)
  const {deps, chief, auditorId, staff} = office
  const results = (subjectId = auditorId) => checkAndListRuleResults({deps, subjectId}, rule, {full: true})
  return {
    ...office,
    results,
    states: async (id = auditorId) => (await results(id)).map(({state, countsOn}) => `${state} ${countsOn}`).sort(),
    record: (fromDay: string, toDay = '', id = auditorId) =>
      postAndAssertAccepted(t, chief, `/audit/auditors/${id}/duties`, {
        kind: 'procurement',
        what: 'เจ้าหน้าที่พัสดุ',
        fromDay,
        toDay,
      }),
    async moveInMarch(officialId: string, toUnitId: string) {
      setToday(deps, '2027-03-01')
      const {client} = await staff('hr-head', 'ฝ่ายบุคคล')
      await recordOrderAndPutInForce(
        t,
        deps,
        client,
        {kind: 'relocate', effectiveOn: '1/3/2570'},
        {officialId, toUnitId},
      )
    },
  }
}

test('an incompatible duty that is entered after it ended remains a past breach until the entry is withdrawn', async (t) => {
  const {deps, chief, auditorPage, record, results, states} = await dutyOffice(t)
  setToday(deps, '2027-11-01')
  await record('2026-10-15', '2027-01-14')
  t.deepEqual(await states(), ['past 2026-10-15'])
  const found = await results()
  t.false(found.some(resultNeedsAction))
  t.regex(found[0]?.label ?? '', /เจ้าหน้าที่พัสดุ ตั้งแต่ 15.*2569 ถึง 14.*2570/)
  await postAndAssertAccepted(t, chief, (await readPageJson(chief, auditorPage)).duties[0].mistake, {
    reason: 'บันทึกผิดคน',
  })
  t.deepEqual(await states(), ['met null'])
})

test('each incompatible duty that an auditor has held since record keeping began gets its own compliance result', async (t) => {
  const {deps, record, states} = await dutyOffice(t)
  await record('2026-01-01', '2026-09-30')
  await record('2026-01-01', '2026-10-01')
  await record('2026-12-01', '2027-01-15')
  await record('2027-01-16')
  t.deepEqual(await states(), ['open 2026-12-01', 'past 2026-10-01'])
  setToday(deps, '2027-01-16')
  t.deepEqual(await states(), ['open 2027-01-16', 'past 2026-10-01', 'past 2026-12-01'])
})

test('an incompatible duty is a breach only from the date on which the official joined the audit unit', async (t) => {
  const {deps, id, unit, record, states, moveInMarch} = await dutyOffice(t)
  const newcomer = await insertTestOfficial(deps, id(treasury), {firstName: 'สาม'})
  await moveInMarch(newcomer, unit)
  setToday(deps, '2027-04-01')
  await record('2026-10-15', '2027-02-28', newcomer)
  await record('2026-10-15', '2027-03-10', newcomer)
  t.deepEqual(await states(newcomer), ['past 2027-03-01'])
})

test('leaving the audit unit ends an auditor’s breach for an incompatible duty, and no form to fix the breach is offered any more', async (t) => {
  const {id, chief, auditorId, record, results, states, moveInMarch} = await dutyOffice(t)
  await record('2026-10-15')
  await moveInMarch(auditorId, id(treasury))
  t.deepEqual(await states(), ['past 2026-10-15'])
  t.is((await readPageJson(chief, `/compliance/results/${(await results())[0]?.id}`)).mend, null)
})
