import test from 'ava'
import {countQueries} from '../../../support/databases/queries.ts'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'

const list = '/damrongtham/matters'
const numbers = (items: {number: string}[]) => items.map(({number}) => Number.parseInt(number, 10))

test('matters are found by partial text, number and filters, but a handed-over matter only by number and status', async (t) => {
  const {officer, governor, matter} = await setUpDamrongthamCentre(t)
  await matter()
  await matter({title: 'หนี้นอกระบบร้อยละ 20', what: 'ดอกเบี้ย 20%', topic: 'หนี้สิน', district: null, subdistrict: null})
  await (await matter({title: 'ปลัดเรียกเงินค่าถนน'})).put({state: 'handed-over', toldOn: '2027-01-08'})
  const wanted = {
    '': [3, 2, 1],
    'q=ถนน': [1],
    'q=นอกระ ๒๐': [2],
    'q=%25': [2],
    'q=ปลัด': [],
    'q=๓/๗๐': [3],
    'q=3/2570&district=ดอนตาล': [],
    'district=ดอนตาล': [1],
    'district=-': [2],
    'nature=complaint&channel=มาด้วยตนเอง&topic=หนี้สิน': [2],
    'state=open': [2, 1],
    'state=handed-over&year=2570': [3],
    'year=2569': [],
    'before=x': [3, 2, 1],
  }
  for (const [query, found] of Object.entries(wanted))
    t.deepEqual(numbers((await officer.getJson(`${list}?${query}`)).json().items), found, query)
  t.deepEqual(numbers((await governor.getJson(list)).json().items), [2, 1])
  const {items} = (await officer.getJson(`${list}?q=3/2570`)).json()
  t.like(items, [{title: null, topic: null, place: null, toldOn: '2027-01-08'}])
  t.notRegex((await governor.get(list)).text, /ปลัดเรียก/)
})

test('the centre’s page lists urgent and oldest matters first, the list is paged, and neither runs more queries for more matters', async (t) => {
  const {deps, officer, matter} = await setUpDamrongthamCentre(t)
  await matter()
  const queries = countQueries(deps)
  async function asked() {
    for (const _ of ['warm', 'counted']) {
      queries.reset()
      for (const path of ['/damrongtham', list]) await officer.get(path)
    }
    return queries.count()
  }
  const few = await asked()
  for (let nth = 2; nth <= 52; nth++)
    await matter({urgent: Number(nth === 40), receivedOn: nth === 30 ? '2026-12-01' : '2027-01-04'}, null)
  t.is(await asked(), few)
  const [group] = (await officer.getJson('/damrongtham')).json().groups
  t.deepEqual([numbers(group.items).slice(0, 3), group.all.count], [[40, 30, 1], 52])
  const {items, pager} = (await officer.getJson(`${list}?state=new`)).json()
  t.deepEqual([items.length, numbers((await officer.getJson(pager.next)).json().items)], [50, [2, 1]])
})
