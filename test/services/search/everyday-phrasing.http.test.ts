import test from 'ava'
import {runJobs} from '#services/jobs'
import {up as indexNumbers} from '../../../migrations/0109-engagement-numbers.ts'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {buildSearchUrl, searchResultUrls} from '../../support/services/search.ts'

/**
 * Each case has an account, a record type, a query as people phrase it, and the stored text that must find the same
 * records.
 */
const cases = [
  ['centre-head', 'matters', 'เรื่องที่ 44/2570', '44/2570'],
  ['centre-head', 'matters', '75/69', '75/2569'],
  ['hr-head', 'orders', 'คำสั่งที่ 1312/2570', '1312/2570'],
  ['hr-head', 'letters', 'หนังสือรับรอง ที่ ๑/๗๐', '1/2570'],
  ['secretary', 'meetings', 'ที่ มห ๐๐๑๗/ว ๘๘', '0017/ว88'],
  ['secretary', 'meetings', 'อกพ', 'อ.ก.พ.'],
  ['secretary', 'meetings', 'กธจ ครั้งที่ 2/69', 'ก.ธ.จ. 2/2569'],
  ['hr-head', 'people', 'คุณกนกวรรณ', 'กนกวรรณ'],
  ['hr-head', 'people', 'พี่ กนกวรรณ', 'กนกวรรณ'],
  ['hr-head', 'people', 'หัวหน้ากนก ภูมาบุตร', 'กนกวรรณ'],
  ['hr-head', 'people', '"นางกนกวรรณ ภูมาบุตร"', 'กนกวรรณ'],
  ['secretary', 'resolutions', '“โครงการ 5 โครงการ”', 'สอดส่องโครงการ'],
] as const

test('records are found by their displayed or colloquial names, and only by users who may read them', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const admin = await signedInClient(deps, nobody, 'admin')
  for (const [account, kind, said, stored] of cases) {
    const client = await signedInClient(deps, nobody, account)
    const expected = await searchResultUrls(client, stored, {kind})
    t.not(expected.length, 0, stored)
    t.deepEqual(await searchResultUrls(client, said, {kind}), expected, said)
    t.deepEqual(await searchResultUrls(admin, said, {kind}), [], said)
  }
  const head = await signedInClient(deps, nobody, 'hr-head')
  for (const q of ['คุณวรรณ ภูมาบุตร', '"ภูมาบุตร นาง"']) t.deepEqual(await searchResultUrls(head, q), [], q)
  const centre = await signedInClient(deps, nobody, 'centre-head')
  const [first] = (await centre.getJson(buildSearchUrl('เรื่องที่ 4/2570'))).json().groups
  t.like(first, {kind: 'matters', items: {length: 1, 0: {under: '4/2570'}}})
})

test('an engagement that was indexed without its number can be found by its number after the upgrade', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const chief = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const count = async () => (await searchResultUrls(chief, 'งานที่ 7/2570', {kind: 'engagements'})).length
  await deps.db.updateTable('searchEntry').set({searchText: '2570'}).where('part', '=', 7).execute()
  t.is(await count(), 0)
  await indexNumbers(deps.db as never)
  await runJobs(deps)
  t.is(await count(), 1)
})

test('search finds pages by their name in either language, and returns only pages that the user may open', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const admin = await signedInClient(deps, nobody, 'admin')
  const official = await signedInClient(deps, nobody, 'official')
  const pages = async (client: typeof admin, q: string, more = {}) =>
    (await client.getJson(buildSearchUrl(q, more))).json().pages.map(({href}: {href: string}) => href)
  for (const q of ['การตั้งค่า', 'SETTINGS']) {
    t.true((await pages(admin, q)).includes('/settings'), q)
    t.false((await pages(official, q)).includes('/settings'), q)
  }
  t.deepEqual(await pages(admin, 'settings', {kind: 'rules'}), [])
  t.deepEqual(await pages(official, 'background'), ['/jobs'])
  t.deepEqual(await pages(official, 'account'), ['/account'])
  t.false((await pages(official, 'mail')).includes('/account/mail'), 'mail is not set up')
  const {text} = await admin.get(buildSearchUrl('การตั้งค่า'), {'hx-request': 'true'})
  t.is(/href="([^"]+)"/.exec(text)?.[1], '/settings')
  t.is((await admin.getJson(buildSearchUrl('traffic log'))).json().empty, null)
})
