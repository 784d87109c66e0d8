import test, {type ExecutionContext} from 'ava'
import {resolutionRuleSubject} from '#modules/committee/resolution/resolution.rule-subject.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {
  approveMinutesWithCorrections,
  motionText,
  setUpMeetingWithManualClock,
} from '../../../support/modules/committee/meeting-room.ts'
import {agendaItemInput} from '../../../support/modules/committee/meetings.ts'
import {correctVoteInProceedings} from '../../../support/modules/committee/proceedings.ts'
import {startTestMailServer} from '../../../support/services/smtp.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

const lost = {way: 'show', for: '2', against: '4', text: motionText}
const plan = {heldOn: '15/1/2570', startsAt: '13:30', place: 'ห้อง 1'}
const letter = {addressee: 'นายดำ', text: 'เพื่อทราบ', letter: 'มห 1', sentOn: '15/1/2570'}
const hours = {opened: '09:00', ended: '10:00'}

/** Sets up a meeting in progress, with its first agenda item under discussion. */
async function sitting(t: ExecutionContext, agenda?: Parameters<typeof setUpMeetingWithManualClock>[1], there = 6) {
  const office = await setUpMeetingWithManualClock(t, agenda, there)
  const {deps, secretary, meeting, members, committeeId, post} = office
  const [item = ''] = office.items
  const ids = members.map(({id}) => id)
  for (const path of [meeting, item]) await post(`${path}/opening`)
  const idOf = async (table: 'resolution' | 'resolutionLetter') =>
    (await deps.db.selectFrom(table).select('id').executeTakeFirstOrThrow()).id
  return {
    ...{...office, item, ids, idOf},
    html: async (path: string) => (await secretary.get(path)).text,
    facts: async () => (await resolutionRuleSubject.facts(deps, {ids: [await idOf('resolution')]}))[0]?.facts,
    async openNext() {
      const next = await post('/meetings', {committeeId, ...plan})
      await post(`${next}/notice`, {letter: 'มห 2', sentOn: '6/1/2570', version: '1'})
      for (const memberId of ids) await post(`${next}/arrivals`, {memberId})
      await post(`${next}/opening`)
      return next
    },
  }
}

test('a vote that no longer matches the attendance is flagged, and must be corrected before the minutes are sent', async (t) => {
  const {secretary, meeting, item, ids, post, html, facts, versionOf} = await sitting(t)
  const choices = Object.fromEntries(ids.map((id, nth) => [`choice-${id}`, nth < 3 ? 'against' : 'for']))
  const vote = {way: 'by-name', text: motionText, ...choices}
  await post(`${item}/resolution`, {...vote, casting: 'for'})
  for (const step of ['ending', 'minutes']) await post(`${meeting}/${step}`)
  const path = `${meeting}/record`
  const record = {...hours, came: ids.slice(1), reason: 'ผิด', version: await versionOf(path)}
  t.regex((await secretary.post(path, {...record, confirmed: 'none'})).text, /ไม่ตรงกับรายชื่อผู้มาประชุม.*4\.1/)
  await post(path, record)
  t.regex((await secretary.post(`${meeting}/minutes/sending`, {})).text, /4\.1 ไม่ตรงกับรายชื่อผู้มาประชุม/)
  t.true((await html(`${meeting}/minutes`)).includes(`${meeting}/proceedings#item-${item?.slice(-26)}`))
  t.regex(await fetchPrintedDocumentText(secretary, `${meeting}/minutes/print`), /4\.1 ไม่ตรงกับรายชื่อผู้มาประชุม/)
  await correctVoteInProceedings(t, secretary, item, {opponents: ids.slice(1, 3), casting: ''})
  t.notRegex(await fetchPrintedDocumentText(secretary, `${meeting}/minutes/print`), /ไม่ตรงกับรายชื่อผู้มาประชุม/)
  await post(`${meeting}/minutes/sending`)
  t.like(await facts(), {present: 5, votesFor: 3, votesAgainst: 2})
})

test('sent minutes cannot be confirmed while they record a dissent by an absent member', async (t) => {
  const {secretary, meeting, item, ids, post, read, edit, end, openNext, versionOf} = await sitting(t, undefined, 5)
  const vote = {...lost, for: '3', against: '2'}
  await post(`${item}/resolution`, vote)
  await post(`${item}/dissents`, {memberId: ids[4], reason: 'เร็วไป'})
  await end()
  await edit(`${meeting}/record`, {...hours, came: ids.toSpliced(4, 1)})
  const next = await openNext()
  const [{href}] = (await read(next)).agenda[1].items
  await post(`${href}/opening`)
  await post(`${href}/resolution`, {way: 'assent', text: 'รับรอง'})
  const path = `${meeting}/minutes/confirmation`
  const input = {meetingId: next.split('/').at(-1) ?? '', version: await versionOf(path)}
  t.regex((await secretary.post(path, input)).text, /4\.1 ไม่ตรงกับรายชื่อผู้มาประชุม/)
  await correctVoteInProceedings(t, secretary, item, {for: '3', against: '2'})
  await post(path, input)
  t.regex((await secretary.get(`${href}/vote/withdrawal`)).text, /ใช้รับรองรายงาน/)
})

test('correcting the attendance updates the number of members present for a resolution that passed without a vote count', async (t) => {
  const {meeting, item, ids, post, edit, end, facts} = await sitting(t, undefined, 5)
  await post(`${item}/resolution`, {way: 'assent', text: motionText})
  await end()
  await edit(`${meeting}/record`, {...hours, came: ids})
  t.like(await facts(), {present: 6})
})

for (const fate of ['lost', 'deferred', 'never opened'])
  test(`minutes whose confirmation item was ${fate} stay unconfirmed, and appear once on the next agenda`, async (t) => {
    const {secretary, meeting, item, post, read, edit, end, openNext} = await sitting(t)
    await post(`${item}/closing`, {as: 'noted'})
    await end()
    const second = await openNext()
    const [{href}] = (await read(second)).agenda[1].items
    if (fate !== 'never opened') await post(`${href}/opening`)
    if (fate === 'lost') await post(`${href}/resolution`, {...lost, text: 'รับรอง'})
    if (fate === 'deferred') await post(`${href}/closing`, {as: 'deferred'})
    await post(`${second}/ending`)
    const path = `${meeting}/minutes/confirmation`
    t.is((await secretary.get(path)).status, 409)
    const third = await openNext()
    const {agenda} = await read(third)
    t.deepEqual(
      [...agenda[1].items, ...agenda[2].items].map(({title}) => title.slice(-6)),
      ['1/2570', '2/2570'],
    )
    await approveMinutesWithCorrections(t, secretary, third)
    const version = String((await read(path)).form.version)
    t.is((await secretary.post(path, {meetingId: second.split('/').at(-1) ?? '', version})).status, 422)
    await edit(path, {meetingId: third.split('/').at(-1)})
  })

test('an outdated letter is flagged on its item, its email form and the Today page, until it is reissued', async (t) => {
  const {deps, secretary, meeting, item, post, edit, end, html, idOf} = await sitting(t)
  await startTestMailServer(t, deps)
  await post(`${item}/resolution`, {...lost, for: '4', against: '2'})
  await end()
  const id = await idOf('resolution')
  await post(`/resolutions/${id}/letters`, letter)
  const letterId = await idOf('resolutionLetter')
  const pages = [item, `/dispatch/Resolution/${id}/${letterId}`, '/']
  const warned = async () =>
    (await Promise.all(pages.map(html))).map((text) => /หลังออกหนังสือ|แก้ไขหนังสือแจ้งมติให้ตรงกับมติ/.test(text))
  await correctVoteInProceedings(t, secretary, item, lost)
  t.deepEqual(await warned(), [true, true, true])
  await edit(`/resolutions/${id}/letters/${letterId}`, letter)
  t.deepEqual(await warned(), [false, false, false])
  await edit(`${meeting}/number`, {number: '5'})
  t.deepEqual(await warned(), [true, true, true])
  await post(`/resolutions/${id}/letters`, {...letter, letter: 'มห 3'})
  t.deepEqual(await warned(), [true, true, false], 'a new letter has told him')
})

test('a defeated motion is printed before its vote count, and the decision after the count', async (t) => {
  const {secretary, meeting, item, post, end, html, idOf} = await sitting(t)
  const path = `${item}/resolution`
  const vote = {...lost, instead: 'ไม่อนุมัติ'}
  const order = /ย้ายนายดำ[\s\S]{1,120}ไม่เห็นชอบ \d เสียง[\s\S]{1,60}และมีมติว่า ไม่อนุมัติ/
  t.regex((await secretary.post(path, {...vote, confirmed: 'none'})).text, order)
  for (const text of ['ให้ยกคำขอ', 'ให้ระงับการย้าย']) t.is((await secretary.post(path, {...lost, text})).status, 422)
  await post(path, vote)
  await end()
  const letters = `/resolutions/${await idOf('resolution')}/letters`
  await post(letters, letter)
  for (const paper of [`${letters}/${await idOf('resolutionLetter')}`, `${meeting}/minutes`])
    t.regex(await html(`${paper}/print`), order)
})

test('members who voted for a defeated motion are treated as dissenting from the committee’s decision', async (t) => {
  const {secretary, item, ids, post, end, facts} = await sitting(t)
  const choices = Object.fromEntries(ids.map((id, nth) => [`choice-${id}`, nth < 2 ? 'for' : 'against']))
  const vote = {way: 'by-name', text: motionText, ...choices}
  await post(`${item}/resolution`, vote)
  t.like(await facts(), {dissentersWithoutReason: undefined})
  t.is((await secretary.post(`${item}/dissents`, {memberId: ids[0] ?? ''})).status, 422)
  for (const memberId of ids.slice(0, 2)) await post(`${item}/dissents`, {memberId, withoutReason: 'yes'})
  t.like(await facts(), {dissentersWithoutReason: 2})
  t.is((await secretary.post(`${item}/dissents`, {memberId: ids[5] ?? '', reason: 'เร็วไป'})).status, 422)
  for (const memberId of ids.slice(0, 2)) await post(`${item}/dissents`, {memberId, reason: 'ควรย้าย'})
  t.regex(JSON.stringify(await end()), /มีความเห็นแย้งว่า ควรย้าย/)
  await correctVoteInProceedings(t, secretary, item, {text: `${motionText} ไปอำเภอเมือง`})
  t.like(await facts(), {dissentersWithoutReason: 0})
})

test('ending a meeting closes an open announcement item, and the minutes name the member elected to preside', async (t) => {
  const {secretary, meeting, item, member, end, read} = await sitting(t, [agendaItemInput({part: '1'})])
  for (const nth of [0, 1]) await member('departures', nth)
  await member('presider', 2)
  t.regex((await end()).parts[0].items[0].paragraphs.join(), /นางสาวมาลี รักไทย เป็นประธานในที่ประชุมสำหรับเรื่องนี้/)
  t.is((await read(item)).badge.label, 'เลื่อนไปครั้งหน้า')
  const word = await fetch(`${secretary.url}${meeting}/minutes/print?as=word`, {
    headers: {cookie: secretary.cookie ?? ''},
  })
  const paragraphs = (await readWordXml(await word.bytes())).split('</w:p>')
  t.regex(paragraphs.find((xml) => xml.includes('>1.1')) ?? '', /<w:keepNext\/>/)
})

test('an agenda item from a cancelled meeting is labelled as carried over, not as a follow-up to an earlier discussion', async (t) => {
  const {meeting, committeeId, post, read, edit} = await setUpMeetingWithManualClock(t, undefined, 0)
  await edit(`${meeting}/cancellation`, {})
  const {agenda} = await read(await post('/meetings', {committeeId, ...plan}))
  t.regex((await read(agenda[3].items[0].href)).from.label, /^ยกมาจาก.*ไม่ได้ประชุม/)
})
