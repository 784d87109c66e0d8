import test, {type ExecutionContext} from 'ava'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

const lowered = {
  ...agreementIndicatorInputs[0],
  target1: '50',
  target2: '55',
  target3: '60',
  target4: '65',
  target5: '70',
}

/** Sets up a draft agreement of the treasury office, to which HR has cascaded the province's first indicator. */
async function cascaded(t: ExecutionContext) {
  const office = await setUpAgreementOffice(t)
  const {hr, deps, drafted} = office
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  const province = await drafted({kind: 'ministry.province', unitId})
  await postExpectingRedirect(t, hr.client, `${province}/indicators`, agreementIndicatorInputs[0])
  const path = await drafted()
  const carriers = `/indicators/${(await readAgreementPage(hr, province)).indicators[0].id}/carriers`
  const cascade = (weight: string) =>
    postExpectingRedirect(t, hr.client, carriers, {agreements: [path.split('/').at(-1) ?? ''], weight})
  await cascade('40')
  const first = async () => (await readAgreementPage(hr, path)).indicators[0]
  return {...office, path, cascade, first, deviations: async () => (await readAgreementPage(hr, path)).deviations}
}

test('if an agency lowers a target that the province assigned, HR and the signer see both targets side by side', async (t) => {
  const {hr, head, governor, path, first, deviations, proposed} = await cascaded(t)
  t.deepEqual(await deviations(), [])
  await postExpectingRedirect(t, head.client, (await first()).href, {...lowered, version: '1'})
  for (const each of agreementIndicatorInputs.slice(1))
    await postExpectingRedirect(t, head.client, `${path}/indicators`, each)
  t.like(await deviations(), [{asked: '70 / 75 / 80 / 85 / 90', offered: '50 / 55 / 60 / 65 / 70', isEasier: true}])
  t.is((await deviations()).length, 1)
  t.deepEqual(await listHtmlValidationErrors((await hr.client.get(path)).text), [])
  const line = /ที่ถ่ายทอดมา 70 \/ 75 \/ 80 \/ 85 \/ 90 ที่เสนอ 50 \/ 55/
  for (const form of ['proposal', 'from-paper']) t.regex((await hr.client.getJson(`${path}/${form}`)).text, line)
  t.regex((await governor.client.getJson(`${await proposed(path)}/print`)).text, line)
})

test('an indicator weight that an agency changed is shown as differing from the assigned weight until HR assigns the same value', async (t) => {
  const {head, first, deviations, cascade} = await cascaded(t)
  await postExpectingRedirect(t, head.client, (await first()).href, {
    ...agreementIndicatorInputs[0],
    weight: '5',
    version: '1',
  })
  t.like(await deviations(), [{asked: '40', offered: '5'}])
  await cascade('5')
  t.deepEqual(await deviations(), [])
})

test('an assigned indicator that the agency removes from its agreement is listed as a deviation, but an indicator that HR removes is not', async (t) => {
  const {hr, head, first, deviations, cascade} = await cascaded(t)
  await postExpectingRedirect(t, head.client, `${(await first()).href}/removal`, {version: '1'})
  t.like(await deviations(), [{asked: '40', offered: 'ไม่รับตัวชี้วัดนี้'}])
  await cascade('40')
  await postExpectingRedirect(t, hr.client, `${(await first()).href}/removal`, {version: '1'})
  t.deepEqual(await deviations(), [])
})

test('a period target that a later change to the agreement lowers is shown as a deviation', async (t) => {
  const {hr, head, path, first, deviations, proposed} = await cascaded(t)
  for (const each of agreementIndicatorInputs.slice(1))
    await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  await proposed(path)
  await sendWithScan(head.client, `${path}/change`, {reason: 'งบล่าช้า'}, [])
  await postExpectingRedirect(t, head.client, (await first()).measure, {prorated: 'yes', version: '1'})
  const halfYear = (await deviations()).find(({term}: {term: string}) => term.includes('6 เดือน'))
  t.like(halfYear, {asked: '70 / 75 / 80 / 85 / 90', offered: '35 / 37.5 / 40 / 42.5 / 45', isEasier: true})
})
