import test from 'ava'
import {unzipParts} from '#lib/zip'
import {lettersPerPart} from '#modules/salary/line/letter-run.ts'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {runJobsOrFail} from '../../support/modules/performance/appraisals.ts'
import {setUpLargeSalaryOffice} from '../../support/modules/salary/large-round.ts'
import {readPageModel} from '../../support/modules/salary/salary.ts'

const listAddressees = (markup: string) =>
  [
    ...markup
      .replace(/<\/(w:)?p>/g, '\n')
      .replace(/<[^>]*>/g, '')
      .matchAll(/^\s*เรียน (.+)$/gm),
  ].map(([, name]) => name)

test('a large run of salary letters comes in parts, which together hold every letter once', async (t) => {
  t.timeout(300_000)
  const office = await setUpLargeSalaryOffice(t, lettersPerPart + 20)
  const {deps, hr} = office
  const {round, pool} = await office.answered()
  const [order = ''] = await office.settle(round)
  await office.issue(order)
  const lines = await deps.db.selectFrom('salaryLine').selectAll().where('state', '=', 'ordered').execute()

  for (const query of ['', '?as=word'])
    t.is((await hr.get(`${round}/letters/print${query}`)).location, `${round}/letters/parts`)
  const {parts} = await readPageModel(hr, `${round}/letters/parts`)
  t.deepEqual(
    parts.map(({count}: {count: number}) => count),
    [lettersPerPart, lines.length - lettersPerPart],
  )
  const pages: string[] = []
  for (const {printHref} of parts) pages.push((await hr.get(printHref)).text)
  const printed = pages.map(listAddressees)
  t.is(new Set(printed.flat()).size, lines.length)
  t.is(printed.flat().length, lines.length)
  t.true(parts[1].first.endsWith(printed[1]?.[0]))
  t.deepEqual(
    pages.map((page) => page.includes('เปิดชุดถัดไป')),
    [true, false],
  )
  t.deepEqual(listAddressees(await readWordXml(await downloadBytes(hr, parts[1].wordHref))), printed[1])
  for (const query of ['part=3', 'part=0', 'part=x', 'part=1.5'])
    t.is((await hr.get(`${round}/letters/print?${query}`)).status, 404, query)
  for (const query of ['pool=none', 'unsent=maybe'])
    t.is((await hr.get(`${round}/letters/print?${query}`)).status, 422, query)

  const {location} = await hr.post(`${round}/letters/parts`)
  await runJobsOrFail(t, deps)
  const file = /href="(\/files\/[^"]+)"/.exec((await hr.get(location ?? '')).text)?.[1] ?? ''
  const files = await unzipParts(Buffer.from(await downloadBytes(hr, file)))
  t.deepEqual(
    [...files.keys()].map((name) => /ชุดที่.*/.exec(name)?.[0]),
    ['ชุดที่ 1 จาก 2 ชุด.docx', 'ชุดที่ 2 จาก 2 ชุด.docx'],
  )
  t.deepEqual(
    await Promise.all([...files.values()].map(async (each) => listAddressees(await readWordXml(each)))),
    printed,
  )
  t.is((await (await office.as({roles: ['hr-officer']})).get(file)).status, 404)

  // The selection of one pool's unsent letters reaches the parts and the job.
  const poolId = pool.split('/').at(-1) ?? ''
  const sent = lines.find((line) => line.poolId === poolId)?.id ?? ''
  await deps.db.updateTable('salaryLine').set({letterSentOn: deps.clock.today()}).where('id', '=', sent).execute()
  const selected = (await hr.get(`${round}/letters/print?pool=${poolId}&unsent=yes`)).location ?? ''
  const job = await hr.post((await readPageModel(hr, selected)).action)
  await runJobsOrFail(t, deps)
  const unsent = lines.filter((line) => line.poolId === poolId).length - 1
  t.regex((await hr.get(job.location ?? '')).text, new RegExp(`มีหนังสือ ${unsent} ฉบับ`))
})
