import test from 'ava'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {proceedingsRowInput, setUpUnrecordedPastMeeting} from '../../../support/modules/committee/proceedings.ts'
import {openRenderedForm} from '../../../support/pages/long-form.ts'

test('a letter to a party or a task’s assignee quotes the resolution verbatim, and gets its document number when it is sent', async (t) => {
  const {
    deps,
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t, {
    items: [agendaItemInput({title: 'ย้ายนายปิติ', parties: 'นายปิติ ยินดี', secrecy: 'secret'})],
  })
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบให้ย้าย'})
  await postAcceptedForm(t, secretary, `${item}/tasks`, {what: 'ทำคำสั่งย้าย', who: 'สำนักงานจังหวัด', dueOn: '31/1/2570'})
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const letters = `/resolutions/${id}/letters`

  const panel = async () =>
    (await secretary.getJson(item)).json().panels.find(({view}: {view: string}) => view.endsWith('_letters')).model
  const {untold} = await panel()
  t.deepEqual(
    untold.map(({name}: {name: string}) => name),
    ['นายปิติ ยินดี', 'สำนักงานจังหวัด'],
  )
  const {list} = (await secretary.getJson(untold[1].href)).json().form
  const drafted = Object.fromEntries(list.map(({name, value}: {name: string; value: string}) => [name, value]))
  t.regex(drafted.text, /^ขอให้ทำคำสั่งย้าย ภายในวันที่ 31 มกราคม พ\.ศ\. 2570\nจึงเรียนมาเพื่อโปรดดำเนินการ/)
  t.regex(drafted.signer, /^chair\./)
  const {name} = await deps.db
    .selectFrom('unit')
    .select('name')
    .where('kind', '=', 'district-office')
    .executeTakeFirstOrThrow()
  const {form} = (await secretary.getJson(`${letters}/new?to=${encodeURIComponent(name)}`)).json()
  t.regex(form.fields.addressee.value, /^นายอำเภอ/, 'a letter to an agency goes to its head')

  const input = {...drafted, concerned: 'สำนักงานจังหวัด', addressee: 'หัวหน้าสำนักงานจังหวัด'}
  const early = await secretary.post(letters, {...input, letter: 'มห 0017.2/55', sentOn: '14/1/2570'})
  t.is(early.status, 422)
  t.regex(extractErrorText(early.text), /ต้องเป็นวันเดียวกับหรือหลังวันที่มีมติ/)
  t.regex(extractErrorText((await secretary.post(letters, {...input, letter: 'มห 1'})).text), /โปรดระบุวันที่ของหนังสือด้วย/)
  await postAcceptedForm(t, secretary, letters, input)
  const {letters: written, untold: left} = await panel()
  t.is(left.length, 1)
  t.is(written[0].sent, null)
  const page = `${letters}/${written[0].edit.split('/').at(-1)}`
  await postAcceptedForm(t, secretary, page, {...input, letter: 'มห 0017.2/55', sentOn: '15/1/2570', version: '1'})
  t.is((await secretary.post(page, {...input, version: '1'})).status, 409, 'changed meanwhile')

  const print = await secretary.get(`${page}/print`)
  for (const text of ['ลับ', 'มห 0017.2/55', '15 มกราคม 2570', 'หัวหน้าสำนักงานจังหวัด', 'เห็นชอบให้ย้าย'])
    t.true(print.text.includes(text), text)
  t.is((await secretary.get(`${page}/print?as=word`)).status, 200)
  const sent = {...input, letter: 'มห 0017.2/55', sentOn: '15/1/2570', version: '2'}
  await postAcceptedForm(t, secretary, page, {...sent, text: 'โปรดรายงานตัวภายในสิบวัน', reason: 'ลืมบอกวันรายงานตัว'})
  const corrected = (await secretary.get(`${page}/print`)).text
  t.regex(corrected, /sheet-notes[\s\S]*ลืมบอกวันรายงานตัว[\s\S]*โปรดรายงานตัวภายในสิบวัน/)
  t.false((await secretary.get(`${page}/print?edition=1`)).text.includes('โปรดรายงานตัวภายในสิบวัน'))
  t.is((await members[0]?.client.get(page))?.status, 403)
  t.is((await members[3]?.client.get(page))?.status, 404, 'whom it concerns hears of it by the letter alone')
})

test('a defeated motion is shown as defeated in the letter to its party, the minutes, the extract and the register', async (t) => {
  const motion = 'ลงโทษปลดออกจากราชการ'
  const {
    deps,
    meeting,
    secretary,
    items: [item = ''],
  } = await setUpMeetingForToday(t, {items: [agendaItemInput({title: 'การลงโทษทางวินัย', proposal: motion})]})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'show', for: '2', against: '4', text: motion})
  const defeated = `ไม่เห็นชอบข้อเสนอต่อไปนี้: ${motion}`
  const vote = 'มีผู้เห็นชอบ 2 เสียง ไม่เห็นชอบ 4 เสียง และไม่มีผู้งดออกเสียง'

  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const written = {concerned: 'ปิติ ยินดี', addressee: 'ปิติ ยินดี', text: 'จึงเรียนมาเพื่อโปรดทราบ'}
  await postAcceptedForm(t, secretary, `/resolutions/${id}/letters`, written)
  const letter = await deps.db.selectFrom('resolutionLetter').select('id').executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  const papers = [
    `/resolutions/${id}/letters/${letter.id}/print`,
    `${meeting}/minutes/print`,
    `${meeting}/minutes/items/${item.split('/').at(-1)}/extract`,
  ]
  for (const path of [...papers, item, '/resolutions']) {
    const {status, text} = await secretary.get(path)
    t.is(status, 200, path)
    t.true(text.includes(defeated), path)
    if (papers.includes(path)) t.true(text.includes(vote) && !text.includes(': ไม่ผ่าน'), path)
  }
})

test('a draft letter follows its tasks until it is edited, and its form then shows the difference', async (t) => {
  const {deps, secretary, items, plain, record, post} = await setUpUnrecordedPastMeeting(t)
  await record({...plain, ...proceedingsRowInput(items[0], {outcome: 'resolved'})})
  const assign = (what: string) => post(`${items[0]}/tasks`, {what, who: 'สมาคมพ่อค้า'})
  await assign('สำรวจ')
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const letters = `/resolutions/${id}/letters`
  const {fields} = (await secretary.getJson(`${letters}/new?to=${encodeURIComponent('สมาคมพ่อค้า')}`)).json().form
  await post(letters, {concerned: 'สมาคมพ่อค้า', addressee: 'นายกสมาคม', text: fields.text.value})
  const letter = () => deps.db.selectFrom('resolutionLetter').selectAll().executeTakeFirstOrThrow()
  const edit = async (typed = {}) =>
    (await openRenderedForm(secretary, `${letters}/${(await letter()).id}`)).submit(typed)
  await assign('รายงาน')
  t.regex((await letter()).text, /สำรวจ.*รายงาน/s)
  t.is(await edit({text: `ด้วยความเคารพ\n${(await letter()).text}`}), 'saved')
  await assign('ประเมิน')
  t.notRegex((await letter()).text, /ประเมิน/)
  t.regex(await edit(), /^422/)
  t.is(await edit({'difference:text': 'apply'}), 'saved')
  t.regex((await letter()).text, /^ด้วยความเคารพ.*ประเมิน/s)
})
