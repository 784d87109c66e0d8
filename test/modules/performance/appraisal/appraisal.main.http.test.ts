import test from 'ava'
import {verifyTrail} from '#services/seals'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  setUpAppraisalOffice,
  uniformLevelsInput,
} from '../../../support/modules/performance/appraisals.ts'

test('an appraisal round runs from its announcement to the official’s acknowledgement', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, governor, head, official, colleague, clerk, admin} = office
  const round = await openTestAppraisalRound(t, office)
  const {address: pagePath, share, form} = await loadOfficialAppraisal(deps, official.id)
  t.is(form.assessorId, head.id)
  t.is(form.reviewerOffice, 'governor')

  await postWithCurrentVersion(t, official.client, `${share()}/indicators`, appraisalIndicatorInput)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  await postWithCurrentVersion(t, official.client, `${share()}/self-assessment`, {
    ...uniformLevelsInput('5'),
    comment: 'เบิกจ่ายได้ตามแผน',
  })
  t.is((await head.client.getJson(pagePath)).json().shares[0].badge.label, 'ประเมินตนเองแล้ว')
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, {
    ...uniformLevelsInput('4'),
    result1: '4.5',
    result1Note: 'เบิกจ่ายร้อยละ 97',
  })

  const hidden = (await official.client.getJson(pagePath)).json()
  t.is(hidden.result, null)
  t.is(hidden.shares[0].results[0].score, null)
  for (const path of [pagePath, `${pagePath}/print`, share(), '/trail', '/']) {
    const {text} = await official.client.get(path)
    t.notRegex(text.replaceAll(/<option.*?<\/option>/g, ''), /86\.|>86|ดีมาก/, path)
  }

  const seen = (await governor.getJson(pagePath)).json()
  // Results: (4.5 x 60 + 4 x 40) / 5 = 86. Behaviour: 80. Total: 86 x 0.7 + 80 x 0.3 = 84.2.
  t.deepEqual(
    seen.result.tiles.map((tile: {value: string}) => tile.value),
    ['86.00', '80.00', '84.20'],
  )
  t.is(seen.result.grade, 'ดีมาก')
  t.is((await governor.post(`${pagePath}/review`, {agrees: 'no'})).status, 422)
  await postWithCurrentVersion(t, governor, `${pagePath}/review`, {
    agrees: 'no',
    reason: 'งานเร่งด่วนช่วงปลายปีควรได้มากกว่านี้',
  })

  const {tell, papers} = (await hr.getJson(round)).json()
  t.regex(tell.follows[0], /คณะกรรมการกลั่นกรองยังไม่ได้ให้ความเห็น/)
  t.regex(tell.follows[1], /อีก \d+ คน/)
  t.regex(papers[0].title, /หลักเกณฑ์และวิธีการประเมินผลการปฏิบัติราชการ/)
  await postAcceptedForm(t, hr, `${round}/results`)
  const told = (await official.client.getJson(pagePath)).json()
  t.is(told.result.grade, 'ดีมาก')
  t.is(told.reviews[0].reason, 'งานเร่งด่วนช่วงปลายปีควรได้มากกว่านี้')
  t.regex((await official.client.get(`${pagePath}/print`)).text, /84\.20[\s\S]*ดีมาก[\s\S]*มีความเห็นต่าง/)
  await postAcceptedForm(t, official.client, `${pagePath}/acknowledgement`, {
    version: told.acknowledge.form.version.toString(),
  })
  t.is((await loadOfficialAppraisal(deps, official.id)).form.state, 'acknowledged')

  for (const other of [colleague.client, clerk, admin, office.otherHead.client])
    t.is((await other.get(pagePath)).status, 404)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})
