import test from 'ava'
import type {Page} from 'playwright-core'
import type {TestPersonWithClient} from '../support/modules/audit/audit-office.ts'
import {commonFinding, setUpDistrictRound} from '../support/modules/audit/district-round.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {desktopScreen, phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {fillAndSubmit} from './typing.ts'

const house = setUpBrowserApp({seed: async () => undefined})

const listFieldNames = (page: Page, prefix: string): Promise<string[]> =>
  page.locator(`main [name^="${prefix}-"]`).evaluateAll((all) => all.map((it) => it.getAttribute('name') ?? ''))

for (const {viewport} of [desktopScreen, phoneScreen])
  test(`a round’s grid and its letters can be filled in at ${viewport.width} pixels`, async (t) => {
    const {chief, auditor, engagement, cellNamer, inRow, findings} = await setUpDistrictRound(t, 'fieldwork')
    async function open({cookie, client}: TestPersonWithClient, path: string) {
      const page = await house().holding(cookie, {baseURL: client.url, viewport})
      await page.goto(engagement + path)
      t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [], path)
      return page
    }
    const fillRows = async (page: Page, prefix: string, value: string) =>
      Object.fromEntries((await listFieldNames(page, prefix)).map((name) => [name, value]))
    await open(chief, '/agencies')

    const cell = await cellNamer()
    const grid = await open(auditor, '/grid')
    for (const fold of await grid.locator('main .stage-fold > summary').all()) await fold.click()
    await fillAndSubmit(grid, {
      ...(await fillRows(grid, 'source', 'ทะเบียนคุม')),
      [cell('outcome', 0, 0)]: 'failed',
      [cell('outcome', 0, 4)]: 'failed',
      [cell('toReturn', 0, 4)]: '1,200',
      ...(await inRow(0, commonFinding)),
      othersPassed: 'yes',
      sign: 'yes',
    })
    const wrapUp = await open(chief, '/wrap-up')
    await fillAndSubmit(wrapUp, {...(await fillRows(wrapUp, 'reviewed', 'yes')), letter: 'มห 0017/201'})
    await open(chief, '')
    t.deepEqual(
      (await findings()).map(({number, state, toReturn}) => [number, state, toReturn]),
      [
        [1, 'issued', null],
        [1, 'issued', 120_000],
      ],
    )
  })
