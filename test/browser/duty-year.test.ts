import test from 'ava'
import type {Page} from 'playwright-core'
import {transact} from '#core'
import {fixedDateClock} from '#lib'
import {listDutyItems} from '#modules/duties'
import {waiveDutyItem} from '#modules/duties/item/item.actions.ts'
import {consoleCaller} from '../support/console.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

test.serial(
  'the HR officer closes the year’s ethics and transparency checklists, and publishes at least six disclosure pages that Mukda generates',
  async (t) => {
    const {as, visitor, deps} = house()
    deps.clock = fixedDateClock('2027-09-28')
    const page = await as('hr-officer', {viewport: {width: 375, height: 700}})
    const follow = (name: string | RegExp, on: Page = page) =>
      on.locator('main').getByRole('link', {name}).first().click()
    const send = async (name: string) => {
      t.deepEqual(await findHorizontalOverflow(page), [])
      await page.locator('main').getByRole('button', {name}).click()
      await page.locator('#items, #evidence').waitFor()
    }
    async function open(duty: RegExp) {
      await page.goto('/duties')
      await follow(duty)
      await page.locator('#items').waitFor()
      return page.url()
    }
    /** Closes a duty year in the browser, after waiving its open items directly in a transaction. */
    async function close(path: string) {
      await transact(deps, await consoleCaller(deps), async (tx) => {
        const left = (await listDutyItems(tx.db, path.split('/').at(-1) ?? '')).filter(({state}) => state === 'open')
        for (const {id} of left) await waiveDutyItem(tx, id, null, 'ไม่มีในปีนี้')
      })
      await page.goto(path)
      await page.locator('#next').getByRole('link', {name: 'ปิดภารกิจประจำปี'}).click()
      await send('ปิดภารกิจประจำปี')
      t.true(await page.getByText('ปิดภารกิจประจำปีเมื่อ 28 ก.ย. 2570').isVisible())
    }

    const ethics = await open(/^จริยธรรม/)
    await follow('บันทึกกิจกรรมหรือการฝึกอบรม')
    await page.getByRole('radio', {name: 'การฝึกอบรม'}).check()
    await page.getByLabel('ชื่อกิจกรรม').fill('เสวนาผลประโยชน์ทับซ้อน')
    await page.getByRole('textbox', {name: 'วันที่จัด'}).fill('12/1/2570')
    await page.getByLabel('เจ้าหน้าที่ที่เข้าร่วม').fill('65')
    await send('บันทึก')
    await follow(/^6 จัดทำและส่งรายงาน/)
    await page.locator('#next').getByRole('link', {name: 'ใช้ข้อมูลในระบบเป็นหลักฐาน'}).click()
    await send('บันทึก')
    await page.locator('#next').getByRole('link', {name: 'บันทึกผลและตรวจความครบถ้วน'}).click()
    await page.getByLabel('รายงานครอบคลุมทั้งปีงบประมาณ').check()
    await page.getByRole('checkbox', {name: 'แล้วเสร็จ'}).check()
    await send('บันทึก')
    t.deepEqual(await findAxeViolations(page), [])
    const kept = await page
      .locator('#evidence')
      .getByRole('link', {name: /^รายงานผล/})
      .getAttribute('href')
    await page.goto(ethics)
    await follow('บันทึกการส่งรายงานประจำปี')
    await page.getByLabel('เลขที่หนังสือนำส่ง').fill('มห 0017.5/88')
    await send('บันทึก')
    await close(ethics)

    const openness = await open(/ITA/)
    await follow('เผยแพร่ทุกรายการที่พร้อม')
    await page.getByLabel('ตรวจสอบแล้วว่ารายการที่เลือกเป็นไปตามข้อกำหนดครบทุกข้อ').check()
    const produced = await page.locator('input[name=items]:checked').count()
    t.true(produced >= 6, `${produced} pages`)
    await send('เผยแพร่ต่อสาธารณะ')
    await close(openness)

    await deps.db.updateTable('ethicsActivity').set({title: 'ชื่อที่เปลี่ยนภายหลัง'}).execute()
    await page.goto(kept ?? '')
    t.regex(await page.locator('main').innerText(), /เสวนาผลประโยชน์ทับซ้อน/)
    const citizen = await visitor()
    await citizen.goto('/open')
    await follow('ประมวลจริยธรรม', citizen)
    await citizen.getByText('เสวนาผลประโยชน์ทับซ้อน').waitFor()
  },
)
