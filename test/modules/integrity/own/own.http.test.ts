import test, {type ExecutionContext} from 'ava'
import type {DocketStepDetails, DocketStepName} from '#modules/integrity/docket/details.ts'
import type {Client} from '../../../support/app.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {findDocketFormUrl, takeOverAccount} from '../../../support/modules/integrity/secrecy.ts'

const own = '/integrity/own'
const byHand = {way: 'hand', knownOn: '2027-01-15'} as const

/** Sets up an inquiry with two accused. Each document contains its own name, so that tests can identify it. */
async function inquiry(t: ExecutionContext, onDay?: string) {
  const office = await setUpComplaintCaseOffice(t)
  const other = await office.colleague('ร่วม ถูกกล่าวหา')
  const docket = await office.docket({}, [office.accused, other])
  const [his = '', hers = ''] = docket.accusedIds
  const papers: Record<string, string> = {}
  async function paper<K extends DocketStepName>(
    name: string,
    kind: K,
    details: DocketStepDetails[K],
    accusedId?: string,
  ) {
    const drawn = {form: 'record' as const, title: name, opening: `paper:${name}`, blocks: [], closing: ''}
    papers[name] = await docket.write({kind, details, paper: drawn, onDay} as never, accusedId)
  }
  /** Lists the documents that `who` can open, and asserts that their page links to exactly those documents. */
  async function readBy(who: Client): Promise<string[]> {
    const list = (await who.get(own)).text
    const opened = [] as string[]
    for (const [name, id] of Object.entries(papers)) {
      const {status, text} = await who.get(`${own}/${id}`)
      t.is(list.includes(id), status === 200, name)
      t.false(text.includes(docket.id))
      if (status === 200 && text.includes(`paper:${name}`)) opened.push(name)
    }
    return opened
  }
  await docket.put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await paper('early', 'statement', {of: 'accused'}, his)
  await paper('order', 'inquiry-ordered', {
    accusedIds: [his, hers],
    serious: true,
    members: [],
    chairBelowAccused: false,
  })
  return {...office, ...docket, other, his, hers, paper, papers, readBy}
}

test('until a document of the case is formally delivered to the accused, the accused sees the same page as someone without a case', async (t) => {
  const {accused, colleague, readBy, put, hers} = await inquiry(t)
  await put('order-served', byHand, undefined, hers)
  const stranger = await colleague('ไม่มี เรื่อง')
  t.is((await accused.getJson(own)).text, (await stranger.getJson(own)).text)
  t.deepEqual(await readBy(accused), [])
  t.notRegex((await accused.get('/')).text, /integrity(?!\/(gifts|own)")|id="notes".*integrity/s)
})

test('once documents are formally delivered, the accused can read those documents, their own statements, and only the outcome of the inquiry report', async (t) => {
  const {accused, other, readBy, put, paper, papers, his, hers} = await inquiry(t)
  await put('order-served', byHand, undefined, his)
  await paper('change', 'members-changed', {members: [], chairBelowAccused: false})
  await paper('witness', 'statement', {of: 'witness'}, his)
  for (const [name, id] of Object.entries({his, hers})) {
    await paper(`${name} charge`, 'charged', {section: '85 (1)'}, id)
    await paper(`${name} answer`, 'heard', {answer: 'denies'}, id)
  }
  t.deepEqual(await readBy(accused), ['early', 'order', 'change', 'his answer'])
  t.regex((await accused.get('/')).text, /id="notes".*href="\/integrity\/own"/s)
  for (const id of [his, hers]) await put('charge-served', byHand, undefined, id)
  const opinion = (accusedId: string, guilt: 'none' | 'serious') => ({accusedId, guilt, section: null, penalty: null})
  await paper('report', 'inquiry-reported', {
    accusedIds: [his, hers],
    opinions: [opinion(hers, 'none'), opinion(his, 'serious')],
  })
  await paper('penalty', 'penalty-ordered', {penalty: 'ไล่ออก'} as DocketStepDetails['penalty-ordered'], his)
  t.notRegex((await accused.get(own)).text, /ผลการสอบสวน|คำสั่งลงโทษ/)
  await put('penalty-served', byHand, undefined, his)
  t.deepEqual(await readBy(accused), ['early', 'order', 'change', 'his charge', 'his answer', 'penalty'])
  t.deepEqual(await readBy(other), ['hers charge', 'hers answer'])
  t.regex((await accused.get(own)).text, /เห็นว่ากระทำผิดวินัยอย่างร้ายแรง/)
  t.is((await accused.get(`${own}/${papers.penalty}?as=word`)).status, 200)
})

test('each view by the accused is recorded in the docket’s audit trail, which the accused cannot read', async (t) => {
  const {accused, head, put, papers, his, id} = await inquiry(t)
  await put('order-served', byHand, undefined, his)
  await accused.get(own)
  await accused.get(`${own}/${papers.order}`)
  const views = async (who: Client) =>
    (await who.getJson(`/trail?subject=Docket&id=${id}&account=${accused.accountId}`)).json().items.length
  t.deepEqual([await views(head), await views(accused)], [2, 0])
})

test('after a password reset, the accused cannot open case documents until staff confirm the account, which is offered only once a document was delivered', async (t) => {
  const {accused, officer, colleague, readBy, put, page, his} = await inquiry(t)
  const taker = await takeOverAccount(await colleague('แอด ระบบ', ['administrator']), accused)
  t.is(findDocketFormUrl(await page(), 'ownAdmission'), '')
  await put('order-served', byHand, undefined, his)
  t.deepEqual(await readBy(taker), [])
  await officer.postJson(findDocketFormUrl(await page(), 'ownAdmission'), {reason: 'เจ้าตัวยืนยันต่อหน้า'})
  t.deepEqual(await readBy(taker), ['early', 'order'])
})

test('the accused sees only their own deadline to object, moved to the next working day', async (t) => {
  const {accused, put, his, hers} = await inquiry(t, '2027-01-08')
  await put('order-served', {way: 'hand', knownOn: '2027-01-09'}, '2027-01-09', his)
  await put('order-served', byHand, undefined, hers)
  const [{due}] = (await accused.getJson(own)).json().matters
  t.deepEqual(
    due.map(({name, lastDay}: Record<string, string>) => [name, lastDay]),
    [['object', '2027-01-18']],
  )
  t.regex((await accused.get(own)).text, /18 มกราคม/)
})
