import test from 'ava'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

type Shown = {name: string; badge: {label: string}; times: string[]}

test('after a meeting, the meeting room page shows each member’s arrival and departure times and the quorum at the start', async (t) => {
  const {meeting, secretary, members} = await setUpMeetingForToday(t, {there: 4})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const {quorum, members: shown} = (await secretary.getJson(`${meeting}/room`)).json()
  t.regex(quorum.title, /^ครบองค์ประชุมเมื่อเวลา \d\d:\d\d น\. โดยมีผู้มาประชุม 4 คน จากผู้มีสิทธิ 6 คน \(ต้องมีอย่างน้อย 3 คน\)/)
  t.regex(quorum.text, new RegExp(`${members[0]?.name} เป็นประธาน`))
  t.deepEqual(
    shown.map(({badge}: Shown) => badge.label),
    [...Array(4).fill('มาประชุม'), 'ไม่มาประชุม', 'ไม่มาประชุม'],
  )
  t.regex(shown[0].times[0], /^\d\d:\d\d–\d\d:\d\d น\.$/)
})

test('a meeting that failed for lack of a quorum still shows how many members came', async (t) => {
  const {meeting, secretary} = await setUpMeetingForToday(t, {there: 2})
  await postAcceptedForm(t, secretary, `${meeting}/failure`)
  const {quorum} = (await secretary.getJson(`${meeting}/room`)).json()
  t.regex(quorum.title, /^ไม่ครบองค์ประชุมเมื่อเวลา .* โดยมีผู้มาประชุม 2 คน จากผู้มีสิทธิ 6 คน/)
})
