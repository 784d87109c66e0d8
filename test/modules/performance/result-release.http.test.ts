import test from 'ava'
import {roundsPath} from '#modules/salary/round/round.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {scoreAndReviewAppraisal, setUpAppraisalScreeningCommittee} from '../../support/modules/integrity/screening.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  setUpAppraisalOffice,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {readPageModel, submitWithOverrides} from '../../support/modules/salary/salary.ts'
import {checkAndListRuleResults} from '../../sweeps/duties/scenarios.ts'

test('a round in which only some results were announced shows how many officials were notified, and can be given a screening committee', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, official, colleague, head, otherHead} = office
  const round = await openTestAppraisalRound(t, office)
  const {committeeId} = await setUpAppraisalScreeningCommittee(t, office)
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postAcceptedForm(t, hr, `${round}/results`)
  t.is((await hr.getJson(round)).json().status.label, 'แจ้งผลแล้ว 1 จาก 4 คน')
  const labels = async () => {
    const {items} = (await official.client.getJson('/appraisal?year=2570')).json()
    return items.map(({badge}: {badge: {label: string}}) => badge.label)
  }
  t.deepEqual(await labels(), ['แจ้งผลแล้วบางส่วน'])
  await postAcceptedForm(t, hr, `${round}/screening`, {committeeId, version: '0'})

  await deps.db
    .updateTable('appraisal')
    .set({state: 'reviewed', score: 8000, grade: 'ดีมาก'})
    .where('officialId', 'in', [colleague.id, head.id, otherHead.id])
    .execute()
  await postAcceptedForm(t, hr, `${round}/results`)
  t.deepEqual(await labels(), ['แจ้งผลแล้ว'])
  t.is((await hr.post(`${round}/screening`, {committeeId, version: '1'})).status, 409, 'everybody knows his result')
})

test('results that are ready for release appear on HR’s home page, with a link to their round', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {hr, official, clerk} = office
  const round = await openTestAppraisalRound(t, office)
  const tile = async (client: typeof hr) =>
    (await client.get('/')).text.match(/href="([^"]+)"(?:(?!href=)[\s\S])*?แจ้งผลการประเมิน/)?.[1]
  t.is(await tile(hr), undefined, 'nobody is scored')
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  t.is(await tile(hr), round)
  t.is(await tile(clerk), undefined)
  await postAcceptedForm(t, hr, `${round}/results`)
  t.is(await tile(hr), undefined)
})

test('a scored appraisal links the appraiser to the next official who awaits a score', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, head, official, colleague} = office
  await openTestAppraisalRound(t, office)
  const first = await loadOfficialAppraisal(deps, official.id)
  const second = await loadOfficialAppraisal(deps, colleague.id)
  const following = async (path: string) => (await head.client.getJson(path)).json().following
  for (const {share} of [first, second])
    await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  t.is(await following(first.address), null, 'he waits for his score himself')
  await postWithCurrentVersion(t, head.client, `${first.share()}/scores`, uniformLevelsInput('4'))
  t.deepEqual(await following(first.address), {name: 'นายมานะ อดทน', href: second.share()})
  t.deepEqual(await following(first.share()), await following(first.address))
  t.is((await official.client.getJson(first.address)).json().following, null, 'he assesses nobody')
  await postWithCurrentVersion(t, head.client, `${second.share()}/scores`, uniformLevelsInput('4'))
  t.is(await following(second.address), null, 'nobody is left')
})

test('a round with released results links to the salary round', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {hr, official} = office
  const round = await openTestAppraisalRound(t, office)
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postAcceptedForm(t, hr, `${round}/results`)
  const offered = (await hr.getJson(round)).json().follow.map(({href}: {href: string}) => href)
  t.true(offered.includes(roundsPath))
})

test('creating the appraisal forms is the primary button of an announced round, and a secondary button afterwards', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const round = await openTestAppraisalRound(t, office)
  const buttonOf = async (text: string) =>
    (await office.hr.get(round)).text.match(new RegExp(`<summary class="([^"]+)">${text}`))?.[1]
  t.is(await buttonOf('ปรับตามทะเบียน'), 'btn')
  await office.deps.db
    .updateTable('appraisalRound')
    .set({state: 'announced'})
    .where('openedAt', 'is not', null)
    .execute()
  t.is(await buttonOf('จัดทำแบบประเมิน'), 'btn btn-primary')
})

test('results announced on time but released in Mukda a week later meet the deadline once HR corrects the release date', async (t) => {
  const office = await setUpAppraisalOffice(t, {today: '2027-06-06'})
  const {deps, hr, official} = office
  const round = await openTestAppraisalRound(t, office)
  const path = `${round}/release-date`
  const result = async () => (await checkAndListRuleResults(office, 'civil-service/appraisal-round-held'))[0]
  const correctTo = async (toldOn: string) =>
    (await submitWithOverrides(hr, path, {toldOn, reason: 'แจ้งด้วยกระดาษ'})).status
  t.is((await hr.get(path)).status, 409)
  await scoreAndReviewAppraisal(t, office, official.id, '4')
  await postAcceptedForm(t, hr, `${round}/results`)
  const late = await result()
  t.is(late?.state, 'late')
  t.is((await readPageModel(hr, `/compliance/results/${late?.id}`)).mend.href, path)
  t.deepEqual(
    [await correctTo('30/3/2570'), await correctTo('7/6/2570'), await correctTo('30/5/2570')],
    [422, 422, 303],
  )
  t.is((await result())?.state, 'met')
  t.is((await loadOfficialAppraisal(deps, official.id)).form.toldOn, '2027-05-30')
  await postAcceptedForm(t, hr, `${round}/honours`, {publishedOn: '1/6/2570', number: '30/2570', version: '0'})
  t.deepEqual([await correctTo('2/6/2570'), await correctTo('1/6/2570')], [422, 303])
})
