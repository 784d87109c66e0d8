import test from 'ava'
import fc from 'fast-check'
import {disciplineMatter} from '../../../src/integrity/docket/docket.ts'
import {planJob, runJobs} from '../../../src/platform/jobs/index.ts'
import {translator} from '../../../src/platform/messages/index.ts'
import {asText, fitted, type MondayNews, mondayParts} from '../../../src/platform/monday/monday.ts'
import {serve, testParts} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {exampleProvince, seeded} from '../../support/example.ts'
import {linkOffice} from '../../support/links.ts'
import {person, signedIn} from '../../support/people.ts'
import {giveAddress, withMail} from '../../support/smtp.ts'
import {convertible, pagesOf} from '../../support/word.ts'

const newsOf = (part: MondayNews['part'], texts: string[]): MondayNews => ({
  part,
  count: texts.length,
  list: 'monday.list.papers',
  href: '/',
  lines: texts.map((text) => ({
    text: asText(text),
    note: {key: 'monday.since', values: {day: '2027-04-28'}},
    href: '/',
  })),
})

onceOf(test)('each thing is shown or counted among the more, and no part is crowded out', (t) => {
  const texts = fc.array(fc.string({maxLength: 200, size: 'max'}), {maxLength: 30, size: 'max'})
  const property = fc.property(fc.tuple(texts, texts, texts, texts), (all) =>
    fitted(
      mondayParts.map((part, at) => newsOf(part, all[at] ?? [])),
      translator('en'),
    ).every(({items, rest}, at) => {
      const {length = 0} = all[at] ?? []
      return items.length + Number(/\d+/.exec(rest ?? '') ?? 0) === length && items.length >= Math.min(length, 1)
    }),
  )
  t.notThrows(() => fc.assert(property, {seed: 1, numRuns: 30}))
})

if (convertible)
  onceOf(test)('the Word file is one page, however much there is', async (t) => {
    const parts = await testParts(t)
    const {cookie} = await person(parts, {roles: ['governor']})
    const {url} = await serve(t, parts)
    const {slices} = parts
    const files: Uint8Array[] = []
    for (const text of [
      'สั้น',
      'การเบิกจ่ายเงินงบประมาณของสำนักงานจังหวัดประจำปีงบ',
      'รายงานผลการตรวจสอบ '.repeat(40),
      'W'.repeat(900),
    ]) {
      const monday = async () => mondayParts.map((part) => newsOf(part, Array(500).fill(text)))
      parts.slices = [...slices, {name: 'much', monday}]
      files.push(await (await fetch(`${url}/monday/print?as=word&digits=thai`, {headers: {cookie}})).bytes())
    }
    t.deepEqual(
      pagesOf(files).map(({length}) => length),
      [1, 1, 1, 1],
    )
  })

type Part = {count: number; items: {label: string; href: string}[]}

test('the governor and his deputy each get what they may open, and no title of a secret paper', async (t) => {
  const parts = await seeded(t, exampleProvince)
  const nobody = await serve(t, parts)
  const counts: number[][] = []
  for (const name of ['governor', 'deputy-governor']) {
    const client = await signedIn(parts, nobody, name)
    const page: Part[] = (await client.getJson('/monday')).json().parts
    for (const {href} of page.flatMap(({items}) => items)) t.is((await client.get(href)).status, 200, `${name} ${href}`)
    t.is(page[0]?.count, (await client.getJson('/decisions')).json().total)
    counts.push(page.map(({count}) => count))
  }
  t.true(counts[0]?.slice(0, 3).every((count) => count > 0))
  const governor = await signedIn(parts, nobody, 'governor')
  const [first] = (await governor.getJson('/decisions')).json().items
  await parts.db
    .updateTable('decision')
    .set({matter: disciplineMatter, title: 'ไล่ออก'})
    .where('id', '=', first.id)
    .execute()
  const {text} = await governor.get('/monday/print')
  t.regex(text, /เรื่องลับ/)
  t.notRegex(text, /ไล่ออก/)
})

test('on Monday morning who asked for it gets the numbers and a link, once', async (t) => {
  const {parts, sorted, on, officer} = await linkOffice(t)
  const smtp = await withMail(t, parts)
  const {unitId} = await (await (await sorted()).sent()).row()
  const [asks, other] = [
    await person(parts, {roles: ['governor'], unitId}),
    await person(parts, {roles: ['deputy-governor'], unitId}),
  ]
  for (const [at, {accountId, cookie}] of [asks, other].entries()) {
    await giveAddress(parts, accountId, `g${at}@example.go.th`)
    t.is((await officer.as(cookie).post('/monday/mail', {monday: 'on'})).status, 303)
  }
  await officer.as(other.cookie).post('/monday/mail', {monday: 'off'})
  t.is((await officer.post('/monday/mail', {monday: 'on'})).status, 404)
  on('2027-03-01')
  t.regex((await officer.as(asks.cookie).get('/monday/print')).text, /เรื่องศูนย์ดำรงธรรม: .*ดอนตาล/)
  async function at(day: string, instant: string, plans = true) {
    Object.assign(on(day), {now: () => instant})
    if (plans) await planJob(parts.db, {kind: 'monday.mail', runAt: instant})
    await runJobs(parts)
    return (await smtp.deliver()).filter(({subject}) => subject?.startsWith('สรุปงาน'))
  }
  t.deepEqual(await at('2027-02-28', '2027-02-28T03:00:00.000Z'), [], 'Sunday')
  t.deepEqual(await at('2027-03-01', '2027-02-28T18:00:00.000Z'), [], 'at night')
  const got = await at('2027-03-01', '2027-03-01T00:00:01.000Z', false)
  t.deepEqual(
    got.map(({rcpt, links}) => [rcpt, links]),
    [['g0@example.go.th', ['https://mukda.example.go.th/monday']]],
  )
  t.regex(got[0]?.text ?? '', /เกินกำหนด \(1\)/)
  t.notRegex(got[0]?.text ?? '', /ดอนตาล|ถนน/)
  t.deepEqual(await at('2027-03-01', '2027-03-01T02:00:00.000Z'), [])
})
