import test from 'ava'
import {hashReceiptCode} from '#services/portal'
import {changeSetting} from '#services/settings'
import {onceOf} from '../../support/database.ts'
import {setUpCentreWithPortal} from '../../support/modules/damrongtham/petitions.ts'
import {complaintInput} from '../../support/modules/integrity/complaints.ts'
import {createCookieBrowser} from '../../support/services/provider.ts'

const once = onceOf(test)

once('a receipt code entered on the wrong portal redirects to its own portal, if that portal is open', async (t) => {
  const {nobody, send, bySystem} = await setUpCentreWithPortal(t)
  const matter = await send()
  const complaint = (await nobody.postJson('/report', complaintInput)).json()
  for (const [{code, reference}, typedAt, own] of [
    [matter, '/report/follow', '/tell/follow'],
    [complaint, '/tell/follow', '/report/follow'],
  ]) {
    const {at, text} = await createCookieBrowser(nobody.url).go(typedAt, {code})
    t.deepEqual([at.href, text.includes(reference)], [nobody.url + own, true])
    t.deepEqual((await nobody.postJson(typedAt, {code})).json(), {location: own})
  }
  await bySystem((tx) =>
    changeSetting(tx, 'report.open', {value: 'off', from: null, to: null, reason: 'ปิด', version: 1}),
  )
  t.is((await nobody.postJson('/tell/follow', {code: complaint.code})).status, 422)
})

once('a receipt code is recognised when it is typed with the Thai keyboard layout', async (t) => {
  const {deps, nobody, send, follow} = await setUpCentreWithPortal(t)
  const {reference} = await send()
  const typings = {
    // The same receipt code as typed on a Thai keyboard in five ways: with no modifier key, with Shift for the letters,
    // with Caps Lock, with the number pad, and as Latin letters with Thai digits.
    '2345-6789-ABCD-EFGH-JKMN': [
      '/-ภถขุึคตขฟิแกขำดเ้ข่าทื',
      '/-ภถ ุึคต ฤฺฉฏ ฎโฌ็ ๋ษ?์',
      '๑๒๓๔๘ู฿๕๖๘ฤฺฉฏ๘ฎโฌ็๘๋ษ?์',
      '2345-6789-ฟิแก-ำดเ้-่าทื',
      '๒๓๔๕-๖๗๘๙-abcd-efgh-jkmn',
    ],
    // These variants have doubled vowels and misordered marks, which normalisation would change in ordinary text.
    'PQRS-TVWX-YZGG-JJ6B-DEHY': ['ยๆพหะอไปัผเเ่\u0e48\u0e38ิกำ\u0e49\u0e31', 'ญ๐ฑฆธฮ")ํ(ฌฌ๋\u0e4b\u0e38\u0e3aฏฎ็ํ'],
  }
  for (const [code, typed] of Object.entries(typings)) {
    await deps.db
      .updateTable('petitioner')
      .set({receiptHash: hashReceiptCode(deps.keys, code)})
      .execute()
    for (const each of typed) t.like(await follow(each), {reference}, each)
  }
  for (const code of ['ไม่ทราบรหัส', '', 'ก'.repeat(61), ['ก', 'ข'], null])
    t.is((await nobody.postJson('/tell/follow', {code})).status, 422)
})
