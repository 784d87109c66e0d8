import test, {type ExecutionContext} from 'ava'
import {formatCellAsText, readSheets} from '#lib/sheets'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {importTable} from '../../../support/services/import-table.ts'

const path = '/damrongtham/outside'

async function office(t: ExecutionContext) {
  const centre = await setUpDamrongthamCentre(t)
  const {officer, deps} = centre
  const upload = (name: string, bytes: Uint8Array) =>
    importTable(officer, `${path}/import`, {}, {field: 'file', name, bytes})
  return {
    ...centre,
    upload,
    send: (...lines: string[]) => upload('1567.csv', Buffer.from(lines.join('\n'))),
    waiting: async (query = '') => (await officer.getJson(path + query)).json().items,
    exported: async () =>
      (await fetch(`${officer.url}${path}/export.xlsx`, {headers: {cookie: officer.cookie ?? ''}})).bytes(),
    numbered: async () => {
      const rows = await deps.db
        .selectFrom('matter')
        .leftJoin('outsideNumber', 'outsideNumber.matterId', 'matter.id')
        .select(['number', 'reference'])
        .orderBy('number')
        .execute()
      return rows.map(({reference}) => reference)
    },
  }
}

test('a petition is listed as awaiting entry in an external system until it is marked as entered, and is listed again when it changes', async (t) => {
  const {matter, officer, waiting} = await office(t)
  const {id, put, address: page} = await matter()
  await (await matter()).put({state: 'handed-over'})
  await (await matter()).put({state: 'joined', joinedToId: id})
  const [{tick}, ...others] = await waiting()
  t.deepEqual(others, [])
  t.is((await officer.post(path, {keyed: tick, [`number-${id}`]: 'มห-๑๒'})).status, 303)
  t.deepEqual(await waiting(), [])
  t.is((await waiting('?system=e-CMIS')).length, 1)
  t.regex((await officer.get(page)).text, /มห-12/)
  await put({state: 'ours'})
  const [changed] = await waiting()
  t.regex(changed.why, /^เปลี่ยนแปลง/)
  await put({state: 'sent'})
  await officer.post(path, {keyed: changed.tick})
  t.like(await waiting(), [{id, was: 'มห-12'}], 'he keyed it as it was before')
})

test('two matters cannot share an external reference number, and a stale second tab gets a conflict', async (t) => {
  const {matter, officer, numbered} = await office(t)
  const one = await matter()
  const other = await matter()
  const refused = await officer.post(path, {[`number-${one.id}`]: 'A 1', [`number-${other.id}`]: 'a1'})
  t.is(refused.status, 422)
  t.regex(refused.text, /value="A 1"/)
  t.deepEqual(await numbered(), [null, null])
  t.is((await officer.post(`${one.address}/outside`, {reference: 'A1', version: '0'})).status, 303)
  t.is((await officer.post(`${one.address}/outside`, {reference: 'A2', version: '0'})).status, 409)
  t.is((await officer.post(`${other.address}/outside`, {reference: 'a1', version: '0'})).status, 422)
  t.deepEqual(await numbered(), ['A1', null])
})

test('the export uses the configured columns, names no petitioner, and can be imported again', async (t) => {
  const {matter, officer, exported, upload, send, numbered} = await office(t)
  await matter({title: '=1+1'})
  t.is((await officer.post(`${path}/columns`, {title: 'ก', topic: 'ก', version: '0'})).status, 422)
  await officer.post(`${path}/columns`, {ours: 'ทะเบียนจังหวัด', reference: 'Ticket', title: 'Subject', version: '0'})
  const [sheet] = await readSheets(await exported())
  t.deepEqual(
    sheet?.rows.map(({cells}) => cells.map(formatCellAsText)),
    [
      ['ทะเบียนจังหวัด', 'Ticket', 'Subject'],
      ['1/2570', '', '=1+1'],
    ],
  )
  t.is((await upload('out.xlsx', await exported())).location, `${path}?system=1567`)
  await send('ทะเบียนจังหวัด,Ticket,Subject', '1/2570,T-7,ถนน')
  t.deepEqual(await numbered(), ['T-7'])
})

const head = 'เลขที่เรื่อง,วันที่รับเรื่อง,เรื่อง,ตำบล,ชื่อผู้ร้อง'

test('importing a row never duplicates an existing matter', async (t) => {
  const {matter, send, numbered, waiting, deps} = await office(t)
  await matter()
  await matter({title: 'ไฟดับ', receivedOn: '2027-01-05'})
  const rows = [
    'A1,4/1/2570,ถนนเข้าหมู่บ้านขาด,ต.กกตูม,',
    'A2,4/1/2570,ถนนเข้าหมู่บ้านขาด,,',
    'A3,5/1/2570,ไฟฟ้าดับบ่อย,,บัวลา ผาสุข',
    'A4,6/1/2570,น้ำไม่ไหล,ป่าไร่,นายเคน คำนาดี',
  ]
  for (const _ of [1, 2]) {
    t.is((await send(head, ...rows)).location, `${path}?system=1567`)
    t.deepEqual(await numbered(), ['A2', 'A3', 'A1', 'A4'])
  }
  t.like(await deps.db.selectFrom('matter').selectAll().where('number', '=', 3).executeTakeFirst(), {
    channel: 'สายด่วน 1567',
    centreOnly: 1,
    district: 'ดงหลวง',
    state: 'new',
  })
  t.is((await waiting()).length, 2, 'what came from there need not be keyed there')
})

test('importing a workbook with invalid rows reports each invalid row and changes nothing', async (t) => {
  const {send, numbered} = await office(t)
  const {status, text} = await send(
    `${head},เลขที่ของศูนย์`,
    'A1,4/1/2570,ถนนขาด,,,',
    'A1,4/1/2570,ถนนพัง,,,',
    'A3,31/2/2570,ไฟดับ,,,',
    'A4,4/1/2571,น้ำไม่ไหล,,,',
    ',4/1/2570,ฝุ่น,,,',
    'A6,,,,,9/2570',
    `A7,4/1/2570,${'ก'.repeat(300)},,,`,
  )
  t.is(status, 422)
  t.deepEqual([...new Set(text.match(/แถว \d\b/g))], ['แถว 3', 'แถว 4', 'แถว 5', 'แถว 6', 'แถว 7', 'แถว 8'])
  t.deepEqual(await numbered(), [])
})

test('the export for an external system redacts a secret petitioner’s name from the petition’s title', async (t) => {
  const {matter, exported} = await office(t)
  await matter({petitionerKind: 'secret', title: 'นางบัวลาร้องเรื่องถนน'})
  const [sheet] = await readSheets(await exported())
  t.regex(sheet?.rows.flatMap(({cells}) => cells.map(formatCellAsText)).join() ?? '', /นาง\[ปกปิด\]ร้องเรื่องถนน/)
})

test('the export for an external system omits the text of a restricted petition', async (t) => {
  const {matter, exported} = await office(t)
  await matter({title: 'ผู้ว่าฯ รับสินบน', what: 'สินบนสองแสน', spot: 'ห้องรับสินบน'})
  await matter({title: 'ปลัดอำเภอเรียกสินบน', centreOnly: 1})
  await matter({title: 'ฝายแตก'})
  const [sheet] = await readSheets(await exported())
  const text = sheet?.rows.flatMap(({cells}) => cells.map(formatCellAsText)).join() ?? ''
  t.notRegex(text, /สินบน/)
  t.regex(text, /ฝายแตก.*2\/2570.*ไม่ส่งออก.*1\/2570.*ไม่ส่งออก/s)
})
