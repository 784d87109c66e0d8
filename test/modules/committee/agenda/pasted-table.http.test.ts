import test from 'ava'
import {downloadBytes} from '../../../support/formats/pdf.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

test('a pasted table keeps its columns from the item to the minutes, and a recused member sees none of it', async (t) => {
  const table = 'อำเภอ\tงบลงทุน\tตรวจแล้ว\nดอนตาล\t1,250\t\uf0fc\n<b>หว้านใหญ่\t\t'
  const {secretary, members, meeting, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput({background: table, proposal: table, parties: 'ปิติ ยินดี'})],
    there: 5,
  })
  const [item = ''] = items
  for (const step of [`${meeting}/opening`, `${item}/opening`]) await postAcceptedForm(t, secretary, step)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบตามที่เสนอ', version: '1'})
  for (const step of ['ending', 'minutes', 'minutes/sending'])
    await postAcceptedForm(t, secretary, `${meeting}/${step}`)

  // The test reads the agenda as a member who is not recused. The secretary's printout is distributed to everyone,
  // including the recused member, so it omits this item's content.
  const reader = members.find(({name}) => !name.includes('ปิติ'))!.client
  const sheets = [`${meeting}/print`, `${meeting}/minutes/print`]
  for (const path of [item, `${meeting}/minutes`, ...sheets]) {
    const {text} = await reader.get(path)
    for (const cell of ['>อำเภอ</th>', '>1,250</td>', '>✓</td>', '>&lt;b&gt;หว้านใหญ่</td>'])
      t.is(text.split(cell).length - 1, 2, `${path} ${cell}`)
  }
  const recused = members.find(({name}) => name.includes('ปิติ'))!.client
  for (const path of sheets) {
    t.regex(await readWordXml(await downloadBytes(reader, `${path}?as=word`)), /<w:tbl>.*1,250.*<\/w:tbl>/s)
    const {status, text} = await recused.get(path)
    t.is(status, 200)
    t.notRegex(text, /งบลงทุน|ดอนตาล|1,250|<\/?table/)
  }
})
