import test from 'ava'
import {buildTestPdf} from '../support/formats/pdf.ts'
import {findPageProblems} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, openPersonnelFile, openTab, pictureSize} from './user-actions.ts'

const house = setUpBrowserApp()

/** A browser script that returns a JPEG of random noise, which does not compress well. */
const largePicture = `(() => {
  const canvas = Object.assign(document.createElement('canvas'), {width: 1200, height: 1600})
  const image = new ImageData(1200, 1600)
  for (let at = 0; at < image.data.length; at++) image.data[at] = at % 4 === 3 ? 255 : Math.random() * 256
  canvas.getContext('2d').putImageData(image, 0, 0)
  return canvas.toDataURL('image/jpeg', 0.9).split(',')[1]
})()`

test.serial('a large photo is scaled down in the browser before it is uploaded', async (t) => {
  const page = await house().as('hr-officer')
  await openPersonnelFile(page, 'เชื้อราชดี')
  await page.getByRole('link', {name: 'เพิ่มรูปถ่าย'}).click()
  await mainHeading(page, 'รูปถ่าย').waitFor()
  const buffer = Buffer.from(await page.evaluate<string>(largePicture), 'base64')
  t.true(buffer.length > 1_000_000)
  await page.locator('#f-photo').setInputFiles({name: 'IMG_1.jpg', mimeType: 'image/jpeg', buffer})
  await page.locator('.portrait-chosen').waitFor()
  await page.getByRole('button', {name: 'บันทึกรูป'}).click()
  t.is((await pictureSize(page.locator('#photo img'))).height, 600)
})

test.serial('several documents can be attached to a personnel file at once and viewed inline', async (t) => {
  const page = await house().as('hr-officer')
  await openPersonnelFile(page, 'เชื้อราชดี')
  await openTab(page, 'documents')
  await page.locator('#documents .upload > summary').click()
  const pdf = async (name: string) => ({
    name: `${name}.pdf`,
    mimeType: 'application/pdf',
    buffer: await buildTestPdf([name]),
  })
  await page.locator('#f-document').setInputFiles([await pdf('ปริญญาบัตร'), await pdf('ใบแสดงผล')])
  await page.locator('#f-kind').selectOption('degree', {force: true})
  await page.getByRole('button', {name: 'แนบเอกสาร'}).click()
  await page.getByText('แนบเอกสารแล้ว').waitFor()
  await openTab(page, 'documents')
  t.is(await page.locator('.enclosure', {hasText: 'หลักฐานการศึกษา'}).count(), 2)
  await page.getByText('แสดงในหน้านี้', {exact: true}).first().click()
  await page.locator('canvas[data-drawn]').waitFor()
  t.deepEqual(await findPageProblems(page, 'th'), [])
  await page.getByRole('link', {name: 'เปลี่ยนชนิดเอกสาร'}).first().click()
  await mainHeading(page, 'เปลี่ยนชนิดเอกสาร').waitFor()
  t.deepEqual(await findPageProblems(page, 'th'), [])
})

test.serial('a figure of the staff list opens its officials, to whom the filter control adds a column', async (t) => {
  const page = await house().as('hr-officer')
  await page.goto('/personnel/officials?countBy=age:band')
  await page.getByRole('link', {name: '55–59'}).first().click()
  await page.getByRole('link', {name: 'ตัวกรอง'}).first().click()
  await page.locator('[name="show.age"]').dispatchEvent('click')
  await page.getByRole('button', {name: 'ใช้ตัวกรอง'}).click()
  await page.getByRole('columnheader', {name: 'อายุ (ปี)'}).waitFor()
  const ages = await page.locator('td[data-label="อายุ (ปี)"]').allInnerTexts()
  t.true(ages.length > 0 && ages.every((age) => /^5[5-9]$/.test(age)))
})
