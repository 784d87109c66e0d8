import test from 'ava'
import {samplePetitioner, setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'

test('matters are numbered within their fiscal year, even when registered concurrently', async (t) => {
  const {matter} = await setUpDamrongthamCentre(t)
  const all = await Promise.all([matter(), matter(), matter({receivedOn: '2026-09-30'})])
  const numbers = await Promise.all(all.map(async ({page}) => (await page()).number))
  t.deepEqual(numbers.sort(), ['1/2569', '1/2570', '2/2570'])
})

test('only the centre and its superiors can read a matter, and its petitioner is not stored in plain text', async (t) => {
  const {deps, head, officer, governor, chief, contact, as, matter} = await setUpDamrongthamCentre(t)
  const {address: path} = await matter()
  const people = [head, officer, governor, chief, contact, await as('hr-head'), await as('auditor')]
  const statuses = await Promise.all(people.map(async (who) => (await who.get(path)).status))
  t.deepEqual(statuses, [200, 200, 200, 200, 404, 404, 404])
  const stored = await Promise.all(
    (['petitioner', 'eventPayload'] as const).map((table) => deps.db.selectFrom(table).selectAll().execute()),
  )
  t.notRegex(JSON.stringify(stored), new RegExp(`บัวลา|${samplePetitioner.phone}`))
})
