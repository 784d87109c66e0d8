import test from 'ava'
import {idIn, item, read, send} from '../../support/audit/audit-plans.ts'
import {opened} from '../../support/audit/engagements.ts'
import {peer} from '../../support/audit/working-papers.ts'

test('the cached list of engagements is separate for each user, and is refreshed after a change', async (t) => {
  const {chief, auditor, governor, deps, plan, agency, auditors, engagement} = await opened(t)
  const path = '/audit/engagements?year=2571'
  const first = await read(chief, path)
  t.truthy(first.add)
  t.deepEqual(await read(chief, path), first)
  for (const who of [auditor, governor]) t.is((await read(who, path)).add, null)
  const context = await peer(deps, idIn(engagement), chief.client)
  const seen = await read(context, path)
  t.is(seen.add, null)
  t.not(seen.lead, first.lead)
  t.not((await read(chief, `${path}&lang=en`)).title, first.title)
  await send(t, chief, `${plan}/editions`, {reason: 'เพิ่มงาน'})
  await send(t, chief, `${plan}/items`, item({agency, auditors}, {what: 'ตรวจสอบยานพาหนะ'}))
  const paper = await send(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  await send(t, governor, `${paper}/signature`, {outcome: 'approve', words: '', returnTo: '', version: '1'})
  const after = await read(chief, path)
  t.is(after.unopened.length, first.unopened.length + 1)
  t.not(after.lead, first.lead)
  await send(t, chief, after.unopened[0].open.action)
  const again = await read(chief, path)
  t.is(again.lead, first.lead)
  t.is(again.items.length, first.items.length + 1)
})

test('the cached menu marks the current page, and is separate for each user', async (t) => {
  const {chief, governor} = await opened(t)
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
