import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {createBucketIndex} from '#core'
import {runJobs} from '#services/jobs'
import {thaiDigits} from '#thai'
import {parseEnteredPageNumber} from '../../../../src/modules/committee/agenda/pack-page.ts'
import type {Client} from '../../../support/app.ts'
import {buildPdfUpload, downloadPdfPages} from '../../../support/formats/pdf.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {secretItemPattern, setUpMeetingWithEnclosures} from '../../../support/modules/committee/packs.ts'
import {lastPathSegment, setPackPageLabels} from '../../../support/modules/committee/page-labels.ts'
import {buildSearchUrl, runSearchIndexJob, searchResultUrls} from '../../../support/services/search.ts'

const model = async (client: Client, path: string) => (await client.getJson(path)).json()
const titles = async (client: Client, item: string) =>
  (await model(client, item)).papers.map(({title}: {title: string}) => title)
const nameAt = async (client: Client, path: string) =>
  decodeURIComponent((await client.get(path)).headers.get('content-disposition')?.split("''")[1] ?? '')
const corrected = async () => ({...(await buildPdfUpload('ใหม่.pdf', 'ก')), field: 'file'})

async function numbered(t: ExecutionContext) {
  const office = await setUpMeetingWithEnclosures(t)
  const {deps, secretary, meeting, first, secret, last} = office
  const [paper] = (await model(secretary, first)).papers
  const [secretPaper] = (await model(secretary, secret)).papers
  await setPackPageLabels(deps, meeting, {
    contents: '2',
    [lastPathSegment(first)]: '3 4',
    [paper.id]: '5 5ก',
    [lastPathSegment(secret)]: '6',
    [secretPaper.id]: '7 8 9',
    [lastPathSegment(last)]: '10',
    [`minutes-${lastPathSegment(last)}`]: '11 12',
  })
  return {...office, paper, secretPaper}
}

test('a page number is parsed with Thai or Arabic digits, a prefix or a letter suffix', async (t) => {
  const ways = fc.tuple(
    fc.constantFrom('', 'หน้า ', 'P. ', '0'),
    fc.integer({min: 1, max: 9999}),
    fc.constantFrom('', 'ก', ' ขก', 'ก/1'),
  )
  await fc.assert(
    fc.property(ways, ([word, number, letters]) =>
      [`${number}`, thaiDigits(`${number}`)].every(
        (digits) => parseEnteredPageNumber(word + digits + letters) === number + letters.trim(),
      ),
    ),
    {seed: 1},
  )
  for (const typed of ['', 'ก', '-1', '<b>', '9'.repeat(99)]) t.is(parseEnteredPageNumber(typed), null)
})

test('the viewer shows the pack’s page numbers and jumps to a page, or explains why the page is unavailable', async (t) => {
  const {deps, secretary, member, recused, meeting, first, secret, last, paper, secretPaper} = await numbered(t)
  t.regex((await member.client.get(meeting)).text, /หน้า 3–4.*หน้า 5–5ก.*ไปที่หน้า/s)
  t.regex((await member.client.get(first)).text, /หน้า 3–4.*ไปที่หน้า.*หน้า 5<.*หน้า 5ก</s)
  t.like(await model(member.client, last), {minutesPages: '11–12', papers: [{sheets: [{label: 'หน้า 1 ของไฟล์'}]}]})
  const go = (page: string, {client} = member) => client.get(`${meeting}/page?number=${encodeURIComponent(page)}`)
  const places = {
    2: `${meeting}#agenda`,
    4: first,
    '๕ ก': `${first}#paper-${paper.id}-2`,
    9: `${secret}#paper-${secretPaper.id}-3`,
    10: last,
    12: last,
  }
  for (const [page, place] of Object.entries(places)) t.is((await go(page)).location, place)
  for (const page of ['6', '9']) {
    const {text} = await go(page, recused)
    t.regex(text, /อยู่ในเรื่องที่ 4\.2 ซึ่งท่านไม่มีสิทธิ์อ่าน/)
    t.false(secretItemPattern.test(text) || text.includes(lastPathSegment(secret)))
  }
  t.regex((await go('99')).text, /ไม่มีหน้า 99/)
  t.regex((await go('<b>')).text, /โปรดพิมพ์เลขหน้า.*value="&lt;b&gt;"/s)
  await postAcceptedForm(t, secretary, `${last}/withdrawal`, {reason: 'ยังไม่พร้อม', version: '1'})
  await postAcceptedForm(t, secretary, `${first}/papers/${paper.id}/removal`)
  for (const page of ['5', '10']) t.regex((await go(page)).text, /ถูกถอนหรือแทนที่แล้ว/)
  t.is((await model(member.client, last)).packPages, null)
  await setPackPageLabels(deps, meeting, {})
  t.regex((await go('4')).text, /ยังไม่มีเลขหน้า/)
})

test('a search result shows the page number of the match, unless the file’s text was stored without page breaks', async (t) => {
  const {deps, member, meeting, first, paper} = await numbered(t)
  const store = (text: string) =>
    deps.db.updateTable('fileRendition').set({text}).where('fileId', '=', paper.id).execute()
  const hit = async (q: string) => {
    const {href, under} = (await model(member.client, buildSearchUrl(q, {kind: 'enclosures'}))).groups[0].items.at(-1)
    return [href.replace(`${first}#paper-${paper.id}`, ''), /^หน้า.*?(?= ·)/.exec(under)?.[0]]
  }
  await store('ตารางน้ำหนักคะแนน\fเกณฑ์สมรรถนะ ตาราง\f')
  t.deepEqual(await hit('ตาราง สมรรถนะ'), ['-2', 'หน้า 5ก'])
  t.deepEqual(await hit('น้ำหนักคะแนนเกณฑ์'), ['-1', 'หน้า 5'])
  t.deepEqual(await hit('เอกสาร'), ['', undefined])
  await setPackPageLabels(deps, meeting, {})
  t.deepEqual(await hit('สมรรถนะ'), ['-2', 'หน้า 2 ของไฟล์'])
  await store('ตารางน้ำหนักคะแนน เกณฑ์สมรรถนะ')
  t.deepEqual(await hit('สมรรถนะ'), ['', undefined])
})

test('enclosure titles are entered on upload and edited together, and appear in the agenda, pack and search', async (t) => {
  const {deps, secretary, member, meeting, first, pack} = await setUpMeetingWithEnclosures(t)
  const files = [await buildPdfUpload('scan_01.pdf', 'ก'), await buildPdfUpload('scan_02.pdf', 'ข')]
  const attach = async (fileTitles: string) => (await secretary.upload(`${first}/papers`, {fileTitles}, files)).status
  t.deepEqual(
    [await attach('ชื่อเดียว'), await attach(`ก\n${'ข'.repeat(241)}`), await attach('คำสั่งที่ 5/2570\r\nพิมพ์ผิด')],
    [422, 422, 303],
  )
  t.is((await searchResultUrls(member.client, 'พิมพ์ผิด')).length, 1)
  await runSearchIndexJob(deps)
  const {papers, retitle} = await model(secretary, first)
  t.regex((await secretary.get(retitle)).text, /scan_02\.pdf.*value="พิมพ์ผิด"/s)
  const form = {[`title-${papers[0].id}`]: 'บัญชีจัดสรร', [`title-${papers[2].id}`]: '', version: '1'}
  t.is((await member.client.post(retitle, form)).status, 403)
  await postAcceptedForm(t, secretary, retitle, form)
  t.is((await secretary.post(retitle, form)).status, 409)
  await postAcceptedForm(t, secretary, retitle, {...form, version: '2'})
  t.is((await model(member.client, meeting)).changes.length, 2, 'saving the same titles tells nobody')
  t.deepEqual(await titles(member.client, first), ['4.1-1 บัญชีจัดสรร', '4.1-2 คำสั่งที่ 5/2570', '4.1-3 scan 02'])
  t.regex((await member.client.get(meeting)).text, /บัญชีจัดสรร/)
  t.notRegex((await member.client.get(`${meeting}/print?edition=1`)).text, /บัญชีจัดสรร/, 'it went out before')
  t.regex((await downloadPdfPages(member.client, pack))[1] ?? '', /4\.1-1 บัญชีจัดสรร\s/)
  t.like((await model(member.client, buildSearchUrl('จัดสรร'))).groups, [{items: [{title: 'บัญชีจัดสรร'}]}])
  t.deepEqual(await searchResultUrls(member.client, 'พิมพ์ผิด'), [])
})

test('an enclosure’s title is encrypted with its file, and is kept when the file is replaced or carried over', async (t) => {
  const {
    deps,
    secretary,
    committeeId,
    meeting,
    items: [item = ''],
  } = await setUpMeetingForToday(t, {there: 0})
  await secretary.upload(`${item}/papers`, {fileTitles: 'สำนวนแรก'}, await buildPdfUpload('1.pdf', 'ก'))
  const readable = async () =>
    JSON.stringify([
      await deps.db.selectFrom('file').selectAll().execute(),
      await deps.db.selectFrom('fileRendition').selectAll().execute(),
      (await model(secretary, item)).history,
    ])
  t.regex(await readable(), /สำนวนแรก.*สานวนแรก.*สำนวนแรก/)
  await postAcceptedForm(t, secretary, `${item}/edit`, agendaItemInput({secrecy: 'secret', version: '1'}))
  await secretary.upload(`${item}/papers`, {fileTitles: 'สำนวนผิด'}, await buildPdfUpload('2.pdf', 'ข'))
  const {papers, retitle} = await model(secretary, item)
  await postAcceptedForm(t, secretary, retitle, {[`title-${papers[1].id}`]: 'สำนวนหลัง', version: '2'})
  await secretary.upload(papers[0].replace, {}, await corrected())
  await postAcceptedForm(t, secretary, `${meeting}/cancellation`, {reason: 'ประธานติดราชการ', version: '2'})
  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '25/2/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  t.regex((await secretary.get(next)).text, /สำนวนแรก.*สำนวนหลัง/s)
  t.notRegex(await readable(), /นวน(แรก|ผิด|หลัง)/)
})

test('the file name of a secret download contains only its number, classification and meeting', async (t) => {
  const {secretary, member, meeting, secret, secretPaper} = await numbered(t)
  const rest = 'เอกสารลับ ประชุมครั้งที่ 1-2570 25 ม.ค. 2570'
  t.is(await nameAt(member.client, secretPaper.href), `4.2-1 ${rest}.pdf`)
  await secretary.upload(secretPaper.replace, {}, await corrected())
  t.is(await nameAt(member.client, secretPaper.href), `4.2-1 ฉบับเดิม 1 ${rest}.pdf`)
  await postAcceptedForm(t, secretary, `${meeting}/pack/paper`, {memberId: member.id})
  t.is(await nameAt(secretary, `${secret}/copies/print?as=word`), `4.2 ${rest}.docx`)
  await postAcceptedForm(t, member.client, `${secret}/note`, {text: 'ถามพยาน', was: ''})
  t.is(await nameAt(member.client, `${meeting}/notes?as=word`), `บันทึกส่วนตัว ${rest}.docx`)
})

test('the pack viewer starts at the first agenda item with content, and says so if an item has no proposal to consider', async (t) => {
  const {secretary, committeeId, members} = await setUpCommitteeWithMembers(t, {members: 4})
  const {client} = members[1]!
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้องประชุม'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const add = (fields: Record<string, string>) =>
    postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput(fields))
  const heading = await add({part: '1', kind: '', proposal: ''})
  const report = await add({part: '3', kind: '', proposal: '', background: 'ผลการดำเนินงาน'})
  const proposal = await add({})
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  t.like(await model(client, meeting), {main: {href: report}, reading: {first: report}})
  t.regex((await client.get(heading)).text, /ไม่มีข้อเสนอให้พิจารณา.*ไม่มีเอกสารให้อ่าน/s)
  t.like((await model(client, report)).withoutProposal, {isHeadingOnly: false, next: {href: proposal}})
  t.is((await model(client, proposal)).withoutProposal, null)
})

test('the search index keeps no fragment of an enclosure whose item became secret', async (t) => {
  const {deps, secretary, first, last} = await setUpMeetingWithEnclosures(t)
  await runJobs(deps)
  await runSearchIndexJob(deps)
  const index = () => createBucketIndex('searchTrigram', 18)
  t.is((await index().find(deps.db, 'สมร')).length, 1)
  const {version} = (await model(secretary, `${first}/edit`)).form
  await postAcceptedForm(t, secretary, `${first}/edit`, agendaItemInput({secrecy: 'secret', version: String(version)}))
  await runSearchIndexJob(deps)
  t.is((await index().find(deps.db, 'สมร')).length, 0)
  t.regex((await searchResultUrls(secretary, 'การเสนอ', {kind: 'enclosures'})).join(), new RegExp(last))
})
