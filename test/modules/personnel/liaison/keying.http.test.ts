import test from 'ava'
import {downloadBytes} from '../../../support/formats/pdf.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {openBulkAction} from '../../../support/pages/bulk-action.ts'

const keying = '/personnel/liaison/keying'
const letters = '/personnel/liaison/letters'

test('an order is listed for entry in the national personnel system (DPIS) when it takes effect, and again when it is corrected or cancelled', async (t) => {
  const {hr, page, send, draft, enforce, inForce, record} = await setUpPersonnelOrderOffice(t)
  await inForce({number: '78', effectiveOn: '1/4/2570'}, {toSalary: '28,000'})
  const at = await draft({}, {toSalary: '26,000'})
  t.deepEqual((await page(keying)).items, [])
  await enforce(at)
  const {items} = await page(keying)
  t.is(items.length, 1)
  const [{href, id}] = items
  const [line] = (await page(href)).items
  t.regex(line.cells[1].text, /26,000/)
  t.regex((await hr.get('/')).text, /บันทึกคำสั่งใน DPIS/)
  t.is((await hr.post(href, {ids: line.id})).status, 303)
  t.notRegex((await hr.get('/')).text, /บันทึกคำสั่งใน DPIS/)
  t.is((await hr.post(href, {ids: line.id})).status, 409)
  t.deepEqual((await page(keying)).items, [])
  t.is((await page(`${keying}?view=keyed`)).items.length, 1)

  t.is((await send(`${at}/correction/lines/${line.id}/change`, {toSalary: '26,500', reason: 'พิมพ์ผิด'})).status, 303)
  const [again] = (await page(href)).items
  t.regex(`${again.under} ${again.cells[1].text}`, /คำสั่งมีการเปลี่ยนแปลง.*26,500/)
  t.is((await (await openBulkAction(hr, `${keying}/selection`, [id])).confirm()).status, 303)
  t.deepEqual((await page(keying)).items, [])

  await enforce((await record({kind: 'cancel', number: '79', correctsOrderId: id})).location?.split('?')[0] ?? '')
  t.regex((await page(href)).items[0].cells[1].text, /ยกเลิกรายการที่เคยบันทึก/)
  t.is(
    (await (await openBulkAction(hr, `${keying}/selection`, {list: keying})).confirm()).location?.split('?')[0],
    keying,
  )
  t.deepEqual((await page(keying)).items, [])
})

test('of all ticked orders, only those with entries that are waiting are marked as entered', async (t) => {
  const {hr, page, inForce, draft} = await setUpPersonnelOrderOffice(t)
  await inForce({}, {toSalary: '26,000'})
  await draft({number: '78', effectiveOn: '12/1/2570'}, {toSalary: '27,000'})
  const open = () => openBulkAction(hr, `${keying}/selection`, {list: '/personnel/orders'})
  const previewed = await open()
  t.regex(previewed.rows.join('|'), /78\/2570.*ยังไม่มีผล.*\|.*77\/2570.*บันทึกแล้ว 1 รายการ/)
  t.is((await previewed.confirm()).status, 303)
  t.deepEqual((await page(keying)).items, [])
  t.false((await open()).canConfirm)
})

test('the entries to key in are exported with a column for each value that the order sets', async (t) => {
  const {hr, page, inForce} = await setUpPersonnelOrderOffice(t)
  await inForce({kind: 'promote'}, {toPositionLevel: 'ชำนาญการพิเศษ', toSalary: '26,000.50'})
  const {href} = (await page((await page(keying)).items[0].href)).export
  const [headings, row] = (await parseSheet(await downloadBytes(hr, href))).rows.map(({cells}) => cells)
  t.is(headings?.length, 9)
  t.like(row, {0: fakeNationalId(1), 1: 'นายสมชาย ใจดี', 5: '77/2570', 7: 'ชำนาญการพิเศษ', 8: 26_000.5})
})

test('a letter from the Office of the Civil Service Commission stays in HR’s task list until it is answered', async (t) => {
  const {hr, as, page, send} = await setUpPersonnelOrderOffice(t)
  const letter = {number: 'ว 2', title: 'สำรวจกำลังคน', datedOn: '5/1/2570'}
  t.regex((await send(`${letters}/new`, {...letter, title: '', dueOn: '4/1/2570'})).text, /#f-title.*#f-dueOn/s)
  const at = (await send(`${letters}/new`, {...letter, dueOn: '14/1/2570'})).location ?? ''
  t.regex((await send(`${letters}/new`, letter)).text, /ลงรับหนังสือที่มีเลขที่และวันที่นี้ไว้แล้ว/)
  t.is((await send(`${at}/change`, {...letter, dueOn: '13/1/2570', version: '1'})).status, 303)
  t.regex((await hr.get('/')).text, /ว 2 สำรวจกำลังคน/)
  t.is((await page(at)).state.label, 'เลยกำหนดตอบ')
  const answer = {answerer: 'นางสุดา', answer: 'ส่งทางระบบ', answeredOn: '15/1/2570', version: '2'}
  const chief = await as({roles: ['head-of-office']})
  t.is((await chief.post(`${at}/answer`, answer)).status, 403)
  t.is((await hr.post(`${at}/answer`, {...answer, answeredOn: '16/1/2570'})).status, 422)
  t.is((await hr.post(`${at}/answer`, answer)).status, 303)
  t.is((await hr.post(`${at}/answer`, answer)).status, 409)
  t.regex((await chief.get(letters)).text, /นางสุดา.*15 ม.ค. 2570.*ตอบแล้ว \(เกินกำหนด\)/s)
  t.notRegex((await hr.get('/')).text, /สำรวจกำลังคน/)
})

test('a Civil Service Commission letter is registered only once, even if submitted concurrently or with Thai digits', async (t) => {
  const {hr} = await setUpPersonnelOrderOffice(t)
  const enter = async (number: string) =>
    (await hr.post(`${letters}/new`, {number, title: 'สำรวจกำลังคน', datedOn: '5/1/2570'})).status
  t.deepEqual((await Promise.all(['ว 2', 'ว 2', 'ว 2', 'ว 2'].map(enter))).sort(), [303, 422, 422, 422])
  t.is(await enter('ว๒'), 422)
})
