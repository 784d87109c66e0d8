import test from 'ava'
import {transact} from '#core'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {consoleCaller} from '../../../../support/console.ts'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../../../support/modules/audit/engagement-walk.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {positionInput} from '../../../../support/modules/personnel/positions.ts'

type Office = Pick<Awaited<ReturnType<typeof setUpAuditOffice>>, 'deps'>

const directing = {positionType: 'อำนวยการ', levelLow: 'สูง', levelHigh: null} as const

const post = async ({deps}: Office, unitId: string, title: string) =>
  transact(deps, await consoleCaller(deps), (tx) =>
    createPosition(tx, {...positionInput(unitId, {...directing, title}), since: null}),
  )

test('audit letters have space for the Garuda emblem, show their number, and address the agency’s head by title', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  await post(office, office.agency, 'คลังจังหวัด')
  for (const {state, come} of engagementLifecycleStages) {
    await come(t, office)
    if (state === 'response') break
  }
  for (const [path, number] of [
    ['notice/print', 'มห 0017.6/1'],
    ['report/draft-letter', 'มห 0017.6/3'],
  ]) {
    const {text} = await office.people.chief.client.get(`${office.engagement}/${path}`)
    t.true(text.includes('<strong>เรียน</strong> คลังจังหวัดมุกดาหาร</p>'), `title in ${path}`)
    t.true(text.includes(`<span>ที่ ${number}</span>`), `number in ${path}`)
    t.true(text.includes('<div class="garuda-room"></div>'), `room in ${path}`)
  }
})

test('a unit head’s title comes from the register of positions, or else from the personnel files', async (t) => {
  const office = await setUpAuditOffice(t)
  const {deps, id, unit} = office
  const called = async (unitId: string) =>
    formatOfficePosition('unit-head', await loadOfficeNames(deps, deps.db, unitId))
  const health = id('สำนักงานสาธารณสุขจังหวัดมุกดาหาร')
  t.is(await called(health), 'หัวหน้าสำนักงานสาธารณสุขจังหวัดมุกดาหาร')
  await insertTestOfficial(deps, health, {
    positionTitle: 'สาธารณสุขจังหวัด',
    positionType: 'อำนวยการ',
    positionLevel: 'สูง',
  })
  t.is(await called(health), 'สาธารณสุขจังหวัดมุกดาหาร')
  await post(office, health, 'นายแพทย์สาธารณสุขจังหวัด')
  t.is(await called(health), 'นายแพทย์สาธารณสุขจังหวัดมุกดาหาร', 'although the post is vacant')
  t.is(await called(unit), 'หัวหน้าหน่วยงานตรวจสอบภายใน')
})
