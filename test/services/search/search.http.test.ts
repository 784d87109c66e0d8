import test from 'ava'
import {createBucketIndex, transact} from '#core'
import {findings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {queueOfficialIndexUpdates} from '#modules/personnel/official/search/index.ts'
import {loadSearchSources} from '#services/search/sources.ts'
import {addDays} from '#thai'
import {onceOf} from '../../support/database.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {setUpDamrongthamCentre} from '../../support/modules/damrongtham/centre.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {buildSearchUrl, runSearchIndexJob, searchResultUrls} from '../../support/services/search.ts'

test('the search index is updated in the record’s transaction: on change, issue, rollback and removal', async (t) => {
  const {deps, auditor, add, rowOf, staff, agency} = await setUpAuditInFieldwork(t)
  const address = await add({title: 'ครุภัณฑ์สูญหาย'})
  const contact = await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency})
  await runSearchIndexJob(deps)
  const row = await rowOf(address)
  await t.throwsAsync(
    transact(
      {...deps, listeners: [...deps.listeners, {listen: () => Promise.reject(new Error('late'))}]},
      auditor.caller,
      (tx) => findings.change(tx, row, {title: 'ยางมะตอย'}),
    ),
  )
  t.deepEqual(
    [await searchResultUrls(auditor.client, 'มะตอย'), await searchResultUrls(auditor.client, 'สูญหา')],
    [[], [address]],
  )
  await writeFixtureInTransaction(deps, (_, tx) => findings.change(tx, row, {title: 'ยางมะตอย'}))
  t.deepEqual(
    [await searchResultUrls(auditor.client, 'มะตอย'), await searchResultUrls(auditor.client, 'สูญหา')],
    [[address], []],
  )
  t.deepEqual(await searchResultUrls(contact.client, 'มะตอย'), [])
  await writeFixtureInTransaction(deps, (_, tx) => findings.change(tx, row, {state: 'issued', issuedOn: '2027-01-10'}))
  t.deepEqual(await searchResultUrls(contact.client, 'มะตอย'), [`/audits/findings/${row.id}`])
  await writeFixtureInTransaction(deps, (_, tx) => findings.remove(tx, row))
  t.deepEqual(await deps.db.selectFrom('searchEntry').selectAll().where('id', '=', row.id).execute(), [])
})

test('people can be found surname first or with a title, across pages, and by a former name only by users who may see it', async (t) => {
  const {deps, id, staff, auditor} = await setUpAuditOffice(t)
  const unit = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const hr = await staff('hr-head', 'ฝ่ายบุคคล')
  const officialId = await insertTestOfficial(deps, unit, {firstName: 'ประยงค์', surname: 'ทองสุก'})
  const his = [`/personnel/officials/${officialId}`]
  for (const q of ['ทองสุก ประยงค์', 'ทองสุกประยง', 'นายประยงค์ ทอง', 'นาย ยงค์'])
    t.deepEqual(await searchResultUrls(hr.client, q), his, q)
  await writeFixtureInTransaction(deps, async (db) => {
    const row = await db.selectFrom('official').selectAll().where('id', '=', officialId).executeTakeFirstOrThrow()
    const searchText = `${row.searchText} แก้วเก่า`
    await db.updateTable('official').set({searchText}).where('id', '=', officialId).execute()
    await queueOfficialIndexUpdates(db, [{...row, searchText}])
  })
  t.deepEqual(
    [await searchResultUrls(hr.client, 'แก้วเก่า'), await searchResultUrls(auditor.client, 'แก้วเก่า')],
    [his, []],
  )
  t.deepEqual(await searchResultUrls(auditor.client, 'ทองสุก'), his)
  for (let nth = 0; nth < 33; nth++)
    await insertTestOfficial(deps, unit, {firstName: 'กขค'.repeat(1 + (nth % 3)), surname: 'ทองสุก'})
  const all = await searchResultUrls(hr.client, 'ทองสุก')
  t.deepEqual([all.length, new Set(all).size, all.at(-1)], [34, 34, his[0]])
})

test('results are ordered newest first across pages and can be limited to a date range, before and after trigram indexing', async (t) => {
  const {deps, officer, matter} = await setUpDamrongthamCentre(t)
  const made: {address: string; day: string}[] = []
  for (let nth = 0; nth < 50; nth++) {
    if (nth === 40) await runSearchIndexJob(deps)
    const day = addDays('2026-12-01', (nth * 7) % 20)
    made.push({day, address: (await matter({receivedOn: day}, null)).address})
  }
  made.sort((a, b) => (a.day + a.address < b.day + b.address ? 1 : -1))
  const between = made.filter(({day}) => day >= '2026-12-03' && day <= '2026-12-17')
  t.deepEqual(
    await searchResultUrls(officer, 'นักเรียน', {kind: 'matters'}),
    made.map(({address}) => address),
  )
  t.deepEqual(
    await searchResultUrls(officer, 'ถนน', {from: '3/12/2569', to: '๑๗/๑๒/๒๕๖๙'}),
    between.map(({address}) => address),
  )
})

test('a petition is found by its number but never by the petitioner’s name, and redacted text is removed from the search index', async (t) => {
  const {deps, head, officer, contact, matter} = await setUpDamrongthamCentre(t)
  const {address: path, put} = await matter({what: 'นายฮฐฆฌปิดทางน้ำ'})
  await runSearchIndexJob(deps)
  t.deepEqual(
    [await searchResultUrls(officer, '๑ / ๒๕๗๐', {kind: 'matters'}), await searchResultUrls(officer, 'ฮฐฆฌ')],
    [[path], [path]],
  )
  t.deepEqual([await searchResultUrls(head, 'บัวลา'), await searchResultUrls(contact, 'ฮฐฆฌ')], [[], []])
  t.is((await head.post(`${path}/hiding`, {phrases: 'ฮฐฆฌ', reason: 'เจ้าตัวขอ'})).status, 303)
  t.deepEqual(await searchResultUrls(officer, 'ฮฐฆฌ'), [])
  const traces = async () => (await createBucketIndex('searchTrigram', 10).find(deps.db, 'ฮฐฆ')).length
  t.is(await traces(), 1)
  await runSearchIndexJob(deps)
  t.deepEqual([await traces(), await searchResultUrls(officer, 'ปิดทางน้ำ')], [0, [path]])
  await put({destroyedOn: '2027-01-15'})
  await runSearchIndexJob(deps)
  for (const table of ['searchEntry', 'searchTrigram'] as const)
    t.deepEqual(await deps.db.selectFrom(table).select('id').execute(), [])
})

test('an invalid search shows all errors at their fields, and keeps the entered values', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const wrong = buildSearchUrl('ก'.repeat(201), {kind: 'dockets', from: '31/2/2570', to: '<b>'})
  const page = await auditor.client.get(wrong)
  t.is(page.status, 422)
  for (const name of ['q', 'kind', 'from', 'to']) t.true(page.text.includes(`id="f-${name}-error"`), name)
  t.true(page.text.includes('value="&lt;b&gt;"'))
  t.like(await auditor.client.get(wrong, {'hx-request': 'true'}), {status: 200, text: ''})
  t.is((await auditor.client.get(buildSearchUrl('a b c d e f g h i j k l mm'))).status, 422)
  t.is((await auditor.client.get(buildSearchUrl('ตรวจ', {from: '2/1/2570', to: '1/1/2570'}))).status, 422)
  for (const kind of ['people', 'findings', 'rules'])
    for (const after of ['ก', "2027-01-01'", '9'.repeat(400), '0000-00-00', ' '])
      t.is((await auditor.client.get(buildSearchUrl('หนึ่ง', {kind, after}))).status, 200)
  t.like((await auditor.client.getJson(buildSearchUrl('ก'))).json(), {groups: [], empty: null})
})

onceOf(test)('the search form offers only record types that the user may read', async (t) => {
  const {deps, staff} = await setUpAuditOffice(t)
  const {options} = (await (await staff('administrator', 'ผู้ดูแล')).client.getJson('/search')).json().form.fields.kind
  t.deepEqual(
    options.map(({value}: {value: string}) => value),
    ['units', 'rules'],
  )
  const numbers = (await loadSearchSources(deps)).flatMap(({index}) => index?.part ?? [])
  t.is(new Set(numbers).size, numbers.length, 'no two sources share a part of the index')
})
