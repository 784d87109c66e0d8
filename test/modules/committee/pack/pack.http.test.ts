import test from 'ava'
import {getDocumentProxy} from 'unpdf'
import {runJobs, scheduleJob} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {onceOf} from '../../../support/database.ts'
import {
  buildPdfUpload,
  buildTestPdf,
  download,
  downloadBytes,
  downloadPdfPages,
  extractPdfPages,
} from '../../../support/formats/pdf.ts'
import {agendaItemInput, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  attachItemEnclosures,
  buildWordUpload,
  findPrintedPageNumber,
  secretItemPattern,
  setUpMeetingWithEnclosures,
} from '../../../support/modules/committee/packs.ts'
import {createTestPerson} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {createApiClient} from '../../../support/services/tokens.ts'

const model = async (client: Client, path: string) => (await client.getJson(path)).json()

test('each member’s pack contains only what they may read, with shared page numbers, and secret pages show their name and copy number', async (t) => {
  const {deps, unitId, nobody, secretary, chair, member, recused, pack, secret} = await setUpMeetingWithEnclosures(t)
  const whole = await downloadPdfPages(member.client, pack)
  t.is(whole.length, 11)
  t.regex(whole[0] ?? '', /ครั้งที่ 1\/2570.*จัดทำครั้งที่ 1/s)
  t.regex(whole[1] ?? '', /4\.1 กรอบการประเมิน\s+3\s+4\.1-1 เอกสาร\s+4\s+4\.2 เรื่องลับ\s+6\s+4\.3 ข้าราชการดีเด่น\s+10/)
  const stamped = (pages: string[], stamp: string) => pages.flatMap((page, at) => (page.includes(stamp) ? at + 1 : []))
  t.deepEqual(stamped(whole, `ฉบับที่ 1 ${member.name}`), [6, 7, 8, 9])
  t.deepEqual(
    whole.flatMap((page, at) => (secretItemPattern.test(page) ? at + 1 : [])),
    [6, 7, 8, 9],
  )
  const chairs = await downloadPdfPages(chair.client, pack)
  t.deepEqual(stamped(chairs, `ฉบับที่ 2 ${chair.name}`), [6, 7, 8, 9])
  t.deepEqual(stamped(chairs, member.name), [])
  t.deepEqual(await downloadPdfPages(member.client, pack), whole, 'his copy keeps its number')

  const file = await downloadBytes(recused.client, pack)
  const without = await extractPdfPages(file)
  t.is(without.length, 8)
  t.notRegex(without.join() + JSON.stringify(await (await getDocumentProxy(file)).getOutline()), secretItemPattern)
  t.regex(without[5] ?? '', /เรื่องที่ 4\.2 ไม่แสดงให้ท่าน/)
  for (const pages of [whole, without]) t.is(findPrintedPageNumber(pages, 'รายชื่อผู้ได้รับการเสนอ'), '11')

  const {copies, history} = await model(secretary, secret)
  t.like(copies, {takeBack: null, rows: [{number: 1, name: member.name, electronic: true}, {number: 2}]})
  t.is(history.filter(({what}: {what: string}) => what === 'ดาวน์โหลดเอกสารการประชุมที่มีเรื่องนี้').length, 3)
  t.notRegex(JSON.stringify((await model(chair.client, secret)).history), new RegExp(member.name))
  const stranger = await createTestPerson(deps, {roles: ['hr-head'], unitId})
  t.is((await nobody.as(stranger.cookie).get(pack)).status, 404)
})

test('a secret item is omitted from the pack of a member recused after their first download, and always for an API token', async (t) => {
  const {secretary, member, chair, pack, secret} = await setUpMeetingWithEnclosures(t)
  t.regex((await downloadPdfPages(member.client, pack)).join(), secretItemPattern)
  const parties = member.name
  await postAcceptedForm(
    t,
    secretary,
    `${secret}/edit`,
    agendaItemInput({title: 'การลงโทษทางวินัย', secrecy: 'secret', parties, version: '1'}),
  )
  t.notRegex((await downloadPdfPages(member.client, pack)).join(), secretItemPattern)

  const {secret: token} = await createApiClient(chair.client)
  const answer = await fetch(chair.client.url + pack, {headers: {authorization: `Bearer ${token}`}})
  const text = (await extractPdfPages(await answer.bytes())).join()
  t.regex(text, /เรื่องที่ 4\.2 ไม่มีในเล่มนี้/)
  t.notRegex(text, secretItemPattern)
})

test('the secretary can print a member’s meeting pack, which includes secret pages only once a numbered copy is registered for that member', async (t) => {
  const {secretary, member, recused, meeting, pack, secret} = await setUpMeetingWithEnclosures(t)
  t.notRegex(
    (await downloadPdfPages(secretary, `${pack}?member=${member.id}`)).join(),
    secretItemPattern,
    'no copy is entered yet',
  )
  for (const {id} of [member, member, recused])
    t.is(await postAcceptedForm(t, secretary, `${meeting}/pack/paper`, {memberId: id}), `${meeting}/pack?member=${id}`)
  const {copies} = await model(secretary, secret)
  t.is(copies.rows.length, 1)
  t.like(copies, {takeBack: `${secret}/copies/returns`, rows: [{name: member.name, electronic: false}]})
  t.regex(
    (await downloadPdfPages(secretary, `${pack}?member=${member.id}`))[6] ?? '',
    new RegExp(`ฉบับที่ 1 ${member.name}`),
  )
  t.regex((await downloadPdfPages(secretary, `${pack}?member=${recused.id}`))[5] ?? '', /ไม่แสดงให้ท่าน/)
  t.regex((await downloadPdfPages(secretary, pack))[6] ?? '', /ฉบับฝ่ายเลขานุการ นางเลขา/)

  t.is((await recused.client.get(`${pack}?member=${member.id}`)).status, 403)
  t.is((await recused.client.post(`${meeting}/pack/paper`, {memberId: member.id})).status, 403)
  t.is((await secretary.get(`${pack}?member=x`)).status, 404)
  t.is((await secretary.post(`${meeting}/pack/paper`, {memberId: recused.accountId})).status, 422)
})

test('one form registers the paper packs of all members, and leads to a PDF for each', async (t) => {
  const {secretary, members, recused, meeting, pack, secret} = await setUpMeetingWithEnclosures(t)
  const path = `${meeting}/pack/paper`
  const {options} = (await model(secretary, path)).form.fields.memberId
  t.true(options.every(({selected}: {selected: boolean}) => selected))
  const memberId = members.map(({id}) => id)
  for (const wrong of [[], [...memberId, 'x']]) t.is((await secretary.post(path, {memberId: wrong})).status, 422)
  const page = (await secretary.post(path, {memberId})).location ?? ''
  t.is(page, `${meeting}/pack?seats=1111`, 'short enough to be stored for a large committee')
  t.deepEqual(
    (await model(secretary, page)).copies.map(({file}: {file: string}) => file),
    memberId.map((id) => `${pack}?member=${id}`),
  )
  t.deepEqual(
    (await model(secretary, secret)).copies.rows.map(({name}: {name: string}) => name),
    members.filter((each) => each !== recused).map(({name}) => name),
  )
  t.is((await recused.client.get(page)).status, 403)
  t.is((await secretary.get(page.replace('/pack', '/pack.pdf'))).status, 404)
})

test('a password-protected or corrupt PDF is reported on upload and only listed in the pack; a picture is merged and a Word file is attached', async (t) => {
  const {deps, secretary, member, last, secret, pack} = await setUpMeetingWithEnclosures(t)
  const locked = {field: 'files', name: 'ล็อก.pdf', bytes: await buildTestPdf(['ก'], {userPassword: 'x'})}
  const broken = {field: 'files', name: 'เสีย.pdf', bytes: sampleFileBytes.pdf}
  const picture = {field: 'files', name: 'ภาพ.png', bytes: sampleFileBytes.png}
  const sent = await secretary.upload(`${last}/papers`, {}, [
    locked,
    broken,
    picture,
    await buildWordUpload('ร่าง.docx', 'ก'),
  ])
  const flash = sent.headers.get('set-cookie')?.split(';')[0]
  const page = await secretary.as(`${secretary.cookie}; ${flash}`).get(last)
  t.regex(page.text, /“ล็อก\.pdf” ตั้งรหัสผ่านไว้ และ “เสีย\.pdf” เสีย/)
  await attachItemEnclosures(t, secretary, secret, await buildWordUpload('ร่างลับ.docx', 'ก'))

  const file = await downloadBytes(member.client, pack)
  const pages = await extractPdfPages(file)
  t.regex(pages[1] ?? '', /ล็อก \(ตั้งรหัสผ่านไว้.*เสีย \(เปิดไม่ได้.*ภาพ\s+12.*ร่าง\.docx \(แนบอยู่ในไฟล์นี้/s)
  t.is(pages.length, 12)
  const attached = (await (await getDocumentProxy(file)).getAttachments()) ?? {}
  const files = attached instanceof Map ? [...attached.values()] : Object.values(attached)
  t.deepEqual(
    files.map(({filename}) => filename),
    ['4.3-5 ร่าง.docx'],
  )

  const [{id}] = (await model(secretary, last)).papers
  await deps.db
    .updateTable('fileChunk')
    .set({bytes: Buffer.from('x')})
    .where('fileId', '=', id)
    .execute()
  await postAcceptedForm(t, secretary, `${last}/edit`, agendaItemInput({version: '1'}))
  const damaged = await downloadPdfPages(member.client, pack)
  t.regex(damaged[10] ?? '', /4\.3-1 เอกสาร \(เปิดไม่ได้/)
  t.is(damaged.length, 12)
})

onceOf(test)('the pack’s page shows progress until the pack is ready', async (t) => {
  const {member, meeting, pack} = await setUpMeetingWithEnclosures(t)
  let page = await model(member.client, `${meeting}/pack`)
  while (page.progress) page = await model(member.client, `${meeting}/pack`)
  t.is(page.file, pack)
  t.regex(page.size, /^\d+ kB$/)
  t.is((await download(member.client, pack)).headers.get('content-type'), 'application/pdf')
})

test('a corrected enclosure replaces the old one in a new pack version, which the Today page announces until it is seen', async (t) => {
  const {secretary, member, recused, meeting, first, secret, pack} = await setUpMeetingWithEnclosures(t)
  await attachItemEnclosures(t, secretary, first, await buildPdfUpload('ภาคผนวก.pdf', 'ภาคผนวก ก'))
  const [old] = (await model(secretary, first)).papers
  const corrected = {...(await buildPdfUpload('แก้ไข.pdf', 'ตารางที่แก้แล้ว')), field: 'file'}
  t.is((await member.client.upload(old.replace, {}, corrected)).status, 403)
  t.is((await secretary.upload(old.replace.replace(first, secret), {}, corrected)).status, 404)
  t.is((await secretary.upload(old.replace, {}, corrected)).status, 303)
  t.is((await secretary.upload(old.replace, {}, corrected)).status, 409)
  const {papers} = await model(member.client, first)
  t.like(papers, [{number: '4.1-1', name: 'แก้ไข.pdf', earlier: [{href: old.href}]}, {number: '4.1-2'}])
  t.regex((await downloadPdfPages(member.client, old.href)).join(), /ตารางน้ำหนักคะแนน/)
  const text = (await downloadPdfPages(member.client, pack)).join()
  t.regex(text, /จัดทำครั้งที่ 3.*ตารางที่แก้แล้ว.*ภาคผนวก ก/s)
  t.notRegex(text, /ตารางน้ำหนักคะแนน/)
  t.notRegex(text, /4\.1-1\s+แก้ไข/, 'it keeps the title of the agenda')

  const seen = (await model(member.client, meeting)).unseen.seen
  await attachItemEnclosures(t, secretary, secret, await buildPdfUpload('สำนวนเพิ่ม.pdf', 'ก'))
  const changed = async (client: Client) => {
    const today = (await client.get('/')).text
    return [first, secret].filter((item) => today.includes(`href="${item}"`))
  }
  t.deepEqual(await changed(member.client), [first, secret])
  t.deepEqual(await changed(recused.client), [first])
  await postAcceptedForm(t, member.client, seen.action, {upTo: seen.hidden[0].value})
  t.deepEqual(await changed(member.client), [secret], 'it came after he had opened the page')
  t.deepEqual(await changed(recused.client), [first])
  await postAcceptedForm(t, secretary, seen.action, {upTo: seen.hidden[0].value})
  t.deepEqual(await changed(recused.client), [first], 'the secretary acknowledges nothing for a member')

  await postAcceptedForm(t, secretary, `${first}/papers/${papers[0].id}/removal`)
  t.is((await member.client.get(old.href)).status, 404, 'its earlier version goes with it')
})

test('the agenda lists the enclosures, and a downloaded enclosure has its number in the file name', async (t) => {
  const {secretary, member, meeting, first, last} = await setUpMeetingWithEnclosures(t)
  const names = []
  for (const item of [first, last]) {
    const {headers} = await member.client.get((await model(member.client, item)).papers[0].href)
    names.push(decodeURIComponent(headers.get('content-disposition')?.split("''")[1] ?? ''))
  }
  t.deepEqual(names, ['4.1-1 เอกสาร.pdf', '4.3-1 เอกสาร.pdf'])
  const agenda = (await member.client.get(`${meeting}/print`)).text
  t.regex(agenda, /เอกสารประกอบ 4\.1-1 เอกสาร</)
  t.notRegex(agenda, secretItemPattern)

  await postAcceptedForm(t, secretary, `${first}/edit`, agendaItemInput({parties: member.name, version: '1'}))
  t.notRegex((await member.client.get(`${meeting}/print`)).text, /4\.1-1/)
})

test('search finds items and enclosures by name and text for permitted readers only, and drops text once it is encrypted', async (t) => {
  const {deps, secretary, member, recused, first, secret, last} = await setUpMeetingWithEnclosures(t)
  const found = async (client: Client, q: string) => {
    const {groups} = await model(client, `/search?q=${encodeURIComponent(q)}`)
    return groups.flatMap(({items}: {items: {href: string}[]}) => items.map(({href}) => href.split('#')[0]))
  }
  t.deepEqual(await found(member.client, 'สิ้นสุดเดือนมีนาคม'), [first])
  t.deepEqual(await found(member.client, 'ลงโทษทางวินัย'), [secret])
  t.deepEqual(await found(recused.client, 'ลงโทษทางวินัย'), [])
  t.deepEqual(await found(member.client, 'เอกสาร.pdf'), [last, first])
  t.deepEqual(await found(recused.client, 'พยานปากเอก'), [])
  t.regex((await model(member.client, '/search?q=สมรรถนะ')).groups[0].items[0].excerpt, /เกณฑ์สมรรถนะ$/)
  await scheduleJob(deps.db, {kind: 'search.index', runAt: deps.clock.now()})
  await runJobs(deps)
  t.deepEqual(await found(recused.client, 'น้ำหนักคะแนน'), [first])

  await postAcceptedForm(t, secretary, `${first}/edit`, agendaItemInput({parties: recused.name, version: '1'}))
  t.deepEqual(await found(recused.client, 'น้ำหนักคะแนน'), [])
  await postAcceptedForm(t, secretary, `${first}/edit`, agendaItemInput({secrecy: 'secret', version: '2'}))
  const stored = JSON.stringify([
    await deps.db.selectFrom('fileRendition').selectAll().execute(),
    await deps.db.selectFrom('searchEntry').selectAll().execute(),
  ])
  t.notRegex(stored, /สมรรถนะ|พยานปากเอก|สำนวน/)
  t.regex(stored, /รายชื่อผู้ได้รับการเสนอ/)
})

test('item navigation skips items that a member may not read, and a member prints only their own notes', async (t) => {
  const {member, recused, meeting, first, secret, last} = await setUpMeetingWithEnclosures(t)
  t.like((await model(member.client, first)).turning, {previous: null, next: {href: secret, secrecy: 'ลับ'}})
  t.like((await model(recused.client, first)).turning, {next: {href: last}})
  await postAcceptedForm(t, member.client, `${first}/note`, {text: 'ถามเรื่องน้ำหนัก', was: ''})
  t.is((await member.client.post(`${first}/note`, {text: 'จากหน้าต่างอื่น', was: ''})).status, 409)
  await postAcceptedForm(t, member.client, `${first}/note`, {text: 'ถามเรื่องน้ำหนักคะแนน', was: 'ถามเรื่องน้ำหนัก '})
  t.regex((await member.client.get(`${meeting}/notes`)).text, /4\.1 กรอบการประเมิน.*ถามเรื่องน้ำหนักคะแนน/s)
  t.notRegex((await recused.client.get(`${meeting}/notes`)).text, /ถามเรื่อง/)
})
