import test from 'ava'
import {countQueries} from '../../../support/databases/queries.ts'
import {samplePetitioner, setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {rowText} from '../../../support/pages/list-rows.ts'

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
  t.like(items, [{title: null, topic: null, district: null, subdistrict: null}])
  t.regex(rowText(items[0]), /แจ้งผู้ร้องครั้งแรก 8 ม\.ค\. 2570/)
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

test('counts leave out merged, handed-over and mistaken matters, also among the closed ones', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  await matter()
  await (await matter()).put({state: 'closed', outcome: 'solved', closedOn: '2027-01-14'})
  await (await matter()).put({state: 'closed', outcome: 'mistaken', closedOn: '2027-01-05'})
  await (await matter()).put({state: 'joined'})
  await (await matter()).put({state: 'handed-over'})
  const totalOf = async (query: string) => (await officer.getJson(`${list}?${query}`)).json().summary.total
  for (const [query, count] of Object.entries({
    'countBy=topic': 2,
    'countBy=topic&state=closed': 1,
    'countBy=topic&uncounted=with': 5,
    'countBy=state': 5,
  }))
    t.is((await totalOf(query)).count, count, query)
  t.is((await totalOf('countBy=topic&measure=avg:daysToClose')).cells[1].value, 10)
})

test('the results of a search by petitioner have no link that repeats the name, and cannot be exported', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  await matter()
  const phone = samplePetitioner.phone ?? ''
  const {text, status} = await officer.post(list, {person: phone})
  t.deepEqual([status, text.split(phone).length - 1], [200, 1])
  t.like((await officer.postJson(list, {person: phone})).json(), {
    items: {length: 1},
    export: null,
    print: null,
    arrange: null,
  })
})
