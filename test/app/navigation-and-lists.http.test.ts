// Tests the menu, shortcuts, search and lists with the accounts of the example province.
import test from 'ava'
import {buildHomeShortcuts} from '#app/shortcuts.ts'
import {translator} from '#core'
import {demoPeople} from '#example/people.ts'
import {collectTasks} from '#services/tasks'
import {serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {downloadWorkbookAsCsv} from '../support/modules/integrity/traces.ts'
import {unescapeTemplateHtml} from '../support/pages/html.ts'
import {signedInClient} from '../support/people.ts'
import {buildSearchUrl, searchResultUrls} from '../support/services/search.ts'
import {loadCallerOfClient} from '../support/services/tasks.ts'

test('an inbox that is empty for the user is left out of the menu', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps, {countsTasks: true})
  const hasEntry = async (account: string, href: string) => {
    const {text} = await (await signedInClient(deps, nobody, account)).get('/account')
    return text.includes(`rail-link" href="${href}"`)
  }
  t.false(await hasEntry('member', '/personnel/salary-rounds'))
  t.true(await hasEntry('hr-head', '/personnel/salary-rounds'))
  t.false(await hasEntry('unit-head', '/damrongtham/links'))
  t.true(await hasEntry('district-contact', '/damrongtham/links'))
  t.true(await hasEntry('centre-head', '/damrongtham/links'))
  for (const account of ['governor', 'deputy-governor', 'unit-head', 'hr-head']) {
    const {items} = (await (await signedInClient(deps, nobody, account)).getJson('/recorded-later/mine')).json()
    t.is(await hasEntry(account, '/recorded-later/mine'), items.length > 0, account)
  }
})

test('every account has three shortcuts, each on Today or in the menu', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const account of [...demoPeople.map(({account}) => account), 'works-head', 'health-head', 'disaster-head']) {
    const client = await signedInClient(deps, nobody, account)
    const caller = await loadCallerOfClient(deps, client)
    const shortcuts = buildHomeShortcuts(caller, await collectTasks(deps, caller), translator('th'))
    const page = unescapeTemplateHtml((await client.get('/')).text)
    t.is(shortcuts.filter(({href}) => page.includes(`href="${href}"`)).length, 3, account)
  }
})

test('a search for an audit body’s abbreviation returns its findings and suggests no similar names', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const chief = await signedInClient(deps, nobody, 'chief-auditor')
  const only = {kind: 'findings'}
  const [finding] = await searchResultUrls(chief, 'ตผ 0056 มห/88', only)
  const all = await searchResultUrls(chief, 'สตง', only)
  t.true(all.includes(finding ?? ''))
  t.deepEqual(await searchResultUrls(chief, 'สตง. 0056มห/88', only), [finding])
  t.deepEqual(await searchResultUrls(chief, 'สตง', {...only, to: '1/1/2560'}), [])
  t.false(
    (await searchResultUrls(await signedInClient(deps, nobody, 'unit-head'), 'สตง', only)).includes(finding ?? ''),
  )
  const head = await signedInClient(deps, nobody, 'hr-head')
  for (const q of ['สตง', 'สตง.']) {
    t.deepEqual((await head.getJson(buildSearchUrl(q))).json().similar, [], q)
    t.deepEqual(await searchResultUrls(head, q, {kind: 'people'}), [], q)
  }
})

test('the export of resolutions applies the current search, and returns 404 to users who may not read resolutions', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const secretary = await signedInClient(deps, nobody, 'secretary')
  for (const path of ['/resolutions', '/resolutions?q=สอดส่อง', '/resolutions/tasks']) {
    const page = (await secretary.getJson(path)).json()
    const {text} = await downloadWorkbookAsCsv(secretary, page.export.href)
    t.true(text.includes(page.items[0].committee), path)
    const counted = (await secretary.getJson(`${path}${path.includes('?') ? '&' : '?'}countBy=committee`)).json()
    t.regex(
      (await downloadWorkbookAsCsv(secretary, counted.export.href)).text,
      new RegExp(`\nรวม,${counted.total}\\b`),
      path,
    )
  }
  const head = await signedInClient(deps, nobody, 'hr-head')
  for (const path of ['/resolutions', '/resolutions/tasks']) t.is((await head.get(`${path}/export.xlsx`)).status, 404)
})

test('when positions are counted by level, government employees’ positions are grouped under “no level” instead of “not recorded”', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const head = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const {summary} = (await head.getJson('/personnel/positions?is.kind=พนักงานราชการ&countBy=level')).json()
  t.like(summary.lines, {length: 1, 0: {label: 'ตำแหน่งพนักงานหรือลูกจ้าง (ไม่มีระดับแบบข้าราชการ)'}})
})

test('leave totals by agency state how many officials have incomplete figures', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const head = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const {headings, total} = (await head.getJson('/personnel/leave/officials?countBy=agency')).json().summary
  t.true(headings.at(-1).includes('บันทึกยังไม่ครบ (คน)'))
  const unrecorded = total.cells.at(-1).value
  t.true(unrecorded > 0 && unrecorded <= total.count, `${unrecorded} of ${total.count}`)
})

test('the page of reports links to the amounts that each agency still owes', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const chief = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const reports: {label: string; href: string}[] = (await chief.getJson('/reports'))
    .json()
    .areas.flatMap(({groups}: {groups: {reports: object[]}[]}) => groups.flatMap(({reports}) => reports))
  const href = reports.find(({label}) => label.startsWith('เงินค้างส่งคืน'))?.href ?? ''
  const {summary} = (await chief.getJson(href)).json()
  t.is(summary.total.cells.at(-1).text, '495,400')
})
