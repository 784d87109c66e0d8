import test from 'ava'
import {transact} from '#core'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {runJobs} from '#services/jobs'
import {consoleCaller} from '../support/console.ts'
import {newcomerInput} from '../support/modules/personnel/newcomer.ts'
import {positionInput} from '../support/modules/personnel/positions.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {countForms} from './count-forms.ts'
import {setUpBrowserApp} from './support.ts'
import {fillAndSubmit, followLinkTo} from './typing.ts'

let cookie = ''

const house = setUpBrowserApp({
  today: '2027-01-15',
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const unitId = named('จังหวัดมุกดาหาร').id
    const post = {...positionInput(named('สำนักงานคลังจังหวัดมุกดาหาร').id), since: null}
    await transact(deps, await consoleCaller(deps), (tx) => createPosition(tx, post))
    await createTestPerson(deps, {roles: ['governor'], unitId, name: 'นายวิชัย ปกครองดี'})
    cookie = (await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie
  },
})

test.serial(
  'HR appoints a newcomer in three forms, with the signature on paper, and the probation starts',
  async (t) => {
    const page = await house().holding(cookie)
    const forms = countForms(page)
    await page.goto('/personnel/orders')
    await followLinkTo(page, '/newcomer/new')
    await fillAndSubmit(page, {positionId: '1001', ...newcomerInput, effectiveOn: '15/1/2570'})
    await followLinkTo(page, '/proposal')
    await fillAndSubmit(page, {})
    await followLinkTo(page, '/paper')
    await fillAndSubmit(page, {outcome: 'approve', signedOn: '15/1/2570', number: '12'}, 'คำสั่ง.pdf')
    await runJobs(house().deps)
    await page.goto('/personnel/officials/probations')
    t.regex(await page.locator('main').innerText(), /มาใหม่ ตั้งใจ.*นักวิชาการเงินและบัญชี.*ปฏิบัติการ.*15 ม\.ค\. 2570/s)
    t.is(forms.length, 3)
  },
)
