import test, {type ExecutionContext} from 'ava'
import {parseSheets} from '#lib/sheets/parse'
import {importOfficials} from '#modules/personnel'
import {buildOrderAnnexImportFormat} from '#modules/personnel/order/annex/annex.actions.ts'
import {getAnnexColumnsForAction} from '#modules/personnel/order/annex/annex.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {onceOf} from '../../../../support/database.ts'
import {
  readCleanTable,
  readSampleSpreadsheet,
  tableLayouts,
  writeThirdPartyWorkbook,
} from '../../../../support/formats/table-forms.ts'
import {
  assertSameAcrossLayouts,
  listImportQuestions,
  replaceTableTexts,
  setUpTableImportOffice,
  workbookWithLayouts,
} from '../../../../support/services/sent-tables.ts'

const once = onceOf(test)
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const name = 'นายสมชาย ใจงาม'

type Item = {name: string; says: string; problems: {column: string}[]}
const linesOn = ({items}: {items: Item[]}) => items.map(({name, says}) => [name, says])

async function desk(t: ExecutionContext, kind = 'relocate') {
  const hr = await setUpTableImportOffice(t, 'hr-officer')
  await importOfficials(hr.deps, await consoleCaller(hr.deps), readSampleSpreadsheet('00-base.xlsx'), {alone: true})
  const order = (await hr.client.post('/personnel/orders', {kind, subject: 'บัญชี', effectiveOn: '1/4/2570'})).location
  return {...hr, order, send: (bytes: Uint8Array) => hr.send(`${order}/annexes`, bytes)}
}

test('an order’s list of officials imports identically from the government form and from a plain table, and errors name their columns', async (t) => {
  const {client, send, page} = await desk(t)
  const {items} = await send(readSampleSpreadsheet('86-annex-with-errors.xlsx'))
  t.deepEqual(
    items.map(({problems}: Item) => problems.map(({column}) => column).join()),
    ['ตำแหน่งใหม่', 'เลขที่ตำแหน่งใหม่', 'เลขที่ตำแหน่งใหม่', 'ตำแหน่งใหม่', 'หน่วยงานใหม่'],
  )
  const plain = await send(readSampleSpreadsheet('85-annex-control.xlsx'))
  t.like(plain, {wrong: false, total: 5})
  const official = await send(readSampleSpreadsheet('87-annex-official-form.xlsx'))
  t.deepEqual(linesOn(official), linesOn(plain))
  t.deepEqual(listImportQuestions(official), ['เงินเดือน'])
  await client.post(official.apply.action, {})
  t.like(await page(plain.at), {wrong: false, total: 5, apply: null})
})

once(
  'a rejected row of the official annex layout can be downloaded, corrected and uploaded again with the same result',
  async (t) => {
    const {send, download} = await desk(t)
    const file = readSampleSpreadsheet('87-annex-official-form.xlsx')
    const sent = await send(
      writeThirdPartyWorkbook(JSON.parse(JSON.stringify(await parseSheets(file)).replace('9101', '#REF!'))),
    )
    const corrected = replaceTableTexts(await download(sent.refusedFile), {'#REF!': '9101'})
    t.deepEqual(linesOn(await send(workbookWithLayouts(corrected))), linesOn(await send(file)).slice(0, 1))
  },
)

once('a cell that combines office, position and level is parsed in any order', async (t) => {
  const {send} = await desk(t)
  for (const cell of [
    `นักวิชาการคลังชำนาญการ\n${treasury}`,
    'สนง.คลัง จ.มุกดาหาร / นักวิชาการคลัง ชก.',
    'สำนักงานคลัง\nจังหวัดมุกดาหาร\nนักวิชาการ\nคลังชำนาญการ',
  ]) {
    const {items} = await send(
      workbookWithLayouts({headings: ['ชื่อ', 'สกุล', 'ตำแหน่ง/สังกัดใหม่'], rows: [['สมชาย', 'ใจงาม', cell]]}),
    )
    t.regex(items[0].says, new RegExp(`^นักวิชาการคลัง ?ชำนาญการ · ${treasury}$`), cell)
  }
})

once(
  'a cell saying “unchanged” is not read as a title or number, and an office continued in the next row is not lost',
  async (t) => {
    const {send, answered} = await desk(t)
    const headings = ['ชื่อ-สกุล', 'หน่วยงานใหม่', 'ตำแหน่งใหม่', 'เลขที่ตำแหน่งใหม่']
    t.is(
      (await send(workbookWithLayouts({headings, rows: [[name, treasury, 'ตำแหน่งเดิม', 'คงเดิม']]}))).items[0].says,
      treasury,
    )
    const sent = await send(
      workbookWithLayouts({
        headings: ['ชื่อ-สกุล', 'ตำแหน่ง/สังกัดใหม่'],
        rows: [
          [name, 'นิติกร'],
          [null, treasury],
        ],
      }),
    )
    t.is(sent.apply, null)
    t.is((await answered(sent, 'joined')).items[0].says, `นิติกร · ${treasury}`)
  },
)

once(
  'the import always asks whether an ambiguous column holds old or new values, unless another column clearly holds the new values',
  async (t) => {
    const {send, answered} = await desk(t, 'promote')
    const file = (...headings: string[]) =>
      workbookWithLayouts({
        headings: ['ชื่อ-สกุล', ...headings],
        rows: [[name, 'ชพ.', 40_000, 41_000].slice(0, headings.length + 1)],
      })
    for (const heading of ['ระดับ', 'ระดับปัจจุบัน', 'ระดับเดิม'])
      t.regex((await send(file(heading))).at, /^\/tables/, heading)
    t.notRegex((await send(file('ระดับใหม่', 'เงินเดือนเดิม'))).items[0].says, /40,000/)
    for (const _ of ['first', 'next']) {
      const vague = await send(file('ระดับใหม่', 'เงินเดือน'))
      t.notRegex(vague.items[0].says, /40,000/)
      t.regex((await answered(vague, 'toSalary')).items[0].says, /40,000/)
    }
    const both = await send(file('ระดับใหม่', 'เงินเดือน', 'เงินเดือนใหม่'))
    t.regex(both.items[0].says, /41,000/)
    t.deepEqual(listImportQuestions(both), [])
  },
)

for (const kind of ['relocate', 'second', 'salary', 'resign'] as const)
  once(
    `the example annex for "${kind}" gives the same order lines in every layout and combination of layouts`,
    async (t) => {
      const {send, download, order, units} = await desk(t, kind)
      const clean = replaceTableTexts(await download(`${order}/annexes/example.xlsx`), {
        '9-0000-00000-01-2': '9000000701371',
        'นางสาวตัวอย่าง หนึ่งเดียว': 'นางสาวสุดารัตน์ แก้วมณี',
        'นายตัวอย่าง สองท่าน': name,
        ชื่อหน่วยงานใหม่: treasury,
      })
      const expected = await send(workbookWithLayouts(clean))
      t.like(expected, {wrong: false, total: 2})
      for (const layout of kind === 'relocate' ? tableLayouts : [])
        t.deepEqual(linesOn(await send(workbookWithLayouts(clean, layout))), linesOn(expected), layout)
      await assertSameAcrossLayouts(t, clean, buildOrderAnnexImportFormat(getAnnexColumnsForAction(kind)!, units))
    },
  )

test('the import remembers how the user mapped an unknown heading and office, and an outdated preview cannot be applied', async (t) => {
  const {client, order, send, answer, answered, id} = await desk(t)
  const file = workbookWithLayouts(
    replaceTableTexts(await readCleanTable(readSampleSpreadsheet('85-annex-control.xlsx')), {
      ชื่อและนามสกุล: 'ผู้ย้าย',
      [treasury]: 'ตึกสอง',
    }),
  )
  const first = await send(file)
  t.deepEqual(listImportQuestions(first), ['ผู้ย้าย'])
  const old = await answered(first, 'name')
  t.deepEqual(listImportQuestions(old), ['ตึกสอง'])
  const now = await answered(old, id(treasury))
  t.like(await send(file), {wrong: false, total: 5})
  const press = async ({apply}: typeof old) =>
    (await client.post(apply.action, {version: `${apply.form.version}`})).status
  t.deepEqual([await press(old), await press(now)], [409, 303])
  await client.post(`${order}/discard`, {version: '1', reason: 'เลิก'})
  t.is((await answer(now, '')).status, 409)
})

test('an annex uploaded by an older release, without a `sentTable` row, can still be opened and applied', async (t) => {
  const {deps, client, send, page} = await desk(t)
  const {at} = await send(readSampleSpreadsheet('85-annex-control.xlsx'))
  await deps.db.deleteFrom('sentTable').execute()
  t.like(await page(at), {reading: null, wrong: false, total: 5})
  t.is((await client.get(at)).status, 200)
  t.is((await client.post(`${at}/application`, {})).status, 303)
})
