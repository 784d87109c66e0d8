import test from 'ava'
import * as fc from 'fast-check'
import {addMs, minuteMs} from '#lib'
import {addHoursToInstant} from '#modules/privacy/breach/breach.ts'
import {runJobs} from '#services/jobs'
import {addDays, bangkokDateTime, bangkokDay, bangkokInstant, formatDay} from '#thai'
import type {Client} from '../../support/app.ts'
import {readWordPart} from '../../support/formats/word.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'
import {
  dataBreachesUrl,
  extractMainHtml,
  locationHeader,
  readBreachVersion,
  setUpDataProtectionOffice,
} from '../../support/modules/privacy/privacy.ts'
import {submitWithReason} from '../../support/pages/retype.ts'
import {listStoredFileIds, samplePngUpload} from '../../support/services/attachments.ts'
import {findTodayTaskLinkingTo, listTodayRows} from '../../support/services/tasks.ts'

const known = {title: 'อีเมลผิดผู้รับ', knownOn: '4/1/2570', knownTime: '๑๔.๓๐ น.', kinds: 'confidentiality', risk: 'some'}
const whole = {
  ...known,
  nature: 'บัญชีเงินเดือน',
  persons: '18',
  contact: 'โทร 042',
  effects: 'อาจถูกแอบอ้าง',
  measures: 'เรียกคืนแล้ว',
}

const send = async (who: Client, path: string, form: string, fields: object) =>
  who.postJson(`${path}/${form}`, {version: await readBreachVersion(who, path), ...fields})

test('the 72-hour deadline for reporting a data breach ends three days later at the same Bangkok time', async (t) => {
  const holds = fc.property(fc.integer({min: 0, max: 1_000_000}), (minutes) => {
    const at = new Date(Date.UTC(2027, 0, 1, 0, minutes)).toISOString()
    t.is(bangkokDateTime(addHoursToInstant(at, 72)), addDays(bangkokDay(at), 3) + bangkokDateTime(at).slice(10))
  })
  await fc.assert(holds, {seed: 72, numRuns: 50})
})

test('a breach is reported in time with the known facts, then supplemented, and the data subjects are notified', async (t) => {
  const {guardian, head, officer, deps} = await setUpDataProtectionOffice(t)
  const wrong = {...known, knownOn: '16/1/2570', knownTime: 'บ่าย', kinds: [], risk: 'none'}
  t.deepEqual(listInvalidFields(await guardian.postJson(`${dataBreachesUrl}/new`, wrong)).sort(), [
    'kinds',
    'knownOn',
    'knownTime',
    'riskReason',
  ])
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, {...known, risk: 'high'}))
  const outcome = async () => {
    await runJobs(deps)
    const results = deps.db.selectFrom('ruleResult').select('outcome').where('subject', '=', 'data-breach')
    return (await results.executeTakeFirstOrThrow()).outcome
  }
  t.regex((await guardian.get('/')).text, /ภายใน 7 ม\.ค\. 2570 14:30/)
  t.truthy(await findTodayTaskLinkingTo(guardian, `${path}/notice`))
  t.is((await officer.get(path)).status, 404)
  t.is((await head.postJson(`${path}/facts`, whole)).status, 403)

  t.is((await send(guardian, path, 'notice', {notifiedOn: '7/1/2570', notifiedTime: '14.30'})).status, 200)
  t.is((await send(guardian, path, 'notice', {notifiedOn: '5/1/2570', notifiedTime: '14.30'})).status, 409)
  t.is(await outcome(), 'breached')
  const {ways} = (await guardian.getJson(path)).json()
  t.deepEqual(
    ways.flatMap(({next, href}: {next: boolean; href: string}) => (next ? href : [])),
    [`${path}/telling`, `${path}/facts`],
  )
  t.is((await send(guardian, path, 'facts', {...whole, version: 1})).status, 409)
  const changed = await send(guardian, path, 'facts', {...whole, risk: 'high', knownOn: '6/1/2570', version: 2})
  t.is(changed.json().cards[0].facts[0].value, '4 ม.ค. 2570 14:30 น.')
  t.regex(changed.json().callout.items[0].text, /ครบแล้ว โปรดส่งหนังสือแจ้งเพิ่มเติม/)
  const first = extractMainHtml(await guardian.get(`${path}/papers/notice`))
  t.notRegex(first, /เรียกคืนแล้ว|ตามที่จังหวัดได้แจ้ง/)
  await send(guardian, path, 'supplement', {lastSentOn: '9/1/2570'})
  t.regex(
    extractMainHtml(await guardian.get(`${path}/papers/notice`)),
    /\(เพิ่มเติม\).*ตามที่จังหวัดได้แจ้ง.*7 มกราคม พ\.ศ\. 2570 เวลา 14\.30.*1\. .*18 คน.*2\. .*โทร 042.*3\. .*แอบอ้าง.*4\. .*เรียกคืนแล้ว/s,
  )
  t.is(extractMainHtml(await guardian.get(`${path}/papers/notice?edition=1`)), first)
  t.is(await outcome(), 'breached')
  await send(guardian, path, 'telling', {toldOn: '9/1/2570', toldHow: 'หนังสือ', remedy: 'เฝ้าระวังบัญชี'})
  t.regex(extractMainHtml(await guardian.get(`${path}/papers/telling`)), /เฝ้าระวังบัญชี/)
  t.is(await outcome(), 'breached', 'the supplement and the telling stay late')
  t.notRegex((await guardian.get('/')).text, new RegExp(path))
})

test('a breach is overdue on Today from the same minute as on its page', async (t) => {
  const {guardian, deps} = await setUpDataProtectionOffice(t)
  // The session's idle limit counts from the real time, so the deadline is put near that time.
  const now = deps.clock.now()
  const today = bangkokDay(now)
  Object.assign(deps.clock, {today: () => today})
  const knownTime = bangkokDateTime(now).slice(11)
  const created = await guardian.postJson(`${dataBreachesUrl}/new`, {...known, knownOn: addDays(today, -3), knownTime})
  const path = locationHeader(created)
  const dueAt = bangkokInstant(today, knownTime)
  async function readAt(ms: number) {
    Object.assign(deps.clock, {now: () => new Date(Date.parse(dueAt) + ms).toISOString()})
    const row = (await listTodayRows(guardian)).find(({href}) => href === `${path}/notice`)
    return [(await guardian.getJson(path)).json().callout.tone, row?.tone, row?.heading]
  }
  t.deepEqual(await readAt(0), ['attention', 'attention', 'soon'])
  t.deepEqual(await readAt(1000), ['danger', 'danger', 'overdue'])
})

test('a breach is overdue in its rule result and in the briefing from the minute at which its hours end', async (t) => {
  const {guardian, chief, deps} = await setUpDataProtectionOffice(t)
  const soon = addMs(deps.clock.now(), 10 * minuteMs)
  const today = bangkokDay(soon)
  Object.assign(deps.clock, {today: () => today})
  const knownTime = bangkokDateTime(soon).slice(11)
  await guardian.postJson(`${dataBreachesUrl}/new`, {...known, knownOn: addDays(today, -3), knownTime})
  async function read() {
    await runJobs(deps)
    const results = deps.db.selectFrom('ruleResult').select('outcome').where('subject', '=', 'data-breach')
    const isInBriefing = (await chief.get('/monday')).text.includes('ไม่ได้แจ้งเหตุการละเมิด')
    return [(await results.executeTakeFirstOrThrow()).outcome, isInBriefing]
  }
  t.deepEqual(await read(), ['due', false])
  const passed = addMs(bangkokInstant(today, knownTime), 1000)
  Object.assign(deps.clock, {now: () => passed})
  // The queue reads the real time, so the jobs that await that minute are brought forward.
  await deps.db.updateTable('job').set({runAt: '2020-01-01T00:00:00.000Z'}).where('runAt', '=', passed).execute()
  t.deepEqual(await read(), ['breached', true])
})

test('the discovery of a breach cannot be moved to a day after the people affected were told', async (t) => {
  const {guardian} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, whole))
  t.is((await send(guardian, path, 'telling', {toldOn: '5/1/2570', toldHow: 'หนังสือ', remedy: 'เฝ้าระวัง'})).status, 200)
  t.deepEqual(listInvalidFields(await send(guardian, path, 'facts', {...whole, knownOn: '6/1/2570'})), ['knownOn'])
  t.is((await send(guardian, path, 'facts', {...whole, knownOn: '5/1/2570'})).status, 200)
})

test('when only the number of data subjects is missing, the breach page asks for just that number', async (t) => {
  const {guardian} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, {...whole, persons: ''}))
  t.regex((await guardian.get(path)).text, /หนังสือแจ้งเหตุยังขาดข้อมูลต่อไปนี้: จำนวนเจ้าของข้อมูลโดยประมาณ</)
})

test('a breach notice that is one minute late requires a reason, which is printed in the notice', async (t) => {
  const {guardian} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, whole))
  t.regex((await guardian.get(path)).text, /ต้องไม่เกินวันที่ 19 ม\.ค\. 2570/)
  await send(guardian, path, 'facts', {...whole, lateReason: 'รอผลตรวจ'})
  t.regex(extractMainHtml(await guardian.get(`${path}/papers/notice`)), /รอผลตรวจ/, 'the draft that is signed has them')
  const late = {notifiedOn: '7/1/2570', notifiedTime: '14.31'}
  t.deepEqual(listInvalidFields(await send(guardian, path, 'notice', late)), ['lateReason'])
  t.deepEqual(
    listInvalidFields(await send(guardian, path, 'notice', {notifiedOn: '4/1/2570', notifiedTime: '14.29'})),
    ['notifiedTime'],
  )
  await send(guardian, path, 'notice', {...late, lateReason: 'ไฟฟ้าดับ'})
  t.regex(extractMainHtml(await guardian.get(`${path}/papers/notice`)), /5\. เหตุจำเป็น.*ไฟฟ้าดับ/s)
})

test('an audit trail extract for a data breach contains only events that its creator may read, and no disciplinary cases or personnel file contents', async (t) => {
  const {guardian, head, officer, accused, docket, deps} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, known))
  const day = (days: number) => formatDay(addDays(bangkokDay(deps.clock.now()), days), 'th', 'numeric')
  const period = {from: day(-1), to: day(0)}
  deps.clock = {...deps.clock, today: () => addDays(bangkokDay(deps.clock.now()), 1)}
  async function extractBy(who: Client): Promise<string> {
    const {files} = (await who.postJson(`${path}/extract`, period)).json()
    const file = await fetch(guardian.url + files.at(-1).href, {headers: {cookie: guardian.cookie ?? ''}})
    return readWordPart(await file.bytes(), 'xl/worksheets/sheet1.xml')
  }
  await officer.get(`/personnel/officials/${accused.officialId}`)
  const before = await extractBy(head)
  t.regex(before, /อุทัย รับเรื่อง/)
  t.notRegex(before, /จำเลย/)
  t.notRegex(await extractBy(guardian), /อุทัย รับเรื่อง/)
  await docket()
  t.is(await extractBy(head), before)
  t.deepEqual(listInvalidFields(await head.postJson(`${path}/extract`, {from: '1/1/2560', to: '2/1/2560'})), ['from'])
})

test('a withdrawn breach notice can be recorded again as a first notice, and the notification of data subjects remains', async (t) => {
  const {guardian, head, deps} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, whole))
  t.is(await submitWithReason(guardian, `${path}/notice`, {notifiedOn: '5/1/2570', notifiedTime: '10.00'}), 303)
  t.is(await submitWithReason(guardian, `${path}/mistake`, {sending: 'telling'}), 422)
  t.is(await submitWithReason(guardian, `${path}/telling`, {toldHow: 'จดหมาย', remedy: 'เปลี่ยนรหัส'}), 303)
  t.is(await submitWithReason(head, `${path}/mistake`), 403)
  t.is(await submitWithReason(guardian, `${path}/mistake`, {sending: 'notice'}), 303)
  t.is(await submitWithReason(guardian, `${path}/notice`, {notifiedOn: '6/1/2570', notifiedTime: '10.00'}), 303)
  t.like(await deps.db.selectFrom('dataBreach').selectAll().executeTakeFirstOrThrow(), {
    lastSentOn: '2027-01-06',
    toldOn: '2027-01-15',
  })
  t.notRegex(extractMainHtml(await guardian.get(`${path}/papers/notice`)), /เพิ่มเติม/)
  t.is(await submitWithReason(guardian, `${path}/mistake`, {sending: 'telling'}), 303)
  t.is((await guardian.get(`${path}/papers/telling`)).status, 404)
})

test('evidence attached to a data breach by mistake can be removed with a reason', async (t) => {
  const {guardian, deps} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, whole))
  await guardian.upload(`${path}/attach`, {}, [samplePngUpload])
  const [wrongScans = ''] = await listStoredFileIds(deps)
  t.regex((await guardian.get(`${path}/facts`)).text, /wrong\.png/)
  t.is(await submitWithReason(guardian, `${path}/facts`, {...known, wrongScans, reason: ''}), 422)
  t.is(await submitWithReason(guardian, `${path}/facts`, {...known, wrongScans}), 303)
  t.deepEqual(await listStoredFileIds(deps), [])
})

test('every supplementary data breach notice cites the number and date of the first notice', async (t) => {
  const {guardian} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, {...known, risk: 'high'}))
  const printed = async (query = '') => extractMainHtml(await guardian.get(`${path}/papers/notice${query}`))
  await send(guardian, path, 'notice', {notifiedOn: '7/1/2570', notifiedTime: '9.00', letter: 'มห 0017.5/21'})
  t.notRegex(await printed(), /อ้างถึง/)
  await send(guardian, path, 'supplement', {lastSentOn: '9/1/2570', letter: 'มห 0017.5/34'})
  for (const query of ['', '?draft=supplement'])
    t.regex(await printed(query), /อ้างถึง.*หนังสือจังหวัดมุกดาหาร ที่ มห 0017\.5\/21 ลงวันที่ 7 มกราคม 2570/)
})
