import test from 'ava'
import {docketPageSize} from '#modules/integrity/docket/list/list.ts'
import type {Client} from '../../../support/app.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

const references = async (who: Client, path: string): Promise<string[]> =>
  (await who.getJson(path)).json().items.map(({reference}: {reference: string}) => reference)

test('complaints and cases have separate lists, which show open dockets by default and can be searched and filtered', async (t) => {
  const {docket, officer, colleague} = await setUpComplaintCaseOffice(t)
  const other = await colleague('สมศรี มาสาย')
  const old = await docket({receivedOn: '2026-09-30', title: 'ใช้รถหลวง 100%'})
  const open = await docket({title: 'มาทำงานสาย'}, [other])
  const taken = await docket()
  await old.put('screened', {end: 'closed', proposedOn: '2026-10-02'})
  await taken.put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  const expected = {
    complaints: [open],
    cases: [taken],
    'complaints?state=ended': [old],
    'complaints?state=all': [open, old],
    'complaints?year=2569': [old],
    'complaints?year=2570': [open],
    'complaints?from.closedOn=1/1/2560': [old],
    'complaints?cases=all': [taken, open],
    'complaints?q=รถหลวง': [open],
    'complaints?after=2026-02-30_x': [open],
  }
  for (const [address, dockets] of Object.entries(expected)) {
    t.deepEqual(
      await references(officer, `/integrity/${address}`),
      dockets.map(({reference}) => reference),
      address,
    )
    t.is((await officer.get(`/integrity/${address}`)).status, 200)
  }
  const searches = {
    สมศรี: [open],
    'จำเลย รถหลวง': [old],
    '%': [old],
    [taken.reference.toLowerCase()]: [taken],
    ไม่มีคำนี้: [],
  }
  for (const [words, dockets] of Object.entries(searches)) {
    const page = (await officer.postJson('/integrity/complaints', {words})).json()
    t.like(page, {items: {...dockets.map(({id}) => ({id})), length: dockets.length}, export: null, print: null}, words)
    t.regex(
      (await officer.post('/integrity/complaints', {words})).text,
      /method="post" action="\/integrity\/complaints"/,
    )
  }
})

test('paging neither skips nor repeats a docket, even among dockets with the same date', async (t) => {
  const {docket, head} = await setUpComplaintCaseOffice(t)
  const all = []
  for (let count = 0; count < docketPageSize + 2; count++)
    all.push((await docket({receivedOn: count % 2 ? '2026-10-01' : '2026-10-02'}, [])).reference)
  const {next} = (await head.getJson('/integrity/complaints')).json().pager
  const seen = [...(await references(head, '/integrity/complaints')), ...(await references(head, next))]
  t.deepEqual(seen.sort(), all.sort())
  t.is((await head.getJson(next)).json().pager.next, null)
})

test('an HR officer with no assigned docket sees empty lists, and other users cannot open the lists', async (t) => {
  const {docket, colleague, accused} = await setUpComplaintCaseOffice(t)
  const other = await colleague('อื่น ไกลเรื่อง', ['hr-officer'])
  const before = (await other.get('/integrity/complaints')).text
  await docket()
  t.is((await other.get('/integrity/complaints')).text, before)
  t.deepEqual((await other.postJson('/integrity/complaints', {words: ''})).json().items, [])
  t.regex((await other.get('/')).text, /rail-link" href="\/integrity\/complaints"/)
  t.is((await accused.get('/integrity/complaints')).status, 404)
  t.notRegex((await accused.get('/')).text, /integrity(?!\/(gifts|own)")/)
})

test('a docket with several accused is counted once, and a withdrawn docket is not counted', async (t) => {
  const {docket, head, colleague} = await setUpComplaintCaseOffice(t)
  await docket({}, [await colleague('สมศรี มาสาย'), await colleague('สมปอง กลับก่อน')])
  const mistake = await docket({}, [])
  const withdrawal = await head.postJson(`/integrity/dockets/${mistake.id}/withdrawal`, {reason: 'บันทึกซ้ำ'})
  t.is(withdrawal.status, 200, withdrawal.text)
  const countOf = async (query: string) =>
    (await head.getJson(`/integrity/complaints?state=all&${query}`)).json().summary.total.count
  t.deepEqual([await countOf('countBy=agency'), await countOf('countBy=stage')], [1, 2])
})
