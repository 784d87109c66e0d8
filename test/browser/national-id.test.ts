import test from 'ava'
import {sessionCookie} from '#services/accounts'
import {serve, testDeps} from '../support/app.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {fakeNationalId} from '../support/modules/personnel/personnel-file.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {getSharedBrowser} from './browser.ts'

test.serial('a national ID that is typed into a search box is part of no address', async (t) => {
  const deps = await testDeps(t)
  const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const nationalId = fakeNationalId(7007)
  const id = await insertTestOfficial(deps, unitId, {nationalId})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId})
  const {url} = await serve(t, deps)
  const context = await (await getSharedBrowser()).newContext({baseURL: url})
  t.teardown(() => context.close())
  await context.addCookies([{name: sessionCookie, value: cookie.slice(sessionCookie.length + 1), url}])
  const page = await context.newPage()
  const addresses: string[] = []
  page.on('request', (request) => addresses.push(request.url()))
  await page.clock.install()
  await page.goto('/personnel/officials')
  async function search(box: string) {
    for (const text of [nationalId.slice(0, 9), nationalId]) {
      await page.fill(box, text)
      await page.clock.runFor(1000)
    }
    await page.press(box, 'Enter')
  }

  await page.fill('#q', '123')
  await page.press('#q', 'Enter')
  await page.waitForURL(/q=123/)
  await search('#q')
  await page.waitForURL(`**/personnel/officials/${id}`)
  await page.goto('/personnel/officials')
  await search('#seek')
  await page.waitForURL(`**/personnel/officials/${id}`)
  await page.fill('#seek', 'word')
  await page.press('#seek', 'Enter')
  await page.waitForURL('**/search?q=word')
  t.deepEqual(
    addresses.filter((address) => address.includes(nationalId.slice(0, 9))),
    [],
  )
})
