import test from 'ava'
import type {Client} from '../../../support/app.ts'
import {setUpMeetingWithResolution} from '../../../support/modules/committee/assignments.ts'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {downloadWorkbookAsCsv} from '../../../support/modules/integrity/traces.ts'

type Group = {href: string | null; links: {href: string}[]}

/** Opens a list in every order and grouping, with its filter form and workbooks. Returns the totals and all the text. */
async function readArrangements(client: Client, path: string) {
  const {columns, arrange} = (await client.getJson(`${path}?panel=count`)).json()
  const groups: Group[] = arrange?.panel.groups ?? []
  const hrefs = [
    ...[`${path}?panel=filters`, `${path}?countBy=committee`],
    ...columns.map(({sort}: {sort: {href: string}}) => sort.href),
    ...groups.map(({href, links}) => href ?? links[0]?.href),
  ]
  const totals = new Set<number>()
  let text = ''
  for (const href of hrefs) {
    const answer = await client.getJson(href)
    totals.add(answer.json().total)
    text += answer.text + (await downloadWorkbookAsCsv(client, href.replace('?', '/export.xlsx?'))).text
  }
  return [[...totals], text] as const
}

test('rows, counts, filters and workbooks hide a secret item’s resolution and tasks from the member whom it concerns', async (t) => {
  const title = 'ย้ายปิติไปต่างอำเภอ'
  const secret = {title, secrecy: 'secret', parties: 'นายปิติ ยินดี'}
  const {secretary, members, give} = await setUpMeetingWithResolution(t, secret)
  await give()
  for (const path of ['/resolutions', '/resolutions/tasks'])
    for (const [client, count] of [
      [secretary, 1],
      [members[3]!.client, 0],
    ] as const) {
      const [totals, text] = await readArrangements(client, path)
      t.deepEqual([totals, text.includes(title)], [[count], count > 0], path)
    }
})

test('a completed task leaves the list, and a filter by its completion finds it again', async (t) => {
  const {secretary, give} = await setUpMeetingWithResolution(t)
  const form = (await give()).replace('/assignments', '/resolutions')
  await postAcceptedForm(t, secretary, form, {doneOn: '15/1/2570', outcome: 'แจ้งแล้ว', version: '1'})
  const count = async (query: string) => (await secretary.getJson(`/resolutions/tasks?${query}`)).json().total
  t.deepEqual(
    await Array.fromAsync(['', 'show=done', 'in.doneOn=thisMonth', 'is.state=done', 'in.doneOn=lastMonth'], count),
    [0, 1, 1, 1, 0],
  )
})

test('attendance tells present, substituted, excused and absent members apart, and is unknown for paper minutes', async (t) => {
  const {secretary, members, meeting, committeeId} = await setUpMeetingForToday(t, {
    kind: 'working-group',
    items: [],
    there: 3,
  })
  const read = async (query = '') => (await secretary.getJson(`/meetings/attendance?${query}`)).json()
  await postAcceptedForm(t, secretary, `${meeting}/substitutes`, {memberId: members[3]!.id, substitute: 'นายแทน ตัวจริง'})
  await postAcceptedForm(t, secretary, `${meeting}/members/${members[4]!.id}/reply`, {answer: 'cannot', reason: 'ป่วย'})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  t.deepEqual((await read()).items, [], 'the meeting is not over')
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const paper = {committeeId, number: '9', doneOn: '1/12/2569', signer: 'นายสมชาย ใจดี'}
  await postAcceptedForm(t, secretary, '/meetings/from-paper', {...paper, 'title-1': 'ภัยแล้ง', 'text-1': 'สำรวจ'})

  const {items} = await read()
  const presenceOf = ({name}: {name: string}) =>
    items.flatMap((item: {member: string; presence: string | null}) => (item.member === name ? item.presence : []))
  t.deepEqual(members.slice(2).map(presenceOf), [
    ['มาประชุม', null],
    ['ส่งผู้แทน', null],
    ['ลาประชุม', null],
    ['ขาดประชุม', null],
  ])
  const {total} = (await read('countBy=member&measure=avg:rate')).summary
  t.deepEqual([total.count, total.cells[1].value], [12, 50])
  t.regex(total.cells[1].lacks, /6/)
  t.is((await read('in.heldOn=lastFiscalYear')).total, 0, 'December 2569 is in the fiscal year 2570')
})

test('the register and its workbook match words in any order, abbreviations and quoted phrases', async (t) => {
  const title = 'การคัดเลือกข้าราชการพลเรือนดีเด่น'
  const {secretary} = await setUpMeetingWithResolution(t, {title})
  const counts = {'ข้าราชการ ดีเด่น': 1, 'พัสดุ ดีเด่น': 1, 'ขรก. ดีเด่น': 1, '"': 1, '"ข้าราชการ ดีเด่น"': 0, 'ลูกจ้าง ดีเด่น': 0}
  for (const [q, count] of Object.entries(counts)) {
    const query = new URLSearchParams({q})
    t.is((await secretary.get(`/resolutions?${query}`)).text.includes(title), count > 0, q)
    t.is(
      (await downloadWorkbookAsCsv(secretary, `/resolutions/export.xlsx?${query}`)).text.includes(title),
      count > 0,
      q,
    )
  }
})
