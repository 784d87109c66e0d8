import test from 'ava'
import type {Client} from '../support/app.ts'
import {setUpOfficeWithReviewedAppraisal, teamworkCompetency} from '../support/modules/development/development.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo} from './typing.ts'

const house = setUpBrowserApp({seed: async () => undefined})

test.serial('an official and their superior agree on a development plan based on an appraisal', async (t) => {
  const office = await setUpOfficeWithReviewedAppraisal(t)
  await office.tell()
  const pageOf = ({cookie, url}: Client, width: number) =>
    house().holding(cookie ?? '', {baseURL: url, viewport: {width, height: 800}})
  const official = await pageOf(office.official.client, 375)
  const head = await pageOf(office.head.client, 1280)

  await official.goto(office.form)
  await confirmAction(official, '/development/plans')
  await official.getByRole('heading', {name: teamworkCompetency}).waitFor()
  await official.getByRole('link', {name: 'ระบุวิธีการพัฒนา'}).click()
  await fillAndSubmit(official, {way: 'ร่วมคณะทำงานปิดบัญชี', method: 'work', endsOn: '30/6/2570'})
  await confirmAction(official, '/agreement')

  await head.goto('/')
  await head.getByRole('link', {name: 'พิจารณาให้ความเห็นชอบแผนพัฒนารายบุคคล'}).click()
  await confirmAction(head, '/agreement')
  t.regex(await head.locator('main').innerText(), /ทั้งสองฝ่ายเห็นชอบแผนแล้ว/)
  await followLinkTo(head, '/follow-up')
  await fillAndSubmit(head, {progress: 'done', result: 'ประสานงานได้ดีขึ้น', hours: '15'})

  await official.reload()
  t.regex(await official.locator('main').innerText(), /2\.5 วัน/)
  await followLinkTo(official, '/print')
  t.regex(await official.locator('main').innerText(), /ประสานงานได้ดีขึ้น[\s\S]*ผู้บังคับบัญชา\s+เห็นชอบเมื่อ/)
})
