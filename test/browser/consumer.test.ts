import test from 'ava'
import {transact} from '#core'
import {seedProvince} from '#example/province.ts'
import {createMatter} from '#modules/damrongtham/matter/matter.actions.ts'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import {matterPath} from '#modules/damrongtham/matter/matter.ts'
import {findUnitByName} from '#modules/personnel'
import {consoleCaller} from '../support/console.ts'
import {samplePetitioner} from '../support/modules/damrongtham/centre.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {openTab} from './user-actions.ts'

const house = setUpBrowserApp({seed: seedProvince})
const viewport = {width: 375, height: 700}

const entry = {
  receivedOn: '2027-01-04',
  channel: 'มาด้วยตนเอง',
  nature: 'consumer',
  urgent: 0,
  title: 'ตู้เย็นใหม่ไม่เย็น',
  what: 'ร้านไม่เปลี่ยนและไม่คืนเงิน',
  petitionerKind: 'person',
  replyWay: 'phone',
  mayShare: 0,
} as const

test.serial(
  'a consumer dispute is handled on a phone, from the complaint form to the sub-committee’s decision',
  async (t) => {
    const {as, deps, url} = house()
    const unitId = (await findUnitByName(deps.db, 'จ.มห'))?.id ?? ''
    const id = await transact(deps, await consoleCaller(deps), async (tx) => {
      const {matter} = await createMatter(tx, deps, {unitId, ...entry}, {identity: samplePetitioner})
      await matters.change(tx, matter, {state: 'ours'})
      return matter.id
    })
    const name = 'คณะอนุกรรมการคุ้มครองผู้บริโภคประจำจังหวัด'
    const secretary = await as('secretary')
    const founded = await secretary.request.post('/committees', {
      form: {kind: 'working-group', unitId, name},
      headers: {origin: url},
    })
    t.is(founded.status(), 200)

    const page = await as('centre-officer', {viewport})
    const next = (name: string) => page.locator('#next').getByRole('link', {name}).click()
    const fill = async (fields: Record<string, string>) => {
      for (const [label, value] of Object.entries(fields)) await page.getByRole('textbox', {name: label}).fill(value)
    }
    const send = async (name: string) => {
      t.deepEqual(await findHorizontalOverflow(page), [])
      await page.getByRole('button', {name}).click()
      await openTab(page, 'consumer')
      await page.locator('#consumer').waitFor()
    }
    await page.goto(matterPath(id))
    await next('กรอกแบบร้องทุกข์')
    await fill({
      ชื่อผู้ประกอบธุรกิจ: 'ร้านโขงการไฟฟ้า',
      สินค้าหรือบริการ: 'ตู้เย็น',
      ราคา: '12900',
      ความเสียหาย: 'อาหารเสีย',
      ความประสงค์: 'ขอเงินคืน',
    })
    for (const box of await page.getByRole('checkbox').all()) await box.check()
    t.deepEqual(await findAxeViolations(page), [])
    await send('บันทึกแบบร้องทุกข์')

    for (const [day, result] of [
      ['8/1/2570', 'จะนัดอีกครั้ง'],
      ['14/1/2570', 'ยุติการไกล่เกลี่ย'],
    ] as const) {
      await next('นัดไกล่เกลี่ย')
      await fill({วันนัด: day, เวลา: '9.30', สถานที่: 'ห้องไกล่เกลี่ย'})
      await send('ออกหนังสือเชิญ')
      await next('บันทึกผลการไกล่เกลี่ย')
      await fill({ผู้เข้าร่วม: 'ผู้บริโภคและเจ้าของร้าน'})
      await page.getByLabel(result).check()
      await send('บันทึกผล')
    }
    await page.getByText('ภายใน 13 ก.พ. 2570').first().waitFor()
    await next('ส่งเรื่องให้คณะอนุกรรมการ')
    await fill({ความเห็นของศูนย์: 'ควรให้ร้านคืนเงิน'})
    await send('ออกหนังสือส่งเรื่อง')
    await page.getByRole('link', {name: 'เสนอเข้าที่ประชุม'}).click()
    await page.getByLabel(name).check()
    await send('เสนอต่อเลขานุการ')
    t.deepEqual([...(await findAxeViolations(page)), ...(await findHorizontalOverflow(page))], [])

    await secretary.goto('/meetings/offers')
    const offered = await secretary.locator('main').innerText()
    t.regex(offered, /เรื่องร้องทุกข์ของผู้บริโภค ที่/)
    t.notRegex(offered, /บัวลา|เจ้าของร้าน/)

    await page.getByRole('link', {name: 'หนังสือส่งคณะอนุกรรมการ', exact: true}).click()
    t.regex(await page.locator('main').innerText(), /นางบัวลา ผาสุข[\s\S]*ไกล่เกลี่ยแล้ว 2 ครั้ง/)
    await page.goBack()
    await next('บันทึกผลจากคณะอนุกรรมการ')
    await fill({ผลการพิจารณา: 'ให้ร้านคืนเงิน'})
    await send('บันทึกผล')
    await page.getByText('รอแจ้งผล').first().waitFor()
  },
)
