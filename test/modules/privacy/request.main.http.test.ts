import test from 'ava'
import {fixedDateClock} from '#lib'
import {storeFile} from '#services/files'
import {serve} from '../../support/app.ts'
import {readWordPart} from '../../support/formats/word.ts'
import {
  dataRequestsUrl,
  extractMainHtml,
  locationHeader,
  setUpDataProtectionOffice,
} from '../../support/modules/privacy/privacy.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

test('an official requests their data and downloads the copy with attachments, which the approving officer cannot open', async (t) => {
  const {accused: he, guardian, head, officer, grant, deps, bySystem} = await setUpDataProtectionOffice(t)
  const paper = (officialId: string, name: string) => ({
    name,
    bytes: sampleFileBytes.pdf,
    subject: 'OfficialDocument',
    subjectId: officialId,
    sealWith: deps.keys,
  })
  await bySystem(async (tx) => {
    await storeFile(tx, paper(he.officialId, 'ปริญญา.pdf'))
    await storeFile(tx, paper(officer.officialId, 'ของคนอื่น.pdf'))
  })
  const kin = {kinship: 'spouse', relative: 'นางคู่ชีวิต', neededFor: 'committee', basis: 'แจ้งเอง'}
  t.is((await head.post(`/personnel/officials/${he.officialId}/entries/family`, kin)).status, 303)
  t.regex((await he.get(`/personnel/officials/${he.officialId}`)).text, /privacy\/requests\/own/)

  const pagePath = locationHeader(await he.postJson(`${dataRequestsUrl}/own`, {}))
  t.is((await he.postJson(`${dataRequestsUrl}/own`, {})).status, 409)
  t.regex((await guardian.get('/')).text, new RegExp(pagePath))
  t.regex((await he.get(pagePath)).text, /14 ก\.พ\. 2570/)
  t.is((await he.get(`${pagePath}/copy`)).status, 409)
  t.is((await grant(pagePath)).status, 200)
  t.is((await grant(pagePath)).status, 409)
  for (const path of ['/copy', '/copy/zip'])
    t.deepEqual(
      await Promise.all([guardian, head, officer].map(async (who) => (await who.get(pagePath + path)).status)),
      [403, 404, 404],
    )

  t.regex((await he.get('/')).text, new RegExp(pagePath))
  const copy = extractMainHtml(await he.get(`${pagePath}/copy`))
  for (const own of [
    /จำเลย/,
    /เลขประจำตัวประชาชน.{1,60}\d{13}/s,
    /สำนักงานคลังจังหวัดมุกดาหาร/,
    /บัญชีผู้ใช้/,
    /นางคู่ชีวิต/,
    /ปริญญา\.pdf/,
  ])
    t.regex(copy, own)
  t.notRegex(copy, /ของคนอื่น|หาญ|พิทักษ์|[0-9a-f]{40}|[0-9A-Z]{26}/)
  t.notRegex((await he.get('/')).text, new RegExp(pagePath))
  const zip = await (await fetch(`${he.url}${pagePath}/copy/zip`, {headers: {cookie: he.cookie ?? ''}})).bytes()
  t.is(await readWordPart(zip, '1 ปริญญา.pdf'), sampleFileBytes.pdf.toString())
  t.regex(await readWordPart(zip, 'สำเนาข้อมูลส่วนบุคคล.docx'), /word\/document\.xml/)

  const later = (await serve(t, {...deps, clock: fixedDateClock('2027-02-15')})).as(he.cookie)
  t.is((await later.get(`${pagePath}/copy`)).status, 409)
})
