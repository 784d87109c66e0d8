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
    'complaints?q=สมศรี': [open],
    'complaints?q=จำเลย รถหลวง': [old],
    'complaints?q=%25': [old],
    'complaints?q=รถหลวง&state=open': [],
    [`cases?q=${taken.reference.toLowerCase()}`]: [taken],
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
})

test('paging neither skips nor repeats a docket, even among dockets with the same date', async (t) => {
  const {docket, head} = await setUpComplaintCaseOffice(t)
  const all = []
  for (let count = 0; count < docketPageSize + 2; count++)
    all.push((await docket({receivedOn: count % 2 ? '2026-10-01' : '2026-10-02'}, [])).reference)
  const {next} = (await head.getJson('/integrity/complaints')).json()
  const seen = [...(await references(head, '/integrity/complaints')), ...(await references(head, next))]
  t.deepEqual(seen.sort(), all.sort())
  t.is((await head.getJson(next)).json().next, null)
})

test('an HR officer with no assigned docket sees empty lists, and other users cannot open the lists', async (t) => {
  const {docket, colleague, accused} = await setUpComplaintCaseOffice(t)
  const other = await colleague('อื่น ไกลเรื่อง', ['hr-officer'])
  const before = (await other.get('/integrity/complaints')).text
  await docket()
  t.is((await other.get('/integrity/complaints')).text, before)
  t.regex((await other.get('/')).text, /rail-link" href="\/integrity\/complaints"/)
  t.is((await accused.get('/integrity/complaints')).status, 404)
  t.notRegex((await accused.get('/')).text, /integrity(?!\/(gifts|own)")/)
})
