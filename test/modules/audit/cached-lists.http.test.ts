import test from 'ava'
import {
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {setUpOpenedEngagement} from '../../support/modules/audit/engagements.ts'
import {createExternalPeer} from '../../support/modules/audit/working-papers.ts'

test('the cached list of engagements is separate for each user, and is refreshed after a change', async (t) => {
  const {chief, auditor, governor, deps, plan, agency, auditors, engagement} = await setUpOpenedEngagement(t)
  const path = '/audit/engagements?year=2571'
  const first = await readPageJson(chief, path)
  t.truthy(first.add)
  t.deepEqual(await readPageJson(chief, path), first)
  for (const who of [auditor, governor]) t.is((await readPageJson(who, path)).add, null)
  const context = await createExternalPeer(deps, idFromPath(engagement), chief.client)
  const seen = await readPageJson(context, path)
  t.is(seen.add, null)
  t.not(seen.lead, first.lead)
  t.not((await readPageJson(chief, `${path}&lang=en`)).title, first.title)
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เพิ่มงาน'})
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput({agency, auditors}, {what: 'ตรวจสอบยานพาหนะ'}))
  const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, {
    outcome: 'approve',
    words: '',
    returnTo: '',
    version: '1',
  })
  const after = await readPageJson(chief, path)
  t.is(after.unopened.length, first.unopened.length + 1)
  t.not(after.lead, first.lead)
  await postAndAssertAccepted(t, chief, after.unopened[0].open.action)
  const again = await readPageJson(chief, path)
  t.is(again.lead, first.lead)
  t.is(again.items.length, first.items.length + 1)
})

test('the cached menu marks the current page, and is separate for each user', async (t) => {
  const {chief, governor} = await setUpOpenedEngagement(t)
  const menuOf = async (who: typeof chief, path: string) => {
    const {text} = await who.client.get(path)
    const entries = [...text.matchAll(/class="rail-link" href="([^"]+)"( aria-current="page")?/g)]
    return {
      all: entries.map(([, href]) => href),
      at: entries.filter(([, , current]) => current).map(([, href]) => href),
    }
  }
  const first = await menuOf(chief, '/audit/findings')
  t.deepEqual(first.at, ['/audit/findings'])
  const list = await menuOf(chief, '/audit/engagements')
  t.deepEqual(list.all, first.all)
  t.notDeepEqual(list.at, first.at)
  t.is(list.at.length, 1)
  t.deepEqual(await menuOf(chief, '/audit/findings'), first)
  t.notDeepEqual((await menuOf(governor, '/audit/findings')).all, first.all)
})
