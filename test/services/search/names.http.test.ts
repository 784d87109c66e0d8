// Units, abbreviations, working papers and misspelt names in the search.
import test from 'ava'
import type {Client} from '../../support/app.ts'
import {setUpFindingResponses} from '../../support/modules/audit/answers.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'
import {buildSearchUrl, runSearchIndexJob, searchResultUrls} from '../../support/services/search.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

test('a unit is found by its name and its abbreviation, and an abbreviation also finds records that contain its full form', async (t) => {
  const {deps, id, auditor} = await setUpAuditOffice(t)
  const firstUnit = async (q: string) => (await searchResultUrls(auditor.client, q, {kind: 'units'}))[0]
  for (const q of ['สสจ', 'สสจ.', 'ส.ส.จ.', 'สสจ.มห', 'สนง. สาธารณสุข'])
    t.is(await firstUnit(q), `/personnel/units/${id(health)}`, q)
  t.is(await firstUnit('สพจ'), `/personnel/units/${id('สำนักงานพัฒนาชุมชนจังหวัดมุกดาหาร')}`)
  t.is(await firstUnit('...'), undefined)
  const all = await searchResultUrls(auditor.client, 'มุกดาหาร', {kind: 'units'})
  t.true(all.length > 30 && new Set(all).size === all.length, 'the second page follows the first')
  const head = await insertTestOfficial(deps, id(treasury), {positionTitle: 'คลังจังหวัด'})
  t.deepEqual(await searchResultUrls(auditor.client, 'คลจ', {kind: 'people'}), [`/personnel/officials/${head}`])
})

test('searching for a name with one wrong letter suggests the similar official, but only to users who may read that personnel file', async (t) => {
  const {deps, id, staff} = await setUpAuditOffice(t)
  const hr = (await staff('hr-head', 'ฝ่ายบุคคล')).client
  const clerk = (await staff('agency-hr-clerk', 'เจ้าหน้าที่', {unitId: id(health)})).client
  const similar = async (client: Client, q: string): Promise<string[]> =>
    (await client.getJson(buildSearchUrl(q))).json().similar.map(({href}: {href: string}) => href)
  t.deepEqual(await similar(hr, 'ทองสุข'), [])
  const file = `/personnel/officials/${await insertTestOfficial(deps, id(treasury), {firstName: 'ประยงค์', surname: 'ทองสุก'})}`
  for (const q of ['ทองสุข', 'ทงสุก', 'ทองสุกร', 'ทงอสุก', 'นายประยงค์ ทองสุข', 'คุณประยงศ์', 'ประยงค์ทองสุข']) {
    t.deepEqual(await similar(hr, q), [file], q)
    t.deepEqual(await similar(clerk, q), [], q)
  }
  for (const q of ['ทองสุก', 'ทองศุข', 'สมชาย ทองสุข']) t.deepEqual(await similar(hr, q), [], q)
  for (const headers of [undefined, {'hx-request': 'true'}])
    t.true((await hr.get(buildSearchUrl('ทองสุข'), headers)).text.includes(file))
})

test('a working paper is found by its title, by the auditors and not by the audited agency', async (t) => {
  const {deps, auditor, contact, address} = await setUpFindingResponses(t)
  const paper = await postAndAssertAccepted(t, auditor, `${address}/papers`, {
    reference: 'A-1',
    title: 'ตรวจนับเงินทดรอง',
  })
  for (const _ of ['loose', 'shelved']) {
    t.deepEqual(await searchResultUrls(auditor.client, 'เงินทดรอง', {kind: 'papers'}), [paper])
    t.deepEqual(await searchResultUrls(contact.client, 'เงินทดรอง', {kind: 'papers'}), [])
    await runSearchIndexJob(deps)
  }
})

test('search does not suggest the pages of a disabled module', async (t) => {
  const {as, start, addUnits} = await setUpEmptyInstallation(t)
  const officer = await as('privacy-officer', (await addUnits()).named('จังหวัดยโสธร').id)
  const count = async () => (await officer.getJson(buildSearchUrl('ROPA'))).json().pages.length
  t.is(await count(), 1)
  await start({modules: ['audit']})
  t.is(await count(), 0)
})
